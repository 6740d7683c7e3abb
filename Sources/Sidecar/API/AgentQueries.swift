import Cluster
import Glibc
import InputDiagnostics
import Muster
import MusterAPI
import Placement
import SWIM

/// Answers the API's requests from the node's newest view. Nothing here waits for the network.
struct AgentQueries: Sendable {
    let source: any AgentSource
    /// The cluster's name.
    let cluster: String
    /// Whether the node was given members to join through.
    let hasSeeds: Bool
    /// The names of the voters in the agent's file.
    private let filedVoters: [String]
    /// The connection with the broker; nil if the driver does not use one.
    let broker: BrokerExchange?
    /// Whether the agent has a broker. An agent without a driver only knows members.
    let hasBroker: Bool
    let history: HistoryKeeper
    var words = BrokerWords()
    /// How often the adapter is asked; nil if there is none.
    var lookInterval: Duration?
    /// The subscribers on the socket, and over TCP.
    var subscribers = ConnectionLimits(free: .max).makeSubscriberLimits()
    /// Nil without `api.listen`.
    var security: ListenerSecurity?
    private let start = ContinuousClock().now

    init(
        source: any AgentSource, cluster: String, hasSeeds: Bool, voters: [String] = [], broker: BrokerExchange? = nil,
        hasBroker: Bool = true
    ) {
        self.hasBroker = hasBroker
        filedVoters = voters
        self.broker = broker
        self.source = source
        self.cluster = cluster
        self.hasSeeds = hasSeeds
        history = HistoryKeeper(agent: source.localMember.name)
    }

    /// The names of the voters in force. The first view has none yet.
    var voters: [String] {
        let known = source.view.voters
        return known.isEmpty || Set(known) == Set(filedVoters) ? filedVoters : known
    }

    /// The agent's complete status.
    func status() -> Status {
        let view = source.view
        let local = source.localMember
        let statistics = source.statistics
        let health = ClusterHealth(view, words: words)
        let coordination = coordination(view, health)
        var status = Status(view, health, coordination, statistics)
        let (seconds, attoseconds) = start.duration(to: ContinuousClock().now).components
        (status.cluster, status.name, status.id) = (cluster, local.name, local.id.description)
        (status.address, status.processID) = (local.endpoint.description, Int(getpid()))
        status.uptimeSeconds = Double(seconds) + Double(attoseconds) / 1e18
        (status.ready, status.unreadyReason) = (readiness(view, statistics).ready, ability(view, statistics).reason)
        status.warnings += AgentQueries.warnings(statistics) + subscriberWarnings
        status.warnings += AgentQueries.warnings(ofVotersIn: view, holds: coordination.holds)
        status.warnings += warnings(of: health.partitions) + view.warnings.map(ReasonRecord.init)
        if let warning = view.rackWarning { status.warnings.append(ReasonRecord(warning)) }
        status.warnings += settingWarnings + [security?.current.plaintextWarning].compactMap(\.self)
        status.refused += broker?.unmanaged ?? []
        (status.broker, status.noun) = (broker?.record(isDetailed: false), words.group)
        // A failed poll has no recovery procedures, so the adapter's error is the best advice.
        if status.broker?.state == .expired, let trouble = status.broker?.trouble {
            var remedy = RemedyRecord(rule: ClusterFault.OfNodes.brokerSilent.rawValue, text: trouble)
            remedy.host = local.name
            status.remedies?.insert(remedy, at: 0)
        }
        let faults = ownFaults(view, statistics) + health.faults
        (status.faults, status.healthy) = (faults.map(FaultRecord.init), faults.isEmpty)
        let problems = StatusHeadline.problems(status)
        status.headline = StatusHeadline.line(status, problems: problems)
        status.problems = problems
        return status
    }

    /// The names of the missing members, each once. A member that has left is missed as long as a partition has it as a
    /// voter.
    static func missedMembers(_ members: [MemberView], voters: Set<MemberID>) -> [String] {
        var names: Set<String> = []
        return members.map(\.member).filter { $0.state != .alive && ($0.state != .left || voters.contains($0.id)) }
            .map(\.name).filter { names.insert($0).inserted }
    }

    /// The same, after counting the partitions.
    static func missedMembers(_ view: ClusterView) -> [String] {
        missedMembers(view.currentMembers, voters: PartitionTally(view).away)
    }

    /// All members, this one first.
    func members() -> [MemberRecord] {
        let view = source.view
        return view.currentMembers.map(ClusterLoad(view).record)
    }

    /// The member with a name. If several members had it, the present one.
    func member(_ name: String) throws(Problem) -> MemberRecord {
        ClusterLoad(source.view).record(of: try memberView(name))
    }

    func memberView(_ name: String) throws(Problem) -> MemberView {
        let named = source.view.members.filter { $0.member.name == name }
        guard let found = named.first(where: { $0.member.state.isPresent }) ?? named.first else {
            let members = source.view.members.map { ($0.member.name, $0.attributes?.brokerName) }
            throw Problem(
                type: "member-not-found", title: "no such member", status: 404,
                detail: "no member is named \"\(name)\""
                    + AgentQueries.hint(NodeName.meant(by: name, among: members)))
        }
        return found
    }

    /// All partitions, or those of one topic or member. With a limit, the unhealthy ones come first.
    func partitions(topic: String?, member: String? = nil, limit: Int? = nil) throws(Problem) -> [PartitionRecord] {
        let view = source.view
        var partitions = view.partitions
        if let topic {
            partitions = partitions.filter { $0.id.topic == topic }
            guard !partitions.isEmpty else {
                throw Problem(
                    type: "topic-not-found", title: "no such topic", status: 404,
                    detail: "no topic is named \"\(topic)\""
                        + AgentQueries.hint(AgentQueries.topic(like: topic, in: view)))
            }
        }
        if let member {
            let id = try memberView(member).member.id
            partitions = partitions.filter { $0.replicas.contains { $0.member == id } }
        }
        if let limit { partitions = partitions.first(limit) { !$0.standing.isHealthy } }
        return AgentQueries.records(partitions, of: view)
    }

