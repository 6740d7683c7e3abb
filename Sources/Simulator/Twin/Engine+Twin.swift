import BasicContainers
import Cluster
import Placement

extension Scenario {
    /// Whether each run is repeated with `act: never`, and compared with that.
    var hasTwin: Bool { lists(.neverWorse) }

    /// Whether its expectations name a rule.
    func lists(_ rule: Invariant) -> Bool {
        expectations.contains { if case .always(rule) = $0.claim { true } else { false } }
    }

    /// The same scenario with the rule `never-worse`.
    package func comparedWithDoingNothing() -> Scenario {
        var scenario: Scenario = self
        let name: String = "always \(Invariant.neverWorse.rawValue)"
        if !hasTwin { scenario.expectations.append(Expectation(claim: .always(.neverWorse), name: name)) }
        return scenario
    }

    /// The scenario in which Muster only watches the faults of a run that ended at a time.
    fileprivate func idle(following script: FaultScript, until end: UInt64) -> Scenario {
        var scenario: Scenario = self
        (scenario.startsInPlace, scenario.endsSettled, scenario.until) = (seatsTopics, false, end)
        scenario.configuration.act = .never
        scenario.expectations = expectations.filter { if case .always = $0.claim { true } else { false } }
        scenario.script = script
        return scenario
    }
}

/// The twin of a run has the same seed and the same faults, and Muster does nothing in it.
extension Engine {
    /// Whether this run is the twin of another one.
    var isIdleTwin: Bool { scenario.script != nil }

    /// Notes that faults begin on some nodes.
    mutating func recordHit(on victims: [Int]) {
        guard ledger != nil else { return }
        let members: [OutageLedger.Members] = brokers.groups.enumerated().map { index, group in
            let nodes: [Int] = brokers.nodes(of: group.configuration.voters + group.configuration.learners).sorted()
            let replicas: [Int] = nodes.filter { group.replica(at: $0)?.wasWhole == true || group.isCaughtUp($0) }
            return OutageLedger.Members(
                replicas: replicas, receivers: nodes.filter { !replicas.contains($0) },
                leader: brokers.node(leading: index), isLeaderChosen: group.isLeaderChosen)
        }
        let relapsed: [Int] = victims.filter { failures.nodes[$0].costlyRelapses > FailureWatch.toleratedRelapses }
        ledger?.hits.append(OutageLedger.Hit(at: now, nodes: victims, relapsed: relapsed, members: members))
    }

    /// Whether a partition has a member that votes while it is still copying, for a reason that allows this. The broker
    /// has no safer way, so the move is an operator's choice, or a repair's trade of one failure for another.
    func isRiskAccepted(for index: Int) -> Bool {
        guard brokers.model.voting == .atOnce, !brokers.model.votesAfterCopy else { return false }
        let group: ReplicaGroup = brokers.groups[index]
        return (promises.progressWatch.copies[index] ?? []).contains { copy in
            guard receivers(of: group).contains(copy.receiver) else { return false }
            switch copy.purpose {
            // Nothing is gained while the dead member keeps its vote, so it goes if the broker lets it.
            case .repair:
                return group.configuration.voters.count <= group.replicationFactor || brokers.model.keepsDeadMembers
            case .drain: return true
            case .balance:
                return scenario.configuration.act == .always || placement.requests.hasConfirmed
                    || placement.hasTakenBack
            }
        }
    }

    /// Runs the twin, and checks that Muster has not made anything worse. Call once, at the end of the run.
    mutating func compareWithTwin() {
        guard let own = ledger, !isIdleTwin else { return }
        var twin: Engine = Engine(scenario.idle(following: script, until: now), seed: seed)
        twin.run(until: now)
        let faults: [FaultImpact] = twin.finishImpacts()
        guard let other = twin.ledger else { return }
        // A broker acts on its timers once in this time. An election takes one such turn to notice, and one to vote.
        let tick: UInt64 = (adapters.isEmpty ? scenario.brokers.reportInterval : 1_000_000_000) + Engine.checkInterval
        let comparison: TwinComparison = TwinComparison(
            acting: own, idle: other, end: rehearsedTime, jitter: 2 * tick,
            electionTime: scenario.brokers.notice.addingSaturating(2 * tick))
        // With `act: never`, Muster creates no partitions.
        for index in brokers.order where twin.brokers.groups[index].exists {
            let result: TwinComparison.Result = comparison.result(for: index)
            guard result.isWorse else { continue }
            observer.violate(
                .neverWorse,
                "\(brokers.groups[index].partition) refuses writes for \(Quantity.seconds(result.acting)) with Muster, "
                    + "and for \(Quantity.seconds(result.idle)) without", at: now)
        }
        idleRun = IdleRun(faults: faults, refusedWrites: refusedWrites(acting: own, idle: other))
    }

    private func refusedWrites(acting: OutageLedger, idle: OutageLedger) -> [IdleRun.Topic] {
        var topics: [IdleRun.Topic] = []
        for index in brokers.order {
            let seconds: [Double] = [acting, idle].map {
                Engine.seconds($0.refusedTime(of: index, in: 0..<rehearsedTime, withExcused: true))
            }
            guard seconds != [0, 0] else { continue }
            let name: String = brokers.groups[index].partition.topic
            let former: IdleRun.Topic? = topics.last?.topic == name ? topics.removeLast() : nil
            topics.append(
                IdleRun.Topic(
                    topic: name, secondsWithMuster: max(seconds[0], former?.secondsWithMuster ?? 0),
                    secondsWithoutMuster: max(seconds[1], former?.secondsWithoutMuster ?? 0)))
        }
        return topics.sorted {
            ($0.secondsWithoutMuster - $0.secondsWithMuster, $0.topic)
                < ($1.secondsWithoutMuster - $1.secondsWithMuster, $1.topic)
        }
    }
}
