import MusterClient
import TestSupport
import Testing

/// This file has no other import. It does not compile if a subscriber needs more.
@Suite(.realTime) struct AgentUpdatesTests {
    private static let member =
        #"{"id":"1","name":"n1","address":"a","state":"left","incarnation":"1.0","domain":["r1"],"#
        + #""tags":{"role":"gateway"},"departure":"forGood"}"#
    private static let snapshot = #"{"type":"snapshot","revision":1,"include":["partitions"],"members":[\#(member)]}"#
    private let member = ClusterUpdate.Member(
        id: "1", name: "n1", address: "a", state: .left, incarnation: "1.0", domain: ["r1"], tags: ["role": "gateway"],
        departure: .forGood)

    private func page(_ index: Int, more: Bool, removed: String = "") -> String {
        #"{"type":"partitions","revision":2,"more":\#(more),"removed":[\#(removed)],"partitions":"#
            + #"[{"topic":"t","index":\#(index),"leader":"n1","replicas":["n1"],"inSync":[]}]}"#
    }

    private func partition(_ index: Int) -> ClusterUpdate.Partition {
        .init(topic: "t", index: index, leader: "n1", replicas: ["n1"], inSync: [])
    }

    private func answer(_ lines: String..., isComplete: Bool = false) -> String {
        MusterClientTests.head + lines.map { MusterClientTests.chunk($0 + "\n") }.joined()
            + (isComplete ? "0\r\n\r\n" : "")
    }

    private func snapshot(stale: String?) -> String {
        #"{"type":"snapshot","revision":1,"members":[]"# + (stale.map { #","stale":"\#($0)"}"# } ?? "}")
    }

    /// The second agent knows only itself at first.
    @Test func aStaleSnapshotInterruptsAndNeverFollowsARestart() async throws {
        let died = #"{"type":"change","revision":3,"change":"died","member":\#(Self.member)}"#
        let answers = [
            answer(snapshot(stale: nil), snapshot(stale: "cut off"), died, snapshot(stale: nil), isComplete: true),
            answer(snapshot(stale: "alone"), died, snapshot(stale: nil)),
        ]
        try await ScriptedAgent.saying(inTurn: answers, ends: true, timeout: .seconds(600)) { client in
            var updates: [ClusterUpdate] = []
            for try await update in client.updates().prefix(7) { updates.append(update) }
            let empty = ClusterUpdate.snapshot(members: [], partitions: [])
            let expected: [ClusterUpdate] = [
                empty, empty, .interrupted(reason: "cut off"), .member(.died, member), empty,
                .interrupted(reason: "the agent has stopped"), empty,
            ]
            #expect(updates == expected)
        }
    }

    @Test func aHungAgentIsGivenUpOnItsSocket() async throws {
        let words = answer(snapshot(stale: nil)).replacing(
            "\r\n", with: "\r\nmuster-keep-alive: 1\r\n", maxReplacements: 1)
        try await ScriptedAgent.saying(words, timeout: .seconds(600)) { client in
            var updates = client.updates().makeAsyncIterator()
            guard case .snapshot = try await updates.next(), case .interrupted = try await updates.next() else {
                throw Unexpected()
            }
        }
    }

    /// The agent is killed in the midst of a snapshot, starts twice in vain, runs, and stops in good order.
    @Test func theStreamOutlastsTheAgent() async throws {
        let answers = [
            answer(Self.snapshot, page(9, more: true)), "", "",
            answer(
                Self.snapshot, page(0, more: true), page(1, more: false),
                #"{"type":"change","revision":3,"change":"left","member":\#(Self.member)}"#,
                #"{"type":"tags","revision":4,"member":\#(Self.member)}"#,
                page(2, more: false, removed: #"{"topic":"t","index":0}"#), isComplete: true),
            answer(Self.snapshot, page(3, more: false)),
        ]
        try await ScriptedAgent.saying(inTurn: answers, ends: true, timeout: .seconds(600)) { client in
            var updates: [ClusterUpdate] = []
            for try await update in client.updates(including: .partitions).prefix(7) { updates.append(update) }
            guard case .interrupted = updates.removeFirst() else { throw Unexpected() }
            let expected: [ClusterUpdate] = [
                .snapshot(members: [member], partitions: [partition(0), partition(1)]), .member(.left, member),
                .tags(member), .partitions(changed: [partition(2)], removed: [partition(0).id]),
                .interrupted(reason: "the agent has stopped"),
                .snapshot(members: [member], partitions: [partition(3)]),
            ]
            #expect(updates == expected)
        }
    }

    private struct Unexpected: Error {}

    @Test func theStreamEndsWithItsClient() async throws {
        try await ScriptedAgent.saying(answer(MusterClientTests.event), timeout: .seconds(600)) { client in
            var updates = client.updates().makeAsyncIterator()
            _ = try await updates.next()
            await client.shutdown()
            await #expect(throws: MusterClientError.self) { try await updates.next() }
        }
    }

    @Test func aMissingAgentIsNamedAndAwaitedUntilTheTaskIsCancelled() async throws {
        let task = Task {
            var updates: [ClusterUpdate] = []
            for try await update in MusterClient(socketPath: "/nowhere/api.sock").updates() {
                updates.append(update)
                withUnsafeCurrentTask { $0?.cancel() }
            }
            return updates
        }
        #expect(try await task.value == [.interrupted(reason: "no agent is listening at /nowhere/api.sock")])
    }
}
