import InputDiagnostics
import MusterText
import Yams

/// A configuration file for people, before it is written: settings, each with a short comment.
package struct ConfigurationDraft: Sendable {
    private struct Entry: Sendable {
        /// The value in the format of a command-line option.
        var text: String
        var comment: String
        /// Whether the setting is a comment that only shows what can be set.
        var isSuggestion = false
        /// The elements of a list, if they may contain the separators of an option.
        var elements: [String]?
    }

    /// The column where comments begin, if the setting is not longer.
    private static let commentColumn = 36

    private var entries: [String: Entry] = [:]
    /// The lines before all settings.
    package var heading: [String] = []

    package init() {}

    /// The value of a setting in the format of an option; nil if there is none.
    package func value(_ path: String) -> String? { entries[path].flatMap { $0.isSuggestion ? nil : $0.text } }

    /// Whether there is a value for a setting.
    package func has(_ path: String) -> Bool { value(path) != nil }

    /// Whether there is a value for any setting of a section.
    package func hasSection(_ path: String) -> Bool { entries.keys.contains { $0.hasPrefix(path + ".") && has($0) } }

    /// Reads settings that are given as options of `muster agent`, and refuses invalid values.
    package init(arguments: [String]) throws(ConfigurationError) {
        let options = try ConfigurationSettings.options(in: arguments)
        // This only checks the values.
        _ = try ConfigurationSettings(
            document: ConfigurationDocument(parsing: "{}", file: ""), environment: [:], arguments: arguments)
        for (key, text) in options { entries[key.path] = Entry(text: text, comment: key.summary) }
    }

    /// Sets a value, unless one was given, and the comment in any case.
    ///
    /// - Parameter text: the value in the format of an option.
    package mutating func propose(_ path: String, _ text: String, _ comment: String) {
        entries[path] = Entry(text: value(path) ?? text, comment: comment)
    }

    /// The same for a list.
    package mutating func propose(_ path: String, list: [String], _ comment: String) {
        let elements = has(path) ? entries[path]?.elements : list
        entries[path] = Entry(text: value(path) ?? list.joined(separator: ","), comment: comment, elements: elements)
    }

    /// Shows a setting as a comment, unless it was given.
    package mutating func suggest(_ path: String, _ text: String, _ comment: String) {
        guard entries[path] == nil else { return }
        entries[path] = Entry(text: text, comment: comment, isSuggestion: true)
    }

    /// The file.
    package var text: String {
        var lines = heading.map { "# \($0)" }
        var section: [String] = []
        for key in ConfigurationKey.all {
            guard let entry = entries[key.path] else { continue }
            let names = key.path.split(separator: ".").map(String.init)
            let parents = Array(names.dropLast())
            let shared = zip(parents, section).prefix { $0.0 == $0.1 }.count
            if shared == 0 { lines.append("") }
            for depth in shared..<parents.count { lines.append(Self.indent(depth) + parents[depth] + ":") }
            section = parents
            let setting =
                Self.indent(parents.count) + (entry.isSuggestion ? "# " : "")
                + "\(names.last ?? ""): \(Self.yaml(entry, key.kind))"
            let gap = String(repeating: " ", count: max(1, Self.commentColumn - setting.count))
            lines.append(entry.comment.isEmpty ? setting : "\(setting)\(gap)# \(entry.comment)")
        }
        return lines.joined(separator: "\n") + "\n"
    }

    private static func indent(_ depth: Int) -> String { String(repeating: "  ", count: depth) }

    // MARK: - YAML

    /// An option's value as the file has it.
    private static func yaml(_ entry: Entry, _ kind: ConfigurationKind) -> String {
        let text = entry.text
        let parts = entry.elements ?? kind.elements(of: text).filter { !$0.isEmpty }
        if kind.isList || (kind == .management && !ConfigurationKind.managementWords.contains(text)) {
            return "[" + parts.map { scalar($0, isText: true) }.joined(separator: ", ") + "]"
        }
        if kind == .labels {
            let labels = parts.map { part in
                let sides = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
                return sides.map { scalar($0, isText: true) }.joined(separator: ": ")
            }
            return "{" + labels.joined(separator: ", ") + "}"
        }
        return scalar(text, isText: kind.isText)
    }

    /// A text within a line of YAML, in quotes if it would be taken for something else.
    private static func scalar(_ text: String, isText: Bool) -> String {
        let isPlain = text.utf8.allSatisfy { byte in
            switch byte {
            case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
                UInt8(ascii: "0")...UInt8(ascii: "9"):
                true
            default: "-_./:@+".utf8.contains(byte)
            }
        }
        if isPlain, let node = try? Yams.compose(yaml: text), node.scalar?.string == text,
            !isText || node.tagName == .str
        {
            return text
        }
        var quoted = "\""
        for scalar in text.unicodeScalars {
            switch scalar {
            case "\"", "\\": quoted += "\\\(scalar)"
            case _ where scalar.value < 32 || scalar.value == 127:
                quoted += "\\x" + Hexadecimal.text(UInt64(scalar.value), digits: 2)
            default: quoted.unicodeScalars.append(scalar)
            }
        }
        return quoted + "\""
    }
}
