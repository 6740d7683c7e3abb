import MusterText
import Placement
import SWIM
import Testing

@testable import Cluster

/// The parts of the file `directives` that no recorded cluster has stored. The bytes follow the writers of 0.8.0. Never change them.
@Suite struct StoredOperationTests {
    private typealias Row = (kind: String, fields: String, content: DirectiveEntry.Content)

    private static let author = MemberID(high: 1, low: 2)
    private static let id = "00000000000000010000000000000002"
    private static let partition = PartitionID(topic: "t", index: 7)

    private static func roll(needsReboot: Bool) -> DirectiveEntry.Content {
        var roll = Roll(token: 3, list: 4, nodes: ["a"], accepted: [.acceptStalls])
        (roll.isRestarted, roll.needsReboot) = (true, needsReboot)
        return .roll(roll)
    }

    /// The records at the start of the file.
    private static let first: [Row] = [
        ("00", "0161e807", .directive(.drain(node: "a", within: .seconds(1)))),
        ("01", "0161", .directive(.cordon(node: "a"))),
        ("07", "01017407", .directive(.cancel(partition: partition))),
        ("08", "", .directive(.rollback)),
        ("09", id, .loss(of: author)),
        ("0b", "01610105", .backfill(Backfill(node: "a", isForReplicas: true, leaders: 5))),
        ("0d", "0201610162", .voters(["a", "b"])),
        ("0e", "0000000000000003000000000000000401610101", roll(needsReboot: false)),
        ("0f", "0161020100000009", .failback(Failback(node: "a", page: 2, marks: [9]))),
        ("10", "012a0301", .resize(Resize(pattern: "*", replicas: 3, mayLower: true))),
        ("11", "017407", .rivalry(partition)),
        ("11", "0f6d75737465722e6e65772d7261636b00", .newRack),
    ]

    /// The records that releases from 0.5.0 to 0.8.0 store at its end.
    private static let last: [Row] = [
        (
            "12", "0161000000000000000300000000000000040100000000000000050003",
            .restart(RestartRecord(node: "a", token: 3, bootEpoch: 4, run: 5, evidence: .newRun))
        ),
        ("13", "0000000000000003000000000000000401610101", roll(needsReboot: true)),
        (
            "14", "0161000000000000000300000000000000040000050000000000000006",
            .restart(RestartRecord(node: "a", token: 3, bootEpoch: 4, evidence: .newBoot, hostBoot: 6))
        ),
        ("15", "0161022f6401", .disk(DiskOrder(DiskName(node: "a", path: "/d"), isDrain: true))),
    ]

    /// An active record with the stamp 3, which is 100 ms old.
    private static func record(_ kind: String, _ fields: String) -> String { "\(kind)03\(id)6400\(fields)" }

    private func read(_ parts: [String]) throws -> RunningTimes {
        RunningTimes(restored: try #require(Hexadecimal.bytes(parts.joined())))
    }

    @Test func everyPartOfTheFileIsRead() throws {
        var parts: [String] = Self.first.map { Self.record($0.kind, $0.fields) }
        // The voters a, which are being changed to b.
        parts += ["fe", "020101", "010161", "010162"]
        // A member that has been absent for 5 ms, and is on probation for 6 ms.
        parts += ["ff", Self.id, "01050600"]
        // One open move.
        parts += [String(repeating: "ff", count: 32), "01", "017407", "01", Self.id, "01", Self.id]
        parts += Self.last.map { Self.record($0.kind, $0.fields) }
        let times = try read(parts)

        #expect(times.directives.map(\.content) == (Self.first + Self.last).map(\.content))
        for record in times.directives {
            #expect(record.stamp == 3 && record.author == Self.author)
            #expect(record.elapsed == .milliseconds(100) && record.isActive)
        }
        let voters = try #require(times.voters)
        #expect(voters.electorates == [["a"], ["b"]] && voters.stamp == VoterList.Stamp(epoch: 2, number: 1))
        #expect(
            times.observations == [Observation(Self.author, absence: .milliseconds(5), probation: .milliseconds(6))])
        #expect(
            times.openMoves.entries == [.init(partition: Self.partition, joiners: [Self.author], goal: [Self.author])])
    }

    @Test func anApprovalIsRead() throws {
        guard case .approval(let approval)? = try read([Self.record("0c", "2a07")]).directives.first?.content else {
            Issue.record("the approval is lost")
            return
        }
        #expect(approval.proposal == 42 && approval.circumstances == 7)
    }
}
