import Cluster
import MusterAPI
import Placement
import SWIM

/// What has happened in a cluster, from the differences between one observation and the next.
struct ClusterHistory {
    /// How many entries are kept.
    static let capacity: Int = 1_000
    private static let mostMembers: Int = 100
    /// For how many seconds an agent's faults may be due to its start.
    private static let startSeconds: Double = 30

    /// The oldest first.
    private(set) var records: [HistoryRecord] = []
    /// Nil until the agent knows its cluster.
    private var members: [MemberID: Member]?
    private var coordinator: String?
    /// The operations, with what was last said of each, in the order in which they were given.
    private var operations: [(name: String, state: String)] = []
    private var proposal: String?
    /// The newest plan, and whether it had open moves.
    private var plan: (id: [UInt64], isOpen: Bool)?
    /// The rules of the present faults.
    private var faults: Set<String> = []
    /// Whether the cluster has been healthy since the agent's start, and whether a fault was left out before that.
    private var hasBeenHealthy: Bool = false
    private var hasSkippedFaults: Bool = false
    private var time: String

    init(agent: String, at time: String) {
        self.time = time
        add("started", "the agent on \(agent) started, and its history begins", [agent])
    }

    /// Adds what has changed since the last call.
    mutating func observe(_ view: ClusterView, _ status: Status, at time: String) {
        guard !view.members.isEmpty, members != nil || !view.isCatchingUp else { return }
        self.time = time
        let isFirst: Bool = members == nil
        observeMembers(view.currentMembers.map(\.member))
        if let name = status.coordination.coordinator, name != coordinator {
            coordinator = name
            add("coordinator", "\(name) is the coordinator", [name])
        }
        observeOperations(view, status, isFirst: isFirst)
        if let proposed = status.proposal, proposed.id != proposal {
            add(
                "proposal",
                "proposal \(proposed.id): \(Units.count(proposed.moveCount, "move")), \(Units.bytes(proposed.bytes)) to copy"
            )
        }
        proposal = status.proposal?.id ?? proposal
        if let newest = view.plan, let moves = status.moves {
            observePlan([newest.epoch, newest.generation], moves, isFirst: isFirst)
        }
        observeHealth(status.knownFaults, uptime: status.uptimeSeconds)
    }

    private mutating func observeMembers(_ current: [Member]) {
        defer { members = Dictionary(current.map { ($0.id, $0) }) { first, _ in first } }
        guard let members else { return }
        var names: [String: [String]] = [:]
        for member in current {
            if let event = Self.event(from: members[member.id], to: member) {
                names[event, default: []].append(member.name)
            }
        }
        for event in ["died", "left", "joined", "restarted"] {
            guard let all = names[event] else { continue }
            let rest: String = all.count > 5 ? " and \(all.count - 5) more" : ""
            add(event, "\(all.prefix(5).joined(separator: ", "))\(rest) \(event)", all)
        }
    }

    /// A suspicion is no event.
    private static func event(from former: Member?, to member: Member) -> String? {
        guard member.state.isPresent else {
            return former?.state == member.state ? nil : member.state == .dead ? "died" : "left"
        }
        guard let former, former.state.isPresent else { return "joined" }
        return former.incarnation.bootEpoch == member.incarnation.bootEpoch ? nil : "restarted"
    }

    private mutating func observeOperations(_ view: ClusterView, _ status: Status, isFirst: Bool) {
        var current: [(name: String, state: String, node: String?, isOver: Bool)] = status.directives.map { record in
            let isDone: Bool = record.state == .done || record.reason?.rule == "done"
            let ending: String = isDone ? "done" : "ended" + (record.reason.map { ": \($0.text)" } ?? "")
            return (
                record.request.text, record.state == .active ? "accepted by \(record.author)" : ending,
                record.request.node, record.state != .active
            )
        }
        current += view.resizes.map { resizing in
            let name: String = "set \(resizing.resize.pattern) to \(Units.count(resizing.resize.replicas, "replica"))"
            return (name, resizing.ending.map { "ended: \($0.text)" } ?? "accepted", nil, resizing.ending != nil)
        }
        if let roll = view.roll?.roll, let stage = view.rollStage {
            let isOver: Bool = [.done, .finished, .over].contains(stage)
            let state: String = !isOver ? "began" : stage == .over ? "stopped" : "done"
            current += roll.nodes.map { ("rolling restart of \($0)", state, $0, isOver) }
        }
        for each in current where !(isFirst && each.isOver) {
            guard !operations.contains(where: { $0 == (each.name, each.state) }) else { continue }
            add("operation", "\(each.name): \(each.state)", [each.node].compactMap(\.self))
        }
        operations = current.map { ($0.name, $0.state) }
    }

    /// A plan that replaces an open one continues it.
    private mutating func observePlan(_ id: [UInt64], _ moves: Status.Moves, isFirst: Bool) {
        let open: Int = moves.waiting + moves.running
        defer { plan = (id, open > 0) }
        if open > 0, plan?.isOpen != true {
            let bytes: String = moves.bytesTotal > 0 ? ", \(Units.bytes(moves.bytesTotal)) to copy" : ""
            add("plan", "a plan began: \(Units.count(open + moves.done + moves.failed, "move"))\(bytes)")
        } else if open == 0, plan?.isOpen == true || !isFirst && plan?.id != id && moves.done + moves.failed > 0 {
            let counts: [String] = [(moves.done, "done"), (moves.failed, "abandoned")].filter { $0.0 > 0 }
                .map { "\(Units.count($0.0, "move")) \($0.1)" }
            add("plan", "the plan finished" + (counts.isEmpty ? "" : ": " + counts.joined(separator: ", ")))
        }
    }

    /// Each kind of fault is reported when it begins. Those of the agent's start are reported only if they last.
    private mutating func observeHealth(_ current: [FaultRecord], uptime: Double) {
        guard current.isEmpty || hasBeenHealthy || uptime >= Self.startSeconds else { return hasSkippedFaults = true }
        if current.isEmpty, !faults.isEmpty || hasSkippedFaults { add("healthy", "the cluster is healthy") }
        if current.isEmpty { (hasBeenHealthy, hasSkippedFaults) = (true, false) }
        faults.formIntersection(current.map(\.rule))
        for fault in current where faults.insert(fault.rule).inserted { add("unhealthy", fault.text) }
    }

    private mutating func add(_ event: String, _ text: String, _ members: [String] = []) {
        if records.count == Self.capacity { records.removeFirst() }
        records.append(
            HistoryRecord(time: time, event: event, text: text, members: Array(members.prefix(Self.mostMembers))))
    }
}
