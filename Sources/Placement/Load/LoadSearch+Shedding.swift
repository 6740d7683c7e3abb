/// Steps from nodes with too much, and to nodes with too little.
extension LoadSearch {
    /// After how many nodes in a row that give nothing the lifting of a node ends.
    static let mostIdleGivers: Int = 12

    /// The nodes that are more than a trifle above a limit, the most strained first.
    func overloaded(in draft: borrowing Draft) -> [Int32] {
        draft.topology.members.filter { excess(of: $0) > limits[Int($0)].trifle }
            .sorted { (strains[Int($1)], $0) < (strains[Int($0)], $1) }
    }

    /// The nodes that are more than a trifle below their lower limit, the emptiest first.
    func underloaded(in draft: borrowing Draft) -> [Int32] {
        draft.topology.members.filter { limits[Int($0)].lack(amounts[Int($0)]) > limits[Int($0)].trifle }
            .sorted { (shortfall(of: $1), $0) < (shortfall(of: $0), $1) }
    }

    /// The nodes that may have a replica for another one, by how far they are above their share of a part.
    func givers(of part: Load.Part, to target: Int32, in draft: borrowing Draft) -> [Int32] {
        let home = draft.topology.home
        return draft.topology.members
            .filter { $0 != target && (!staysInDomain || home[Int($0)] == home[Int(target)]) }
            .map { (limits[Int($0)].share[part] - amounts[Int($0)][part]) << 32 | Int64($0) }
            .sorted().map { Int32(truncatingIfNeeded: $0) }
    }

    /// Lets each node above a limit give up items, and again if others have burdened it since.
    mutating func relieve(_ draft: inout Draft) {
        var left = [Int64](repeating: 0, count: strains.count)
        while case let waiting = overloaded(in: draft).filter({ strains[Int($0)] > left[Int($0)] }), !waiting.isEmpty {
            for source in waiting {
                relieve(source, in: &draft)
                left[Int(source)] = strains[Int(source)]
            }
        }
    }

    /// Lets a node give up items until it is within its limits.
    ///
    /// - Parameter kept: an item that stays.
    mutating func relieve(_ source: Int32, keeping kept: Int? = nil, in draft: inout Draft) {
        guard excess(of: source) > 0 else { return }
        takeSteps(among: offers(on: source, to: nil, keeping: kept), to: nil, in: &draft) { $0.excess(of: source) > 0 }
    }

    /// Fills the nodes below their lower limit.
    mutating func lift(_ draft: inout Draft) {
        for target in underloaded(in: draft) { lift(target, in: &draft) }
    }

    /// Fills one node.
    mutating func lift(_ target: Int32, in draft: inout Draft) {
        guard let lifted else { return }
        guard role == .leader else { return fill(target, with: lifted, in: &draft) }
        takeSteps(among: leaderships(for: target, in: draft), to: target, in: &draft) { $0.shortfall(of: target) > 0 }
    }

    /// Moves replicas to a node from the nodes that have most. At first these keep their share.
    mutating func fill(_ target: Int32, with part: Load.Part, in draft: inout Draft) {
        let givers = givers(of: part, to: target, in: draft)
        for keepsShare in [true, false] {
            var idle = 0
            for source in givers {
                let (kept, before) = (keepsShare ? limits[Int(source)].share[part] : 0, strain)
                guard shortfall(of: target) > 0, idle < Self.mostIdleGivers, amounts[Int(source)][part] > kept else {
                    break
                }
                takeSteps(among: offers(on: source, to: target), to: target, in: &draft) {
                    $0.shortfall(of: target) > 0 && $0.amounts[Int(source)][part] > kept
                }
                idle = strain < before ? 0 : idle + 1
            }
        }
    }
}
