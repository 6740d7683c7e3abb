import Placement
import SWIM

@testable import Cluster

/// A coordinator, and a ledger on each node, beside a ``ModelPartition``. Gossip takes no time.
struct ModelCluster {
    /// How a crashed replica shows in the polls.
    enum Symptom {
        /// Its own broker reports it as failed.
        case reported
        /// Only its leader misses it.
        case unreached
        /// It responds, and stays behind.
        case stalled
    }

    private static let id = PartitionID(topic: "orders", index: 0)

    private(set) var model: ModelPartition
    private(set) var coordinator: Coordinator
    /// What a step has done that no step may do.
    private(set) var harm: String?
    private let symptom: Symptom
    private let hasOtherPartition: Bool
    private var state: ReplicatedState
    private var ledgers: [PolledBroker] = []
    private var version: UInt64 = 1
    /// Counts the changes of a native group.
    private var index: UInt64 = 1
    private var now = Instant(nanoseconds: .seconds(10_000))
    /// What the nodes have reported last.
    private var reported: ModelPartition?

    /// - Parameter hasOtherPartition: whether the running brokers share a healthy partition, which shows that they reach
    ///   each other.
    init(_ model: ModelPartition, symptom: Symptom = .reported, hasOtherPartition: Bool = true) {
        self.symptom = symptom
        self.hasOtherPartition = hasOtherPartition
        var configuration = ClusterConfiguration()
        (configuration.recoverAfter, configuration.reportPatience) = (.seconds(12), .seconds(5))
        (configuration.massFailurePercent, configuration.minimumPresentPercent) = (100, 0)
        configuration.act = .onEvents
        if symptom == .stalled { configuration.stallAfter = .seconds(70) }
        configuration.topics = [TopicDeclaration(name: Self.id.topic, partitions: 1, replicationFactor: model.factor)]
        coordinator = Coordinator(epoch: 1, configuration: configuration, at: now)
        coordinator.situation.usesAdapter = model.kind != .native
        state = .fixture(0, present: (1...model.nodeCount).map(UInt64.init), topics: configuration.topics)
        // Nodes that are down have reported while all was well.
        let healthy = model.replicas.map { _ in ModelPartition.State.inSync }
        self.model = ModelPartition(
            model.kind, healthy, leader: model.leader ?? 1, factor: model.factor, minInSync: model.minInSync,
            spares: model.nodeCount - healthy.count)
        if model.kind != .native {
            ledgers = nodes.map { PolledBroker(local: member($0), memory: SavedBrokerState(), changeTimeout: 1) }
        }
        report()
        self.model = model
        if model.leader == nil { index += 1 }
    }

    /// Runs until nothing changes any more. Returns false if that does not happen.
    mutating func run() -> Bool {
        var idle = 0
        for _ in 0..<60 where idle < 3 {
            let before = (model, coordinator.target.generation, coordinator.publisher.lastStep)
            round()
            idle = before == (model, coordinator.target.generation, coordinator.publisher.lastStep) ? idle + 1 : 0
            let isTimerRunning = coordinator.situation.diagnoses.withProgress.contains { $0.progressCheckAt != nil }
            if symptom == .stalled, isTimerRunning { idle = 0 }
        }
        return idle == 3
    }

    private mutating func round() {
        // Longer than `recover_after`.
        now = now + .seconds(13)
        let isCopying = model.replicas.contains { $0.state == .behind }
        if reported != model || !coordinator.steps.isEmpty || isCopying { report() }
        coordinator.situation.now = now
        coordinator.reviews.request(by: now)
        let input = CoordinatorTick.Input(
            state: state, members: entries, directives: DirectiveRegister(),
            voterObservations: VoterObservations(quorum: 1), hasQuorum: true, changes: .surveyed)
        _ = coordinator.tick(input, for: .init(floor: 0))
        check("the broker's own change") { $0.model.advance() }
        for step in coordinator.steps { check("\(step.action)") { $0.perform(step) } }
    }

    private mutating func check(_ change: @autoclosure () -> String, _ body: (inout ModelCluster) -> Void) {
        let before = model
        body(&self)
        let complete = [before, model].map { $0.replicas.count { $0.state == .inSync } }
        if complete[0] > 0, complete[1] == 0 {
            harm = harm ?? "\(change()) loses the last replica in sync of \(before)"
        }
        // A single member that votes cannot get a second one in any other way.
        let isUnavoidable = before.kind == .rabbitmq && before.voters.count == 1
        if before.takesWrites, !model.takesWrites, !isUnavoidable {
            harm = harm ?? "\(change()) stops writes to \(before)"
        }
    }

    // MARK: - Reports

    private var nodes: ClosedRange<Int> { 1...model.nodeCount }
    private func member(_ node: Int) -> MemberID { .fixture(UInt64(node)) }

    private var entries: [Roster.Entry] {
        nodes.map { node in
            // A node that is away stays between `report_patience` and `recover_after`.
            Roster.Entry(
                id: member(node), name: "n\(node)", state: model.down[node] == nil ? .alive : .dead,
                since: model.down[node] == .away ? now.earlier(by: .seconds(8)) : Instant(nanoseconds: 0),
                attributes: NodeAttributes(), hasReported: true)
        }
    }

