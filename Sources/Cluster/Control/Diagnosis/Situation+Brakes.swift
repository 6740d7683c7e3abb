import SWIM

/// The second of the coordinator's four steps: what forbids any new step, and why.
extension Situation {
    /// What forbids any new step.
    ///
    /// - Parameters:
    ///   - hasQuorum: whether a majority of the voters has promised lately.
    ///   - pause: the operator's pause, if there is one.
    func brakes(hasQuorum: Bool, pause: Hold? = nil) -> [Hold] {
        var brakes: [Hold] = []
        if !hasQuorum {
            let voters = configuration.voters
            let missing = voters.filter { name in !roster.entries.contains { $0.isPresent && $0.name == name } }
            brakes.append(.noQuorum(missing: NameList(missing), voters: voters.count))
        }
        if let pause { brakes.append(pause) }
        if let loss = massLoss { brakes.append(loss) }
        return brakes
    }

    /// The hold if so many members are missing at once that the fault is probably in the network.
    ///
    /// A dead member counts until none of its replicas is left to be placed elsewhere. Suspects count, too: members
    /// that were lost together are not declared dead together, and the first death must not look like a single one.
    /// Besides, nothing should move in a storm of suspicions.
    private var massLoss: Hold? {
        let known = roster.entries.filter(isCounted)
        // Brokers that are gone beside living agents count only once the replicas of one would be placed elsewhere. Their
        // agents answer, so the network is not at fault, and until then other replicas lead.
        let countsBrokers = known.contains { $0.isPresent && isGivenUp($0) }
        let missing = known.filter { $0.state != .alive || (countsBrokers && hasLostBroker($0)) }
        guard !missing.isEmpty else { return nil }
        if (known.count - missing.count) * 100 <= known.count * configuration.minimumPresentPercent {
            return .minority(
                missing: NameList(missing.map(\.name)), known: known.count, percent: configuration.minimumPresentPercent
            )
        }
        let limit = max(
            known.count * configuration.massFailurePercent / 100,
            Situation.largestRacks(configuration.massFailureRacks, of: known))
        let lost = lostAtOnce(missing)
        guard lost.count > limit else { return nil }
        return .massFailure(missing: NameList(lost.map(\.name)), known: known.count, limit: limit)
    }

    /// Whether a member counts when missing members are counted. An identity outside the member list counts only if
    /// several members name it, because a single one can name anything. Members that are in maintenance, or whose loss
    /// an operator has confirmed, do not count: their absence is expected.
    private func isCounted(_ entry: Roster.Entry) -> Bool {
        guard entry.isCorroborated else { return false }
        // Maintenance may also pause its process, which makes it suspect.
        if entry.state != .alive, directives.maintenanceEnd(of: entry.name, at: now) != nil { return false }
        if entry.isPresent {
            guard hasLostBroker(entry) else { return true }
            return !directives.isConfirmed(entry.id) && isNamed(entry.id)
        }
        // A loss that the node has confirmed itself, by leaving for good, still counts: one mistake may make many nodes
        // leave.
        if let loss = directives.active(.loss(entry.id)), loss.author != entry.id { return false }
        if entry.state == .left { return isNamed(entry.id) }
        return now - entry.since < configuration.recoverAfter || isNamed(entry.id)
    }

    /// How many members the largest racks have together, `count` racks in all. A rack is an innermost failure domain; a
    /// node without any is a rack of its own.
    private static func largestRacks(_ count: Int, of entries: [Roster.Entry]) -> Int {
        // Only racks that members have published themselves count. Otherwise a voter that names one rack for all
        // missing members would raise the limit.
        var racks = entries.compactMap { $0.isSelfDescribed ? $0.attributes?.domain : nil }
        racks.sort { $0.lexicographicallyPrecedes($1) }
        var sizes: [Int] = []
        for (index, rack) in racks.enumerated() {
            if index > 0, !rack.isEmpty, racks[index - 1] == rack {
                sizes[sizes.count - 1] += 1
            } else {
                sizes.append(1)
            }
        }
        sizes.sort(by: >)
        return max(sizes.prefix(max(0, count)).reduce(0, +), min(1, count))
    }

    /// The missing members that count as lost at the same time.
    ///
    /// These are all members whose replicas can still be placed elsewhere. The replicas of the others cannot, so their
    /// groups name them for ever. They count only together with members that were lost within one `recoverAfter`. If it
    /// is uncertain when a member was lost, it may have been lost together with any other.
    ///
    /// - Complexity: O(*n* log *n*)
    private func lostAtOnce(_ missing: [Roster.Entry]) -> [Roster.Entry] {
        var open: [Roster.Entry] = []
        var undated: [Roster.Entry] = []
        var dated: [(entry: Roster.Entry, at: Instant)] = []
        for entry in missing {
            let lostAt = entry.state == .suspect ? now : brokerGoneSince(entry) ?? entry.goneSince
            let isCertain = entry.isBrokerSeen || entry.state != nil && (entry.state != .dead || entry.isConfirmed)
            if isCertain { dated.append((entry, lostAt)) } else { undated.append(entry) }
            if !isCertain || isReplaceable(entry) || now - lostAt < configuration.recoverAfter {
                open.append(entry)
            }
        }
        guard open.count < missing.count else { return missing }
        dated.sort { $0.at != $1.at ? $0.at < $1.at : $0.entry.id < $1.entry.id }
        var most = dated[..<0]
        var first = 0
        for last in dated.indices {
            while dated[last].at - dated[first].at > configuration.recoverAfter { first += 1 }
            if last - first + 1 > most.count { most = dated[first...last] }
        }
        return open.count >= undated.count + most.count ? open : undated + most.map(\.entry)
    }
}
