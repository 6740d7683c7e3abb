import Placement

/// The one rule for `ok-to-stop`, `maintenance`, `roll` and `leave`: an outage, or anything that Muster cannot see, is a
/// no until a flag accepts it.
extension StopAnswer {
    /// The flags that the stop needs, and that the operator has not given.
    package var missingFlags: [RiskFlag] {
        let stopsWrites = causesOutage || keepsLeaders && isLeading || isShutdown && (isEndangering || isLeading)
        let risks: [(RiskFlag, Bool)] = [
            (.acceptStalls, stopsWrites), (.acceptDataLoss, !lost.isEmpty),
            (.acceptUnseen, (isUnseen || unplaced != nil) && !isShutdown),
        ]
        return risks.filter { $1 && !accepted.contains($0) }.map(\.0)
    }

    /// The risks if the node never returns. No waiting helps then, and what only it holds is lost.
    ///
    /// - Parameter isDrained: whether its partitions move away first.
    func findings(ofLeavingAfterDrain isDrained: Bool) -> [Preflight.Finding] {
        var findings: [Preflight.Finding] = []
        if unseen != nil || isUnseen && !isDrained {
            let text = "Muster cannot see or move \(unseen ?? "all of its partitions") there ('muster status' says why)"
            findings.append(.init(.notSeen, text))
        }
        func list(_ partitions: [PartitionID], _ watched: [WatchedGroup.ID]) -> String? {
            let names = NameList(watched.map(\.description)).text
            let parts = [isDrained ? "" : partitions.summary, names].filter { !$0.isEmpty }
            return parts.isEmpty ? nil : parts.joined(separator: ", ")
        }
        if let only = list(onlyCopies, onlyCopiesWatched) {
            findings.append(.init(.onlyCopy, "it has the only copy of \(only)"))
        }
        // Other watched groups may move with their partitions.
        let watched = (endangeredWatched + stalledWatched).filter { !isDrained || $0.kind == WatchedGroup.quorum }
        let partitions = Set(endangered + stalled).subtracting(onlyCopies).sorted()
        if let needed = list(partitions, Set(watched).subtracting(onlyCopiesWatched).sorted()) {
            findings.append(.init(.replicasNeeded, "\(needed) would be unavailable for writes once its broker stops"))
        }
        return findings
    }
}
