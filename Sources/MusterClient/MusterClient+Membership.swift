import Foundation
public import MusterAPI
import NIOCore
import NIOHTTP1

/// The agent's own entry in the member list.
extension MusterClient {
    /// How much longer an agent may take to join: it looks names up, and waits for the members.
    private static let joinTime = TimeAmount.seconds(30)

    /// The tags of the agent's node.
    public func tags() async throws(MusterClientError) -> TagRecord {
        try await askOwnAgent(APIPath.tags, body: nil)
    }

    /// Changes the tags of the agent's node, all together or not at all. The changes override `node.tags`, and survive a
    /// restart. Returns once they are on disk; other members learn of them by gossip.
    ///
    /// - Parameters:
    ///   - set: the tags to add or replace.
    ///   - delete: the keys of the tags to remove, even if they are in `node.tags`.
    ///   - reset: the keys that follow `node.tags` again.
    @discardableResult
    public func updateTags(
        set: [String: String] = [:], delete: [String] = [], reset: [String] = []
    ) async throws(MusterClientError) -> TagRecord {
        try await askOwnAgent(APIPath.tags, body: Self.encode(TagRequest(set: set, delete: delete, reset: reset)))
    }

    /// Introduces the agent to other members, which need the same cluster name and key.
    ///
    /// - Parameter addresses: gossip addresses, as `host:port`. The default port is the agent's own.
    /// - Returns: the names of the members that it has met there, at least one.
    /// - Throws: ``MusterClientError/refused(_:)`` with the type `not-joined` if it has met none within three seconds.
    @discardableResult
    public func join(_ addresses: [String]) async throws(MusterClientError) -> [String] {
        try await askOwnAgent(APIPath.join, body: Self.encode(addresses), waiting: Self.joinTime)
    }

    private func askOwnAgent<Answer: Decodable>(
        _ path: String, body: Data?, waiting extra: TimeAmount = .zero
    ) async throws(MusterClientError) -> Answer {
        try requireOneAgent()
        let (status, answer) = try await send(
            path, method: body == nil ? .GET : .POST, body: body, accepting: [200], waiting: extra)
        return try Self.decode(answer, status: status)
    }
}
