import MusterAPI
import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

@Suite(.realTime) struct PartitionTallyTests {
    private static let ids = (1...3).map { MemberID(high: 0, low: $0) }

    /// All groups of up to three members, with every leader and every state. The last member is dead.
    private static let view: ClusterView = {
        var view = ClusterView()
        view.members = ids.map { id in
            let member = Member(
                id: id, name: "n\(id.low)", endpoint: Endpoint(ipv4: 1, port: 1),
                incarnation: Incarnation(bootEpoch: 9), state: id == ids[2] ? .dead : .alive)
            return MemberView(member: member, stateAge: 0, attributes: nil, replicas: 0, leaders: 0)
        }
        let states: [PartitionView.ReplicaState?] = [nil, .inSync, .catchingUp, .missing]
        for first in states {
            for second in states {
                for third in [nil, PartitionView.ReplicaState.missing] {
                    for leader in [nil] + ids.map(Optional.some) {
                        for factor in [0, 3] {
                            let all = zip(ids, [first, second, third]).compactMap { id, state in
                                state.map {
                                    PartitionView.Replica(
                                        member: id, isVoter: $0 != .catchingUp, state: $0, bytes: 1, totalBytes: 1,
                                        isUnreached: $0 == .missing && id != ids[2])
                                }
                            }
                            guard !all.contains(where: { $0.member == leader && !$0.isVoter }) else { continue }
                            let group = GroupConfiguration(
                                index: 1, epoch: 1, voters: all.filter(\.isVoter).map(\.member), leader: leader)
                            view.partitions.append(
                                PartitionView(
                                    id: PartitionID(topic: "t", index: view.partitions.count),
                                    replicationFactor: factor, group: all.isEmpty ? nil : group, replicas: all))
                        }
                    }
                }
            }
        }
        return view
    }()

    @Test func replicasThatAreAllInSyncCanBeTooFew() {
        var view = Self.view
        view.partitions.removeAll {
            $0.replicas.map(\.state) != [.inSync, .inSync] || $0.group?.leader != Self.ids[0]
                || $0.replicationFactor > 0
        }
        view.partitions[0].minInSync = 3
        #expect(PartitionTally(view).belowMinimum == 1)
        (view.partitions[0].minInSync, view.partitions[0].brokerDemand) = (nil, 3)
        #expect(PartitionTally(view).underReplicated == 1)
    }

    /// The numbers equal those of the partitions' records.
    @Test func countsWhatTheRecordsSay() throws {
        let name = AgentQueries.names(Self.view)
        var everybody: Set<MemberID> = []
        for partition in Self.view.partitions {
            var view = Self.view
            view.partitions = [partition]
            let tally = PartitionTally(view)
            let record = PartitionRecord(partition, name: name, isAway: { $0 == Self.ids[2] })
            let condition = record.condition
            #expect(tally.total == 1 && tally.underReplicated == (record.underReplicated ? 1 : 0))
            #expect(tally.leaderless == (record.leader == nil ? 1 : 0))
            #expect(tally.leaderUnknown == (record.isLeaderUnknown ? 1 : 0))
            #expect(tally.withoutMajority == (condition == .withoutMajority ? 1 : 0))
            #expect(tally.withoutReplica == (condition == .withoutReplica ? 1 : 0))
            let isAvailable = condition == .ok || condition == .underReplicated
            #expect(tally.unavailable == (isAvailable ? 0 : 1))
            #expect(Set(tally.away.map(name)) == Set(record.away ?? []))
            everybody.formUnion(tally.away)
        }
        // In groups without votes, one replica is enough.
        var alone = try #require(
            Self.view.partitions.first {
                $0.replicas.map(\.state) == [.inSync, .missing, .missing] && $0.group?.leader == Self.ids[0]
            })
        alone.voting = .none
        var view = Self.view
        view.partitions = [alone]
        let record = PartitionRecord(alone, name: name, isAway: { _ in false })
        #expect(PartitionTally(view).withoutMajority == 0 && record.condition == .underReplicated)

        let tally = PartitionTally(Self.view)
        #expect(tally.total == Self.view.partitions.count && tally.away == everybody)
        #expect(tally.leaderless > 0 && tally.withoutMajority > 0 && tally.withoutReplica > 0)
    }
}
