import Cluster
import MusterAPI
import Placement
import PlacementFiles
import Sidecar
import SidecarConfiguration

/// Something that is wrong in a cluster, or that one failure would turn into harm.
struct Risk: Encodable, Equatable {
    enum Severity: String, Encodable {
        /// Applications are affected now, or are about to be.
        case critical
        /// The cluster works, with less protection than it should have.
        case warning
        case note
    }

    /// The kinds of risks, the worst first.
    enum Rule: String, Encodable, CaseIterable {
        case quorumDown = "quorum-down"
        case noLeader = "no-leader"
        case writesStopped = "writes-stopped"
        case alarm
        case diskFull = "disk-full"
        case failedDisk = "failed-disk"
        case throttlePaused = "throttle-paused"
        case nodeDown = "node-down"
        case missingReplicas = "missing-replicas"
        case behind
        case nodeFailure = "node-failure"
        case oneRack = "one-rack"
        case rackFailure = "rack-failure"
        case diskFilling = "disk-filling"
        case diskUneven = "disk-uneven"
        case oneReplica = "one-replica"
        case throttleLeftover = "throttle-leftover"
        case unseen
        case noRack = "no-rack"
        case changing
        case throttled
        case otherLeader = "other-leader"

        /// The complaint that raises it, and that fails `muster health`; nil if it is none of a node's.
        var complaint: BrokerComplaint.Kind? { [.alarm: .alarm, .diskFull: .fullDisk, .failedDisk: .failedDisk][self] }

        var severity: Severity {
            switch self {
            case .quorumDown, .noLeader, .writesStopped, .alarm, .diskFull, .failedDisk, .throttlePaused: .critical
            case .nodeDown, .missingReplicas, .behind, .nodeFailure, .oneRack, .rackFailure, .diskFilling, .diskUneven,
                .oneReplica, .throttleLeftover, .unseen:
                .warning
            case .noRack, .changing, .throttled, .otherLeader: .note
            }
        }
    }

    let severity: Severity
    let rule: Rule
    /// What it is, and what to do.
    let text: String
    /// The nodes that it concerns; for `rack-failure` the racks.
    let nodes: [String]
    let groups: GroupNames
    /// The shell commands that remove it; nil if there are none.
    let commands: [String]?

    init(
        _ rule: Rule, _ text: String, nodes: [String] = [], groups: GroupNames = GroupNames(), commands: [String]? = nil
    ) {
        self.commands = commands
        (severity, self.rule, self.text, self.nodes, self.groups) = (rule.severity, rule, text, nodes, groups)
    }

    /// The shares of a disk's usable space from which it counts as filling, and as full.
    static let (filling, full) = (0.85, Double(BrokerRules.Room.nearlyFullPercent) / 100)

    /// All risks of a cluster, the worst first.
    ///
    /// - Complexity: O(replicas)
    static func all(in cluster: InspectedCluster, outages: [Outage]) -> [Risk] {
        let risks =
            ofGroups(in: cluster) + ofNodes(in: cluster) + of(outages) + of(cluster.survey.overview?.throttles ?? [])
            + ofUnevenDisks(in: cluster) + cluster.unseen.map { Risk(.unseen, "Muster cannot see \($0)") }
        return Rule.allCases.flatMap { rule in risks.filter { $0.rule == rule } }
    }

    // MARK: - Groups

    private static let groupTexts: [Rule: (fault: String, advice: String)] = [
        .quorumDown: (
            "too few members in sync", "The broker cannot elect leaders or create topics; start the missing members"
        ),
        .noLeader: ("no leader", "Start the nodes that hold them"),
        .writesStopped: ("too few in-sync replicas for writes", "Start the missing nodes, or replace their replicas"),
        .missingReplicas: ("replicas are missing", ""),
        .behind: ("replicas are not in sync", "If this persists, check their nodes' load and network"),
        .oneRack: ("all replicas are in one rack", ""),
        .oneReplica: ("only one replica", "A lost disk loses their data"),
        .changing: ("reassignments are running", ""),
        .otherLeader: ("the leader is not the preferred leader", ""),
    ]

    private static func ofGroups(in cluster: InspectedCluster) -> [Risk] {
        var found: [Rule: GroupNames] = [:]
        let racks = cluster.racks
        let hasRacks = Set(racks.values).count > 1
        // No group can have more replicas than there are nodes.
        let most = cluster.nodes.count { $0.state != .quorumOnly }
        for group in cluster.groups {
            if let fault = fault(of: group, among: most) {
                found[fault, default: GroupNames()].add(group)
            }
            if group.isSingle {
                found[.oneReplica, default: GroupNames()].add(group)
            } else if hasRacks, group.members.count > 1, let rack = racks[group.members[0]],
                group.members.allSatisfy({ racks[$0] == rack })
            {
                found[.oneRack, default: GroupNames()].add(group)
            }
            if group.isChanging { found[.changing, default: GroupNames()].add(group) }
            if let preferred = group.prefers, let leader = group.standing.leader, leader != preferred,
                group.inSync.contains(preferred)
            {
                found[.otherLeader, default: GroupNames()].add(group)
            }
        }
        let hasFailedDisk = cluster.nodes.contains { !$0.rules.failedDisks.isEmpty }
        let isAnyDown = cluster.nodes.contains { $0.state == .down }
        return found.compactMap { rule, groups in
            guard var (fault, advice) = groupTexts[rule] else { return nil }
            if rule == .noLeader || rule == .writesStopped, hasFailedDisk || !isAnyDown {
                let others = hasFailedDisk ? "repair the failed disks, and restart their brokers" : "read their logs"
                advice = (isAnyDown ? "Start the nodes that are down, or " : "Their nodes are running: ") + others
            }
            fault += ": \(groups.text)"
            return Risk(rule, advice.isEmpty ? fault : "\(fault). \(advice)", groups: groups)
        }
    }

