import MusterAPI
import SWIM
import Testing

@testable import Cluster
@testable import Muster

/// The readers of state files skip what they do not know, so a file that opens may still have lost its contents.
@Suite struct ReleaseContentsTests {
    private static let voters: [String] = ["state/n1", "state/n2"] + Release.all.map { $0.file("state/n1") }

    private func open(_ name: String) throws -> StateDirectory {
        let copy = try RecordedCopy(name)
        defer { copy.remove() }
        return try StateDirectory(path: copy.path, unixMilliseconds: 0)
    }

    @Test(arguments: voters)
    func noByteOfTheOperationsIsSkipped(directory: String) throws {
        let stored = try open(directory).restored.directives
        #expect(!stored.isEmpty && RunningTimes(restored: stored).bytes(at: Instant(nanoseconds: 0)) == stored)
    }

    @Test(arguments: voters)
    func noByteOfAVotersMemoryIsSkipped(directory: String) throws {
        let stored = try open(directory).restored.memory
        let topics = [
            TopicDeclaration(name: "audit", partitions: 1, replicationFactor: 2),
            TopicDeclaration(name: "orders", partitions: 3, replicationFactor: 3),
        ]
        var state = ReplicatedState(local: MemberID(high: 1, low: 1), bootEpoch: 1, topics: topics)
        #expect(!stored.isEmpty && VoterMemory(restored: stored, into: &state).bytes == stored)
    }

    @Test(arguments: Release.all)
    func operationsStayInForceAndKeepTheirAuthor(release: Release) throws {
        let records = DirectivePages.restored(try open(release.file("state/n1")).restored.directives)
            .filter { $0.directive != nil }.sorted { $0.stamp < $1.stamp }
        let answers = try release.answer("/v1/directives", as: [DirectiveRecord].self)
        let identities = try release.identities()
        #expect(records.map(\.isActive) == [true, true, true])
        #expect(records.map(\.author) == answers.compactMap { identities[$0.author] })
    }

    /// The file `cluster` exists since 0.6.0.
    @Test(arguments: Release.all.filter { $0.protocolVersion >= 8 })
    func theRecordOfTheClusterHasItsNameKeyAndMembers(release: Release) throws {
        let origin = try #require(try open(release.file("state/n1")).origin)
        let others = try release.identities().filter { $0.key != "n1" }.values
        #expect(origin.clusterName == Release.clusterName && origin.expectsOthers)
        #expect(origin.sharesKey(with: try release.keyring("rotated")))
        #expect(origin.members == others.sorted())
    }

    /// The file `members` exists since 0.7.0.
    @Test(arguments: Release.all.filter { $0.protocolVersion >= 9 })
    func theSavedMemberListHasEveryOtherMember(release: Release) throws {
        let saved = try open(release.file("state/n1")).savedMembers.members.map(\.member)
        let answers = try release.answer("/v1/members", as: [MemberRecord].self).filter { $0.name != "n1" }
        #expect(
            Set(saved.map { "\($0.name) \($0.id) \($0.endpoint)" })
                == Set(answers.map { "\($0.name) \($0.id) \($0.address)" }))
    }
}
