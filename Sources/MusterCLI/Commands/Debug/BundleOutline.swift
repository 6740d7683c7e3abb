import Foundation
import MusterText
import Yams

/// Everything in a bundle but its recording, for people.
///
/// It does not decode the API's types, which would drop the keys that this release no longer has.
enum BundleOutline {
    /// The keys of a bundle, in the order in which they are shown. Others follow.
    private static let order: [String] = [
        "node", "release", "takenAt", "status", "members", "directives", "plan", "broker", "topics", "partitions",
    ]

    /// The bundle as one line of JSON.
    static func json(of bundle: SavedBundle) throws -> String { try json(of: contents(of: bundle)) }

    /// The bundle as YAML.
    static func text(of bundle: SavedBundle) throws -> String {
        let contents = try contents(of: bundle)
        let keys = order.filter { contents[$0] != nil } + contents.keys.filter { !order.contains($0) }.sorted()
        let pairs = try keys.map { (Node($0), try node(for: contents[$0] ?? "")) }
        let text = try Yams.serialize(node: Node(pairs), width: -1, allowUnicode: true)
        return text.split(separator: "\n").map { String($0).printable }.joined(separator: "\n")
    }

    private static func contents(of bundle: SavedBundle) throws -> [String: Any] {
        guard let contents = try? JSONSerialization.jsonObject(with: bundle.json) as? [String: Any] else {
            throw CommandFailure(
                "\(bundle.path) is damaged: a number or a text in it is not valid JSON", status: Exit.usage)
        }
        return contents.filter { $0.key != "recording" }
    }

    private static func node(for value: Any) throws -> Node {
        switch value {
        case let text as String:
            return Node(text, .implicit, text.contains("\n") ? .literal : .any)
        case let list as [Any]:
            let nodes = try list.map(node)
            return Node(nodes, .implicit, nodes.allSatisfy { $0.scalar != nil } ? .flow : .block)
        case let keys as [String: Any]:
            return Node(try keys.sorted { $0.key < $1.key }.map { (Node($0.key), try node(for: $0.value)) })
        default:
            return Node(try json(of: value))
        }
    }

    private static func json(of value: Any) throws -> String {
        let options: JSONSerialization.WritingOptions = [.sortedKeys, .withoutEscapingSlashes, .fragmentsAllowed]
        return String(decoding: try JSONSerialization.data(withJSONObject: value, options: options), as: UTF8.self)
    }
}
