import Cluster
import Placement
import SWIM

/// Watches a run and checks the expectations.
///
/// The observer does not influence the run. It takes constant time per event, and looks at all nodes only at intervals.
struct Observer {
    /// Whether anything is recorded. Not needed without expectations and without a log.
    let isEnabled: Bool
    /// The expectations. ``verdicts`` has the state of each.
    let expectations: [Expectation]
    var verdicts: [Verdict]
    /// What the nodes know of each other.
    var views: ObservedViews
    /// The first case of each broken invariant, and how many there were.
    private(set) var violations: [Invariant: (count: Int, text: String)] = [:]
    /// The failed expectations with what the nodes knew, in the order in which they failed.
    var breaches: [Breach] = []
    /// The crashes since the end of the warm-up.
    var crashes: [CrashRecord] = []
    /// By node: the change counts of its member list and of its published events when the two were last compared.
    var compared: [(list: UInt64, published: UInt32)]
    /// What is known of each member.
    var subjects: [SubjectRecord]
    var lists: ListWatch
    /// What each node sends.
    var traffic: [TrafficRecord]
    /// What this run contributes to the expectations about all runs.
    var evidence = Evidence()
    /// How many nodes are up.
    var liveCount = 0
    /// How many members are suspected by at least one node.
    var suspectedCount = 0
    /// All member counts that observers had since the end of the warm-up.
    var sizesSeen = NodeSet()
    /// Members with an update that has not reached every live node.
    var rumours: [Int] = []
    /// The accusers that each observer knows of in the present suspicion, by observer and subject. Never iterated.
    var accusers: [UInt64: [UInt32]] = [:]
    /// In which incarnation an observer suspects a subject, and since when, by observer and subject. Never iterated.
    var suspicions: [UInt64: (incarnation: Incarnation, since: UInt64)] = [:]
    /// Whether the current events are caused by a timer, not by a datagram or a command.
    var isTimer = false
    /// How often each counted change was published, by expectation, observer and subject. Never iterated.
    var changeCounts: [[UInt64: UInt64]]
    /// When all views agreed after the end of the faults, and when the cluster had formed.
    var agreedAt: UInt64?
    var formedAt: UInt64?
    /// Transitions for a replay, if there is one.
    var log: TransitionLog?

    private let wantedMetrics: NodeSet
    let warmup: UInt64
    let limits: ProtocolLimits
    let names: [String]
    private let ids: [MemberID]
    /// Finds a node by its identity. If several have the same one, the first.
    private var indices = SlotTable()
    /// The "never" expectations about states. Every change of state is checked against them.
    let neverStates: [Int]
    /// The "never" expectations about local health.
    let healthRules: [Int]
    /// The expectations that count changes.
    let countedChanges: [Int]
    /// The subjects and observers of each expectation, if it has any.
    let filters: [(subjects: NodeFilter, observers: NodeFilter)]

    init(_ scenario: Scenario, ids: [MemberID], isLogging: Bool = false) {
        expectations = scenario.expectations
        isEnabled = !expectations.isEmpty || isLogging
        log = isLogging ? TransitionLog() : nil
        verdicts = [Verdict](repeating: .pending, count: expectations.count)
        neverStates = expectations.indices.filter { index in
            if case .neverState = scenario.expectations[index].claim { true } else { false }
        }
        healthRules = expectations.indices.filter { index in
            if case .neverHealth = scenario.expectations[index].claim { true } else { false }
        }
        countedChanges = expectations.indices.filter { index in
            if case .changes = scenario.expectations[index].claim { true } else { false }
        }
        filters = expectations.map { expectation in
            let (subjects, observers) = expectation.claim.selectors
            return (NodeFilter(subjects), NodeFilter(observers))
        }
        wantedMetrics = NodeSet(
            expectations.compactMap {
                if case .measure(let measure, _, _) = $0.claim { measure.metric.index } else { nil }
            })
        changeCounts = [[UInt64: UInt64]](repeating: [:], count: expectations.count)
        views = ObservedViews(count: isEnabled ? ids.count : 0, until: scenario.until)
        compared = ids.map { _ in (.max, .max) }
        subjects = [SubjectRecord](repeating: SubjectRecord(), count: ids.count)
        lists = ListWatch(count: ids.count)
        traffic = [TrafficRecord](repeating: TrafficRecord(), count: ids.count)
        names = scenario.nodes.map(\.name)
        warmup = scenario.warmup
        limits = ProtocolLimits(scenario)
        self.ids = ids
        for (index, id) in ids.enumerated() where self.index(of: id) == nil {
            indices.insert(index) { ids[$0].hash(secret: 1) }
        }
    }

    /// The index of a member.
    func index(of id: MemberID) -> Int? { indices.slot(hash: id.hash(secret: 1)) { ids[$0] == id } }

    /// Whether a measure is about a metric.
    func wants(_ metric: Metric) -> Bool { wantedMetrics.contains(metric.index) }

    /// The key of a pair in sparse tables.
    func key(_ subject: Int, _ observer: Int) -> UInt64 { UInt64(observer) << 32 | UInt64(subject) }

    /// Records a broken invariant.
    mutating func violate(_ invariant: Invariant, _ text: String, at time: UInt64) {
        let before = violations[invariant]
        violations[invariant] = (
            (before?.count ?? 0) + 1, before?.text ?? "\(text), at \(Quantity.seconds(time))"
        )
        if before == nil { keepBreach(of: "always \(invariant.rawValue)", text, at: time) }
    }

    /// Decides an expectation, unless it is decided already.
    ///
    /// - Parameter time: when it failed, if it did.
    mutating func decide(_ index: Int, _ verdict: Verdict, at time: UInt64? = nil) {
        guard verdicts[index] == .pending else { return }
        verdicts[index] = verdict
        if case .failed(let detail) = verdict { keepBreach(of: expectations[index].name, detail, at: time) }
    }

    /// A node made a plan.
    mutating func planned(_ plan: PlanView, by node: Int, at time: UInt64, hosts: [SimulatedHost]) {
        // Plans also list the finished moves of earlier coordinators, for rollbacks.
        let moves = plan.moves.filter { !$0.state.isOver }
        guard !moves.isEmpty else { return }
        let text = "\(names[node]) made plan \(plan.epoch)/\(plan.generation) at \(Quantity.seconds(time))"
        for (index, expectation) in expectations.enumerated() {
            switch expectation.claim {
            case .neverPlan(_, let copiesOnly, let window):
                let copies = moves.contains { !$0.move.add.isEmpty }
                if window.contains(time), copies || !copiesOnly, filters[index].subjects.includes(node, hosts) {
                    decide(index, .failed(text), at: time)
                }
            case .eventuallyPlan(_, let window):
                if window.contains(time), filters[index].subjects.includes(node, hosts) { decide(index, .held(text)) }
            default:
                break
            }
        }
    }
}
