import Cluster
import Placement
import SWIM

/// A drawn operation in one mode. The run ends at a refusal, or soon after the brokers have the operation's result.
struct OperationRun {
    /// Where a partition is, and what is being done to it.
    struct Layout: Equatable {
        var partition: PartitionID
        var members: [String]
        /// Which follower succeeds a dead leader is left to chance.
        var hasLeader: Bool
        var isLeaderPreferred: Bool
        /// By replica.
        var disks: [Int?]
    }

    private static let second: UInt64 = 1_000_000_000
    /// How long the rules still watch a finished operation.
    private static let aftermath: UInt64 = 15 * second
    /// An operation has stalled if nothing is copied for so long. It is longer than the rule `it-ends` waits.
    private static let patience: UInt64 = 200 * second

    /// The partitions just before the operator asks.
    let layouts: [Layout]
    /// Nil if Muster has given none.
    let answer: OperationAnswer?
    /// The expectations that have failed.
    let failures: [SimulationReport.Result]

    init(_ draw: OperationDraw, in mode: OperationDraw.Mode, seed: UInt64) throws(ScenarioError) {
        let scenario = try Scenario(parsing: draw.text(in: mode), file: mode.rawValue)
        var engine = Engine(scenario, seed: seed)
        engine.run(until: UInt64(draw.askedAt) * Self.second - 1)
        let brokers = engine.brokers
        layouts = brokers.groups.enumerated().map { index, group in
            let leader = brokers.node(leading: index)
            return Layout(
                partition: group.partition, members: brokers.members(of: group), hasLeader: leader != nil,
                isLeaderPreferred: leader == group.preferred.flatMap { brokers.indices[$0] },
                disks: group.replicas.map(\.disk))
        }
        var end = scenario.until
        var copied = (bytes: brokers.copiedBytes, at: engine.now)
        while engine.now < min(end, copied.at + Self.patience) {
            engine.run(until: min(end, engine.now + Self.second))
            if engine.brokers.copiedBytes != copied.bytes { copied = (engine.brokers.copiedBytes, engine.now) }
            guard let answer = engine.operations.answers.first else { continue }
            if !answer.isAccepted { break }
            if engine.standalone == nil, draw.operation.unfinished(in: engine.brokers) == nil {
                end = min(end, engine.now + Self.aftermath)
            }
        }
        let report = engine.report()
        answer = report.answers.first
        var failures = report.expectations.filter { !$0.passed }
        if answer?.promisesResult == true, let group = draw.operation.unfinished(in: engine.brokers) {
            let detail = "\(group.partition) is not done at \(Quantity.seconds(engine.now))"
            failures.append(.init(name: "an accepted operation finishes", passed: false, detail: detail))
        }
        self.failures = failures
    }
}
