import Cluster
import InputDiagnostics
import Yams

/// The settings in one YAML document, each with its place. Anything that is not a setting is an error.
struct ConfigurationDocument {
    /// A value and where it was given.
    struct Entry: Hashable, Sendable {
        var value: ConfigurationValue
        var origin: ConfigurationOrigin
    }

    /// The file's name, for errors.
    let file: String
    /// The values by the path of their key.
    private(set) var entries: [String: Entry] = [:]
    /// Where each section begins, for errors about missing keys.
    private(set) var sections: [String: ConfigurationOrigin] = [:]

    /// Reads a configuration.
    init(parsing text: String, file: String) throws(ConfigurationError) {
        self.file = file
        let root = try ConfigurationDocument.compose(
            text, file: file, keys: Self.names(after: ""), expected: "the sections cluster, node and security")
        try read(root, at: "")
    }

    /// Where the document begins.
    var beginning: ConfigurationOrigin { .file(file, line: 1, column: 1) }

    private func origin(_ node: Yams.Node) -> ConfigurationOrigin {
        .file(file, line: node.mark?.line ?? 1, column: node.mark?.column ?? 1)
    }

    /// The keys of the section whose settings' paths begin with a prefix.
    private static func names(after prefix: String) -> [String] {
        var names: [String] = []
        for key in ConfigurationKey.all where key.path.hasPrefix(prefix) {
            let name = String(key.path.dropFirst(prefix.count).prefix { $0 != "." })
            if !names.contains(name) { names.append(name) }
        }
        return names
    }

    /// Reads a section; `path` is empty for the whole document.
    private mutating func read(_ node: Yams.Node, at path: String) throws(ConfigurationError) {
        let prefix = path.isEmpty ? "" : path + "."
        let names = Self.names(after: prefix)
        let what = path.isEmpty ? "the document" : "the section \"\(path)\""
        sections[path] = path.isEmpty ? beginning : origin(node)
        // All lines of a section may be comments.
        if node.tagName == .null, !path.isEmpty { return }
        guard case .mapping(let mapping) = node else {
            throw ConfigurationError(
                origin(node), "\(what) is \(Self.found(node))",
                expected: "a mapping with the keys \(names.joined(separator: ", "))")
        }
        for (key, value) in mapping {
            guard case .scalar(let scalar) = key, names.contains(scalar.string) else {
                throw ConfigurationError(
                    origin(key), "unknown key \"\(key.scalar?.string ?? "?")\" in \(what)",
                    expected: "one of \(names.joined(separator: ", "))",
                    suggestion: EditDistance.nearest(to: key.scalar?.string ?? "", among: names))
            }
            let child = prefix + scalar.string
            if let setting = ConfigurationKey.named(child) {
                entries[child] = Entry(value: try self.value(of: setting, in: value), origin: origin(value))
            } else {
                try read(value, at: child)
            }
        }
    }

    /// Reads one setting's value.
    private func value(of key: ConfigurationKey, in node: Yams.Node) throws(ConfigurationError) -> ConfigurationValue {
        let expectation = key.kind.expectation
        switch node {
        case .sequence(let sequence) where key.kind.isList || key.kind == .management || key.kind == .labels:
            let elements = try elements(of: sequence, key: key)
            guard let list = key.kind.parse(list: elements) else {
                throw ConfigurationError(
                    origin(node), "\"\(key.path)\" cannot be [\(elements.joined(separator: ", "))]",
                    expected: expectation)
            }
            return list
        case .sequence where key.kind == .topics:
            return .topics(try ConfigurationDocument.topics(node, file: file))
        case .mapping(let mapping) where key.kind == .labels:
            return .labels(try labels(mapping, key: key))
        case .scalar(let scalar):
            guard node.tagName != .null else {
                throw ConfigurationError(origin(node), "\"\(key.path)\" has no value", expected: expectation)
            }
            if key.kind.isText, key.kind.isNumber, node.tagName != .str {
                throw ConfigurationError(origin(node), "\"\(key.path)\" is \(Self.found(node))", expected: expectation)
            }
            // No shell reads the command, so these would not do what they seem to.
            if key.kind == .command, scalar.string.contains(where: "\"'\\$|&;<>`".contains) {
                throw ConfigurationError(
                    origin(node), "\"\(key.path)\" is written for a shell, but runs without one", expected: expectation)
            }
            // Templates often put every value in quotes.
            let isNumber =
                [.int, .float].contains(node.tagName)
                || node.tagName == .str && key.kind.parse(scalar.string) != nil
            if !key.kind.isText, !isNumber {
                throw ConfigurationError(
                    origin(node), "\"\(key.path)\" is \(Self.found(node))",
                    expected: expectation, suggestion: key.kind.suggestion(for: scalar.string))
            }
            guard let value = key.kind.parse(scalar.string) else {
                throw ConfigurationError(
                    origin(node), "\"\(key.path)\" cannot be \"\(scalar.string)\"", expected: expectation,
                    suggestion: key.kind.suggestion(for: scalar.string))
            }
            return value
        default:
            throw ConfigurationError(
                origin(node), "\"\(key.path)\" is \(Self.found(node))", expected: expectation)
        }
    }

    private func elements(of sequence: Yams.Node.Sequence, key: ConfigurationKey) throws(ConfigurationError) -> [String]
    {
        var elements: [String] = []
        for element in sequence {
            guard let text = element.text, key.kind.accepts(element: text) else {
                throw ConfigurationError(
                    origin(element), "\"\(key.path)\" holds \(Self.found(element))",
                    expected: key.kind.expectation)
            }
            elements.append(text)
        }
        return elements
    }

    private func labels(
        _ mapping: Yams.Node.Mapping, key: ConfigurationKey
    ) throws(ConfigurationError) -> [ConfigurationValue.Label] {
        var labels: [ConfigurationValue.Label] = []
        for (name, value) in mapping {
            guard case .scalar(let name) = name, let text = value.text else {
                throw ConfigurationError(
                    origin(value), "\"\(key.path)\" holds \(Self.found(value))",
                    expected: key.kind.expectation)
            }
            let label = ConfigurationValue.Label(key: name.string, value: text)
            guard label.isValid else {
                throw ConfigurationError(
                    origin(value), "\"\(key.path)\" cannot hold the label \"\(name.string)\"",
                    expected: "a name for a key and at most 255 bytes of printable text for a value")
            }
            labels.append(label)
        }
        return labels
    }
}

extension ConfigurationKind {
    /// The nearest valid word, or the number without leading zeros.
    func suggestion(for word: String) -> String? {
        switch self {
        case .choice(let words): EditDistance.nearest(to: word, among: words)
        case .management: EditDistance.nearest(to: word, among: Self.managementWords)
        case .endpoint where !word.hasPrefix("["): LeadingZeros.removed(from: word, separators: ".:")
        case _ where isNumber: LeadingZeros.removed(from: word)
        default: nil
        }
    }
}
