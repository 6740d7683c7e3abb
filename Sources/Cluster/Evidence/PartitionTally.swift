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
    /// Leaderless partitions whose leader's agent is missing. The broker may still lead them.
    package private(set) var leaderUnknown = 0
    /// Partitions with some present voters, but no majority.
    package private(set) var withoutMajority = 0
    /// Partitions that have voters, but no present one.
    package private(set) var withoutReplica = 0
    /// Partitions that accept no writes, because they lack a leader or a majority.
    package private(set) var unavailable = 0
    /// Partitions whose broker wants more replicas than there are nodes.
    package private(set) var excessive = 0
    /// Members that are voters of partitions and whose agents are missing.
    package private(set) var away: Set<MemberID> = []
    /// Members with a replica that its broker or its leader does not reach.
    private(set) var unreached: Set<MemberID> = []

    /// - Complexity: O(replicas)
    package init(_ view: ClusterView) {
        // A voter may be missing from the member list, too. Brokers that never had an agent are named elsewhere.
        let alive = view.members.lazy.filter { $0.member.state == .alive }.map(\.member.id)
        let accounted = Set(alive).union(view.strangers.map(\.member))
        let partitions = view.partitions
        total = partitions.count
        // By index, because copying each partition would be slow.
        for index in partitions.indices {
            let leader = partitions[index].group?.leader
            var (voters, present, votes, inSync) = (0, 0, 0, 0)
            var (isLed, isLeaderAway) = (false, false)
            for replica in partitions[index].replicas where replica.isVoter || replica.member == leader {
                voters += 1
                if replica.isVoter { votes += 1 }
                let isAway = replica.isVoter && !accounted.contains(replica.member)
                if isAway { away.insert(replica.member) }
                if replica.isUnreached { unreached.insert(replica.member) }
                if replica.state != .missing {
                    present += 1
                    if replica.isVoter, replica.state == .inSync { inSync += 1 }
                    if replica.member == leader { isLed = true }
                } else if isAway, replica.member == leader, !replica.isUnreached {
                    isLeaderAway = true
                }
            }
            let factor = partitions[index].replicationFactor
            if factor > 0, partitions[index].brokerDemand ?? 0 > factor { excessive += 1 }
            if inSync < partitions[index].demand(voters: votes) { underReplicated += 1 }
            if !isLed { leaderless += 1 }
            if !isLed, isLeaderAway { leaderUnknown += 1 }
            if voters > 0, present == 0 { withoutReplica += 1 }
            let quorum = partitions[index].voting.quorum(of: voters)
            if present > 0, present < quorum { withoutMajority += 1 }
            if !isLed || present < quorum { unavailable += 1 }
        }
    }
}
