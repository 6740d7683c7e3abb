import Cluster

/// A limit on the impact of faults must not hold merely because a fault was not measured.
extension Engine {
    mutating func noteRefusal(of action: Action) {
        switch action {
        case .begin(let line), .step(let line, _):
            guard let index = impacts?.records.lastIndex(where: { $0.line == line }) else { return }
            impacts?.records[index].isRefused = true
        default:
            break
        }
    }

    /// A failed result if the scenario has such a limit, and the run has not measured some line in full.
    func unmeasuredFaults() -> [SimulationReport.Result] {
        guard scenario.measuredMetrics.contains(where: \.isImpact) else { return [] }
        var gaps = scenario.timeline.indices.compactMap { line in
            gap(in: line).map { "'\(scenario.timeline[line].words)' \($0)" }
        }
        if scenario.timeline.isEmpty { gaps.append("the timeline has no fault") }
        guard !gaps.isEmpty else { return initialState }
        return [.init(name: "every fault is measured", passed: false, detail: gaps.joined(separator: "; "))]
    }

    /// Lists the lines of the warm-up, which have no figures of their own.
    private var initialState: [SimulationReport.Result] {
        let lines = scenario.timeline.filter { $0.at < scenario.warmup && $0.trigger == nil }.map(\.words)
        guard !lines.isEmpty else { return [] }
        return [.init(name: "initial state, not measured", passed: true, detail: lines.joined(separator: "; "))]
    }

    /// Why a line was not measured in full; nil if it was.
    private func gap(in line: Int) -> String? {
        guard let records = impacts?.records else { return "affects no partition, because the scenario has none" }
        if waiting.contains(where: { $0.fault == line }) { return "never began" }
        guard let record = records.first(where: { $0.line == line }) else {
            if let first = records.first, scenario.timeline[line].isInitialState(at: first.at) { return nil }
            return "begins during the warm-up: move it to \(Quantity.describe(duration: scenario.warmup)) or later"
        }
        if !record.hasPartitions { return "begins before any partition was created: check the voters and the warm-up" }
        // A scenario that counts refusals expects them.
        if record.isRefused { return observer.wants(.objections) ? nil : "was refused, or has failed" }
        if rolls.contains(where: { $0.fault == line }) { return "has not finished when the run ends" }
        if let node = undrainedNode(of: line) { return "leaves replicas on \(node)" }
        // With missing replicas, `recovery` reports it.
        guard line == records.last?.line, impacts?.counts.short == 0, brokers.movingGroups > 0 else { return nil }
        return "is still moving replicas when the run ends"
    }

    private func undrainedNode(of line: Int) -> String? {
        let fault = scenario.timeline[line]
        // A later operation may have cancelled the drain.
        let later = scenario.timeline.filter { $0.at > fault.at }.flatMap(\.directives)
        guard later.allSatisfy({ $0.drainedNode != nil }) else { return nil }
        return fault.directives.compactMap(\.drainedNode).first { name in
            hosts.firstIndex { $0.name == name }.map { brokers.count(at: $0, leadsOnly: false) > 0 } ?? false
        }
    }
}

extension Scenario {
    /// The metrics that `measure` limits.
    var measuredMetrics: [Metric] {
        expectations.compactMap { if case .measure(let measure, _, _) = $0.claim { measure.metric } else { nil } }
    }
}

extension SimulatedBrokers {
    /// How many groups are getting a further replica.
    var movingGroups: Int {
        groups.count { group in
            // A dead node keeps the part of a copy that was cancelled.
            !group.configuration.learners.isEmpty
                || group.replicas.contains {
                    !$0.wasWhole && $0.bytes < group.size && nodes(of: group.configuration.voters).contains($0.node)
                }
        }
    }
}

extension Fault {
    /// Whether a line of the warm-up is still in effect at a time, so that it counts for the fault that begins then.
    fileprivate func isInitialState(at time: UInt64) -> Bool {
        switch action {
        case .roll, .rollingRestart, .swizzle: false
        default: duration.map { $0 > time - min(time, at) } ?? true
        }
    }

    fileprivate var directives: [Directive] {
        switch action {
        case .direct(let directive, _), .directCarefully(let directive, _): [directive]
        case .order(.directives(let directives), _, _): directives
        default: []
        }
    }
}

extension Directive {
    fileprivate var drainedNode: String? {
        switch self {
        case .drain(let node, _), .replace(let node, _): node
        default: nil
        }
    }
}
