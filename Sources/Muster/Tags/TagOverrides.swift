import Cluster
import MusterAPI
import SidecarConfiguration

/// The tags that were set or deleted at runtime. Each overrides the configured tag with its key. A plain value.
struct TagOverrides: Equatable, Sendable {
    /// Other members read such labels as the node's state.
    private static let reservedPrefix = "muster."

    /// Nil hides a configured tag.
    private var values: [String: String?] = [:]

    /// Reads one line for each key: `key=value`, or only the key of a deleted tag.
    init(payload: [UInt8] = []) {
        for line in payload.split(separator: UInt8(ascii: "\n")) {
            let parts = line.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
                .map { String(decoding: $0, as: UTF8.self) }
            values.updateValue(parts.dropFirst().first, forKey: parts[0])
        }
    }

    var payload: [UInt8] {
        Array(sorted.map { key, value in value.map { "\(key)=\($0)\n" } ?? "\(key)\n" }.joined().utf8)
    }

    private var sorted: [(key: String, value: String?)] { values.sorted { $0.key < $1.key } }

    /// The tags to publish.
    func applied(to configured: [NodeAttributes.Tag]) -> [NodeAttributes.Tag] {
        configured.filter { !values.keys.contains($0.key) }
            + sorted.compactMap { key, value in value.map { NodeAttributes.Tag(key: key, value: $0) } }
    }

    func record(over configured: [NodeAttributes.Tag]) -> TagRecord {
        TagRecord(
            tags: NodeAttributes(tags: applied(to: configured)).tagsByKey,
            configured: NodeAttributes(tags: configured).tagsByKey, overridden: sorted.map(\.key))
    }

    func changed(by request: TagRequest, over configured: [NodeAttributes.Tag]) throws(Problem) -> TagOverrides {
        try Self.check(request)
        var next = self
        for key in request.reset + request.delete { next.values.removeValue(forKey: key) }
        for tag in configured where request.delete.contains(tag.key) { next.values.updateValue(nil, forKey: tag.key) }
        for (key, value) in request.set { next.values.updateValue(value, forKey: key) }
        let size = next.size(over: configured)
        // The configuration may exceed the limit, and returning to it must stay possible.
        guard request.set.isEmpty || size <= max(TagSize.limit, self.size(over: configured)) else {
            throw Self.invalid("the node's tags would have \(size) bytes, but the limit is \(TagSize.limit)")
        }
        return next
    }

    private func size(over configured: [NodeAttributes.Tag]) -> Int {
        TagSize.bytes(of: NodeAttributes(tags: applied(to: configured)).tagsByKey)
    }

    private static func check(_ request: TagRequest) throws(Problem) {
        var seen: Set<String> = []
        for key in request.set.keys.sorted() + request.delete + request.reset {
            guard ConfigurationKind.isName(key) else {
                throw invalid(
                    "\(key.debugDescription) is not a tag's key: use 1 to 63 ASCII letters, digits, \"-\", \"_\" and \".\""
                )
            }
            guard !key.hasPrefix(reservedPrefix) else {
                throw invalid("keys that start with \"\(reservedPrefix)\" are reserved")
            }
            guard ConfigurationKind.isTag(key: key, value: request.set[key] ?? "") else {
                throw invalid("the value of \(key) must have at most 255 bytes, and no control characters")
            }
            guard seen.insert(key).inserted else { throw invalid("the tag \(key) is given twice") }
        }
    }

    private static func invalid(_ detail: String) -> Problem {
        Problem(type: "bad-tag", title: "invalid tag", status: 400, detail: detail)
    }
}
