/// Creates the reasons for moves, with the counts from before the plan. A text that depends only on a node is created
/// once.
struct Reasons {
    private enum Kind: Int, CaseIterable {
        case dead, leaving, excluded, full, over, receives, pinned, leaderGone, leaderOver, leaderExcluded
        case succeeds, lastResort

        static let count = allCases.count
    }

    private let draft: Draft
    private let fewest: [Int32]
    private let usedBefore: [UInt64]
    private let hasGathered: Bool
    /// The reasons that depend only on a node, by their numbers in `phrases`.
    private var words: [Reason?]
    /// Lists of up to three reasons that exist already. The place of a list follows from its phrases, or is shortly
    /// after it.
    private var lists: [(phrases: UInt64, reasons: [Reason])]
    /// A limit, because nearly all lists differ when all partitions are placed for the first time.
    private static let mostLists = 1 << 14
    /// How far from its own place a list may be.
    private static let mostSteps = 8
    /// The last reason about a number of missing replicas, which is mostly the same for the next partition.
    private var lastMissing: (count: Int, factor: Int, reason: Reason)?
    /// The phrases of the present move, in order: up to three, `node × kinds + kind + 1` each, the last in the lowest
    /// bits.
    private var key: UInt64 = 0
    private static let phraseBits: UInt64 = 21
    /// Whether the phrases do not fit into `key`, and are in `phrases` instead.
    private var isLong = false
    /// Phrases without the 1, or complements of positions in `special`.
    private var phrases: [Int32] = []
    private var special: [Reason] = []
    /// The kinds of the present phrases, a bit each, and the first phrase if it has a kind.
    private var said = 0
    private var first: (kind: Kind, node: Int32)?
    /// The nodes that share a domain with too many other replicas.
    private var sharing: [Int32] = []

    /// Prepares the reasons for a number of moves.
    init(_ draft: Draft, moves: Int) {
        self.draft = draft
        var places = 1
        while places < min(moves, Self.mostLists) { places *= 2 }
        lists = Array(repeating: (0, []), count: places)
        let topology = draft.topology
        var fewest = [Int32](repeating: .max, count: topology.domains)
        for node in topology.members {
            let home = Int(topology.home[Int(node)])
            fewest[home] = min(fewest[home], draft.heldBefore[Int(node)])
        }
        self.fewest = fewest
        usedBefore = draft.usedBefore
        hasGathered = draft.loadReasons?.hasGathered ?? false
        words = [Reason?](repeating: nil, count: topology.count * Kind.count)
    }

