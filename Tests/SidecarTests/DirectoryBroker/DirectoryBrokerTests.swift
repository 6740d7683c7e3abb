// `timespec` belongs to the C module that includes its header first, which is that of Dispatch.
import CDispatch
import Cluster
import Foundation
import Glibc
import Logging
import Placement
import SWIM
import Synchronization
import TestSupport
import Testing

@testable import DirectoryBroker
@testable import SystemCalls

/// Brokers that share a temporary directory. The tests run them turn by turn.
@Suite(.realTime) struct DirectoryBrokerTests {
    typealias Steps = StepDecisionTests

    /// A broker, and its last report.
    final class Fixture: Sendable {
        let broker: DirectoryBroker
        let id: MemberID
        private let reports: Reports

        final class Reports: Sendable {
            let last = Mutex<[ReplicaReport]>([])
        }

        init(_ number: UInt64, root: String, rate: UInt64 = 1 << 40, segment: UInt64 = 10_000) async throws {
            id = MemberID(high: 0, low: number)
            let member = LocalMember(
                id: id, name: "n\(number)", endpoint: Endpoint(ipv4: 0x7F00_0001, port: UInt16(number)), bootEpoch: 1)
            let reports = Reports()
            self.reports = reports
            broker = DirectoryBroker(
                store: try DirectoryStore(root: root, member: member),
                configuration: .init(root: root, segmentBytes: segment, partitionBytes: 25_000, copyRate: rate),
                logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }, retryPause: .zero,
                name: { $0.low < 10 ? "n\($0.low)" : nil },
                report: { replicas in reports.last.withLock { $0 = replicas } })
            try await broker.start()
        }

