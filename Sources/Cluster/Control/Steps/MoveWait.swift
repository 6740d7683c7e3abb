import MusterText
import Placement
import SWIM

/// Why a move of the plan has not started, or is not cancelled yet.
enum MoveWait: Hashable, Codable {
    /// A budget is used up.
    case budget(MoveBudgets.Exhaustion)
    /// The byte budget is still in debt for the moves before it.
    case bytes(UInt64)
    /// At the operator's rate limit, its copy would not catch up with the writes.
    case outrun
    /// The node that would send the copy has no bandwidth to spare.
    case pace(MemberID)
    /// The node that would receive the copy has enough bytes on their way to it.
    case intake(MemberID)
    /// The brokers have not completed the last batch of moves.
    case batch
    /// Beside the copies under way, its own would exceed a limit of the broker.
    case limit(String)
    /// Replicas are missing: nothing is balanced before they are replaced.
    case recoveryFirst
    /// The node that is to copy went a moment ago: it may only be restarting.
    case away(MemberID)
    /// Its group gets a leader first.
    case leaderless
    /// Too few of its voters answer to commit a change.
    case noQuorum
    /// A replica that has to be in sync first is not reached.
    case unreached(MemberID)
    /// The broker of a member is slow, so its state is unknown.
    case slow(MemberID)
    /// The leader that would send the copy serves no follower.
    case starving(MemberID)
    /// The voters have to remember its creation first.
    case unremembered
    /// The broker refuses to make its next step.
    case refused(by: MemberID, String)
    /// An operator has paused plans.
    case paused
    /// Something forbids any step.
    case held(String)
    /// The members changed since it was planned.
    case superseded
    /// It is to be cancelled, but too few of its voters hold everything.
    case unsafe
    /// So many moves wait that the reason is not given for each.
    case behind

    /// The reason for programs and people.
    func reason(_ roster: Roster) -> Reason {
        switch self {
        case .budget(let exhaustion):
            WaitCode.budget.reason(MoveWait.text(exhaustion, roster))
        case .bytes(let rate):
            WaitCode.bytesBudget.reason("the throttle of \(NumberText.exact(bytes: rate))/s is reached")
        case .outrun:
            WaitCode.bytesBudget.reason("its writes would outrun the copy: raise placement.maximum_bytes_per_second")
        case .pace(let id):
            WaitCode.pace.reason("\(roster.name(of: id)) is using all its spare bandwidth")
        case .intake(let id):
            WaitCode.pace.reason("\(roster.name(of: id)) is at its limit for incoming bytes")
        case .batch:
            WaitCode.pace.reason("the brokers are still working on the previous batch of moves")
        case .limit(let shortage):
            WaitCode.brokerLimit.reason("for now \(shortage)")
        case .recoveryFirst:
            WaitCode.recoveryFirst.reason("repairs run before rebalancing")
        case .away(let id):
            WaitCode.targetAway.reason("\(roster.name(of: id)) has just gone down and may return")
        case .refused(let id, let text) where text.hasPrefix(Hold.ownObjection):
            WaitCode.brokerRefuses.reason("on \(roster.name(of: id)) \(text)")
        case .refused(let id, let text):
            WaitCode.brokerRefuses.reason("the broker on \(roster.name(of: id)) rejected it: \(text)")
        case .leaderless:
            WaitCode.leaderFirst.reason("waiting for a leader election")
        case .noQuorum:
            WaitCode.quorumFirst.reason("too few replicas are reachable to commit a change")
        case .unreached(let id):
            WaitCode.replicaFirst.reason("its replica on \(roster.name(of: id)) is down, and must be in sync first")
        case .slow(let id):
            WaitCode.brokerSlow.reason("the broker on \(roster.name(of: id)) is slow, so its state is unknown")
        case .starving(let id):
            WaitCode.leaderStalled.reason("its leader \(roster.name(of: id)) replicates to no follower")
        case .unremembered:
            WaitCode.votersFirst.reason("waiting for Muster's voters to record its creation")
        case .paused:
            WaitCode.paused.reason("moves are paused")
        case .held(let rule):
            WaitCode.held.reason("blocked by \(rule)")
        case .superseded:
            WaitCode.superseded.reason("membership has changed, so Muster is replanning")
        case .unsafe:
            WaitCode.cancelUnsafe.reason("it will be cancelled once enough replicas are in sync")
        case .behind:
            WaitCode.behind.reason("queued behind other moves")
        }
    }

    /// `n3 already receives 1 replica (limit 2, 1 of it kept for recoveries)`: the limit is the configured one.
    private static func text(_ exhaustion: MoveBudgets.Exhaustion, _ roster: Roster) -> String {
        let replicas = "\(exhaustion.used) replica\(exhaustion.used == 1 ? "" : "s")"
        let deed =
            switch exhaustion.scope {
            case .cluster: "the cluster is already running \(exhaustion.used) move\(exhaustion.used == 1 ? "" : "s")"
            case .into(let id): "\(roster.name(of: id)) is already receiving \(replicas)"
            case .from(let id): "\(roster.name(of: id)) is already sending \(replicas)"
            case .intoRack(let rack): "rack \(rack.joined(separator: "/")) is already receiving \(replicas)"
            case .fromRack(let rack): "rack \(rack.joined(separator: "/")) is already sending \(replicas)"
            }
        let others = exhaustion.lane == .other ? "repairs" : "other moves"
        let share = exhaustion.kept == 0 ? "" : ", \(exhaustion.kept) reserved for \(others)"
        return "\(deed) (limit \(exhaustion.limit + exhaustion.kept)\(share))"
    }
}
