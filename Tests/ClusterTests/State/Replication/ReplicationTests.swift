import SWIM
import Testing

@testable import Cluster

/// How two copies of the state become equal, without nodes around them: the test carries the packets.
@Suite struct ReplicationTests {
    private final class Side {
        var replication: Replication
        var membership: Membership
        var statistics = ClusterStatistics()
        let member: Member

        init(_ number: Int) {
            member = .fixture(number)
            membership = .fixture(number, of: 2)
            var state = ReplicatedState.fixture(UInt64(number), present: [1, 2])
            let attributes = NodeAttributes(domain: ["r\(number)"])
            // The versions have to differ, because all fixtures have the same place in the digest.
            for _ in 1...number {
                state.publish(StateKey(.attributes), .attributes(attributes), value: attributes.encoded())
            }
            replication = Replication(ClusterConfiguration(), state: state)
        }

        var digest: UInt64 { replication.state.digest }

        /// Does what is due. Returns the packets to send.
        func advance(to now: Instant) -> [[UInt8]] {
            var effects = Effects()
            replication.advance(to: now, &membership, into: &effects, counting: &statistics)
            return effects.packets
        }

        /// Reads a packet. Returns the packets to send.
        func receive(_ packet: [UInt8], from sender: Member, at now: Instant) throws -> [[UInt8]] {
            var effects = Effects()
            switch try ClusterNode.Message(packet.span.bytes, isHeld: { _, _ in false }) {
            case .news(let content):
                _ = replication.receive(
                    content, from: sender, areUpdates: true, membership, at: now, counting: &statistics)
            case .entries(let content):
                _ = replication.receive(
                    content, from: sender, areUpdates: false, membership, at: now, counting: &statistics)
            case .digest(let digest):
                replication.receive(digest, from: sender, into: &effects, counting: &statistics)
            case .versions(let versions):
                _ = replication.receive(
                    versions, from: sender, membership, at: now, into: &effects, counting: &statistics)
            case .request(let request):
                replication.receive(request, from: sender, into: &effects, counting: &statistics)
            case .promiseRequest, .promiseReply:
                break
            }
            return effects.packets
        }

        /// Sees another digest. Returns the packets to send.
        func observe(_ digest: UInt64, at now: Instant) throws -> [[UInt8]] {
            var effects = Effects()
            let found = membership.slot(of: Member.fixture(member.name == "n1" ? 2 : 1).id)
            let slot = try #require(found)
            _ = replication.observe(
                digest, of: slot, membership, at: now, into: &effects, counting: &statistics)
            return effects.packets
        }
    }

    private func at(_ seconds: UInt64) -> Instant { Instant(nanoseconds: 0) + .seconds(seconds) }

    /// Carries packets to and fro until there are no more.
    private func carry(_ packets: [[UInt8]], from sender: Side, to receiver: Side, at now: Instant) throws {
        guard !packets.isEmpty else { return }
        let answers = try packets.flatMap { try receiver.receive($0, from: sender.member, at: now) }
        try carry(answers, from: receiver, to: sender, at: now)
    }

    @Test func whatTheBrokerReportsIsToldAtOnce() throws {
        let (first, second) = (Side(1), Side(2))
        first.replication.report([.fixture(0), .fixture(1)], at: at(1))
        let deadline = first.replication.deadline
        #expect(deadline == at(1))
        try carry(first.advance(to: at(1)), from: first, to: second, at: at(1))
        let isComplete = second.replication.state.hasFullReport(of: .fixture(1))
        let changes = second.replication.takeChanges()
        #expect(isComplete && changes.contains(.groups) && second.statistics.acceptedEntries == 2)
    }

    /// Packets were lost, which shows in several different digests in a row.
    @Test func copiesThatDifferAreCompared() throws {
        let (first, second) = (Side(1), Side(2))
        #expect(first.digest != second.digest)
        for time in 1...3 as ClosedRange<UInt64> {
            let packets = try first.observe(second.digest, at: at(time))
            #expect(packets.isEmpty == (time < 3), "a few differences are normal while updates travel")
            try carry(packets, from: first, to: second, at: at(time))
        }
        #expect(first.digest == second.digest)
        #expect(first.statistics.acceptedEntries == 1 && second.statistics.acceptedEntries == 1)
    }

    /// Other members hold entries of an earlier run of this node. Its next versions are higher, and everything is sent
    /// again.
    @Test func versionsOfAnEarlierRunAreOutranked() throws {
        let (first, second) = (Side(1), Side(2))
        let former = Entries.attributes(1, 1_000 + first.replication.state.lastVersion, rack: "former")
        var content = EntriesMessage.Content()
        content.entries = [former]
        let reception = first.replication.receive(
            content, from: second.member, areUpdates: true, first.membership, at: at(1), counting: &first.statistics)
        let claim = try #require(reception.ownVersion)
        #expect(reception.accepted.isEmpty && claim.version == former.version)
        first.replication.outrank(claim, at: at(1))
        let isOfTenure = first.replication.republish(at: at(1))
        let again = first.replication.republish(at: at(1))
        #expect(isOfTenure == false && again == nil && first.replication.state.lastVersion > former.version)
    }
}

extension Effects {
    /// What has to be sent.
    fileprivate var packets: [[UInt8]] {
        datagrams.map { datagram in
            withBytes(of: datagram) { span in span.withUnsafeBytes { [UInt8]($0) } }
        }
    }
}