    /// The reasons for a partition's change. Never empty if it changes.
    mutating func reasons(_ partition: Int, _ change: borrowing Change) -> [Reason] {
        let (current, planned, isGrowing) = (change.current, change.planned, change.isGrowing)
        let factor = Int(draft.catalog.factor[partition])
        key = 0
        said = 0
        first = nil
        if isLong { beginAnew() }

        var isAnyAlive = false
        var succeeded: [Int32] = []
        change.forEachLeaving { position in
            let node = current[position]
            if isSucceeded(node, change) {
                succeeded += [node, draft.topology.successor[Int(node)]]
                return say(.succeeds, node)
            }
            if draft.topology.isDead[Int(node)] { say(.dead, node) } else { isAnyAlive = true }
        }
        if isGrowing, current.count < factor, draft.purposes.recovers { say(missing(current.count, of: factor)) }
        if isAnyAlive {
            change.forEachLeaving { position in
                let node = current[position]
                guard draft.keepsReplica(partition, Int(node)), let level = crowdedLevel(partition, node, in: current)
                else { return }
                sharing.append(node)
                say(shared(level, partition, node, in: current))
            }
            change.forEachLeaving { position in
                let node = current[position]
                if draft.topology.isDead[Int(node)] || draft.keepsReplica(partition, Int(node))
                    || succeeded.contains(node)
                {
                    return
                }
                say(draft.topology.keeps[Int(node)] ? .excluded : .leaving, node)
            }
        }
        let isForPin = draft.bringsPin(partition, change)
        if isForPin {
            change.forEachArriving { position in
                if draft.isPinned(partition, Int(planned[position])) { say(.pinned, planned[position]) }
            }
        }
        if current.count > factor {
            say(Reason(rule: "surplus-replica", text: "\(current.count) replicas exist, \(factor) are required"))
        }
        if isGrowing {
            if isAnyAlive {
                change.forEachLeaving { position in
                    let node = current[position]
                    guard draft.keepsReplica(partition, Int(node)), !sharing.contains(node) else { return }
                    if isOverfull(Int(node)) {
                        say(.full, node)
                    } else if !isForPin {
                        if hasGathered { sayWhyBalanced(.replica, partition, on: node) } else { say(.over, node) }
                    }
                }
            }
            change.forEachArriving { position in
                let node = planned[position]
                if draft.isPinned(partition, Int(node)) || succeeded.contains(node) { return }
                let isLastResort =
                    !draft.accepted.isEmpty
                    && (draft.reluctance(partition, Int(node)) > 0 || draft.topology.lastResorts.contains(node))
                say(isLastResort ? .lastResort : .receives, node)
            }
        }
        if !current.isEmpty, !planned.isEmpty, current[0] != planned[0] {
            let before = current[0]
            let isGone = change.isLeaving(0) || !draft.topology.receives[Int(before)]
            let isForbidden = !isGone && draft.leaderRank(partition, before) < 2
            if hasGathered, !isGone, !isForbidden {
                sayWhyBalanced(.leader, partition, on: before)
            } else {
                say(isForbidden ? .leaderExcluded : isGone ? .leaderGone : .leaderOver, before)
            }
        }
        return worded()
    }

    /// Says whether a replica or a leadership leaves for the sake of its topic, or of its node's load.
    private mutating func sayWhyBalanced(_ role: Load.Role, _ partition: Int, on node: Int32) {
        let id = draft.topology.nodes[Int(node)].id
        if let gathering = draft.loadReasons?.gathering(role, of: partition, on: node, named: id) {
            say(gathering)
        } else {
            say(role == .replica ? .over : .leaderOver, node)
        }
    }

    /// Whether the successor of a node gets the replica that the node gives up.
    @inline(__always)
    private func isSucceeded(_ node: Int32, _ change: borrowing Change) -> Bool {
        if draft.topology.successor.isEmpty { return false }
        let heir = draft.topology.successor[Int(node)]
        return heir >= 0 && change.planned.contains(heir) && !change.current.contains(heir)
    }

    /// The purpose of the move whose reasons were created last.
    ///
    /// It changes nothing. But without `mutating` the compiler copies `self`, with the whole draft, for each move.
    mutating func cause(_ kind: Move.Class, _ change: borrowing Change) -> Move.Cause {
        if hasSaid(.succeeds) { return .succession }
        switch kind {
        case .drain:
            if case (.leaving, let node)? = first, draft.topology.nodes[Int(node)].state == .draining { return .drain }
        case .balance:
            if hasSaid(.full) { return .capacity }
        case .leader:
            if hasSaid(.leaderGone) || hasSaid(.leaderExcluded) { return .leadership }
        case .recover, .spread:
            break
        }
        return Move.Cause(kind, isShrinking: !change.isGrowing && change.current.count > change.planned.count)
    }

    private func hasSaid(_ kind: Kind) -> Bool { said >> kind.rawValue & 1 != 0 }

    private mutating func missing(_ count: Int, of factor: Int) -> Reason {
        if let last = lastMissing, last.count == count, last.factor == factor { return last.reason }
        let reason = Reason(rule: "replica-missing", text: "\(count) of \(factor) replicas exist")
        lastMissing = (count, factor, reason)
        return reason
    }

    private mutating func beginAnew() {
        phrases.removeAll(keepingCapacity: true)
        special.removeAll(keepingCapacity: true)
        sharing.removeAll(keepingCapacity: true)
        isLong = false
    }

