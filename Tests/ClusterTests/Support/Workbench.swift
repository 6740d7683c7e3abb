import Placement
import SWIM
import Testing

@testable import Cluster

/// A coordinator by itself: the test decides what it sees and what it plans.
struct Workbench {
    var coordinator: Coordinator
    var state: ReplicatedState
    private var version: UInt64 = 10
    /// Whether the brokers have no learners.
    var votesAtOnce = false
    /// The reports of each member.
    private var reports: [[ReplicaReport]] = Array(repeating: [], count: 10)
    var now = Instant(nanoseconds: 1_000_000_000_000) {
        didSet {
            coordinator.situation.now = now
            diagnose()
        }
    }

    /// Members 1 to 9 in racks `r1` (1, 4, 7), `r2` (2, 5, 8) and `r3` (3, 6, 9).
    init(_ configure: (inout ClusterConfiguration) -> Void = { _ in }) {
        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.stallAfter = .seconds(60)
        configure(&configuration)
        state = .fixture(0, present: Array(1...9), topics: configuration.topics)
        coordinator = Coordinator(epoch: 7, configuration: configuration, at: now)
        setStates([:])
    }

    /// Sets the states of some members. All others are alive.
    mutating func setStates(_ states: [UInt64: MemberState]) {
        let now = now
        coordinator.situation.roster = Roster(
            (1...9).map { number in
                Roster.Entry(
                    id: .fixture(number), name: "n\(number)", state: states[number] ?? .alive, since: now,
                    attributes: NodeAttributes(domain: ["dc", "r\((number - 1) % 3 + 1)"]), hasReported: true)
            })
        diagnose()
    }

    /// Brings the diagnoses up to date, as each tick does first.
    mutating func diagnose() { coordinator.situation.diagnose(state.partitions) }

    /// Sets a group. Its voters hold everything, except those in `lacking`; its learners hold a part.
    mutating func setGroup(
        _ index: Int, voters: [UInt64], learners: [(UInt64, UInt64)] = [], leader: UInt64? = nil,
        lacking: [UInt64] = [], configuration: UInt64 = 1, size: UInt64 = 1_000
    ) {
        let group = GroupConfiguration.fixture(
            voters, learners: learners.map(\.0), leader: leader, index: configuration)
        let partition = PartitionID(topic: "t", index: index)
        for number in 1...9 as ClosedRange<UInt64> {
            reports[Int(number)].removeAll { $0.partition == partition }
            let bytes = voters.contains(number) ? size : learners.first { $0.0 == number }?.1
            guard let bytes, !lacking.contains(number) else { continue }
            var report = ReplicaReport(
                partition: partition, group: group, bytes: bytes, totalBytes: size, isCaughtUp: bytes == size)
            report.votesAtOnce = votesAtOnce
            reports[Int(number)].append(report)
            reports[Int(number)].sort { $0.partition < $1.partition }
        }
        for number in 1...9 as ClosedRange<UInt64> {
            version += 1
            _ = state.merge(Entries.replicas(number, page: 0, version, reports[Int(number)]), isPresent: true)
        }
        diagnose()
    }

    /// Adds a move of the plan.
    ///
    /// - Parameter former: the group before the first move of the plan, if this is not the first one.
    mutating func add(
        _ index: Int, _ class: Move.Class, add: [UInt64] = [], remove: [UInt64] = [], target: [UInt64],
        leader: UInt64? = nil, bytes: UInt64 = 1_000, for cause: Move.Cause? = nil, former: [UInt64]? = nil
    ) {
        var move = Move(
            partition: PartitionID(topic: "t", index: index), class: `class`, add: add.map { "n\($0)" },
            remove: remove.map { "n\($0)" }, leaderBefore: nil, leaderAfter: nil, bytes: bytes,
            reasons: [Reason(rule: "test", text: "")])
        if let cause { move.cause = cause }
        let change = GroupChange(target: target.map { .fixture($0) }, leader: leader.map { .fixture($0) })
        var goal = PlacementTarget.Goal(move: move, change: change, receivers: add.map { .fixture($0) })
        goal.former = former.map { GroupChange(target: $0.map { .fixture($0) }) }
        coordinator.target.goals.append(goal)
    }

    /// The plan of the former coordinator.
    mutating func inherit(_ moves: [PlannedMove]) { coordinator.inherited = InheritedPlan(moves) }

    /// Too many members are missing at once.
    static let massFailure = Hold.massFailure(missing: NameList(["n9"]), known: 9, limit: 0)

