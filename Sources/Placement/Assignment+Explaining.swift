extension Assignment {
    /// Explains which nodes may hold a partition, and why the others may not. It uses the same checks as a plan.
    ///
    /// O(partitions with something wrong + nodes × (domains + replicas × levels)).
    ///
    /// - Returns: `nil` if there is no such partition.
    public func explain(_ id: PartitionID) -> Explanation? {
        guard let partition = position(of: id) else { return nil }
        var draft = self.draft
        // Afterwards the replicas that have to go are gone, and their room is free.
        draft.keep(draft.begin())
        let holders = partitions[partition].replicas.compactMap { draft.topology.numbers[$0] }
        let nodes = draft.topology.nodes.indices
        // If no node has room within the shares of the failure domains, a missing replica may exceed them.
        let isCrowded =
            draft.census(of: partition).all < draft.catalog.factor[partition]
            && nodes.allSatisfy { node in
                draft.holds(partition, Int32(node))
                    || !draft.isAllowed(partition, node, holders.contains(Int32(node)), isCrowded: false)
            }
        return Explanation(
            partition: partitions[partition],
            nodes: nodes.map { node in
                let holds = holders.contains(Int32(node))
                let rules = draft.explain(
                    partition, on: node, holds: holds, count: self.draft.held[node], isCrowded: isCrowded)
                return Explanation.NodeCase(
                    node: draft.topology.nodes[node].id, holds: holds,
                    isAllowed: draft.isAllowed(partition, node, holds, isCrowded: isCrowded),
                    rules: rules, count: Int(self.draft.held[node]),
                    low: draft.topology.receives[node] ? Int(draft.shares.low[node]) : 0,
                    high: draft.topology.receives[node] ? Int(draft.shares.high[node]) : 0)
            })
    }
}

extension Draft {
    /// Whether a replica may be on a node after the replicas that have to go are gone.
    fileprivate func isAllowed(_ partition: Int, _ node: Int, _ isThere: Bool, isCrowded: Bool) -> Bool {
        holds(partition, Int32(node))
            || topology.receives[node] && isOpen(partition, node)
                && (isCrowded || !isThere && fullDomain(partition, beside: node) == nil)
    }

    /// The reasons for and against a node.
    fileprivate func explain(
        _ partition: Int, on node: Int, holds isThere: Bool, count: Int32, isCrowded: Bool
    ) -> [Explanation.Rule] {
        var rules: [Explanation.Rule] = []
        func add(_ rule: String, _ decision: Explanation.Decision, _ text: String) {
            rules.append(Explanation.Rule(rule: rule, decision: decision, text: text))
        }
        let id = topology.nodes[node].id
        switch topology.nodes[node].state {
        case .up where topology.weight[node] == 0: add("weight", .no, "\(id) has weight 0")
        case .up where !topology.receives[node]:
            add("replacement", isThere ? .keep : .no, "\(id) is replacing another node, and gets no other replicas")
        case .up: break
        case .dead: add("node-dead", .no, "\(id) is dead")
        case .draining: add("node-draining", .no, "\(id) is being drained")
        case .cordoned:
            add(
                "node-cordoned", isThere ? .keep : .no, "\(id) is cordoned: it keeps its replicas, but gets no new ones"
            )
        case .maintenance:
            add(
                "node-maintenance", isThere ? .keep : .no,
                "\(id) is in maintenance: it keeps its replicas, but gets no new ones or leaders")
        }
        if !permits(partition, node) { add("excluded", .no, "a constraint excludes \(id)") }
        if isKept(partition) { add("kept", isThere ? .keep : .no, "a constraint keeps the partition in place") }
        if isPinned(partition, node) { add("pinned", .must, "a constraint pins it to \(id)") }
        // A failure domain without a node that can hold replicas has no share. The reason stands beside its nodes
        // instead.
        if let (domain, limit) = fullDomain(partition, beside: node), limit > 0 {
            let others = others(partition, than: node, in: domain).joined(separator: " and ")
            let share = "its share is \(limit)"
            add(
                "rack-cap", isCrowded ? .worse : .no,
                "\(topology.path[Int(domain)]) already has a replica on \(others), \(share)")
        }
        if !isThere, topology.receives[node], topology.capacity[node] < .max,
            used[node] + catalog.bytes[partition] > topology.capacity[node]
        {
            add(
                "capacity", .no,
                "\(catalog.bytes[partition]) bytes do not fit: \(used[node]) of \(topology.capacity[node]) are used")
        }
        if isThere, !isCrowded, !holds(partition, Int32(node)), rules.allSatisfy({ $0.decision != .no }) {
            add(
                "surplus-replica", .no,
                "\(catalog.factor[partition]) replicas are required, and others are better placed"
            )
        }
        if topology.receives[node] {
            let (low, high) = (shares.low[node], shares.high[node])
            let share = low == high ? "\(low)" : "\(low) to \(high)"
            if count > high { add("load", .worse, "\(id) holds \(count), its share is \(share)") }
            if count < low { add("load", .better, "\(id) holds \(count), its share is \(share)") }
        }
        return rules
    }

    /// The outermost failure domain of a node that is full because of replicas on other nodes, and its share; nil if
    /// none is full.
    ///
    /// A domain that may hold all replicas is never full, because a new replica replaces another one.
    private func fullDomain(_ partition: Int, beside node: Int) -> (domain: Int32, limit: Int32)? {
        for level in 0..<topology.depth {
            let domain = topology.chain[node * topology.depth + level]
            if domain < 0 { break }
            let limit = limits.limit(Int(catalog.class[partition]), Int(domain))
            if limit < catalog.factor[partition], others(partition, than: node, in: domain).count >= limit {
                return (domain, limit)
            }
        }
        // The replicas that are still lacking may all be needed elsewhere.
        let (kind, home) = (Int(catalog.class[partition]), topology.home[node])
        guard hasFloors(partition), !holds(partition, Int32(node)), census(of: partition).all < limits.limit(kind, 0),
            !sparesFloors(kind, slots.span.extracting(range(partition)), adding: Int(home), without: Self.none)
        else { return nil }
        let crowded = topology.chain[node * topology.depth..<(node + 1) * topology.depth].last {
            $0 >= 0 && !others(partition, than: node, in: $0).isEmpty
        }
        return crowded.map { ($0, Int32(others(partition, than: node, in: $0).count)) }
    }

    /// The other nodes in a domain on which a replica stays.
    private func others(_ partition: Int, than node: Int, in domain: Int32) -> [String] {
        range(partition).compactMap { slot in
            guard slots[slot] >= 0, Int(slots[slot]) != node else { return nil }
            let (other, depth) = (Int(slots[slot]), topology.depth)
            let isInside = topology.chain[other * depth..<(other + 1) * depth].contains(domain)
            return isInside ? topology.nodes[other].id : nil
        }
    }
}
