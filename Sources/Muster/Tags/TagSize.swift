/// The size of a node's tags, which share one gossip entry with Muster's own labels.
package enum TagSize {
    /// The most bytes that are sure to reach other members.
    static let limit: Int = 400

    /// Each tag counts as `key=value,`.
    static func bytes(of tags: [String: String]) -> Int {
        tags.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count + 2 }
    }

    /// Nil unless the tags exceed the limit.
    package static func warning(about tags: [String: String]) -> String? {
        let size: Int = bytes(of: tags)
        guard size > limit else { return nil }
        return "this node's tags have \(size) bytes, but the limit is \(limit), so other members may lack some: "
            + "shorten node.tags"
    }
}
