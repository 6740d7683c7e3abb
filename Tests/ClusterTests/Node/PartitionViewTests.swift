import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

@Suite struct PartitionViewTests {
    @Test func aPartitionIsFoundByItsName() {
        var view = ClusterView()
        #expect(view.partition(PartitionID(topic: "a", index: 0)) == nil)
        let ids = ["a", "b", "c"].flatMap { topic in (0..<12).map { PartitionID(topic: topic, index: $0) } }
        view.partitions = ids.map { PartitionView(id: $0, replicationFactor: 3, group: nil, replicas: []) }
        #expect(ids.allSatisfy { view.partition($0)?.id == $0 })
        #expect(view.partition(PartitionID(topic: "b", index: 12)) == nil)
        #expect(view.partition(PartitionID(topic: "d", index: 0)) == nil)
    }

    /// The view has a table of the partitions, which is out of date once the partitions have been changed.
    @Test func aNodeFindsPartitionsWhateverBecomesOfItsView() {
        var configuration = ClusterConfiguration()
        configuration.topics = ["b", "a"].map { TopicDeclaration(name: $0, partitions: 12, replicationFactor: 1) }
        let local = LocalMember(id: .fixture(1), name: "n1", endpoint: Endpoint(ipv4: 1, port: 1), bootEpoch: 1)
        let node = ClusterNode(local: local, configuration: configuration, seed: 1, restored: PersistedState())
        var view = node.view(at: Instant(nanoseconds: 0))
        let ids = view.partitions.map(\.id)
        #expect(ids.count == 24 && ids.allSatisfy { view.places[$0].map { view.partitions[$0].id } == $0 })
        #expect(view.partition(PartitionID(topic: "b", index: 12)) == nil)

        view.partitions.removeFirst(5)
        #expect(ids.prefix(5).allSatisfy { view.partition($0) == nil })
        #expect(ids.dropFirst(5).allSatisfy { view.partition($0)?.id == $0 })
    }

    /// A broker that copies all replicas to other nodes before it drops the old ones has no missing replicas meanwhile.
    @Test func copiesBesideAllOldReplicasAreNotMissing() {
        let ids = (1...6).map { MemberID.fixture($0) }
        func view(inSync: Int, factor: Int, demand: Int?) -> PartitionView {
            let replicas = ids.enumerated().map { index, id in
                PartitionView.Replica(
                    member: id, isVoter: true, state: index < inSync ? .inSync : .missing, bytes: 0, totalBytes: 1)
            }
            let id = PartitionID(topic: "t", index: 0)
            var view = PartitionView(id: id, replicationFactor: factor, group: nil, replicas: replicas)
            view.brokerDemand = demand
            // The last one is dead.
            view.noteBeginnings { $0 != ids[5] }
            return view
        }
        for view in [view(inSync: 3, factor: 3, demand: nil), view(inSync: 3, factor: 0, demand: 3)] {
            #expect(!view.isUnderReplicated)
            #expect(view.replicas.map(\.state) == [.inSync, .inSync, .inSync, .catchingUp, .catchingUp, .missing])
        }
        // If an old replica is lost, or the number of replicas is unknown, replicas count as missing.
        for view in [view(inSync: 2, factor: 3, demand: nil), view(inSync: 3, factor: 0, demand: nil)] {
            #expect(view.isUnderReplicated && view.replicas.suffix(3).allSatisfy { $0.state == .missing })
        }
    }

    /// Only a route may depend on earlier views.
    private func withoutRoutes(_ view: ClusterView) -> [PartitionView] {
        var partitions = view.partitions
        for place in partitions.indices { partitions[place].route = Route() }
        return partitions
    }

    /// Reports come, change and go, and topics are declared.
    @Test(.long, arguments: 1...20 as ClosedRange<UInt64>) func aViewIsTheSameWithAnEarlierOneAndWithout(seed: UInt64) {
        var random = RandomGenerator(seed: seed)
        var configuration = ClusterConfiguration()
        configuration.topics = [TopicDeclaration(name: "t", partitions: 6, replicationFactor: 3)]
        let members = (1...4).map { Member.fixture($0) }
        let local = LocalMember(id: members[0].id, name: "n1", endpoint: members[0].endpoint, bootEpoch: 1)
        var node = ClusterNode(local: local, configuration: configuration, seed: seed, restored: PersistedState())
        node.seat(SeatedList(members, secret: 1), at: Instant(nanoseconds: 0))
        var earlier = node.view(at: Instant(nanoseconds: 0))
        var version: UInt64 = 1
        for _ in 0..<60 {
            var effects = ClusterEffects()
            for _ in 0..<random.below(4) {
                version += 1
                let now = Instant(nanoseconds: version)
                let owner = 1 + random.below(4)
                if random.below(8) == 0 {
                    configuration.topics[0].replicationFactor = Int(random.below(4))
                    node.reconfigure(configuration, at: now, into: &effects)
                    continue
                }
                var reports = (0..<8).filter { _ in random.below(2) == 0 }.map { ReplicaReport.fixture($0) }
                for index in reports.indices { reports[index].bytes = random.below(3) }
                guard owner != 1 else {
                    node.command(.report(reports), at: now, into: &effects)
                    continue
                }
                let entry = Entries.replicas(owner, page: UInt16(random.below(2)), version, reports)
                let member = members[Int(owner) - 1]
                let sender = Sender(id: member.id, incarnation: member.incarnation, endpoint: member.endpoint)
                let bytes = packet { EntriesMessage.write(.entries, [entry], to: &$0) }
                node.receive(bytes.span.bytes, from: sender, at: now, into: &effects)
            }
            let now = Instant(nanoseconds: version)
            let (fresh, updated) = (node.view(at: now), node.view(at: now, after: earlier))
            #expect(withoutRoutes(updated) == withoutRoutes(fresh) && updated.members == fresh.members)
            #expect(updated.places.places == fresh.places.places && updated.places.revision == fresh.places.revision)
            earlier = updated
        }
        let accepted = node.statistics.acceptedEntries
        #expect(accepted > 10)
    }

    /// Members die and return, and their replicas are placed elsewhere.
    @Test(.long) func aViewIsTheSameWhateverBecomesOfTheMembers() throws {
        let harness = try ReplacementTests.settled(seed: 91) { $1.recoverAfter = .seconds(5) }
        var earlier = harness.nodes.map { $0.view(at: harness.now) }
        for step in 0..<40 {
            if step == 2 { harness.crash(3) }
            if step == 25 {
                harness.restart(3)
                earlier[3] = harness.view(of: 3)
            }
            harness.run(for: .milliseconds(700))
            for index in harness.nodes.indices where harness.nodes[index].isUp {
                let fresh = harness.view(of: index)
                let updated = harness.nodes[index].brain.view(at: harness.now, after: earlier[index])
                #expect(withoutRoutes(updated) == withoutRoutes(fresh) && updated.members == fresh.members, "\(step)")
                earlier[index] = updated
            }
        }
    }

    /// An application has declared the topic at the broker. The next death would stop the partition.
    @Test(arguments: [0, 3]) func whoLacksAReplicaIsNotWell(replicationFactor: Int) {
        var partition = PartitionView(
            id: PartitionID(topic: "t", index: 0), replicationFactor: replicationFactor, group: nil,
            replicas: (1...3).map {
                PartitionView.Replica(member: .fixture($0), isVoter: true, state: .inSync, bytes: 1, totalBytes: 1)
            })
        #expect(!partition.isUnderReplicated)
        partition.replicas[2].state = .missing
        #expect(partition.isUnderReplicated)
    }
}
