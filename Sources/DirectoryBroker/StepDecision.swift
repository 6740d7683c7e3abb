import Cluster
import SWIM

/// Decides whether a member commits a step's change to a group: the compare-and-set of a ``ReplicaStep``.
enum StepDecision: Hashable, Sendable {
    /// The member commits this configuration.
    case commit(GroupConfiguration)
    /// The step changes nothing, for this reason.
    case ignore(Refusal)

    /// Why a step changes nothing.
    enum Refusal: String, Hashable, Sendable {
        /// Another member commits this step.
        case notCommitter
        /// A member of a newer release has changed the group.
        case newerFormat
        /// There is no such group yet.
        case noGroup
        /// The group exists already.
        case exists
        /// A step of a later epoch was already accepted.
        case lowerEpoch
        /// The group's index is not the one expected.
        case otherIndex
        /// The group's voters are not those expected.
        case otherVoters
        /// The member does not have the role that the step requires.
        case wrongRole
        /// The member does not have all data yet.
        case notCaughtUp
        /// The step contradicts itself.
        case malformed
    }

    /// Decides for one member.
    ///
    /// - Parameters:
    ///   - group: the newest committed configuration; nil if the group does not exist.
    ///   - isCaughtUp: whether a member of the group has all data, verified.
    static func decide(
        _ step: ReplicaStep, group: GroupConfiguration?, local: MemberID, isCaughtUp: (MemberID) -> Bool
    ) -> StepDecision {
        if case .create(let voters) = step.action {
            let nothing = GroupConfiguration(index: 0, epoch: 0, voters: [])
            guard let created = nothing.changed(by: step) else { return .ignore(.malformed) }
            guard voters.first == local else { return .ignore(.notCommitter) }
            return group == nil ? .commit(created) : .ignore(.exists)
        }
        guard step.leader == local else { return .ignore(.notCommitter) }
        guard let group else { return .ignore(.noGroup) }
        guard step.epoch >= group.epoch else { return .ignore(.lowerEpoch) }
        guard step.expectedIndex == group.index, group.index < .max else { return .ignore(.otherIndex) }
        guard step.expectedVoters.sorted() == group.voters.sorted() else { return .ignore(.otherVoters) }
        guard let next = group.changed(by: step) else { return .ignore(.wrongRole) }
        switch step.action {
        case .transferLeader(let successor):
            // The present leader hands the group over. If it is dead, its successor takes the lead.
            guard group.leader == local || successor == local else { return .ignore(.notCommitter) }
            guard isCaughtUp(successor) else { return .ignore(.notCaughtUp) }
        case .promote(let member, _):
            guard group.leader == local else { return .ignore(.notCommitter) }
            guard isCaughtUp(member) else { return .ignore(.notCaughtUp) }
        case .demote(let member), .removeLearner(let member):
            guard group.leader == local else { return .ignore(.notCommitter) }
            // The others may have found damaged segments since they reported.
            guard !isCaughtUp(member) || next.voters.contains(where: isCaughtUp) else { return .ignore(.notCaughtUp) }
        case .create, .addLearner:
            guard group.leader == local else { return .ignore(.notCommitter) }
        }
        return .commit(next)
    }
}
