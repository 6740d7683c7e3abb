import Cluster
import Foundation
import MusterAPI
import Placement
import SWIM

extension SummaryRecord {
    /// - Parameters:
    ///   - look: the last poll of the broker, which has the groups that Muster only monitors.
    ///   - search: a text that the names of the topics must contain.
    /// - Complexity: O(replicas)
    init(_ view: ClusterView, look: Look?, search: String, limit: Int) {
        var failures: Failures = Failures(view.currentMembers)
        var topics: [Topic] = []
        for partition in view.partitions {
            let standing: GroupStanding<MemberID> = partition.standing
            // Partitions are sorted by topic.
            if topics.last?.name != partition.id.topic { topics.append(Topic(name: partition.id.topic)) }
            topics[topics.count - 1].add(partition, isHealthy: standing.isHealthy)
            failures.add(standing, of: partition.id)
        }
        if let look {
            for group in look.watched where look.knowsMembers(of: group) {
                failures.add(look.standing(of: group), of: group.id)
            }
        }
        let text: String = search.lowercased()
        if !text.isEmpty { topics.removeAll { !$0.name.lowercased().contains(text) } }
        topics.sort { ($1.unhealthy, $1.bytes, $0.name) < ($0.unhealthy, $0.bytes, $1.name) }
        self.init(
            topicCount: topics.count, topics: Array(topics.prefix(limit)), outages: failures.harmful,
            hottest: ClusterLoad(view).hottest.map { Hot(partition: $0.partition.description, traffic: $0.traffic) })
    }
}

extension GroupStanding {
    /// Whether it is fully replicated and accepts writes, or is just being created or deleted.
    var isHealthy: Bool { phase == .comingOrGoing || takesWrites && !isUnderReplicated }
}

/// The failure of each member and of each failure domain, and what it would stop.
private struct Failures {
    private var outages: [SummaryRecord.Outage] = []
    /// The places of the outages that take a member down, by its identity and by its broker's name.
    private var byMember: [MemberID: [Int]] = [:]
    private var byBroker: [String: [Int]] = [:]

    init(_ members: [MemberView]) {
        var racks: [ArraySlice<String>: Int] = [:]
        for view in members {
            var places: [Int] = [outages.count]
            outages.append(.init(kind: "node", name: view.member.name))
            let domain: [String] = view.attributes?.domain ?? []
            for path in domain.indices.map({ domain[...$0] }) {
                if racks[path] == nil {
                    racks[path] = outages.count
                    outages.append(.init(kind: "rack", name: path.joined(separator: " / ")))
                }
                places += [racks[path]].compactMap(\.self)
            }
            byMember[view.member.id] = places
            if let broker = view.attributes?.brokerName { byBroker[broker] = places }
        }
    }

    /// Those that would stop something, the worst first.
    var harmful: [SummaryRecord.Outage] { outages.filter { $0.harm > (0, 0, 0) }.sorted { $0.harm > $1.harm } }

    mutating func add(_ standing: GroupStanding<MemberID>, of partition: PartitionID) {
        standing.forEachHarmfulFailure(isQuorum: false, among: { [byMember] in byMember[$0] ?? [] }) {
            outages[$0][$1].add(partition.description)
        }
    }

    mutating func add(_ standing: GroupStanding<String>, of group: WatchedGroup.ID) {
        let isQuorum: Bool = group.kind == WatchedGroup.quorum
        // Such as a dedicated controller.
        for voter in standing.voters where byBroker[voter.node] == nil {
            byBroker[voter.node] = [outages.count]
            outages.append(.init(kind: "node", name: voter.node))
        }
        standing.forEachHarmfulFailure(isQuorum: isQuorum, among: { [byBroker] in byBroker[$0] ?? [] }) {
            outages[$0][$1].add(isQuorum ? group.name : "\(group.kind) \(group.name)")
        }
    }
}

extension SummaryRecord.Topic {
    fileprivate mutating func add(_ partition: PartitionView, isHealthy: Bool) {
        partitions += 1
        unhealthy += isHealthy ? 0 : 1
        bytes += min(partition.replicas.lazy.map(\.totalBytes).max() ?? 0, .max - bytes)
        if let more = partition.traffic { traffic = (traffic ?? 0) + min(more, .max - (traffic ?? 0)) }
    }
}

extension SummaryRecord.Outage {
    fileprivate var harm: (Int, Int, Int) { (quorums.count, offline.count, stalled.count) }

    fileprivate subscript(effect: FailureEffect) -> SummaryRecord.Affected {
        get { effect == .quorumLost ? quorums : effect == .offline ? offline : stalled }
        set {
            switch effect {
            case .quorumLost: quorums = newValue
            case .offline: offline = newValue
            case .stalled: stalled = newValue
            }
        }
    }
}

extension SummaryRecord.Affected {
    fileprivate mutating func add(_ name: @autoclosure () -> String) {
        count += 1
        if examples.count < 3 { examples.append(name()) }
    }
}
