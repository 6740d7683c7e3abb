import Placement
import SWIM

/// Why the coordinator does not plan, or does not replace some replicas yet.
enum Hold: Hashable, Codable {
    /// No majority of the voters has promised lately. The missing ones are named.
    case noQuorum(missing: NameList, voters: Int)
    /// A majority of the voters is present, but this node has not heard of a coordinator.
    case uncoordinated(voters: Int)
    /// Expected members are missing, or have not reported what they hold.
    case waitingForMembers(present: Int, expected: Int, silent: NameList, until: Instant?)
    /// Partitions that no member reports may exist on members that have not been seen yet.
    case uncertain(partitions: Int, expected: Int)
    /// The planner refused its input.
    case invalidInput(String)
    /// An operator paused plans.
    case paused
    /// An operator has rolled the plan back.
    case rolledBack
    /// A rollback is under way.
    case rollingBack
    /// Something changed a moment ago.
    case stabilizing(until: Instant)
    /// A dead node may come back.
    case recoverDelay(name: String, until: Instant)
    /// So many members are gone at once that the fault is probably in the network.
    case massFailure(missing: NameList, known: Int, limit: Int)
    /// This node sees too few of the members that it knows.
    case minority(missing: NameList, known: Int, percent: Int)
    /// Too few voters see a node as dead.
    case unconfirmed(name: String, deathVotes: Int, needed: Int)
    /// A node in maintenance is away.
    case maintenance(name: String, until: Instant)
    /// A node has failed again, or has stopped too often.
    case flapping(name: String, until: Instant)
    /// A drain's deadline is over.
    case drainLate(name: String, left: Int)
    /// A node that is to replace another one is not ready.
    case successorMissing(name: String, successor: String)
    /// An operator has cancelled the move of a partition; nil: all moves.
    case cancelled(PartitionID?)
    /// A node is present, but its broker does not answer.
    case brokerSilent(name: String)
    /// A broker does not report replicas that groups name.
    case unreported(name: String, replicas: Int, until: Instant)
    /// A node has failed to copy a replica, and gets no new ones for a while.
    case avoided(name: String, PartitionID, until: Instant)
    /// A node's agent is missing, but its broker is healthy.
    case agentMissing(name: String)
    /// A broker refuses to give a node a replica or the lead of a partition, for this reason.
    case refused(name: String, PartitionID, String, until: Instant)
    /// Replicas on a running broker make no progress. With a time, the next of them is rebuilt then.
    case stalled(name: String, partitions: NameList, until: Instant?)
    /// Replicas on a running broker make no progress, and their leader may as well be the cause.
    case stalledLink(name: String, leader: String, partitions: NameList)
    /// A leader serves none of its followers.
    case starving(name: String, partitions: NameList)
    /// Replicas on a running broker show no progress, and its adapter cannot tell whether they make any.
    case unmeasured(name: String, partitions: NameList)
    /// The broker keeps placing new partitions on a node that is being emptied.
    case arriving(name: String, example: String)

    /// The hold as it is shown: with the time that is left, and what it is about.
    func view(at now: Instant) -> HoldView {
        let reason = reason
        var view = HoldView(rule: reason.rule, text: reason.text)
        for part in parts.parts {
            switch part {
            case .until(let until): view.remaining = until - now
            case .perhapsUntil(let until): view.remaining = until.map { $0 - now }
            // If two nodes are named, the hold is about the first.
            case .name(let name): if view.subject == .cluster { view.subject = .node(name) }
            case .partition(let partition): view.subject = .partition(partition)
            case .count, .members, .text: break
            }
        }
        return view
    }

    /// Whether the reason is that too many members are missing at once.
    var isMassLoss: Bool {
        switch self {
        case .massFailure, .minority: true
        default: false
        }
    }

