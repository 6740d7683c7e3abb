package import Placement
import SWIM

/// Why a roll does not begin with a node in an unhealthy cluster. It would only wait for the end of the fault.
package enum RollObstacle: Hashable, Sendable {
    /// No agent is there to judge the stop, and to verify the restart.
    case agentMissing
    /// Without agents, only a broker that responds can prove its restart.
    case brokerDown
    /// These groups lack a replica, and would lose another one.
    case weakens([PartitionID], [WatchedGroup.ID])
    /// Muster lacks a voter, and would lose its majority.
    case lastVoter
    /// No coordinator can transfer the node's leaderships.
    case uncoordinated
    /// It is not known how the node's groups are.
    case unknown

    /// Nil if the cluster is healthy, or if the restart makes nothing worse.
    ///
    /// - Complexity: O(members + replicas)
    package init?(toRestarting node: String, _ answer: StopAnswer, in view: ClusterView) {
        let isPresent = view.members.contains { $0.member.name == node && $0.member.state.isPresent }
        guard let obstacle = isPresent ? RollObstacle(answer) : .agentMissing, !ClusterHealth(view).isGreen else {
            return nil
        }
        self = obstacle
    }

    /// Nil if the restart makes nothing worse.
    init?(_ answer: StopAnswer) {
        if !answer.weakened.isEmpty || !answer.endangered.isEmpty || !answer.endangeredWatched.isEmpty {
            self = .weakens(answer.weakened.isEmpty ? answer.endangered : answer.weakened, answer.endangeredWatched)
        } else if answer.isLastVoter {
            self = .lastVoter
        } else if !answer.isCoordinated, !answer.led.isEmpty {
            self = .uncoordinated
        } else if answer.isBlind || answer.unreported > 0 || answer.unseen != nil,
            !answer.accepted.contains(.acceptUnseen)
        {
            self = .unknown
        } else {
            return nil
        }
    }
}

extension StopAnswer {
    /// Whether the stop makes a fault worse. That may be safe, but a roll is no emergency.
    var worsensFault: Bool { !weakened.isEmpty || isLastVoter }
}