    @inline(__always)
    private mutating func say(_ kind: Kind, _ node: Int32) {
        if said == 0 { first = (kind, node) }
        said |= 1 << kind.rawValue
        let phrase = node * Int32(Kind.count) + Int32(kind.rawValue)
        if isLong || key >> (2 * Self.phraseBits) != 0 || words.count >= 1 << Self.phraseBits {
            spill()
            phrases.append(phrase)
        } else {
            key = key &<< Self.phraseBits | UInt64(truncatingIfNeeded: phrase + 1)
        }
    }

    private mutating func say(_ reason: Reason) {
        said |= 1 << Kind.count
        spill()
        special.append(reason)
        phrases.append(~Int32(special.count - 1))
    }

    /// Moves the phrases from `key` to `phrases`.
    private mutating func spill() {
        if isLong { return }
        isLong = true
        for position in (0..<3 as Range<UInt64>).reversed() {
            let phrase = key >> (position * Self.phraseBits) & (1 << Self.phraseBits - 1)
            if phrase > 0 { phrases.append(Int32(phrase) - 1) }
        }
    }

    /// The reasons for the present phrases. Moves with the same reasons share one list.
    private mutating func worded() -> [Reason] {
        if isLong { return list() }
        let home = Int(truncatingIfNeeded: mix(0, Int(truncatingIfNeeded: key)))
        for distance in 0..<Self.mostSteps {
            let place = (home &+ distance) & (lists.count - 1)
            if lists[place].phrases == key { return lists[place].reasons }
            if lists[place].phrases != 0 { continue }
            let list = list()
            lists[place] = (key, list)
            return list
        }
        return list()
    }

    private mutating func list() -> [Reason] {
        spill()
        var list: [Reason] = []
        list.reserveCapacity(phrases.count)
        for phrase in phrases { list.append(phrase < 0 ? special[Int(~phrase)] : word(Int(phrase))) }
        return list
    }

    @inline(__always)
    private func isOverfull(_ node: Int) -> Bool {
        draft.topology.hasCapacities && usedBefore[node] > draft.topology.capacity[node]
    }

    private mutating func word(_ phrase: Int) -> Reason {
        if let known = words[phrase] { return known }
        let (node, kind) = phrase.quotientAndRemainder(dividingBy: Kind.count)
        let reason = reason(Kind.allCases[kind], node)
        words[phrase] = reason
        return reason
    }