    private var surroundings: PolledBroker.Surroundings {
        let members = nodes.map { Member.fixture($0, model.down[$0] == nil ? .alive : .dead) }
        return PolledBroker.Surroundings(
            members: members.map { BrokerNames.Candidate(member: $0, broker: $0.name) },
            evidence: NodeStandings(members.map { ($0.id, NodeStanding(agent: $0.state)) }), table: state.partitions,
            nodeCount: model.nodeCount)
    }

    private mutating func report() {
        reported = model
        let cluster = ledgers.isEmpty ? nil : surroundings
        for node in nodes where model.down[node] == nil {
            let reports = cluster.map { poll(node, in: $0) + otherReports } ?? nativeReports(of: node)
            version += 1
            let entry = StateEntry(
                owner: member(node), key: StateKey(.replicas, page: 0), version: version, value: [],
                payload: .replicas(reports))
            _ = state.merge(entry, isPresent: true)
        }
    }

    private var otherReports: [ReplicaReport] {
        guard hasOtherPartition else { return [] }
        var report = ReplicaReport.fixture(
            0, topic: "other", voters: nodes.filter { model.down[$0] == nil }.map(UInt64.init))
        (report.voting, report.peers) = (model.kind == .kafka ? .none : .atOnce, ReplicaReport.Peers())
        return [report]
    }

    private func nativeReports(of node: Int) -> [ReplicaReport] {
        guard let own = model[node], own.state != .crashed else { return [] }
        let group = GroupConfiguration(
            index: index, epoch: 0, voters: model.voters.map(member),
            learners: model.replicas.filter { !$0.isVoter }.map { member($0.node) }, leader: model.leader.map(member))
        let isInSync = own.state == .inSync
        // A replica that is behind is being copied, and never completes.
        let size: UInt64 = 100_000
        return [
            ReplicaReport(
                partition: Self.id, group: group, bytes: isInSync ? size : version, totalBytes: size,
                isCaughtUp: isInSync)
        ]
    }

    private mutating func poll(_ node: Int, in cluster: PolledBroker.Surroundings) -> [ReplicaReport] {
        let members = model.replicas.map { replica in
            let responds = replica.state.isRunning || (replica.state == .crashed && symptom == .stalled)
            return Look.Member(name: "n\(replica.node)", lag: replica.state == .inSync ? 0 : responds ? 1 : nil)
        }
        var group = Look.Group(
            Self.id, wants: model.factor, leader: model.leader.map { "n\($0)" },
            members: members.sorted { $0.name < $1.name })
        (group.bytes, group.voting) = (9, model.kind == .kafka ? .none : .atOnce)
        if model.kind == .kafka { group.needs = model.minInSync }
        if !model.upcoming.isEmpty { group.becomes = model.upcoming.map { "n\($0)" } }
        if model[node]?.state == .crashed, symptom == .reported { group.failed = ["n\(node)"] }
        // A replica that is behind is being copied.
        group.position = model[node]?.state == .behind ? version : 1
        var look = Look(Look.Heading(node: "n\(node)"), groups: [group])
        look.heading.relays = true
        // A ledger keeps its last report for a moment while the leader changes, or while a group forms.
        for time in [now.earlier(by: .seconds(2)), now] {
            _ = ledgers[node - 1].take(look, beganAt: time, clock: version + 1, in: cluster, at: time)
        }
        return ledgers[node - 1].reports ?? []
    }

    // MARK: - Steps

    private mutating func perform(_ step: ReplicaStep) {
        let node = Int(step.leader.low)
        guard model.down[node] == nil else { return }
        guard model.kind != .native else {
            if step.expectedIndex == index, commit(step.action) { index += 1 }
            return
        }
        guard
            case .change(let change)? = ledgers[node - 1].turns(for: [step], in: surroundings, at: now).first?.outcome,
            change.group.members.count == model.replicas.count
        else { return }
        let answer = begin(change) ? ChangeAnswer.begun : .refused(Reason(rule: "refused", text: "the broker refuses"))
        ledgers[node - 1].end(step, answer, at: now)
    }

    private mutating func commit(_ action: ReplicaStep.Action) -> Bool {
        switch action {
        case .create: false
        case .addLearner(let id): model.add(Int(id.low), asVoter: false)
        case .promote(let id, let demoted):
            model.setVotes([Int(id.low): true].merging(demoted.map { [Int($0.low): false] } ?? [:]) { $1 })
        case .demote(let id): model.setVotes([Int(id.low): false])
        case .removeLearner(let id): model.remove(Int(id.low))
        case .transferLeader(let id): model.lead(Int(id.low))
        }
    }

    private mutating func begin(_ change: RequestedChange) -> Bool {
        func node(_ name: String) -> Int { Int(name.dropFirst())! }
        switch (change.next, model.kind) {
        case (.cancel, _): return false
        case (.lead(let name), _): return model.lead(node(name))
        case (_, .kafka): return model.reassign(to: change.replicas.map(node))
        case (_, .nats):
            guard let leaving = change.replaces.map(node),
                let joiner = change.replicas.map(node).first(where: { model[$0] == nil })
            else { return false }
            return model.reassign(to: model.voters.filter { $0 != leaving } + [joiner])
        case (.add(let name), _): return model.add(node(name), asVoter: true)
        case (.drop(let name), _): return model.remove(node(name))
        }
    }
}