    /// The hold for programs and people.
    ///
    /// The text contains no running time: the time that is left is a separate number, which readers keep up to date.
    /// The text says what ends the hold, unless time alone does.
    var reason: Reason {
        switch self {
        case .noQuorum(let missing, let voters):
            return HoldCode.noQuorum.reason(Hold.noQuorumText(missing, voters: voters))
        case .uncoordinated(let voters):
            return HoldCode.noCoordinator.reason(
                "a majority of the \(voters) voters is up, but no coordinator has been elected")
        case .waitingForMembers(let present, let expected, let silent, _):
            let text =
                present < expected
                ? "\(present) of \(expected) expected members have joined"
                : "no complete report yet from \(silent.text)"
            return HoldCode.waitingForMembers.reason(text)
        case .uncertain(let partitions, let expected):
            return HoldCode.waitingForMembers.reason(
                "\(partitions) unreported partitions will not be created until all \(expected) expected "
                    + "members have been seen")
        case .invalidInput(let error):
            return HoldCode.invalidInput.reason("the planner rejected its input: \(error)")
        case .paused:
            return HoldCode.paused.reason("plans are paused until an operator resumes them")
        case .rolledBack:
            return HoldCode.rolledBack.reason(
                "the plan was rolled back; plans are paused until an operator resumes them")
        case .rollingBack:
            return HoldCode.rollingBack.reason(
                "the plan is being rolled back; no new plan is made until an operator resumes plans")
        case .stabilizing:
            return HoldCode.stabilizing.reason("members or replicas have just changed; waiting for them to stabilize")
        case .recoverDelay(let name, _):
            return HoldCode.recoverDelay.reason(
                "\(name) is down; its replicas will be rebuilt after the recovery delay")
        case .massFailure(let missing, let known, let limit):
            return HoldCode.massFailure.reason(
                "no response from \(missing.text): \(missing.count) of \(known) members at once, "
                    + "more than the limit of \(limit)" + Hold.advice)
        case .minority(let missing, let known, let percent):
            let lack = percent == 50 ? "no majority is" : "no more than \(percent) % are"
            return HoldCode.massFailure.reason(
                "no response from \(missing.text): \(missing.count) of \(known) members, \(lack) left"
                    + Hold.advice)
        case .unconfirmed(let name, let deathVotes, let needed):
            return HoldCode.unconfirmedDeath.reason(
                "\(name) seems dead, but only \(deathVotes) of \(needed) required voters agree" + Hold.advice)
        case .maintenance(let name, _):
            return HoldCode.maintenance.reason("\(name) is down for maintenance; its replicas stay in place")
        case .flapping(let name, _):
            return HoldCode.flapping.reason(
                "\(name) is flapping, so it gets no new replicas for a while, and no leaders back")
        case .drainLate(let name, let left):
            let replicas = left == 1 ? "1 replica is" : "\(left) replicas are"
            return HoldCode.drainLate.reason("\(replicas) still on \(name) after the drain's deadline")
        case .successorMissing(let name, let successor):
            return HoldCode.successorMissing.reason(
                "\(successor), the replacement for \(name), is down or has not reported yet")
        case .cancelled(let partition):
            let moves = partition.map { "the move of \($0) was" } ?? "all moves were"
            return HoldCode.cancelled.reason(
                "\(moves) cancelled; nothing is replanned until a member joins or is lost, or plans are resumed")
        case .brokerSilent(let name):
            return HoldCode.brokerSilent.reason(
                "the broker on \(name) is not responding; it keeps its replicas, but gets no leaders or new replicas"
            )
        case .unreported(let name, let replicas, _):
            let count = replicas == 1 ? "1 replica" : "\(replicas) replicas"
            return HoldCode.replicasUnreported.reason(
                "the broker on \(name) does not report \(count) that it should have; Muster rebuilds what stays missing"
            )
        case .avoided(let name, let partition, _):
            return HoldCode.targetAvoided.reason(
                "\(name) failed to copy \(partition); it gets no new replicas for a while")
        case .agentMissing(let name):
            return HoldCode.agentMissing.reason(
                "the agent on \(name) is down, but its broker is healthy, so its replicas stay: "
                    + "start the agent")
        case .refused(let name, let partition, let text, _):
            let isOwn = text.hasPrefix(Hold.ownObjection)
            let (who, why) = isOwn ? ("Muster", text.dropFirst(Hold.ownObjection.count)) : ("the broker", text[...])
            return HoldCode.targetRefused.reason(
                "\(who) rejected \(name) as a target for \(partition), so other nodes are preferred: \(why)")
        case .stalled(let name, let partitions, let until):
            return HoldCode.replicaStalled.reason(
                "replication of \(partitions.text) to \(name) has stalled, although that broker is running"
                    + (until == nil ? "" : "; after the recovery delay, Muster looks for a node to rebuild it on"))
        case .stalledLink(let name, let leader, let partitions):
            return HoldCode.replicationStalled.reason(
                "replication of \(partitions.text) from \(leader) to \(name) has stalled; either broker may be the cause"
            )
        case .starving(let name, let partitions):
            return HoldCode.leaderStalled.reason(
                "the leader \(name) replicates \(partitions.text) to no follower, so nothing is rebuilt or copied from it"
            )
        case .unmeasured(let name, let partitions):
            return HoldCode.progressUnknown.reason(
                "Muster cannot tell whether replication of \(partitions.text) to \(name) advances, so it waits")
        case .arriving(let name, let example):
            return HoldCode.replicasArriving.reason(
                "the broker keeps creating new replicas on \(name), such as \(example), so the drain may not end")
        }
    }

    /// The start of a refusal that is Muster's own, and not the broker's.
    static let ownObjection = "Muster objects: "

    /// What an operator can do about missing members.
    private static let advice = "; repairs are blocked until that changes or an operator confirms the loss"

    private static func noQuorumText(_ missing: NameList, voters: Int) -> String {
        let left = voters - missing.count
        let needed = voters.majority - left
        guard needed > 0 else {
            return "Muster's \(voters) voters have no quorum; nothing moves until a majority responds"
        }
        return "no response from \(missing.text): \(left) of \(voters) voters \(left == 1 ? "is" : "are") up; nothing "
            + "moves until \(needed) more \(needed == 1 ? "is" : "are") running"
    }
}