    private func reason(_ kind: Kind, _ node: Int) -> Reason {
        let topology = draft.topology
        let id = topology.nodes[node].id
        let held = draft.heldBefore[node]
        let share = Self.range(draft.shares, node)
        switch kind {
        case .dead:
            return Reason(rule: "replica-missing", text: "\(id) is dead")
        case .leaving:
            return topology.nodes[node].state == .draining
                ? Reason(rule: "node-draining", text: "\(id) is draining")
                : Reason(rule: "weight-zero", text: "\(id) has weight 0")
        case .excluded:
            return Reason(rule: "excluded", text: "a constraint excludes \(id)")
        case .full:
            let capacity = topology.capacity[node]
            return Reason(
                rule: "over-capacity", text: "\(id) holds \(usedBefore[node]) bytes, its capacity is \(capacity)")
        case .pinned:
            return Reason(rule: "pinned", text: "a constraint pins a replica to \(id)")
        case .over:
            if let loads = draft.loadReasons { return loads.giving(.replica, on: node, named: id) }
            return held > draft.shares.low[node]
                ? Reason(rule: "over-ideal", text: "\(id) holds \(held), its share is \(share)")
                : Reason(rule: "exchange", text: "\(id) gets another one instead, its share is \(share)")
        case .receives:
            let home = Int(topology.home[node])
            let place = home == 0 ? "" : " in \(topology.path[home])"
            if let loads = draft.loadReasons { return loads.receiving(on: node, named: id + place) }
            if held == fewest[home] {
                return Reason(
                    rule: "least-loaded", text: "\(id) holds \(held), the fewest of the available nodes\(place)")
            }
            return held < draft.shares.high[node]
                ? Reason(rule: "below-ideal", text: "\(id)\(place) holds \(held), its share is \(share)")
                : Reason(rule: "exchange", text: "\(id)\(place) gives up another one instead, its share is \(share)")
        case .lastResort:
            return Reason(rule: "last-resort", text: "\(id) is avoided, but no better node is left")
        case .leaderGone:
            switch topology.nodes[node].state {
            case .dead: return Reason(rule: "leader-lost", text: "the leader \(id) is dead")
            case .draining: return Reason(rule: "leader-lost", text: "the leader \(id) is draining")
            case .maintenance:
                return Reason(rule: "leader-moved", text: "the leader \(id) is unavailable or about to stop")
            case .up, .cordoned: return Reason(rule: "leader-moved", text: "the replica on the leader \(id) is moving")
            }
        case .succeeds:
            return Reason(rule: "replacement", text: "\(topology.nodes[node].successor ?? "") replaces \(id)")
        case .leaderExcluded:
            return Reason(rule: "leader-excluded", text: "\(id) is excluded from leadership")
        case .leaderOver:
            if let loads = draft.loadReasons { return loads.giving(.leader, on: node, named: id) }
            let share = Self.range(draft.leaderShares, node)
            return draft.ledBefore[node] > draft.leaderShares.low[node]
                ? Reason(rule: "leader-over-ideal", text: "\(id) leads \(draft.ledBefore[node]), its share is \(share)")
                : Reason(rule: "leader-exchange", text: "\(id) leads another one instead, its share is \(share)")
        }
    }

    private static func range(_ shares: Shares, _ node: Int) -> String {
        shares.low[node] == shares.high[node] ? "\(shares.low[node])" : "\(shares.low[node]) to \(shares.high[node])"
    }

    /// The outermost level at which a replica shares its domain with more others than is fair. Inlined like the next
    /// method, because each call would copy the draft.
    @inline(__always)
    private func crowdedLevel(_ partition: Int, _ node: Int32, in current: Span<Int32>) -> Int? {
        let kind = Int(draft.catalog.class[partition])
        for level in 0..<draft.topology.depth {
            let domain = draft.topology.chain[Int(node) * draft.topology.depth + level]
            if domain < 0 { break }
            var count: Int32 = 0
            for position in current.indices where isIn(domain, level, partition, current[position]) { count += 1 }
            if count > draft.limits.limit(kind, Int(domain)) { return level }
            guard draft.limits.hasFloors[kind], count > max(1, draft.limits.floor(kind, Int(domain))) else { continue }
            if draft.shortfall(partition, current) > 0 { return level }
        }
        return nil
    }

    /// Whether a replica may stay and is in a domain.
    @inline(__always)
    private func isIn(_ domain: Int32, _ level: Int, _ partition: Int, _ node: Int32) -> Bool {
        draft.topology.chain[Int(node) * draft.topology.depth + level] == domain
            && draft.keepsReplica(partition, Int(node))
    }

    private func shared(_ level: Int, _ partition: Int, _ node: Int32, in current: Span<Int32>) -> Reason {
        let topology = draft.topology
        let domain = topology.chain[Int(node) * topology.depth + level]
        let names = current.indices.map { current[$0] }.filter { isIn(domain, level, partition, $0) }
            .map { topology.nodes[Int($0)].id }
        let list = names.dropLast().joined(separator: ", ") + " and " + names[names.count - 1]
        let limit = draft.limits.limit(Int(draft.catalog.class[partition]), Int(domain))
        let why = names.count > limit ? "whose share is \(limit)" : "while another failure domain has too few"
        return Reason(rule: "rack-shared", text: "\(list) share \(topology.path[Int(domain)]), \(why)")
    }
}
