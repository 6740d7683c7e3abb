import Placement
import SWIM

/// What the replicas that are behind tell about each other: where data flows, and which leaders send none.
struct ReplicationFlows: Equatable, Codable {
    private struct Link: Hashable, Codable, Comparable {
        let ends: [MemberID]

        init(_ one: MemberID, _ other: MemberID) { ends = [min(one, other), max(one, other)] }

        static func < (left: Link, right: Link) -> Bool { left.ends.lexicographicallyPrecedes(right.ends) }
    }

    /// The leaders that serve no follower, in order. Nothing is copied or rebuilt from them.
    private(set) var starvingLeaders: [MemberID] = []
    /// The pairs of brokers between which a replica advances, in order.
    private var busyLinks: [Link] = []
    /// Those of them on which the leader does not hear that replica, in order.
    private var blockedLinks: [Link] = []
    /// The pairs between which a replica has stalled while nothing shows which of the two is the cause, in order.
    private var doubtfulLinks: [Link] = []
    /// The leader of each partition that its broker is reassigning, in order.
    private var senders: [MemberID] = []

    init() {}

    /// A follower in sync proves little, because it stays so while its partition is idle. So only the partitions count
    /// against a leader in which all followers are behind. If those followers are all on one node, that node may
    /// as well be the cause. Its replacement will tell.
    ///
    /// - Complexity: O(partitions with a replica that is behind)
    init(_ diagnoses: Diagnoses) {
        var serving: Set<MemberID> = []
        var suspects: [MemberID] = []
        var starved: [MemberID: Set<MemberID>] = [:]
        for partition in diagnoses.withProgress {
            guard let leader = partition.group.leader else { continue }
            if !partition.upcomingVoters.isEmpty { senders.append(leader) }
            for progress in partition.progress where progress.state == .advancing {
                serving.insert(leader)
                busyLinks.append(Link(leader, progress.member))
                if !progress.isHeard { blockedLinks.append(Link(leader, progress.member)) }
            }
            guard partition.followersInSync == 0 else { continue }
            starved[leader, default: []].formUnion(partition.progress.filter { $0.state != .stopped }.map(\.member))
            if partition.progress.contains(where: { $0.state == .stalled || $0.state == .starved }) {
                suspects.append(leader)
            }
        }
        (busyLinks, blockedLinks) = (busyLinks.sorted().withoutRepetitions, blockedLinks.sorted().withoutRepetitions)
        senders.sort()
        doubtfulLinks = Self.doubtfulLinks(among: diagnoses.withProgress, serving: serving)
        let witnesses = 2
        starvingLeaders = suspects.sorted().withoutRepetitions.filter { leader in
            !serving.contains(leader) && starved[leader]?.count ?? 0 >= witnesses
        }
    }

    /// A stall is the follower's if its leader serves another one, or if it gets nothing from a second leader either.
    private static func doubtfulLinks(among partitions: [Diagnosis], serving: Set<MemberID>) -> [Link] {
        var stalls: [(leader: MemberID, follower: MemberID)] = []
        var firstLeaders: [MemberID: MemberID] = [:]
        var proven: Set<MemberID> = []
        for partition in partitions {
            guard let leader = partition.group.leader else { continue }
            for progress in partition.progress where progress.state == .stalled {
                let first = firstLeaders[progress.member] ?? leader
                firstLeaders[progress.member] = first
                stalls.append((leader, progress.member))
                if first != leader || partition.followersInSync > 0 || serving.contains(leader) {
                    proven.insert(progress.member)
                }
            }
        }
        return stalls.filter { !proven.contains($0.follower) }.map { Link($0.leader, $0.follower) }.sorted()
            .withoutRepetitions
    }

    /// Whether a replica has stalled, and its leader may as well be the cause.
    func isCauseUnknown(of progress: ReplicaProgress, in partition: Diagnosis) -> Bool {
        guard progress.state == .stalled, partition.followersInSync == 0, let leader = partition.group.leader else {
            return false
        }
        return doubtfulLinks.element(Link(leader, progress.member), sortedBy: \.self) != nil
    }

    /// What one copy from a leader gets of a limit for all copies. Leaders share it equally.
    func share(of limit: UInt64, for leader: MemberID) -> UInt64 {
        limit / UInt64(max(1, senders.withoutRepetitions.count * senders.count { $0 == leader }))
    }

    /// Whether a replica advances between two brokers, in either direction. Its data may hold up all other replicas
    /// there, and their acknowledgements.
    func isBusy(between one: MemberID, _ other: MemberID) -> Bool {
        busyLinks.element(Link(one, other), sortedBy: \.self) != nil
    }

    /// Whether that replica's data also keeps the two from hearing each other.
    func isBlocked(between one: MemberID, _ other: MemberID) -> Bool {
        isBusy(between: one, other) && blockedLinks.element(Link(one, other), sortedBy: \.self) != nil
    }
}
