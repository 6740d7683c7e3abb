import Foundation
import MusterAPI
import MusterClient
import Simulator

/// What an agent knows and what it received, in one file. The file holds no key, token or password.
struct DebugBundle: Encodable {
    /// The release that wrote the file.
    var release = MusterVersion.current
    /// The agent's node.
    var node: String
    var takenAt: String
    var status: Status
    var members: [MemberRecord]
    var topics: [TopicRecord]
    var partitions: [PartitionRecord]
    var plan: PlanRecord?
    var directives: [DirectiveRecord]
    var broker: BrokerRecord?
    /// In Prometheus' text format.
    var metrics: String
    /// What the node received last, for `muster sim replay --recording`; in JSON, as base64.
    var recording: Data?
    /// What the recording shows, for releases that cannot replay it.
    var timeline: Timeline?

    /// Asks an agent for everything.
    init(of client: MusterClient) async throws {
        status = try await client.status()
        members = try await client.members()
        topics = try await client.topics()
        partitions = try await client.partitions()
        plan = try await client.plan()
        directives = try await client.directives()
        broker = try await client.broker()
        metrics = try await client.metrics()
        // Last, so that the recording covers the time of all other answers.
        recording = try await client.recording().map { Data($0) }
        node = status.name
        takenAt = Date.now.formatted(Date.ISO8601FormatStyle())
    }

    /// Replays the recording, and keeps the result.
    ///
    /// - Returns: what the bundle lacks, and why; nil if it has a timeline.
    mutating func addTimeline() -> String? {
        guard let recording else { return "a recording: 'log.recording' is 0" }
        do {
            timeline = try Timeline(replaying: Array(recording), release: release)
            return nil
        } catch {
            return "a timeline: \(error)"
        }
    }
}