    /// The worst thing that is wrong with a group's members.
    private static func fault(of group: InspectedCluster.Group, among nodes: Int) -> Rule? {
        var standing = group.standing
        if !group.isQuorum { standing.replicationFactor = min(standing.replicationFactor, nodes) }
        return switch standing.lack {
        case .leader?: group.isQuorum ? .quorumDown : .noLeader
        case .majority?, .minimum?: group.isQuorum ? .quorumDown : .writesStopped
        // During a move the new replicas are behind, and the old ones stand in for them.
        case .replicas?: standing.reached < standing.replicationFactor ? .missingReplicas : .behind
        case nil: nil
        }
    }

    // MARK: - Nodes

    private static func ofNodes(in cluster: InspectedCluster) -> [Risk] {
        var risks: [Risk] = []
        func add(_ rule: Rule, _ fault: String, _ advice: String, _ detail: (InspectedCluster.Node) -> String?) {
            let concerned = cluster.nodes.filter { node in rule.complaint.map(node.complaints.contains) ?? true }
            let found = concerned.compactMap { node in detail(node).map { (name: node.name, detail: $0) } }
            guard !found.isEmpty else { return }
            let names = found.map { $0.detail.isEmpty ? $0.name : "\($0.name) (\($0.detail))" }
            let subject = (found.count == 1 ? "node " : "nodes ") + names.listed(most: 5)
            risks.append(Risk(rule, "\(fault): \(subject). \(advice)", nodes: found.map(\.name)))
        }
        func fullness(_ isMeant: @escaping (BrokerRules.Room) -> Bool) -> (InspectedCluster.Node) -> String? {
            { node in
                if let disks = node.disks {
                    let found: [String] = disks.list.filter { $0.room.map(isMeant) ?? false }.map {
                        "\(Units.bytes($0.capacity - $0.used)) left on \($0.path)"
                    }
                    return found.isEmpty ? nil : found.listed(most: 3)
                }
                guard let room = node.rules.room, isMeant(room) else { return nil }
                return "\(Units.bytes(room.left)) left"
            }
        }
        add(.alarm, "the broker has an alarm", "Clear its cause") {
            $0.rules.alarms.isEmpty ? nil : $0.rules.alarms.listed(most: 3)
        }
        add(.diskFull, "disks are \(Int(full * 100)) % full or more", "Free space now", fullness(\.isNearlyFull))
        add(.diskFilling, "disks are \(Int(filling * 100)) % full or more", "Add space") { node in
            let isReportedFull = node.complaints.contains(.fullDisk)
            return fullness { !(isReportedFull && $0.isNearlyFull) && $0.usedShare ?? 0 >= filling }(node)
        }
        let canRebuild: Bool = cluster.nodes.contains { $0.disks?.list.contains { $0.state == "failed" } ?? false }
        let rebuild: String = canRebuild ? ". 'muster drain NODE --disk PATH' rebuilds their replicas" : ""
        add(.failedDisk, "disks have failed", "Replace them, and restart the broker" + rebuild) { node in
            let listed: [String] = node.disks?.list.filter { $0.state == "failed" }.map(\.path) ?? []
            let paths: [String] = listed.isEmpty ? node.rules.failedDisks : listed
            return paths.isEmpty ? nil : paths.listed(most: 3)
        }
        add(.nodeDown, "down", "Start them, or replace their replicas and remove them from the broker's cluster") {
            $0.state == .down ? "" : nil
        }
        if !cluster.racks.isEmpty {
            add(.noRack, "no rack is known", "They are left out of the rack failure analysis") {
                $0.state != .down && $0.rules.rack == nil ? "" : nil
            }
        } else if cluster.nodes.count > 1 {
            risks.append(Risk(.noRack, "the broker reports no racks, so only single-node failures are analyzed"))
        }
        return risks
    }

    private static func of(_ outages: [Outage]) -> [Risk] {
        [(Outage.Kind.node, Rule.nodeFailure), (.rack, .rackFailure)].compactMap { kind, rule in
            let all = outages.filter { $0.kind == kind }
            let harmful = all.filter { !$0.isHarmless }.map(\.name)
            guard !harmful.isEmpty else { return nil }
            return Risk(
                rule,
                "the failure of one \(kind) would cause an outage: \(harmful.count) of "
                    + "\(Units.count(all.count, kind.rawValue)) (\(harmful.listed(most: 5)))",
                nodes: harmful)
        }
    }
}

extension BrokerRules.Room {
    /// Whether the broker has told the free space, if not the size.
    var isKnown: Bool { capacity > 0 || free > 0 }

    /// How much of the space below the broker's own limit is used, from 0 to 1; nil if the size is not known.
    var usedShare: Double? {
        guard capacity > 0 else { return nil }
        return left == 0 ? 1 : 1 - Double(left) / Double(capacity - reserve)
    }
}