    /// Makes the coordinator check its goals once.
    ///
    /// - Parameter isCurrent: whether the members are still those for which the plan was made.
    mutating func look(after time: Nanoseconds = 0, brake: Hold? = nil, isCurrent: Bool = true) {
        now = now + time
        if isCurrent { coordinator.basis.nodes = coordinator.nodes.compactMap(\.self) }
        coordinator.basis.permissions.balancing = coordinator.configuration.balancing
        let brakes = Brakes(brake.map { [$0] } ?? [])
        coordinator.advanceGoals(in: state.partitions, brakes)
        coordinator.measureCopies(in: state.partitions)
        coordinator.startGoals(in: state.partitions, brakes)
    }

    /// Makes the coordinator choose its target, and take the next steps.
    mutating func choose(isHeld: Bool = false) {
        coordinator.chooseTarget(in: state.partitions, Brakes(isHeld ? [.paused] : []), hasLooked: true)
    }

    /// Undoes the plan, as an operator's rollback does.
    mutating func goBack() { coordinator.goBack(in: state.partitions) }

    /// Adopts a newer plan with this move of a group. `placed` are the members that the planner counted.
    mutating func adopt(_ planned: Move, placed: [UInt64]) throws {
        var plan = try Planner(policy: Policy()).plan(nodes: [Node(id: "n1")], partitions: [])
        plan.moves = [planned]
        var input = Coordinator.Input(nodeCount: 9, resizes: Resizes())
        input.basis.partitions = [
            Partition(
                id: planned.partition, replicationFactor: placed.count, replicas: placed.map { "n\($0)" }, bytes: 1_000)
        ]
        input.placed = [placed.map { .fixture($0) }]
        coordinator.adopt(plan, input: input, in: state.partitions, isPartial: false)
    }

    /// How many pages of moves have to be published.
    mutating func toldPages() -> Int {
        coordinator.showProgress(Brakes())
        let audience = CoordinatorTick.Audience(floor: 0)
        return coordinator.takePages(force: false, for: audience, at: now).count { $0.key.kind == .moves }
    }

    /// Gives an operator's order.
    mutating func direct(_ directive: Directive, stamp: UInt64 = 1) {
        _ = coordinator.situation.directives.merge(.fixture(directive, stamp: stamp), at: now)
        diagnose()
    }

    /// Changes the coordinator's data about some members.
    mutating func describe(_ names: String..., as change: (inout Roster.Entry) -> Void) {
        var entries = coordinator.situation.roster.entries
        for index in entries.indices where names.contains(entries[index].name) { change(&entries[index]) }
        coordinator.situation.roster = Roster(entries)
        diagnose()
    }

    /// Makes the coordinator check which members the groups name, and which of them it waits for.
    mutating func survey() {
        _ = coordinator.ticks.begin(at: now)
        diagnose()
        _ = coordinator.situation.advance(to: now)
        coordinator.holds = coordinator.situation.delays
    }

    /// Makes the coordinator plan for the declared topics.
    mutating func plan() {
        survey()
        coordinator.review(in: state.partitions)
    }

    /// The holds that forbid a new plan after some time.
    mutating func obstacles(after time: Nanoseconds) -> [Hold] {
        coordinator.situation.now = now + time
        defer { coordinator.situation.now = now }
        return coordinator.obstacles()
    }

    /// Tells the coordinator, after some time, whether too many members are missing at once.
    mutating func noteStorm(isMassLoss: Bool, after time: Nanoseconds) {
        coordinator.situation.now = now + time
        defer { coordinator.situation.now = now }
        coordinator.settling.noteStorm(isMassLoss: isMassLoss, in: coordinator.situation)
    }

    func state(_ index: Int) -> PlanView.MoveState? { move(index)?.state }
    func action(_ index: Int) -> ReplicaStep.Action? { move(index)?.transfer?.step?.action }
    func move(_ index: Int) -> PlacementTarget.Goal? { goals.first { $0.partition.index == index } }
    var goals: [PlacementTarget.Goal] { coordinator.target.goals }

    /// Why a move waits, as it is published.
    func wait(_ index: Int) -> String? {
        move(index)?.wait.map { $0.reason(coordinator.situation.roster) }.map { "\($0.rule): \($0.text)" }
    }

    /// The partitions whose moves are under way.
    var active: [Int] { goals.filter(\.isActive).map(\.partition.index) }
}
