import Cluster
import Foundation
import MusterAPI
import Placement
import PlacementFiles
import Sidecar
import SidecarConfiguration

/// A broker's nodes and groups, as one survey shows them.
struct InspectedCluster {
    struct Node {
        enum State: String, Encodable {
            case up, down, drained
            /// It holds no replicas and only votes in the broker's own quorum, like a dedicated controller.
            case quorumOnly = "quorum-only"
        }

        var name: String
        var state: State
        /// Its rack, tags, room, alarms and failed disks.
        var rules: BrokerRules
        var host: String?
        /// They are not among its rules, because the plan's files leave the choice of a disk to the broker.
        var disks: InspectedDisks?
        /// What its agent would report.
        var complaints: [BrokerComplaint.Kind] = []

        /// Whether it runs, and can hold replicas.
        var holdsReplicas: Bool { state == .up || state == .drained }
    }

    /// A group that Muster can move, or one that it only watches.
    struct Group {
        /// The broker's word for it, such as `partition` or `consumer`.
        var kind: String
        var name: String
        var standing: GroupStanding<String>
        /// The member that the broker makes the leader again by itself.
        var prefers: String?
        /// Whether the broker is changing its members.
        var isChanging = false

        var isQuorum: Bool { kind == WatchedGroup.quorum }
        /// Whether it has one replica, and wants no more.
        var isSingle: Bool { standing.voters.count == 1 && standing.replicationFactor == 1 && !isQuorum }
        var members: [String] { standing.voters.map(\.node) }
        var inSync: [String] { standing.voters.filter { $0.condition == .inSync }.map(\.node) }
    }

    /// The broker's name for people.
    let title: String
    /// The broker's word for the groups that Muster can move.
    let noun: String
    let kind: BrokerKind?
    let survey: ClusterSurvey
    let managed: TopicPatterns
    /// In the order of their racks and names.
    private(set) var nodes: [Node] = []
    /// The groups whose state the survey tells.
    private(set) var groups: [Group] = []
    /// What the survey does not show, as noun phrases.
    private(set) var unseen: [String] = []

    var look: Look { survey.look }

    /// - Complexity: O(replicas)
    init(_ survey: ClusterSurvey, kind: BrokerKind?, managed: TopicPatterns) {
        (self.survey, self.kind, self.managed) = (survey, kind, managed)
        title = survey.overview?.broker ?? kind?.title ?? "the broker"
        noun = kind?.group ?? "partition"
        // Members of a group whose state is not told. Nothing says that they are down.
        var presumed: Set<String> = []
        var untold = 0
        func add(_ group: Group, isTold: Bool) {
            guard !isTold else { return groups.append(group) }
            presumed.formUnion(group.members)
            untold += 1
        }
        for group in survey.look.groups {
            add(Group(group, kind: noun, in: survey.look), isTold: survey.look.knowsMembers(of: group))
        }
        for group in survey.look.watched {
            let shown = Group(kind: group.id.kind, name: group.id.name, standing: survey.look.standing(of: group))
            add(shown, isTold: survey.look.knowsMembers(of: group))
        }
        nodes = findNodes(presuming: presumed)
        unseen = look.rules.unseen
        let own = look.heading.node
        if look.heading.hidden > 0 { unseen.append("\(Units.count(look.heading.hidden, "replica")) on \(own)") }
        if untold > 0 { unseen.append("the state of \(Units.count(untold, "group")) that \(own) does not lead") }
        if survey.overview == nil {
            unseen.append("the racks, disks and other groups of nodes other than \(own): the adapter has no overview")
        }
    }

    private func findNodes(presuming presumed: Set<String>) -> [Node] {
        var names = Set(look.rules.nodes)
        var (voting, holding, placed): (Set<String>, Set<String>, Set<String>) = ([], [], presumed)
        for group in groups {
            for voter in group.standing.voters {
                if group.isQuorum { names.insert(voter.node) } else { placed.insert(voter.node) }
                guard voter.condition.isReached else { continue }
                if group.isQuorum { voting.insert(voter.node) } else { holding.insert(voter.node) }
            }
        }
        for group in look.groups { placed.formUnion(group.becomes ?? []) }
        names.formUnion(placed)
        // A node's controller may go on voting while its broker is down.
        voting.subtract(placed)
        var running = survey.overview?.nodes ?? [:]
        if survey.overview == nil {
            for name in holding.union(presumed) { running[name] = BrokerOverview.Node() }
            running[look.heading.node] = BrokerOverview.Node(rules: look.rules, isDrained: look.heading.isDrained)
        }
        let reports = running.compactMap { name, node in node.rules.with(node.disks).disks.map { (name, $0) } }
        let rooms = Dictionary(
            uniqueKeysWithValues: zip(reports.map(\.0), BrokerDisks.unguidedRooms(of: reports, in: look)))
        let nodes = names.union(running.keys).map { name in
            guard let node = running[name] else {
                return Node(name: name, state: voting.contains(name) ? .quorumOnly : .down, rules: BrokerRules())
            }
            var rules: BrokerRules = node.disks == nil ? node.rules : node.rules.with(node.disks)
            let disks: InspectedDisks? = rules.disks.map(InspectedDisks.init)
            let complaints = look.complaints(in: rules, of: name).map(\.kind)
            (rules.disks, rules.room) = (nil, rooms[name] ?? rules.room)
            return Node(
                name: name, state: node.isDrained ? .drained : .up, rules: rules, host: node.host, disks: disks,
                complaints: complaints)
        }
        return nodes.sorted { first, second in
            let (one, other) = (first.rules.rack, second.rules.rack)
            guard one != other else { return first.name.isNaturallyBefore(second.name) }
            guard let one, let other else { return other == nil }
            return one.isNaturallyBefore(other)
        }
    }

    /// The racks of the nodes that have one.
    var racks: [String: String] {
        Dictionary(uniqueKeysWithValues: nodes.compactMap { node in node.rules.rack.map { (node.name, $0) } })
    }
}

extension InspectedCluster.Group {
    fileprivate init(_ group: Look.Group, kind: String, in look: Look) {
        self.init(
            kind: kind, name: group.partition.description, standing: look.standing(of: group), prefers: group.prefers,
            isChanging: group.becomes != nil)
    }
}

extension String {
    /// Whether it comes first if numbers count by their value: `n2` before `n10`.
    func isNaturallyBefore(_ other: String) -> Bool {
        let order = compare(other, options: .numeric)
        return order == .orderedSame ? self < other : order == .orderedAscending
    }
}
