import MusterText
package import Yams

/// Parses a YAML document, and resolves its aliases and its merge keys, `<<`.
///
/// The library hashes every key with everything below it, so nine lines of nine aliases each would keep it busy for
/// hours. Here it sees no alias: a stand-in replaces each asterisk, which turns an alias into a word. Resolving these
/// words shares the nodes and only adds up their sizes, so it takes time in proportion to the text and to the limit.
package struct YAMLTree {
    /// A node without aliases, and its extent if all shared nodes were copied.
    private struct Resolved {
        var node: Node
        var size = 1
        var height = 1
    }

    /// A character for private use, which YAML reads as a letter.
    private static let standIn: Unicode.Scalar = "\u{10FFFD}"
    /// The most levels of lists and mappings.
    private static let deepest = 64
    /// A long text counts as one more value for each so many bytes.
    private static let bytesPerValue = 64

    private let limit: Int
    private var copied = 0
    /// The nodes with anchors, each with the index of the outermost key below which it stands.
    private var anchors: [String: (value: Resolved, section: Int)] = [:]
    private var section = 0
    /// The indices of the outermost keys with an anchor that an alias names.
    private var sources: Set<Int> = []

    /// The root of a text's only document; nil if the text is empty.
    ///
    /// - Parameters:
    ///   - limit: the most values that all aliases together may stand for.
    ///   - mostValues: the most values in the text itself.
    ///   - keys: the known outermost keys. Another one is left out if it only holds templates: it begins with `x-`, or
    ///     aliases name its anchors and it is no misspelt known key.
    /// - Throws: ``YAMLFault`` for a wrong alias or merge, and `YamlError` if the text is not YAML.
    package static func root(
        of text: String, resolver: Resolver, limit: Int, mostValues: Int = .max, keys: [String]
    ) throws -> Node? {
        let plain = replacing("*", with: standIn, in: text)
        try YAMLSize.check(plain, limit: mostValues)
        if let offset = text.firstIndex(where: { !$0.isASCII && $0.unicodeScalars.contains(standIn) }) {
            throw YAMLFault("U+10FFFD is not allowed", offset: text[..<offset].count, in: text)
        }
        let parser = try Parser(yaml: plain, resolver: resolver, encoding: .utf8)
        // Only the parser keeps the nodes' anchors alive.
        defer { withExtendedLifetime(parser) {} }
        let parsed: Node?
        do {
            parsed = try parser.singleRoot()
        } catch YamlError.duplicatedKeysInMapping(let keys, let context) {
            throw YamlError.duplicatedKeysInMapping(duplicates: keys.map(restored), context: context)
        }
        guard let parsed else { return nil }
        var tree = YAMLTree(limit: limit)
        let root = try tree.resolve(parsed, depth: 0).node
        guard let written = parsed.mapping, let mapping = root.mapping else { return root }
        let names = written.map { $0.key.scalar?.string ?? "" }
        let templates = Set(
            names.enumerated().filter { index, name in
                name.hasPrefix("x-") || tree.sources.contains(index) && !keys.contains { isNear(name, to: $0) }
            }.map(\.element))
        let pairs = mapping.filter { !templates.contains($0.key.scalar?.string ?? "") }
        return .mapping(Node.Mapping(pairs, mapping.tag, mapping.style, mapping.mark))
    }

    private init(limit: Int) { self.limit = limit }

    private mutating func resolve(_ node: Node, depth: Int) throws(YAMLFault) -> Resolved {
        guard depth < Self.deepest else { throw Self.tooDeep(node) }
        var value = Resolved(node: node)
        let anchor: Anchor?
        switch node {
        case .scalar(var scalar):
            if scalar.style == .plain, scalar.string.unicodeScalars.first == Self.standIn {
                return try copy(for: node, named: String(scalar.string.unicodeScalars.dropFirst()), depth: depth)
            }
            anchor = scalar.anchor
            let text = Self.restored(scalar.string)
            if text.utf8.count != scalar.string.utf8.count { scalar.string = text }
            value = Resolved(node: .scalar(scalar), size: 1 + text.utf8.count / Self.bytesPerValue)
        case .sequence(let sequence):
            anchor = sequence.anchor
            var elements: [Node] = []
            for element in sequence { elements.append(try resolve(element, below: &value, depth: depth)) }
            value.node = .sequence(Node.Sequence(elements, sequence.tag, sequence.style, sequence.mark))
        case .mapping(let mapping):
            anchor = mapping.anchor
            var pairs: [(key: Node, value: Node)] = []
            for pair in mapping {
                if depth == 0 { section = pairs.count }
                let key = try resolve(pair.key, below: &value, depth: depth)
                pairs.append((key, try resolve(pair.value, below: &value, depth: depth)))
            }
            value.node = .mapping(Node.Mapping(try Self.merged(pairs), mapping.tag, mapping.style, mapping.mark))
        case .alias:
            anchor = nil
        }
        if let anchor { anchors[anchor.rawValue] = (value, section) }
        return value
    }

    private mutating func resolve(_ node: Node, below parent: inout Resolved, depth: Int) throws(YAMLFault) -> Node {
        let child = try resolve(node, depth: depth + 1)
        parent.size += child.size
        parent.height = max(parent.height, child.height + 1)
        return child.node
    }

    /// What an alias stands for.
    private mutating func copy(for alias: Node, named name: String, depth: Int) throws(YAMLFault) -> Resolved {
        guard let (value, section) = anchors[name] else {
            let name = Self.restored(String(name.prefix(60))).printable
            throw YAMLFault(
                "the alias *\(name) has no earlier anchor; quote a string that begins with *", at: alias)
        }
        copied += value.size
        guard copied <= limit else {
            throw YAMLFault("more than \(limit) values, counting those behind aliases", at: alias)
        }
        guard depth + value.height <= Self.deepest else { throw Self.tooDeep(alias) }
        sources.insert(section)
        return value
    }

    /// A mapping's own pairs, and then those of the mappings after `<<` whose keys it does not have yet.
    private static func merged(_ pairs: [(key: Node, value: Node)]) throws(YAMLFault) -> [(Node, Node)] {
        var (merged, sources): ([(Node, Node)], [Node]) = ([], [])
        var known: Set<String> = []
        for (key, value) in pairs {
            if let name = key.scalar?.string, !known.insert(name).inserted {
                throw YAMLFault("the key '\(name.legible)' appears twice", at: key)
            }
            if key.scalar?.string == "<<", key.scalar?.style == .plain {
                sources = value.sequence.map(Array.init) ?? [value]
            } else {
                merged.append((key, value))
            }
        }
        for source in sources {
            guard let mapping = source.mapping else {
                throw YAMLFault("<< takes a mapping or a list of mappings, as in '<<: *defaults'", at: source)
            }
            for (key, value) in mapping where key.scalar.map({ known.insert($0.string).inserted }) ?? true {
                merged.append((key, value))
            }
        }
        return merged
    }

    private static func isNear(_ name: String, to key: String) -> Bool {
        abs(name.utf8.count - key.utf8.count) <= 1 && EditDistance.between(name.lowercased(), key) <= 1
    }

    private static func tooDeep(_ node: Node) -> YAMLFault {
        YAMLFault("more than \(deepest) levels of lists and mappings", at: node)
    }

    private static func restored(_ text: String) -> String { replacing(standIn, with: "*", in: text) }

    private static func replacing(_ old: Unicode.Scalar, with new: Unicode.Scalar, in text: String) -> String {
        guard text.unicodeScalars.contains(old) else { return text }
        return String(String.UnicodeScalarView(text.unicodeScalars.lazy.map { $0 == old ? new : $0 }))
    }
}

extension YAMLFault {
    fileprivate init(_ problem: String, at node: Node) {
        (line, column, self.problem) = (node.mark?.line ?? 1, node.mark?.column ?? 1, problem)
    }
}