        var reported: [ReplicaReport] { reports.last.withLock { $0 } }
        var group: GroupConfiguration? { reported.first?.group }
    }

    /// A directory that is removed at the end.
    final class Directory: Sendable {
        let path: String

        init() throws {
            path = NSTemporaryDirectory() + "muster-test-\(UUID().uuidString)"
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        }

        deinit { try? FileManager.default.removeItem(atPath: path) }
    }

    static let create = Steps.step(.create(voters: [Steps.a, Steps.b]), index: 0, voters: [])

    /// Two members with one partition, both in sync.
    func pair(_ root: String) async throws -> (Fixture, Fixture) {
        let (first, second) = (try await Fixture(1, root: root), try await Fixture(2, root: root))
        for fixture in [second, first, second] { await fixture.broker.perform(Self.create) }
        await #expect(second.broker.copyNext())
        return (first, second)
    }

    func verify(_ root: String, _ members: String...) -> ReplicaVerifier.Report {
        ReplicaVerifier(root: root).verify(members: members)
    }

    @Test func createsAndCopies() async throws {
        let directory = try Directory()
        let (first, second) = try await pair(directory.path)
        #expect(first.reported == second.reported)
        #expect(
            first.reported == [
                ReplicaReport(
                    partition: Steps.partition,
                    group: GroupConfiguration(index: 1, epoch: 3, voters: [Steps.a, Steps.b], leader: Steps.a),
                    bytes: 25_000, totalBytes: 25_000, isCaughtUp: true)
            ])
        let report = verify(directory.path, "n1", "n2")
        #expect(report == ReplicaVerifier.Report(replicas: 2, bytes: 50_000, problems: []))
        let size = try FileManager.default.attributesOfItem(atPath: directory.path + "/n2/t/0/segment-00000002")[.size]
        #expect(size as? Int == 5000)
    }

    /// Half of the bytes may be copied at once, and the rest at the step's rate.
    @Test func aStepLimitsItsCopy() async throws {
        let directory = try Directory()
        let (first, second) = (
            try await Fixture(1, root: directory.path), try await Fixture(2, root: directory.path)
        )
        var create = Self.create
        create.bytesPerSecond = 50_000
        for fixture in [second, first, second] { await fixture.broker.perform(create) }
        let start = ContinuousClock().now
        await #expect(second.broker.copyNext())
        #expect(ContinuousClock().now - start >= .milliseconds(200) && second.reported == first.reported)
    }

    @Test func aStepSeenTwiceOrLateChangesNothing() async throws {
        let directory = try Directory()
        let (first, _) = try await pair(directory.path)
        let before = first.reported
        await first.broker.perform(Self.create)
        await first.broker.perform(Steps.step(.addLearner(Steps.c), epoch: 2, index: 1, voters: [Steps.a, Steps.b]))
        await first.broker.perform(Steps.step(.addLearner(Steps.c), index: 7, voters: [Steps.a, Steps.b]))
        #expect(first.reported == before)
    }

    @Test func replacesAMember() async throws {
        let directory = try Directory()
        let (first, second) = try await pair(directory.path)
        let third = try await Fixture(3, root: directory.path)
        let all = [first, second, third]

        let add = Steps.step(.addLearner(Steps.c), index: 1, voters: [Steps.a, Steps.b])
        for fixture in all { await fixture.broker.perform(add) }
        #expect(third.reported.map(\.isCaughtUp) == [false])
        let promote = Steps.step(.promote(Steps.c, demoting: Steps.b), index: 2, voters: [Steps.a, Steps.b])
        for fixture in all { await fixture.broker.perform(promote) }
        #expect(first.group?.index == 2, "a learner that has not caught up gets no vote")

        await #expect(third.broker.copyNext())
        #expect(third.reported.map(\.isCaughtUp) == [true])
        for fixture in all { await fixture.broker.perform(promote) }
        #expect(first.group?.voters == [Steps.a, Steps.c])
        #expect(second.group?.learners == [Steps.b])

        let remove = Steps.step(.removeLearner(Steps.b), index: 3, voters: [Steps.a, Steps.c])
        for fixture in all { await fixture.broker.perform(remove) }
        #expect(second.reported == [])
        #expect(!FileManager.default.fileExists(atPath: directory.path + "/n2/t/0"))
        #expect(verify(directory.path, "n1", "n2", "n3") == .init(replicas: 2, bytes: 50_000, problems: []))
    }

    /// A member that missed all steps finds the present state of its groups by itself.
    @Test func aMemberThatSleptFollows() async throws {
        let directory = try Directory()
        let (first, second) = try await pair(directory.path)
        let third = try await Fixture(3, root: directory.path)
        let voters = [Steps.a, Steps.b]
        for fixture in [first, third] {
            await fixture.broker.perform(Steps.step(.addLearner(Steps.c), index: 1, voters: voters))
        }
        await #expect(third.broker.copyNext())
        await first.broker.perform(Steps.step(.promote(Steps.c, demoting: Steps.b), index: 2, voters: voters))
        await first.broker.perform(Steps.step(.removeLearner(Steps.b), index: 3, voters: [Steps.a, Steps.c]))
        #expect(second.group?.index == 1)
        await second.broker.takeTurn()
        await second.broker.reportIfChanged()
        #expect(second.reported == [])
    }

    @Test func takesOverFromADeadLeaderAndFencesIt() async throws {
        let directory = try Directory()
        let (first, second) = try await pair(directory.path)
        await second.broker.perform(
            Steps.step(.transferLeader(to: Steps.b), epoch: 4, index: 1, voters: [Steps.a, Steps.b], leader: Steps.b))
        #expect(second.group?.leader == Steps.b)
        // The former leader does not know this yet, but can no longer commit a change.
        await first.broker.perform(Steps.step(.addLearner(Steps.c), epoch: 4, index: 1, voters: [Steps.a, Steps.b]))
        #expect(first.group == second.group)
        #expect(first.group?.index == 2)
    }

    @Test func doesNotCopyFromADeadMember() async throws {
        let directory = try Directory()
        let second: Fixture
        do {
            let first = try await Fixture(1, root: directory.path)
            await first.broker.perform(Self.create)
            second = try await Fixture(2, root: directory.path)
            await second.broker.perform(Self.create)
        }
        // The leader's process is gone, and so is the lock on its directory. Its files are still readable.
        #expect(FileManager.default.fileExists(atPath: directory.path + "/n1/t/0/segment-00000000"))
        await #expect(second.broker.copyNext())
        #expect(second.reported.map(\.isCaughtUp) == [false])
        #expect(second.reported.map(\.bytes) == [0])
    }

    @Test func aDamagedSourceIsNoticedAndTheCopyMadeAgain() async throws {
        let directory = try Directory()
        let first = try await Fixture(1, root: directory.path)
        await first.broker.perform(Self.create)
        let path = directory.path + "/n1/t/0/segment-00000001"
        let good = try Files.read(path)
        var bad = good
        bad[17] ^= 1
        try Files.replace(path, with: bad)

        let second = try await Fixture(2, root: directory.path)
        await second.broker.perform(Self.create)
        await #expect(second.broker.copyNext())
        #expect(second.reported.map(\.isCaughtUp) == [false])
        #expect(!FileManager.default.fileExists(atPath: directory.path + "/n2/t/0/segment-00000001"))
        #expect(!FileManager.default.fileExists(atPath: directory.path + "/n2/t/0/segment-00000001.partial"))

        try Files.replace(path, with: good)
        await #expect(second.broker.copyNext())
        #expect(second.reported.map(\.isCaughtUp) == [true])
        #expect(verify(directory.path, "n1", "n2").problems == [])
    }

    @Test func aRestartVerifiesAndRepairs() async throws {
        let directory = try Directory()
        do {
            _ = try await pair(directory.path)
        }
        let path = directory.path + "/n2/t/0/segment-00000000"
        var bytes = try Files.read(path)
        bytes[0] ^= 0x80
        try Files.replace(path, with: bytes)
        #expect(verify(directory.path, "n2").problems == ["t/0 on n2: segment-00000000 does not match its checksum"])

        let (first, second) = (try await Fixture(1, root: directory.path), try await Fixture(2, root: directory.path))
        #expect(first.reported.map(\.isCaughtUp) == [true])
        #expect(second.reported.map(\.isCaughtUp) == [false])
        #expect(second.reported.map(\.bytes) == [15_000])
        await #expect(second.broker.copyNext())
        #expect(second.reported.map(\.isCaughtUp) == [true])
        #expect(verify(directory.path, "n1", "n2") == .init(replicas: 2, bytes: 50_000, problems: []))
    }

    /// If the leader itself loses a segment, it copies it from the other voter.
    @Test func aLeaderRepairsItselfFromAVoter() async throws {
        let directory = try Directory()
        do {
            _ = try await pair(directory.path)
        }
        try FileManager.default.removeItem(atPath: directory.path + "/n1/t/0/segment-00000002")
        let (first, second) = (try await Fixture(1, root: directory.path), try await Fixture(2, root: directory.path))
        #expect(first.reported.map(\.isCaughtUp) == [false])
        await #expect(first.broker.copyNext())
        #expect(first.reported == second.reported)
        #expect(first.reported.map(\.isCaughtUp) == [true])
    }

    @Test func aHalfCopiedSegmentIsContinued() async throws {
        let directory = try Directory()
        let first = try await Fixture(1, root: directory.path)
        await first.broker.perform(Self.create)
        let second = try await Fixture(2, root: directory.path)
        await second.broker.perform(Self.create)
        let half = try Files.read(directory.path + "/n1/t/0/segment-00000000").prefix(4000)
        try Files.replace(directory.path + "/n2/t/0/segment-00000000.partial", with: Array(half))
        await #expect(second.broker.copyNext())
        #expect(verify(directory.path, "n1", "n2") == .init(replicas: 2, bytes: 50_000, problems: []))
    }

    /// A directory without a manifest belongs to a copy that had not begun, or to a removal that had not finished.
    @Test func remainsAreRemoved() async throws {
        let directory = try Directory()
        try FileManager.default.createDirectory(
            atPath: directory.path + "/n1/t/0", withIntermediateDirectories: true)
        try Files.replace(directory.path + "/n1/t/0/segment-00000000", with: [1, 2, 3])
        let first = try await Fixture(1, root: directory.path)
        #expect(first.reported == [])
        #expect(!FileManager.default.fileExists(atPath: directory.path + "/n1/t/0"))
    }

    @Test func aReplicaOfANewerReleaseIsRefusedAndStays() async throws {
        let directory = try Directory()
        do {
            _ = try await pair(directory.path)
        }
        let path = directory.path + "/n2/t/0/replica.json"
        let newer = Array("{\"version\":2}".utf8)
        try Files.replace(path, with: newer)
        await #expect(throws: DirectoryDriverError.newerFormat(path, version: 2)) {
            try await Fixture(2, root: directory.path)
        }
        #expect(try Files.read(path) == newer)
    }

    /// This release cannot read what a newer release has written about the group. So it does nothing with its older
    /// knowledge.
    @Test func aGroupThatANewerReleaseHasChangedIsLeftAlone() async throws {
        let directory = try Directory()
        let (first, second) = try await pair(directory.path)
        let group = try #require(first.group)
        try Files.replace(directory.path + "/n2/t/0/replica.json", with: Array("{\"version\":2}".utf8))
        await first.broker.perform(
            Steps.step(.transferLeader(to: second.id), index: group.index, voters: group.voters, leader: first.id))
        #expect(first.group == group)
    }

    /// A network file system may return old file contents for up to a minute. Under the group's lock, the file is read
    /// again.
    @Test func aStepIsComparedWithWhatIsThereNow() async throws {
        let directory = try Directory()
        let (first, _) = try await pair(directory.path)
        await first.broker.takeTurn(isFullScan: true)
        let path = directory.path + "/n2/t/0/replica.json"
        let text = try String(contentsOfFile: path, encoding: .utf8)
        let stamp = try #require(FileStatus(of: path)?.stamp)
        // The file keeps its inode, size and time.
        let file = open(path, O_WRONLY)
        defer { close(file) }
        let newer = text.replacing("\"index\" : 1", with: "\"index\" : 2")
        try #require(newer != text && pwrite(file, newer, newer.utf8.count, 0) == newer.utf8.count)
        let time = timespec(tv_sec: stamp.seconds, tv_nsec: stamp.nanoseconds)
        try #require(futimens(file, [time, time]) == 0 && FileStatus(of: path)?.stamp == stamp)

        await first.broker.perform(Steps.step(.addLearner(Steps.c), index: 1, voters: [Steps.a, Steps.b]))
        #expect(first.group?.index == 2 && first.group?.learners == [])
    }

    /// A damaged manifest may belong to the last copy. So the replica is moved away, and another copy is made.
    @Test func aDamagedManifestIsPutAside() async throws {
        let directory = try Directory()
        do {
            _ = try await pair(directory.path)
        }
        try Files.replace(directory.path + "/n2/t/0/replica.json", with: Array("{\"version\":1".utf8))
        let (first, second) = (try await Fixture(1, root: directory.path), try await Fixture(2, root: directory.path))
        #expect(second.reported == [])
        #expect(FileManager.default.fileExists(atPath: directory.path + "/n2/.damaged/t-0/segment-00000000"))
        await second.broker.perform(Self.create)
        await #expect(second.broker.copyNext())
        #expect(second.reported == first.reported)
        #expect(verify(directory.path, "n1", "n2") == .init(replicas: 2, bytes: 50_000, problems: []))
    }

    @Test func oneDirectoryOneProcess() async throws {
        let directory = try Directory()
        let first = try await Fixture(1, root: directory.path)
        await #expect(throws: DirectoryDriverError.inUse(directory.path + "/n1")) {
            _ = try await Fixture(1, root: directory.path)
        }
        _ = first
    }

    private func store(_ root: String, _ id: MemberID, _ name: String) throws -> DirectoryStore {
        let endpoint = Endpoint(ipv4: 1, port: 1)
        return try DirectoryStore(
            root: root, member: LocalMember(id: id, name: name, endpoint: endpoint, bootEpoch: 1))
    }

    @Test func whoIsRenamedKeepsItsReplicas() async throws {
        let directory = try Directory()
        do { _ = try await pair(directory.path) }
        let renamed = try store(directory.path, Steps.a, "n7")
        #expect(try renamed.localPartitions() == [Steps.partition] && renamed.isServed("n7"))
        #expect(renamed.members() == ["n2", "n7"])
        // A second process with a copy of the state directory gets no replicas while the first one runs, and leaves
        // nothing behind.
        do {
            let copy = try store(directory.path, Steps.a, "n8")
            #expect(try copy.localPartitions() == [])
        }
        _ = try store(directory.path, MemberID(high: 0, low: 8), "n8")
        #expect(renamed.members() == ["n2", "n7", "n8"])
    }

    /// The host was installed again, and its replicas are on another disk.
    @Test func whatAFormerMemberHadIsSetAside() async throws {
        let directory = try Directory()
        do { _ = try await pair(directory.path) }
        do {
            let successor = try store(directory.path, MemberID(high: 0, low: 9), "n1")
            #expect(try successor.localPartitions() == [])
            let aside = "former-\(Steps.a)"
            #expect(successor.members() == [aside, "n1", "n2"] && !successor.isServed(aside))
            #expect(successor.newest(of: Steps.partition, among: [aside]) != nil)
        }
        // The former state directory is found again.
        #expect(try store(directory.path, Steps.a, "n3").localPartitions() == [Steps.partition])
    }

    /// The partition was created again while its first hosts were away, and has changed more often since.
    @Test func anotherCreationOfAPartitionRemovesNoReplica() async throws {
        let (directory, elsewhere) = (try Directory(), try Directory())
        let (first, second) = try await pair(directory.path)
        let rival = try await Fixture(3, root: elsewhere.path)
        await rival.broker.perform(
            Steps.step(.create(voters: [Steps.c]), epoch: 4, index: 0, voters: [], leader: Steps.c))
        await rival.broker.perform(
            Steps.step(.addLearner(Steps.d), epoch: 4, index: 1, voters: [Steps.c], leader: Steps.c))
        #expect(rival.group?.index == 2)
        try FileManager.default.copyItem(atPath: elsewhere.path + "/n3", toPath: directory.path + "/n3")

        let step = Steps.step(.addLearner(Steps.a), epoch: 4, index: 2, voters: [Steps.c], leader: Steps.c)
        for fixture in [first, second] {
            await fixture.broker.perform(step)
            #expect(fixture.group?.voters == [Steps.a, Steps.b])
        }
        #expect(verify(directory.path, "n1", "n2").replicas == 2)
    }
}
