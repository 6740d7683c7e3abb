import Placement
import SWIM

/// How many copies are under way: in the cluster, and into and out of each node and each rack.
///
/// Every budget has two lanes. Only brief moves use what is kept for recoveries, and only while there are none. So a
/// recovery does not wait for the end of a long copy that only balances. Recoveries use the whole budget while no other move waits, and only what is
/// kept for them otherwise.
struct MoveBudgets {
    /// What a copy counts against.
    enum Scope: Hashable, Codable {
        case cluster
        case into(MemberID)
        case from(MemberID)
        case intoRack([String])
        case fromRack([String])
    }

    /// A budget that is used up.
    struct Exhaustion: Hashable, Codable {
        var scope: Scope
        /// How many copies count against it now.
        var used: Int
        /// How many may do so.
        var limit: Int
        /// How many more there could be if none were kept for the other lane.
        var kept = 0
        /// The lane whose moves have used it up.
        var lane = MoveLane.other
    }

    private struct Usage {
        var recoveries = 0
        var others = 0
        /// The bytes of the copies, and of the recoveries among them.
        var bytes: UInt64 = 0
        var recoveryBytes: UInt64 = 0
    }

    /// A node that receives both so many copies and so many bytes gets no further large one.
    private static let intake: (copies: Int, bytes: UInt64) = (10, 1 << 30)
    /// Brokers whose new members vote at once send a copy in bursts, and begin it again if its first bytes wait behind
    /// those of others: NATS after 5 s. So a node that still awaits so many bytes gets no further copy. A link of
    /// 100 Mbit/s passes them in half that time.
    private static let burst: UInt64 = 32 << 20

    private let configuration: ClusterConfiguration
    /// Whether other moves than recoveries wait and may start.
    private let othersWait: Bool
    /// Whether there are recoveries, or may be soon.
    private let isRecovering: Bool
    /// Whether ``burst`` applies, in place of ``intake``.
    let copiesInBursts: Bool
    private var usages: [Scope: Usage] = [:]

    init(_ configuration: ClusterConfiguration, voting: ReplicaReport.Voting, othersWait: Bool, isRecovering: Bool) {
        self.configuration = configuration
        copiesInBursts = voting == .atOnce
        (self.othersWait, self.isRecovering) = (othersWait, isRecovering)
    }

    /// The first of a move's budgets that has no room for it; nil if all have.
    func exhausted(by scopes: [Scope], lane: MoveLane, isBrief: Bool) -> Exhaustion? {
        let borrows = isBrief && !isRecovering
        for scope in scopes {
            let usage = usages[scope] ?? Usage()
            let total = limit(of: scope)
            let kept = MoveLane.kept(of: total, share: configuration.recoveryShare)
            switch lane {
            case .recovery:
                let limit = othersWait && kept > 0 ? kept : total
                if usage.recoveries >= limit {
                    return Exhaustion(
                        scope: scope, used: usage.recoveries, limit: limit, kept: total - limit, lane: lane)
                }
            case .other:
                if usage.others >= total - kept, !borrows {
                    return Exhaustion(scope: scope, used: usage.others, limit: total - kept, kept: kept, lane: lane)
                }
            }
            if usage.recoveries + usage.others >= total {
                return Exhaustion(scope: scope, used: usage.recoveries + usage.others, limit: total)
            }
        }
        return nil
    }

    /// Whether a node receives as many bytes as it should at once. A recovery waits only for recoveries.
    func isSaturated(_ receiver: MemberID, lane: MoveLane, isBrief: Bool) -> Bool {
        guard let usage = usages[.into(receiver)] else { return false }
        let (copies, bytes) =
            lane == .recovery ? (usage.recoveries, usage.recoveryBytes) : (usage.recoveries + usage.others, usage.bytes)
        return copiesInBursts
            ? bytes >= Self.burst : !isBrief && copies >= Self.intake.copies && bytes >= Self.intake.bytes
    }

    /// Counts a move that is under way.
    mutating func take(_ scopes: [Scope], lane: MoveLane, bytes: UInt64) {
        let bytes = min(bytes, Self.intake.bytes)
        for scope in scopes {
            var usage = usages[scope] ?? Usage()
            usage.bytes += bytes
            switch lane {
            case .recovery:
                (usage.recoveries, usage.recoveryBytes) = (usage.recoveries + 1, usage.recoveryBytes + bytes)
            case .other: usage.others += 1
            }
            usages[scope] = usage
        }
    }

    private func limit(of scope: Scope) -> Int {
        switch scope {
        case .cluster: configuration.maximumMoves
        case .into: configuration.maximumMovesIn
        case .from: configuration.maximumMovesOut
        case .intoRack: configuration.maximumRackMovesIn
        case .fromRack: configuration.maximumRackMovesOut
        }
    }
}

extension PlacementTarget.Goal {
    /// The budgets that it uses while its group is on its way. A new partition has nothing to copy yet.
    func scopes(source: MemberID?, roster: Roster) -> [MoveBudgets.Scope] {
        var scopes: [MoveBudgets.Scope] = [.cluster]
        guard !change.isCreation, !receivers.isEmpty else { return scopes }
        for id in receivers {
            scopes.append(.into(id))
            if let rack = roster.rack(of: id) { scopes.append(.intoRack(rack)) }
        }
        if let source {
            scopes.append(.from(source))
            if let rack = roster.rack(of: source) { scopes.append(.fromRack(rack)) }
        }
        return scopes
    }
}
