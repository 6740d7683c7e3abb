/// The variables that a shell script sets, as far as that is plain from its text.
///
/// The script is not run: `muster init` runs as root, and the broker's user may be able to write the file.
struct ShellVariables {
    enum Value: Equatable {
        case text(String)
        /// It depends on a command or a condition.
        case unknown
    }

    private typealias Text = ArraySlice<Unicode.Scalar>

    /// Longer values count as unknown, because each line can double one.
    private static let longestValue = 4_096
    /// The most files that are read, with those that a script includes.
    private static let mostFiles = 8

    private var values: [String: Value] = [:]
    private var files = 0
    private let environment: [String: String]
    private let host: HostView

    /// - Parameter environment: the variables with which the script starts.
    init(_ path: String, environment: [String: String], on host: HostView) {
        (self.environment, self.host) = (environment, host)
        include(path, isConditional: false)
    }

    /// Nil if the script does not set it.
    subscript(name: String) -> Value? { values[name] }

    // MARK: - Commands

    private mutating func include(_ path: String, isConditional: Bool) {
        files += 1
        guard files <= Self.mostFiles, let script = host.read(path) else { return }
        var text = Array(script.unicodeScalars)[...]
        // How many conditions, loops and functions are open, and whether the command follows `&&` or the like.
        var (depth, isChained) = (0, false)
        // The command whose arguments are being read; nil before its name.
        var command: String?
        while let next = text.first {
            let isCertain = !isConditional && depth == 0 && !isChained
            if next == "#" {
                text = text.drop { $0 != "\n" }
            } else if text.starts(with: ["\\", "\n"]) {
                text.removeFirst(2)
            } else if Self.endsWord(next) {
                text.removeFirst()
                if "\n;&|()".unicodeScalars.contains(next) { (command, isChained) = (nil, next != "\n" && next != ";") }
            } else if [nil, "export", "readonly"].contains(command), case let name = text.prefix(while: Self.isInName),
                !name.isEmpty,
                text.dropFirst(name.count).first == "="
            {
                text.removeFirst(name.count + 1)
                let value = word(&text)
                values[Self.string(name)] = isCertain ? value : .unknown
            } else {
                guard case .text(let word) = word(&text) else {
                    command = command ?? ""
                    continue
                }
                switch (command, word) {
                case (nil, "if"), (nil, "case"), (nil, "for"), (nil, "while"), (nil, "until"), (nil, "{"): depth += 1
                case (nil, "fi"), (nil, "esac"), (nil, "done"), (nil, "}"): depth = max(0, depth - 1)
                case (nil, "then"), (nil, "else"), (nil, "elif"), (nil, "do"): break
                case (nil, _): command = word
                case (".", _), ("source", _): include(word, isConditional: !isCertain)
                case ("unset", _): values[word] = isCertain ? .text("") : .unknown
                default: break
                }
            }
        }
    }

    // MARK: - Words

    /// Reads one word, which may be empty, and expands it.
    private func word(_ text: inout Text) -> Value {
        var (word, isKnown) = ("", true)
        var quote: Unicode.Scalar?
        while let next = text.first, quote != nil || !Self.endsWord(next) {
            text.removeFirst()
            switch next {
            case _ where next == quote: quote = nil
            case _ where quote == "'": word.unicodeScalars.append(next)
            case "'" where quote == nil, "\"": quote = next
            case "\\":
                guard let escaped = text.popFirst(), escaped != "\n" else { continue }
                if quote != nil, !"$`\"\\".unicodeScalars.contains(escaped) { word += "\\" }
                word.unicodeScalars.append(escaped)
            case "$", "`":
                let value = next == "`" ? output(of: Self.take(&text, upTo: "`")) : expansion(&text)
                if let value, word.utf8.count <= Self.longestValue { word += value } else { isKnown = false }
            default: word.unicodeScalars.append(next)
            }
        }
        return isKnown && word.utf8.count <= Self.longestValue ? .text(word) : .unknown
    }

    /// Reads what follows a dollar sign. Nil if its value is not known.
    private func expansion(_ text: inout Text) -> String? {
        guard text.first == "(" || text.first == "{" else {
            let name = text.prefix(while: Self.isInName)
            text.removeFirst(name.count)
            return value(of: Self.string(name))
        }
        if text.removeFirst() == "(" { return output(of: Self.take(&text, upTo: ")")) }
        let inner = Self.take(&text, upTo: "}")
        let name = Self.string(inner.unicodeScalars.prefix(while: Self.isInName))
        let (operation, value) = (inner.dropFirst(name.count), value(of: name))
        if operation.isEmpty { return value }
        if operation == "%%.*" { return value.map { String($0.prefix { $0 != "." }) } }
        guard operation.hasPrefix(":-"), values[name] != .unknown else { return nil }
        if let value, !value.isEmpty { return value }
        return operation.contains { "$`'\"\\".contains($0) } ? nil : String(operation.dropFirst(2))
    }

    private func value(of name: String) -> String? {
        switch values[name] {
        case .text(let text): text
        case .unknown: nil
        case nil: environment[name] ?? (name == "HOSTNAME" ? host.name : nil)
        }
    }

    /// What a command prints, if it asks for the host's name.
    private func output(of command: String) -> String? {
        let words = command.split(separator: " ")
        guard words.first?.split(separator: "/").last == "hostname" else { return nil }
        switch words.dropFirst().joined(separator: " ") {
        case "": return host.name
        case "-s", "--short": return String(host.name.prefix { $0 != "." })
        case "-f", "--fqdn", "--long": return host.fullName
        default: return nil
        }
    }

    /// Reads up to a closing sign, and skips it.
    private static func take(_ text: inout Text, upTo end: Unicode.Scalar) -> String {
        let inner = text.prefix { $0 != end }
        text = text.dropFirst(inner.count + 1)
        return string(inner)
    }

    private static func endsWord(_ scalar: Unicode.Scalar) -> Bool { " \t\r\n;&|()<>".unicodeScalars.contains(scalar) }

    private static func isInName(_ scalar: Unicode.Scalar) -> Bool {
        scalar == "_" || scalar.isASCII && (Character(scalar).isLetter || Character(scalar).isNumber)
    }

    private static func string(_ scalars: some Sequence<Unicode.Scalar>) -> String {
        String(String.UnicodeScalarView(scalars))
    }
}
