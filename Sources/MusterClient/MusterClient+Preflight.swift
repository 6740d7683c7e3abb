import Foundation
public import MusterAPI
import NIOCore
import NIOHTTP1

/// The preflight, and the operations that accept its risks with flags.
extension MusterClient {
    /// What an operation would make unavailable, weaken and move. Nothing changes.
    public func preflight(_ request: PreflightRequest) async throws(MusterClientError) -> PreflightRecord {
        let (status, body) = try await send(
            APIPath.preflight, method: .POST, body: try Self.encode(request), accepting: [200], waiting: Self.trialTime)
        return try Self.decode(body, status: status)
    }

    /// Asks the agent to leave the cluster although the preflight refuses that.
    ///
    /// - Parameter flags: those that the preflight names, and `uncordon` to end the node's drain as it leaves.
    public func leave(flags: [String]) async throws(MusterClientError) {
        try requireOneAgent()
        _ = try await send(APIPath.leave + Self.query(flags), method: .POST, accepting: [202], waiting: Self.trialTime)
    }

    /// Declares topics although the preflight refuses that.
    ///
    /// - Parameters:
    ///   - document: the topics, in the format of a file with topics.
    ///   - flags: `yes` if replicas are deleted, `accept-stalls` if the copies stop writes.
    public func declareTopics(_ document: String, flags: [String]) async throws(MusterClientError) {
        _ = try await send(
            APIPath.topics + Self.query(flags), method: .POST, body: Data(document.utf8), accepting: [200],
            waiting: Self.trialTime)
    }

    /// Sends directives that take effect together, although the preflight refuses them.
    ///
    /// - Parameter flags: those that the preflight names.
    public func direct(_ requests: [DirectiveRequest], flags: [String]) async throws(MusterClientError) {
        let path = APIPath.directives + Self.query(flags)
        guard requests.count == 1 else { return try await post(requests, to: path, waiting: Self.trialTime) }
        let movesReplicas = [.drain, .replace, .confirm].contains(requests[0].action)
        try await post(requests[0], to: path, waiting: movesReplicas ? Self.trialTime : .zero)
    }

    /// Drains or uncordons a disk although the preflight refuses that.
    public func directDisk(_ request: DiskRequest, flags: [String]) async throws(MusterClientError) {
        _ = try await send(
            APIPath.disks + Self.query(flags), method: .POST, body: try Self.encode(request), accepting: [200, 202],
            waiting: Self.trialTime)
    }

    /// Changes a replication factor although the preflight refuses that.
    public func resize(_ order: ResizeRecord, flags: [String]) async throws(MusterClientError) {
        try await post(order, to: APIPath.resizes + Self.query(flags), waiting: Self.trialTime)
    }

    /// Removes a member although the preflight refuses that.
    public func remove(_ name: String, flags: [String]) async throws(MusterClientError) {
        _ = try await send(
            "\(APIPath.members)/\(Self.escape(name))" + Self.query(flags), method: .DELETE, accepting: [200],
            waiting: Self.trialTime)
    }

    static func query(_ flags: [String]) -> String {
        flags.isEmpty ? "" : "?" + flags.map { escape($0) }.joined(separator: "&")
    }
}
