import Placement
package import SWIM

/// Counts partitions by condition.
///
/// This creates no record for each partition, because there may be a hundred thousand, and other requests would have to
/// wait.
package struct PartitionTally {
    /// All declared or reported partitions.
    package let total: Int
    /// Partitions with fewer replicas in sync than they should have.
    package private(set) var underReplicated = 0
    /// Partitions without a present leader.
    package private(set) var leaderless = 0
    /// Leaderless partitions of whose leader no fresh news has come. Its broker may still lead them.
    package private(set) var leaderUnknown = 0
    /// Partitions with some present voters, but no majority.
    package private(set) var withoutMajority = 0
    /// Partitions that have voters, but no present one.
    package private(set) var withoutReplica = 0
    /// Partitions that accept no writes, because they lack a leader or replicas in sync.
    package private(set) var unavailable = 0
    /// Those of them that have a leader and its majority, and too few replicas in sync for their broker's minimum.
    package private(set) var belowMinimum = 0
    /// Partitions whose broker wants more replicas than there are nodes.
    package private(set) var excessive = 0
    /// Partitions that their broker is reassigning.
    package private(set) var reassigning = 0
    /// Members that are voters of partitions and whose agents are missing.
    package private(set) var away: Set<MemberID> = []
    /// By member: the replicas that its broker or their leaders do not reach. Never iterated.
    private(set) var unreached: [MemberID: (first: PartitionID, count: Int)] = [:]
    /// Members with a replica that lags in an under-replicated partition.
    private(set) var lagging: Set<MemberID> = []

    /// - Complexity: O(replicas)
    package init(_ view: ClusterView) {
        // A voter may be missing from the member list, too. Brokers that never had an agent are named elsewhere.
        let alive = view.members.lazy.filter { $0.member.state == .alive }.map(\.member.id)
        let accounted = Set(alive).union(view.strangers.map(\.member))
        // Such a broker is a fault of its own, and nothing says that its replicas are missing.
        let slow = view.members.filter { $0.member.state == .alive && $0.troubles.isSlow }.map(\.member.id)
        total = view.partitions.count
        var buffer: [GroupStanding<MemberID>.Voter] = []
        var unheard: [GroupStanding<MemberID>] = []
        // By index, because copying each partition would be slow.
        for index in view.partitions.indices {
            let factor = view.partitions[index].replicationFactor
            if factor > 0, (view.partitions[index].brokerDemand ?? 0) > factor { excessive += 1 }
            if view.partitions[index].isReassigning { reassigning += 1 }
            if view.partitions[index].isFullyInSync(on: accounted) { continue }
            let group = view.partitions[index].standing(using: &buffer)
            for voter in group.voters {
                if !accounted.contains(voter.node) { away.insert(voter.node) }
                if voter.condition == .unreached {
                    unreached[voter.node, default: (view.partitions[index].id, 0)].count += 1
                }
            }
            guard group.phase == .established, !view.creating.contains(view.partitions[index].id) else { continue }
            if !slow.isEmpty, group.reached == 0 {
                unheard.append(group)
            } else {
                count(slow.isEmpty ? group : group.presumingInSync(slow))
            }
        }
        // Only the leaders of other partitions can tell whether the slow brokers of these have hung.
        let unmissed = slow.filter { unreached[$0] == nil }
        for group in unheard { count(group.presumingInSync(unmissed)) }
    }

    private mutating func count(_ group: GroupStanding<MemberID>) {
        guard let lack = group.lack else { return }
        if group.isUnderReplicated {
            underReplicated += 1
            for voter in group.voters where voter.condition == .catchingUp { lagging.insert(voter.node) }
        }
        if lack == .leader {
            leaderless += 1
            if group.leader.flatMap({ group[$0] }) == .unknown { leaderUnknown += 1 }
        }
        guard lack != .replicas else { return }
        unavailable += 1
        if lack == .minimum { belowMinimum += 1 }
        if group.reached == 0 {
            if !group.voters.isEmpty { withoutReplica += 1 }
        } else if group.reached < group.neededToDecide {
            withoutMajority += 1
        }
    }
}

extension PartitionView {
    /// A shortcut for nearly all partitions, whose ``standing`` would show nothing to count.
    @inline(__always)
    fileprivate func isFullyInSync(on accounted: Set<MemberID>) -> Bool {
        var (count, isLed) = (0, false)
        let leader = group?.leader
        for replica in replicas {
            guard replica.isVoter, replica.state == .inSync, accounted.contains(replica.member) else { return false }
            count += 1
            if replica.member == leader { isLed = true }
        }
        return isLed && count >= max(replicationFactor, max(brokerDemand ?? 0, minInSync ?? 0))
    }
}
