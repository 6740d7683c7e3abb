import Foundation
public import MusterAPI
import NIOCore
import NIOHTTP1

/// The preflight, and the operations that accept its risks with flags. Agents know both since 0.5.0.
extension MusterClient {
    /// What an operation would make unavailable, weaken and move. Nothing changes.
    public func preflight(_ request: PreflightRequest) async throws(MusterClientError) -> PreflightRecord {
        let (status, body) = try await send(
            APIPath.preflight, method: .POST, body: try Self.encode(request), accepting: [200], waiting: Self.trialTime)
        return try Self.decode(body, status: status)
    }

    /// Asks the agent to leave the cluster although the preflight refuses that.
    ///
    /// - Parameter flags: `force` if the voters need the node, `now` if it leaves data behind, `uncordon` to end its
    ///   drain as it leaves.
    public func leave(flags: [String]) async throws(MusterClientError) {
        try requireOneAgent()
        _ = try await send(APIPath.leave + Self.query(flags), method: .POST, accepting: [202], waiting: Self.trialTime)
    }

    /// Declares topics although the preflight refuses that.
    ///
    /// - Parameters:
    ///   - document: the topics, in the format of a file with topics.
    ///   - flags: `yes` if the copies stop writes.
    public func declareTopics(_ document: String, flags: [String]) async throws(MusterClientError) {
        _ = try await send(
            APIPath.topics + Self.query(flags), method: .POST, body: Data(document.utf8), accepting: [200],
            waiting: Self.trialTime)
    }

    private static func query(_ flags: [String]) -> String {
        flags.isEmpty ? "" : "?" + flags.map { escape($0) }.joined(separator: "&")
    }
}
