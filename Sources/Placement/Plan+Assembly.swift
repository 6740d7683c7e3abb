extension Plan {
    /// Creates the plan for a finished draft. O(touched and pending partitions + nodes × domains).
    ///
    /// Afterwards the draft contains the replicas that cannot leave their nodes.
    init(_ draft: inout Draft, of current: [Partition], before: Score, isOptimal: Bool) {
        let outcome = Outcome(draft)
        let lowerBound = Self.lowerBound(draft)
        let fewestLeaderChanges = draft.fewestLeaderChanges()
        (moves, positions) = Self.moves(draft, outcome, of: current)
        refused = outcome.short.flatMap {
            Self.refusals(draft, Int($0.partition), current[Int($0.partition)].id, holders: $0.holders)
        }
        draft.settle(outcome)
        let unmet = Self.unmetPins(draft, of: current)
        if !unmet.isEmpty { refused = (refused + unmet).sorted { $0.partition < $1.partition } }
        after = Score(draft, faults: outcome.faults)
        warnings = Self.warnings(draft, after, of: current)
        self.current = current
        self.before = before
        self.isOptimal = isOptimal
        self.lowerBound = lowerBound
        self.fewestLeaderChanges = fewestLeaderChanges
        if isOptimal { self.lowerBound = replicaMoves }
    }

    /// Writes the moves in the order of their classes. Most have one node that receives and one that gives up, and
    /// reasons that other moves have too. Equal lists are shared.
    private static func moves(
        _ draft: Draft, _ outcome: Outcome, of current: [Partition]
    ) -> (moves: [Move], positions: [Int32]) {
        var positions: [Int32] = []
        positions.reserveCapacity(outcome.entries.count)
        var reasons = Reasons(draft, moves: outcome.entries.count)
        let names = NodeNames(draft.topology)
        // If moves were appended to an array, or made by an initializer that assigns the properties, each would be
        // copied first.
        let moves = [Move](unsafeUninitializedCapacity: outcome.entries.count) { moves, count in
            for kind in Move.Class.allCases where outcome.kinds.contains(kind) {
                for entry in outcome.entries where entry.kind == kind {
                    let number = Int(entry.partition)
                    let change = outcome.change(entry, of: draft)
                    let (holders, planned) = (change.current, change.planned)
                    moves.initializeElement(
                        at: count,
                        to: Move(
                            partition: current[number].id, kind: kind,
                            add: names.arriving(change), remove: names.leaving(change),
                            leaderBefore: holders.isEmpty ? nil : names.name(holders[0]),
                            leaderAfter: planned.isEmpty ? nil : names.name(planned[0]), bytes: current[number].bytes,
                            reasons: reasons.reasons(number, change), cause: reasons.cause(kind, change)))
                    count += 1
                    positions.append(Int32(truncatingIfNeeded: number))
                }
            }
        }
        return (moves, positions)
    }

    /// One refusal for each replica without a place, or one for a partition whose data is on no live node.
    private static func refusals(_ draft: Draft, _ partition: Int, _ id: PartitionID, holders: [Int32]) -> [Refusal] {
        let topology = draft.topology
        if draft.isKept(partition) { return [] }
        if draft.frozen.contains(partition) {
            let names = holders.map { topology.nodes[Int($0)].id }.joined(separator: ", ")
            let text = "no live node has a replica; nothing is changed in case one of these returns: \(names)"
            return [Refusal(partition: id, reason: Reason(rule: "no-live-replica", text: text))]
        }
        let tolerated = holders.count { draft.isTolerated(partition, Int($0)) }
        let factor = Int(draft.wantedReadable(partition))
        let blocked = holders.filter {
            !topology.isDead[Int($0)] && !draft.keepsReplica(partition, Int($0))
                && !draft.isTolerated(partition, Int($0))
        }
        let kept = holders.count { draft.keepsReplica(partition, Int($0)) }
        let permitted = draft.permitted(draft.census(of: partition), of: partition)
        let isFull = Int(draft.wantedReplicas(partition, permitted)) > kept
        let awaited = draft.awaited.isEmpty ? Draft.none : draft.awaited[partition]
        let cause =
            awaited < 0
            ? ": no other node can take it"
            : " until \(topology.nodes[Int(awaited)].id) is available: every other node is a worse place"
        let reasons =
            blocked.map { node in
                let name = topology.nodes[Int(node)].id
                return Reason(
                    rule: topology.keeps[Int(node)] ? "exclusion-blocked" : "drain-blocked",
                    text: "\(name) keeps its replica\(cause)")
            }
            + [Reason](
                repeating: isFull
                    ? Reason(
                        rule: "not-enough-capacity",
                        text:
                            "\(factor) replicas required, \(kept) fit; no other node has \(draft.catalog.bytes[partition]) bytes free"
                    )
                    : Reason(
                        rule: "not-enough-nodes", text: "\(factor) replicas required, \(kept) nodes can hold one"),
                count: max(0, factor - kept - blocked.count - tolerated))
        return reasons.map { Refusal(partition: id, reason: $0) }
    }

    /// Pins to nodes that hold no replica. They cannot hold one, other replicas cannot make room, or there are too many
    /// pins.
    private static func unmetPins(_ draft: Draft, of current: [Partition]) -> [Refusal] {
        if draft.rules.isEmpty || !draft.purposes.drains { return [] }
        return draft.pending.members.sorted().flatMap { number in
            let partition = Int(number)
            if draft.frozen.contains(partition) { return [Refusal]() }
            let unmet = draft.rules.pinned[draft.ruleSet(partition)].filter {
                draft.topology.isDead[Int($0)] || !draft.holds(partition, $0)
            }
            return unmet.map { node in
                let text =
                    "\(draft.topology.nodes[Int(node)].id) is pinned, but "
                    + obstacle(draft, partition, Int(node))
                return Refusal(partition: current[partition].id, reason: Reason(rule: "pin-unmet", text: text))
            }
        }
    }

    /// Why a node does not hold a partition that is pinned to it.
    private static func obstacle(_ draft: Draft, _ partition: Int, _ node: Int) -> String {
        if !draft.permits(partition, node) { return "another constraint forbids it" }
        switch draft.topology.nodes[node].state {
        case .dead: return "is dead"
        case .draining: return "is being drained"
        case .cordoned, .maintenance: return "is not accepting replicas"
        case .up where draft.topology.weight[node] == 0: return "has weight 0"
        case .up where !draft.topology.receives[node]: return "has to replace another node first"
        case .up:
            return draft.census(of: partition).all >= draft.catalog.factor[partition]
                ? "no other replica can make way" : "has no capacity for it"
        }
    }

    private static func warnings(_ draft: Draft, _ after: Score, of current: [Partition]) -> [Reason] {
        var warnings: [Reason] = []
        if after.underSpread > 0 {
            let text = "\(after.underSpread) partitions have two replicas in one innermost failure domain"
            warnings.append(Reason(rule: "under-spread", text: text))
        }
        warnings += Self.misledPartitions(draft, of: current)
        warnings += draft.loadReasons?.warnings(current, for: draft.purposes) ?? []
        guard after.overCapacity > 0 else { return warnings }
        let topology = draft.topology
        let over = topology.nodes.indices.filter {
            topology.keeps[$0] && draft.used[$0] > topology.capacity[$0]
        }
        for node in over {
            let text =
                "\(topology.nodes[node].id) holds \(draft.used[node]) bytes, its capacity is \(topology.capacity[node])"
            warnings.append(Reason(rule: "over-capacity", text: text))
        }
        return warnings
    }

    /// A warning about nodes that lead although a rule forbids it, because no other node with a replica may. Nothing is
    /// copied to change this.
    private static func misledPartitions(_ draft: Draft, of current: [Partition]) -> [Reason] {
        guard !draft.rules.isEmpty, draft.purposes.leads else { return [] }
        let misled = draft.pending.members.map(Int.init).sorted().filter { partition in
            let leader = draft.leader[partition]
            return leader >= 0 && !draft.isKept(partition) && !draft.frozen.contains(partition)
                && !draft.rules.permitsLeader[draft.ruleSet(partition) * draft.topology.count + Int(leader)]
        }
        guard let first = misled.first else { return [] }
        let more = misled.count > 1 ? " and \(misled.count - 1) more" : ""
        let text =
            "these partitions are led by a node that is excluded from leadership, because no other replica is "
            + "eligible: \(current[first].id)\(more)"
        return [Reason(rule: "leader-excluded", text: text)]
    }

    /// How many replicas any plan has to copy to reach the same counts. Each replica beyond a node's share has to
    /// leave, each one below has to arrive, and each missing one has to be made. So does each one that exceeds a spread
    /// limit. If the draft could not reach a node's share, its count is used instead.
    static func lowerBound(_ draft: Draft) -> Int {
        guard draft.purposes.balances else { return draft.forced + draft.succeeded }
        var leaving = 0
        var arriving = 0
        var growth = 0
        for node in 0..<draft.topology.count where draft.topology.keeps[node] {
            let (before, after) = (Int(draft.heldBefore[node]), Int(draft.held[node]))
            leaving += max(0, before - max(after, Int(draft.shares.high[node])))
            arriving += max(0, min(after, Int(draft.shares.low[node])) - before)
            growth += after - before
        }
        return max(arriving, growth + leaving, draft.forced) + draft.succeeded
    }
}
