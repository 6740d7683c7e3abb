import Yams

extension Yams.Node {
    /// The node's type by YAML's rules: a plain `5` is a number, a quoted one is text.
    var tagName: Tag.Name { Resolver.default.resolveTag(of: self) }

    /// A single value as it is written, also if YAML would take it for a number, a date or a truth value: `1.10` and
    /// `no` stay these words. Nil for an empty value, a list or a mapping.
    var text: String? { tagName == .null ? nil : scalar?.string }
}
