/// Why agents and a command have to give different answers to the same operation.
package enum IntendedDifference: String, Sendable {
    /// Agents keep an operation until a broker is back or repaired. A command would have to hold its terminal for that.
    case waiting = "agents can wait for a broker"
    /// Agents drop a dead node from the member list, and repair its partitions once that is possible.
    case removal = "agents repair once they can"
    /// Heavy writes decide which replicas can move between disks. A command samples them, and agents need minutes for their
    /// average.
    case writes = "the writes are measured differently"
    /// A command asks each broker which replicas its failed disk had. To agents these replicas are only unreported.
    case failedDisk = "a failed disk is seen differently"

    /// Nil if the difference is a fault.
    init?(of draw: OperationDraw, withAgents: OperationAnswer, withoutAgents: OperationAnswer) {
        let further = withoutAgents.refusals.filter { !withAgents.refusals.contains($0) }.map { refusal -> Self? in
            let hasNoPlace = refusal.hasPrefix("nowhere-to-go")
            if refusal == "node-down" || hasNoPlace && withAgents.warnings.contains("moves-wait") { return .waiting }
            guard hasNoPlace || refusal.hasPrefix("rate-too-low"), draw.operation == .remove else { return nil }
            if withAgents.warnings.contains("under-replicated") { return .removal }
            // A command also has to place the replicas of other dead brokers in the same partitions.
            return draw.hasAbsentBystander ? .waiting : nil
        }
        // A command that finds most brokers down checks nothing else.
        let hasAll =
            withAgents.refusals.allSatisfy(withoutAgents.refusals.contains) || withoutAgents.refusals == ["node-down"]
        if hasAll, !further.contains(nil), let first = further.first ?? nil {
            self = first
        } else if case .drainDisk = draw.operation, draw.hasHeavyWrites {
            self = .writes
        } else if draw.hasFailedDisk,
            !withAgents.isAccepted || further == [nil] && !withoutAgents.verdict.contains("--accept")
        {
            self = .failedDisk
        } else {
            return nil
        }
    }
}
