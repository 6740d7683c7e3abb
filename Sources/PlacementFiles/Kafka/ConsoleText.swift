import Foundation

/// What a copied text has that the tool itself did not print: colours, the no-break spaces of web pages, and lines of
/// the JVM, its loggers, the shell, and the tool that ran the command in a container.
enum ConsoleText {
    private static let beginnings = [
        "OpenJDK ", "Java HotSpot", "Picked up ", "SLF4J", "log4j", "WARN", "INFO ", "ERROR ", "Warning: ",
        "Defaulted container ", "Unable to use a TTY", "command terminated with exit code", "$ ", "+ ", "PS ",
        "Querying brokers for log directories", "Received log directory information",
    ].map { Array($0.utf8) }

    /// Whether a line, without spaces in front, is one of these: it has one of the usual beginnings, or begins with a
    /// date or a time in brackets, as in `[2026-11-21 10:00:00,000]` and `[0.003s][warning]`.
    static func isNoise(_ line: some Collection<UInt8>) -> Bool {
        if line.first == UInt8(ascii: "[") {
            let rest = line.dropFirst().drop { (0x30...0x39).contains($0) }
            return rest.startIndex != line.dropFirst().startIndex
                && (rest.first == UInt8(ascii: "-") || rest.first == UInt8(ascii: "."))
        }
        return beginnings.contains { line.starts(with: $0) }
    }

    /// Whether a text is what `kcat -L` prints, also as JSON.
    static func isOfKcat(_ text: String) -> Bool {
        let start = String(decoding: text.utf8.prefix(2_000), as: UTF8.self)
        return start.contains("Metadata for ") && start.contains("(from broker ")
            || start.contains("\"originating_broker\":{")
    }

    /// A text without colours, and with ordinary spaces.
    static func plain(_ text: String) -> String {
        String(decoding: plain(Data(text.utf8), sparesStrings: false), as: UTF8.self)
    }

    /// The same for bytes.
    ///
    /// - Parameter sparesStrings: whether what stands in quotes stays as it is, like the names in JSON.
    private static func plain(_ data: Data, sparesStrings: Bool) -> Data {
        let (escape, quote, backslash) = (UInt8(0x1B), UInt8(ascii: "\""), UInt8(ascii: "\\"))
        return data.withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress,
                [escape, 0xC2, 0xAF].contains(where: { memchr(start, Int32($0), bytes.count) != nil })
            else { return data }
            var plain: [UInt8] = []
            plain.reserveCapacity(bytes.count)
            var (index, isInString) = (0, false)
            while index < bytes.count {
                let (byte, rest) = (bytes[index], bytes[index...])
                index += 1
                if isInString {
                    plain.append(byte)
                    isInString = byte != quote && byte != UInt8(ascii: "\n")
                    if byte == backslash, index < bytes.count {
                        plain.append(bytes[index])
                        index += 1
                    }
                } else if byte == escape, rest.dropFirst().first == UInt8(ascii: "[") {
                    // Parameters follow, and then a letter.
                    let end = rest.dropFirst(2).drop { (0x30...0x3F).contains($0) }
                    index = end.startIndex + (end.first.map { (0x40...0x7E).contains($0) } == true ? 1 : 0)
                } else if byte >= 0xC2, let space = noBreakSpaces.first(where: rest.starts) {
                    plain.append(UInt8(ascii: " "))
                    index += space.count - 1
                } else {
                    plain.append(byte)
                    isInString = sparesStrings && byte == quote
                }
            }
            return Data(plain)
        }
    }

    private static let noBreakSpaces = ["\u{A0}", "\u{202F}"].map { Array($0.utf8) }

    /// A text without colours, and with ordinary spaces outside of strings. If it is a JSON object, spaces replace the
    /// lines of other programs before it, so that all lines keep their numbers, and such lines after it are left out.
    static func cleaned(_ data: Data) -> Data {
        let data = plain(data, sparesStrings: true)
        var position = data.startIndex
        while let start = data[position...].firstIndex(where: { !$0.isJSONSpace }) {
            if data[start] == UInt8(ascii: "{") {
                let json = data[start..<end(ofObjectAt: start, in: data)]
                guard position > data.startIndex || json.endIndex < data.endIndex else { return data }
                return Data(data[..<start].map { $0 == UInt8(ascii: "\n") ? $0 : UInt8(ascii: " ") }) + json
            }
            let end = data[start...].firstIndex(of: UInt8(ascii: "\n")) ?? data.endIndex
            guard isNoise(data[start..<end]) || isPrompt(data[start..<end]) else { return data }
            position = end
        }
        return data
    }

    /// Where the lines of other programs begin that follow a JSON object; the end of the data if there are none.
    private static func end(ofObjectAt start: Data.Index, in data: Data) -> Data.Index {
        var end = data.endIndex
        while let last = data[start..<end].lastIndex(where: { !$0.isJSONSpace }), data[last] != UInt8(ascii: "}") {
            guard let before = data[start..<last].lastIndex(of: UInt8(ascii: "\n")) else { return data.endIndex }
            let line = data[before...last].drop(while: \.isJSONSpace)
            guard isNoise(line) || isPrompt(line) else { return data.endIndex }
            end = before
        }
        return end
    }

    /// Whether a line begins with a shell's prompt, such as `me@host:~$`, `[root@host bin]#` or `bash-5.1$`.
    private static func isPrompt(_ line: Data) -> Bool {
        let start = String(decoding: line.prefix(200), as: UTF8.self)
        let prompt =
            start.first == "[" ? start.split(separator: " ").prefix(2).joined() : String(start.prefix { $0 != " " })
        return prompt.last == "$" || prompt.last == "#" && prompt.count > 1 && prompt.first != "#"
    }
}
