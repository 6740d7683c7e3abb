import Cluster
import Glibc
import SWIM
import TestSupport
import Testing

@testable import Muster

/// An operation is accepted only once it is saved.
@Suite(.realTime) struct SavingTests {
    private let fixture: NodeFixture

    init() throws {
        fixture = try NodeFixture()
    }

    /// Makes writes to a state directory fail, also for root: directories take the names of the temporary files.
    private func fill(_ name: String, _ files: [String] = ["probe", "directives"]) {
        for file in files {
            // The node may be writing that file.
            while mkdir(fixture.temporary("\(name)/\(file).new"), 0o700) != 0 && errno == EEXIST { usleep(1_000) }
        }
    }

    private func free(_ name: String) {
        for file in ["probe", "directives"] { rmdir(fixture.temporary("\(name)/\(file).new")) }
    }

    /// Runs a voter and another member.
    private func running(_ body: @Sendable (_ voter: MusterNode, _ other: MusterNode) async throws -> Void) async throws
    {
        let voter = try fixture.node("voter") { $0.voters = ["voter"] }
        try await fixture.running(voter) {
            let other = try fixture.node("other", seeds: ["\(voter.localMember.endpoint)"]) { $0.voters = ["voter"] }
            try await fixture.running(other) {
                _ = try await other.statistics { _ in
                    other.view.coordination.coordinator != nil && other.view.members.allSatisfy { $0.attributes != nil }
                }
                try await body(voter, other)
            }
        }
    }

    /// Whether a node that restarts with a state directory is told that plans are paused.
    private func isPaused(in name: String) throws -> Bool {
        let directory = try StateDirectory(path: fixture.temporary(name))
        let local = LocalMember(
            id: directory.memberID, name: name, endpoint: Endpoint(ipv4: 0x7F00_0001, port: 1),
            bootEpoch: directory.bootEpoch)
        var configuration = ClusterConfiguration()
        configuration.voters = ["voter"]
        let node = ClusterNode(local: local, configuration: configuration, seed: 1, restored: directory.restored)
        return node.objection(to: .pause)?.rule == .alreadyPaused
    }

    @Test func aVoterSavesForAMemberThatCannot() async throws {
        try await running { voter, other in
            fill("other")
            #expect(await other.direct(.pause) == nil)
            // So the voter cannot save it any later.
            fill("voter")
            _ = try await voter.statistics { _ in voter.view.warnings.contains { $0.rule == "state-not-written" } }
        }
        #expect(try isPaused(in: "voter"))
        #expect(try !isPaused(in: "other"))
    }

    @Test func anOperationThatNobodyCanSaveHasNoEffect() async throws {
        try await running { voter, other in
            #expect(await other.direct(.pause) == nil)
            for name in ["voter", "other"] { fill(name) }
            let refusal = try #require(await other.direct(.resume))
            #expect(refusal.text.contains("nothing has changed") && refusal.text.contains("voter/probe.new"))

            for name in ["voter", "other"] { free(name) }
            for node in [voter, other] {
                _ = try await node.statistics { $0.stateFault == nil && node.view.warnings.isEmpty }
            }
            #expect(await other.direct(.pause)?.rule == .alreadyPaused)
            #expect(await other.direct(.resume) == nil)
        }
        #expect(try !isPaused(in: "other"))
    }

    @Test func aDiskThatFailsAfterItsProbeIsNoSuccess() async throws {
        try await running { voter, _ in
            fill("voter", ["directives"])
            #expect(await voter.direct(.pause)?.text.contains("voter/directives.new") == true)
        }
    }
}
