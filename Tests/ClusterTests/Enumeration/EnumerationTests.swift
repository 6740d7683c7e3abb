import Placement
import TestSupport
import Testing

@testable import Cluster

/// Every state of one partition, from the reports through the plan and the steps to a model of the broker.
@Suite struct EnumerationTests {
    @Test(arguments: ModelPartition.Kind.allCases) func upToTwoReplicas(kind: ModelPartition.Kind) {
        for count in 1...2 { check(partitions(of: kind, replicas: count)) }
    }

    @Test(.long, arguments: ModelPartition.Kind.allCases, 3...5)
    func upToFiveReplicas(kind: ModelPartition.Kind, count: Int) {
        check(partitions(of: kind, replicas: count))
    }

    /// The replica's own broker does not report the crash. One that is only behind would stall, too.
    @Test(.long, arguments: [ModelPartition.Kind.rabbitmq, .nats, .kafka], [ModelCluster.Symptom.unreached, .stalled])
    func deadReplicasOnRunningBrokers(kind: ModelPartition.Kind, symptom: ModelCluster.Symptom) {
        let affected = (1...5).flatMap { partitions(of: kind, replicas: $0) }.filter { partition in
            let states = partition.replicas.map(\.state)
            return states.contains(.crashed) && !states.contains(.behind)
        }
        check(affected, symptom)
    }

    /// No other partition shows that its broker is reachable.
    @Test(arguments: [ModelCluster.Symptom.reported, .unreached, .stalled])
    func aCrashedReplicaThatIsAloneOnItsNode(symptom: ModelCluster.Symptom) {
        let start = ModelPartition(
            .rabbitmq, [.inSync, .inSync, .crashed], leader: 1, factor: 3, minInSync: 1, spares: 0)
        #expect(fault(of: start, symptom, hasOtherPartition: false) == nil)
    }

    private func check(_ partitions: [ModelPartition], _ symptom: ModelCluster.Symptom = .reported) {
        let faults = partitions.compactMap { start in fault(of: start, symptom).map { "\(start): \($0)" } }
        #expect(faults.isEmpty, "\(faults.count) of \(partitions.count):\n\(faults.prefix(12).joined(separator: "\n"))")
    }

    private func fault(of start: ModelPartition, _ symptom: ModelCluster.Symptom, hasOtherPartition: Bool = true)
        -> String?
    {
        var cluster = ModelCluster(start, symptom: symptom, hasOtherPartition: hasOtherPartition)
        guard cluster.run() else { return "it does not settle: \(cluster.model)" }
        if let harm = cluster.harm { return harm }
        let (end, best, coordinator) = (cluster.model, start.bestInSync, cluster.coordinator)
        // If all followers stall, their leader is the cause, and nothing is rebuilt from it.
        let blamesLeader = coordinator.holds.contains { if case .starving = $0 { true } else { false } }
        if blamesLeader { return symptom == .stalled && end.inSync == 1 ? nil : "it blames the leader of \(end)" }
        if end.inSync < best { return "\(best) replicas could be in sync, but it ends as \(end)" }
        if end.canCommit, !end.isLed { return "it ends without a leader: \(end)" }
        if end.voters.count > start.factor || end.voters.count < end.replicas.count { return "it ends as \(end)" }
        if let dropped = start.replicas.first(where: { [.inSync, .away].contains($0.state) && end[$0.node] == nil }) {
            return "n\(dropped.node) loses a replica that is not lost: \(end)"
        }
        // A replica that is behind shows its own cause, and is being copied.
        guard !end.replicas.contains(where: { $0.state == .behind }) else { return nil }
        let open = coordinator.target.goals.filter { !$0.isOver }
        let waits = open.compactMap { $0.wait?.reason(coordinator.situation.roster).rule }
        if waits.count(where: { WaitCode(rawValue: $0)?.isBlocking == true }) < open.count {
            return "it says repairing: \(end)"
        }
        guard end.inSync < start.factor else { return nil }
        let isHeld = coordinator.holds.contains { if case .recoverDelay = $0 { true } else { false } }
        let isOnlyAway = end.inSync + end.replicas.count { $0.state == .away } == start.factor
        let isNamed = !coordinator.target.refused.isEmpty || !open.isEmpty || (isHeld && (isOnlyAway || !end.canCommit))
        return isNamed ? nil : "no cause is named for \(end)"
    }

    private func partitions(of kind: ModelPartition.Kind, replicas count: Int) -> [ModelPartition] {
        // Only some brokers can have fewer members than they should.
        let factors = kind == .native || kind == .rabbitmq ? Array(count...min(5, count + 1)) : [count]
        let minimums = kind == .kafka ? Array(1...count) : [1]
        var partitions: [ModelPartition] = []
        for states in combinations(of: count) {
            let wanted = states.count { $0 == .lost || $0 == .crashed }
            // Replicas in the same state are alike. Muster names no leader that is behind.
            let leading = ModelPartition.State.initial.filter { kind != .native || $0 != .behind }
            let leaders = leading.compactMap { states.firstIndex(of: $0).map { $0 + 1 } }
            for (factor, minimum) in factors.flatMap({ factor in minimums.map { (factor, $0) } }) {
                for spares in Set([0, 1, wanted + factor - count]).sorted() {
                    partitions += ([nil] + leaders).map {
                        ModelPartition(kind, states, leader: $0, factor: factor, minInSync: minimum, spares: spares)
                    }
                }
            }
        }
        return partitions
    }

    /// Every order of up to three states. Of more, every combination in one order.
    private func combinations(of count: Int) -> [[ModelPartition.State]] {
        let states = ModelPartition.State.initial
        var lists: [[Int]] = [[]]
        for _ in 0..<count {
            lists = lists.flatMap { list in ((count > 3 ? list.last ?? 0 : 0)..<states.count).map { list + [$0] } }
        }
        return lists.map { $0.map { states[$0] } }
    }
}
