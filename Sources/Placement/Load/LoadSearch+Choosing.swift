/// Which node receives an item.
extension LoadSearch {
    /// How many of the least full nodes that can hold a replica are compared.
    private static let enough: Int = 8
    /// How many of the others are compared at most, if none of these takes it without harm.
    private static let samples: Int = 24

    /// The best step for an item: the least harm comes first, then the topic, then the node that is least full. `nil`
    /// if no node can take it.
    ///
    /// - Parameters:
    ///   - mayStay: whether the item's own node is a choice. Its amounts must be without the item then.
    ///   - barred: nodes that are no choice.
    func bestStep(for item: Int, in draft: borrowing Draft, mayStay: Bool = false, barred: [Int32] = []) -> Step? {
        guard !isNeededForTopic(item, in: draft) else { return nil }
        return role == .replica
            ? bestNode(for: item, in: draft, mayStay: mayStay, barred: barred)
            : bestLeader(of: item, in: draft, mayStay: mayStay, barred: barred)
    }

    /// The step of an item to a certain node; `nil` if the node cannot take it.
    func step(of item: Int, to target: Int32, in draft: borrowing Draft) -> Step? {
        let partition = partition(of: item, in: draft)
        let isPossible =
            role == .replica
            ? mayCopy(partition, to: target, in: draft) && draft.fits(partition, on: target, leaving: draft.slots[item])
            : draft.holds(partition, target) && draft.mayLead(partition, Int(target))
        guard isPossible, !isNeededForTopic(item, in: draft) else { return nil }
        let gathers = gathers(partition, on: target, adding: 1, in: draft)
        if gathers, respectsTopics { return nil }
        return Step(target: target, harm: harm(to: target, with: loads[partition, role]), gathers: gathers)
    }

    /// Going back to where a replica was is no copy.
    @inline(__always)
    private func mayCopy(_ partition: Int, to node: Int32, in draft: borrowing Draft) -> Bool {
        isTaker.isEmpty || isTaker[Int(node)] || mayReturn && draft.hadReplica(of: partition, on: node)
    }

    private func bestNode(for slot: Int, in draft: borrowing Draft, mayStay: Bool, barred: [Int32]) -> Step? {
        let (partition, source) = (Int(draft.slotPartition[slot]), draft.slots[slot])
        let load = loads[partition, .replica]
        var (best, target) = ((harm: Int64.max, strays: 0, gathers: 0, fullness: Int64(0)), Draft.none)
        let home = draft.topology.home[Int(source)]
        let staysHome = !keepingDomains.isEmpty && keepingDomains[Int(home)] && draft.isDrained(partition, from: home)
        // Only an excess is a reason to leave. An emptier node of another domain gets that domain's replicas.
        func cost(on node: Int32) -> Int64 { harm(to: node, with: load) + (staysHome ? lift(of: node, with: load) : 0) }
        if mayStay {
            let gathers = gathers(partition, on: source, in: draft)
            best = (cost(on: source), 0, gathers ? 1 : 0, fullness(of: source, with: load))
            target = source
        }
        // Which of the first 64 domains were examined, and which of them are full.
        var (examined, full): (UInt64, UInt64) = (0, 0)
        var (position, compared) = (0, 0)
        while position < ranking.count {
            let node = Int32(truncatingIfNeeded: ranking[position])
            position += 1
            let domain = Int(draft.topology.home[Int(node)])
            let bit: UInt64 = 1 << domain
            if full & bit != 0 { continue }
            if examined & bit == 0, !draft.hasRoom(partition, in: domain, leaving: source) {
                full |= bit
                continue
            }
            examined |= bit
            guard !draft.holds(partition, node), draft.isOpen(partition, Int(node)), !barred.contains(node),
                mayCopy(partition, to: node, in: draft)
            else { continue }
            let harm = cost(on: node)
            if harm <= best.harm {
                let strays = staysHome && domain != home ? 1 : 0
                var found = (harm: harm, strays: strays, gathers: 0, fullness: fullness(of: node, with: load))
                // The counts of topics are seldom in the caches, so they are read last.
                if found < best, gathers(partition, on: node, adding: 1, in: draft) {
                    if respectsTopics { continue }
                    found.gathers = 1
                }
                if found < best { (best, target) = (found, node) }
            }
            compared += 1
            guard compared >= Self.enough else { continue }
            if best.harm <= 0, best.strays == 0 { break }
            // A fuller node may have room for just this kind of load.
            position += ranking.count / Self.samples
        }
        return target < 0 ? nil : Step(target: target, harm: best.harm, gathers: best.gathers > 0)
    }

    private func bestLeader(of partition: Int, in draft: borrowing Draft, mayStay: Bool, barred: [Int32]) -> Step? {
        let load = loads[partition, .leader]
        var (best, target): ((harm: Int64, gathers: Int, fullness: Int64, mixed: UInt64), Int32) = (
            (.max, 0, 0, 0), Draft.none
        )
        for slot in draft.range(partition) {
            let node = draft.slots[slot]
            guard node >= 0, node != draft.leader[partition] || mayStay, draft.mayLead(partition, Int(node)),
                !barred.contains(node)
            else { continue }
            let gathers = gathers(partition, on: node, adding: node == draft.leader[partition] ? 0 : 1, in: draft)
            if gathers, respectsTopics { continue }
            // A hash decides between equal nodes, because the order of the slots differs in the next plan.
            let found = (
                harm(to: node, with: load), gathers ? 1 : 0, fullness(of: node, with: load), mix(partition, Int(node))
            )
            if found < best { (best, target) = (found, node) }
        }
        return target < 0 ? nil : Step(target: target, harm: best.harm, gathers: best.gathers > 0)
    }

    @inline(__always)
    private func fullness(of node: Int32, with load: Load) -> Int64 {
        limits[Int(node)].fullness(amounts[Int(node)], adding: load)
    }

    /// Chooses the nodes again for all items that the plan has placed by counts, the largest item first.
    ///
    /// - Parameter domains: the result of `Draft.placeInOwnDomains`.
    mutating func placeAgain(_ draft: inout Draft, preferring domains: [Bool] = []) {
        keepingDomains = domains
        defer { keepingDomains = [] }
        let items = movedItems(in: draft)
        for item in items { add(Load() - load(of: item, in: draft), to: node(of: item, in: draft)) }
        for item in items {
            let source = node(of: item, in: draft)
            let target = bestStep(for: item, in: draft, mayStay: true)?.target ?? source
            add(load(of: item, in: draft), to: target)
            if target != source { assign(item, to: target, in: &draft) }
        }
    }

    /// Puts the items back whose move the later steps have made needless, the largest first.
    mutating func returnNeedless(_ draft: inout Draft) {
        for item in movedItems(in: draft) {
            let (partition, source) = (partition(of: item, in: draft), node(of: item, in: draft))
            let load = loads[partition, role]
            let former =
                role == .replica ? draft.journal.slots[draft.range(partition)] : [draft.leaderBefore(partition)]
            let relief = relief(of: source, without: load)
            let home = former.first { node in
                node >= 0 && draft.topology.receives[Int(node)]
                    && !skewsTopic(partition, from: source, to: node, in: draft)
                    && step(of: item, to: node, in: draft).map { $0.harm <= relief } == true
            }
            if let home { move(item, to: home, in: &draft) }
        }
    }
}