    /// Figures over all partitions.
    func summary(search: String, limit: Int?) async -> SummaryRecord {
        let look = await source.setup()?.look
        return SummaryRecord(source.view, look: look, search: search, limit: limit ?? .max)
    }

    /// One partition.
    func partition(topic: String, index: String) throws(Problem) -> PartitionRecord {
        let id = try AgentQueries.partitionID(topic: topic, index: index)
        let view = source.view
        guard let found = view.partition(id) else { throw AgentQueries.noPartition(id, in: view) }
        return AgentQueries.records([found], of: view)[0]
    }

    private static func records(_ partitions: [PartitionView], of view: ClusterView) -> [PartitionRecord] {
        let name = names(view)
        let absent = Set(view.members.lazy.filter { $0.member.state != .alive }.map(\.member.id))
        return partitions.map { PartitionRecord($0, name: name, isAway: absent.contains) }
    }

    static func partitionID(topic: String, index: String) throws(Problem) -> PartitionID {
        guard let id = PartitionID("\(topic)/\(index)") else {
            throw Problem(
                type: "bad-index", title: "not a partition", status: 400,
                detail: "\"\(index)\" is not a partition index; expected a non-negative integer")
        }
        return id
    }

    /// The error for an unknown partition. It tells how many partitions the topic has, or suggests a similar topic.
    static func noPartition(_ id: PartitionID, in view: ClusterView) -> Problem {
        let count = view.partitions.count { $0.id.topic == id.topic }
        let hint =
            count > 0
            ? "; \(id.topic) has \(count)"
            : hint(topic(like: id.topic, in: view).map { "\($0)/\(id.index)" })
        return Problem(
            type: "partition-not-found", title: "no such partition", status: 404,
            detail: "there is no partition \(id)" + hint)
    }

    private static func topic(like word: String, in view: ClusterView) -> String? {
        var topics: [String] = []
        // Partitions are sorted by topic.
        for partition in view.partitions where partition.id.topic != topics.last { topics.append(partition.id.topic) }
        return EditDistance.nearest(to: word, among: topics)
    }

    private static func hint(_ word: String?) -> String { word.map { "; did you mean \"\($0)\"?" } ?? "" }

    /// The newest plan. With a limit it has only open moves, the running ones first.
    func plan(limit: Int? = nil) throws(Problem) -> PlanRecord {
        let view = source.view
        guard var plan = view.plan ?? view.proposal.map({ _ in PlanView(emptyIn: view.coordination.epoch) }) else {
            throw Problem(type: "no-plan", title: "no plan", status: 404, detail: "no coordinator has made a plan yet")
        }
        if let limit {
            plan.moves = plan.moves.filter { !$0.state.isOver }.first(limit) { $0.state != .waiting }
            plan.refused = Array(plan.refused.prefix(limit))
        }
        let name = AgentQueries.names(view)
        var record = PlanRecord(
            plan, holds: coordination(view, ClusterHealth(view)).holds,
            directives: view.directives.map { DirectiveRecord($0, name: name) })
        record.proposal = view.proposal.map { ProposalRecord($0) }
        if let limit, let moves = record.proposal?.moves { record.proposal?.moves = Array(moves.prefix(limit)) }
        let answers = broker?.words ?? [:]
        for (index, move) in plan.moves.enumerated() {
            record.moves[index].committer = move.step.map { name($0.leader) }
            if let word = answers[move.move.partition], AgentQueries.concerns(word, move, of: plan) {
                record.moves[index].brokerWord = word
            }
        }
        return record
    }

    /// Whether a broker's answer belongs to the present step of a move, or to the last step if the move was given up.
    private static func concerns(_ word: BrokerWord, _ move: PlanView.MoveView, of plan: PlanView) -> Bool {
        if let step = move.step { return word.epoch == step.epoch && word.generation == step.generation }
        return word.epoch == plan.epoch && (move.state == .stalled || move.state == .failed)
    }

    /// Whether more members are needed. The reasons include replicas that the newest plan could not place.
    func scale() -> ScaleRecord {
        let view = source.view
        var record = ScaleRecord(view, voters: voters, copyBudget: source.statistics.copyBudget)
        let refused = view.plan.map { PlanRecord($0, holds: [], directives: []).refusedByReason } ?? []
        record.needs += refused.map { refusal in
            let others = refusal.count > 1 ? " and \(refusal.count - 1) more" : ""
            return ScaleRecord.Need(
                rule: refusal.reason.rule, text: "cannot place \(refusal.partition)\(others): \(refusal.reason.text)")
        }
        return record
    }

    /// The operators' directives.
    func directives() -> [DirectiveRecord] {
        let view = source.view
        let name = AgentQueries.names(view)
        return view.directives.map { DirectiveRecord($0, name: name) }
    }

    static func names(_ view: ClusterView) -> (MemberID) -> String {
        let names = view.names
        return { names[$0] ?? $0.description }
    }
}

extension Array {
    /// At most so many elements: the preferred ones, and then the others, each in their order.
    fileprivate func first(_ count: Int, preferring isPreferred: (Element) -> Bool) -> [Element] {
        var (preferred, others): ([Element], [Element]) = ([], [])
        for element in self where preferred.count < count {
            if isPreferred(element) {
                preferred.append(element)
            } else if others.count < count {
                others.append(element)
            }
        }
        return preferred + others.prefix(count - preferred.count)
    }
}
