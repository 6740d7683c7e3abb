/// The settings in a file in the format of `java.util.Properties`, with the values trimmed as Kafka does.
struct JavaProperties {
    private typealias Line = ArraySlice<Unicode.Scalar>

    var values: [String: String] = [:]

    init(_ text: String) {
        // As characters, a carriage return and a line feed would be one.
        let lines = Array(text.replacing("\r\n", with: "\n").unicodeScalars)
            .split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r" }
        var joined: Line = []
        for line in lines.lazy.map({ $0.drop(while: Self.isBlank) }) + [[]] {
            if joined.isEmpty, line.isEmpty || line.first == "#" || line.first == "!" { continue }
            let isContinued = line.reversed().prefix { $0 == "\\" }.count % 2 == 1
            joined += isContinued ? line.dropLast() : line
            if isContinued { continue }
            add(joined)
            joined = []
        }
    }

    subscript(key: String) -> String? { values[key] }

    /// A value that is a list with commas.
    func list(_ key: String) -> [String] {
        (values[key] ?? "").split(separator: ",").map(Self.trimmed)
    }

    private mutating func add(_ line: Line) {
        var end = line.startIndex
        while end < line.endIndex, line[end] != "=", line[end] != ":", !Self.isBlank(line[end]) {
            end = min(line.endIndex, end + (line[end] == "\\" ? 2 : 1))
        }
        var value = line[end...].drop(while: Self.isBlank)
        if value.first == "=" || value.first == ":" { value.removeFirst() }
        values[Self.unescaped(line[..<end])] = Self.trimmed(Self.unescaped(value)[...])
    }

    private static func unescaped(_ text: Line) -> String {
        var (rest, units) = (text, [UInt16]())
        while let scalar = rest.popFirst() {
            guard scalar == "\\", let escaped = rest.popFirst() else {
                units += scalar.utf16
                continue
            }
            if escaped == "u", let unit = UInt16(String(String.UnicodeScalarView(rest.prefix(4))), radix: 16) {
                units.append(unit)
                rest = rest.dropFirst(4)
            } else {
                units += (controls[escaped] ?? escaped).utf16
            }
        }
        return String(decoding: units, as: UTF16.self)
    }

    private static let controls: [Unicode.Scalar: Unicode.Scalar] = ["t": "\t", "n": "\n", "r": "\r", "f": "\u{C}"]

    private static func isBlank(_ scalar: Unicode.Scalar) -> Bool {
        scalar == " " || scalar == "\t" || scalar == "\u{C}"
    }

    private static func trimmed(_ text: Substring) -> String {
        var text = text.drop { $0.isWhitespace }
        while text.last?.isWhitespace == true { text.removeLast() }
        return String(text)
    }
}
