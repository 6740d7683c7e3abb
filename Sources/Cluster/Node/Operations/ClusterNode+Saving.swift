import MusterText
import Placement
package import SWIM

/// Who saves an operation, and what a node does whose disk fails.
///
/// An operation is safe once the node that takes it has saved it, or a voter: both publish it again after a restart.
/// So one disk that fails blocks no operation. If all of these fail, the node refuses it before anybody hears of it.
extension ClusterNode {
    /// The most bytes of a cause that other members learn.
    private static let longestCause: Int = 200

    /// False from ``noteSaveFailed(_:at:into:)`` until ``noteSaved(at:into:)``.
    package var canSave: Bool { listKeeper.disk == .working }

    package var isCoordinator: Bool { coordinator != nil }

    /// The write of ``ClusterEffects/persisted`` has failed, or hangs.
    package mutating func noteSaveFailed(_ cause: String, at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.saveFailed(cause), at: now) }
        defer { if isRecorded { record(effects) } }
        guard canSave else { return }
        beginInput(at: now, effects)
        (listKeeper.disk, listKeeper.diskFailure) = (.failing, cause.printable(atMost: Self.longestCause))
        publishSaveFailure(at: now)
        endInput(at: now, into: &effects)
    }

    /// Tells the other members whether this node can save. Earlier releases would show that as a tag.
    mutating func publishSaveFailure(at now: Instant) {
        let failure = listKeeper.diskFailure
        guard replication.state.attributes(of: local)?.troubles.saveFailure != failure,
            failure == nil || everybodyReads(version: ProtocolVersion.saving)
        else { return }
        describeItself(at: now) { $0.troubles.saveFailure = failure }
    }

    /// What ``ClusterEffects/persisted`` would be now.
    package func stateToSave(at now: Instant) -> PersistedState { persistedState(at: now) }

    /// The present voters, other than this node, that save its operations on request.
    package var savingVoters: [Member] {
        Array(election.list.electorates.joined()).sorted().withoutRepetitions
            .compactMap { name in membership.presentMember(named: name).flatMap { membership.member($0) } }
            .filter { voter in
                let version = replication.state.attributes(of: voter.id)?.protocolVersion
                return voter.id != local && version ?? NodeAttributes.firstProtocolVersion >= ProtocolVersion.saving
            }
    }

    /// Equal on all nodes that have the same copy of the operations that a member publishes.
    package func digest(ofOperationsOf id: MemberID) -> UInt64 {
        replication.state.owner(id)?.pages(.directivePages).reduce(0) { RandomGenerator.mix($0 &+ $1.version) } ?? 0
    }

    /// Whether ``stateToSave(at:)`` has the operations that a member publishes.
    package func keepsOperations(of id: MemberID, digest: UInt64) -> Bool {
        orders.isVoter && self.digest(ofOperationsOf: id) == digest
    }

    /// Why an operation is refused, if this node and all ``savingVoters`` are known to be unable to save it.
    var refusalToSave: Reason? {
        guard let own = listKeeper.diskFailure else { return nil }
        var failures = [(node: membership.localMember.name, cause: own)]
        for voter in savingVoters {
            guard let cause = replication.state.attributes(of: voter.id)?.troubles.saveFailure else { return nil }
            failures.append((voter.name, cause))
        }
        return SaveFailures(failures).refusal
    }

    /// A warning for each of the first few other members that cannot save. An agent warns of its own disk itself.
    func saveWarnings(_ members: [MemberView]) -> [Reason] {
        let warnings = members.compactMap { view -> Reason? in
            guard let cause = view.troubles.saveFailure, view.member.state.isPresent, view.member.id != local else {
                return nil
            }
            return ClusterWarning.stateNotWritten(on: view.member.name, cause).reason
        }
        return Array(warnings.prefix(NameList.mostNames))
    }
}
