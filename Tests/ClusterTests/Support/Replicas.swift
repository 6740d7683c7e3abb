import Placement
import SWIM

@testable import Cluster

/// The states of some members' replicas, from which a test of ``StepRules`` gets its diagnosis.
struct Replicas {
    enum State {
        case inSync, catchingUp, unreached, failed
        /// Unreached, and its agent is gone, too.
        case gone

        var condition: ReplicaCondition {
            switch self {
            case .inSync: .inSync
            case .catchingUp: .catchingUp
            case .unreached, .gone: .unreached
            case .failed: .failed
            }
        }
    }

    var states: [(id: MemberID, state: State)]
    /// In the same order.
    var domains: [[String]]
    var lastToLead: [MemberID] = []
    var voting = ReplicaReport.Voting.promoted
    var upcomingVoters: [MemberID] = []
    /// The members whose nodes are given up, and those that are being drained.
    var lost: [MemberID] = []
    var drained: [MemberID] = []

    init(_ states: [(id: MemberID, state: State)], domains: [[String]] = []) {
        (self.states, self.domains) = (states, domains)
    }

    private func state(_ id: MemberID) -> State { states.first { $0.id == id }?.state ?? .gone }

    func pairing(of group: GroupConfiguration) -> Pairing {
        let replicas = (group.voters + group.learners).map { id in
            Diagnosis.Replica(
                id: id, role: group.voters.contains(id) ? .voter : .learner, condition: state(id).condition,
                presence: state(id) == .gone ? .gone : .present, isNodeLost: lost.contains(id))
        }
        let partition = Diagnosis(
            id: PartitionID(topic: "t", index: 0), group: group, replicas: replicas, voting: voting,
            upcomingVoters: upcomingVoters)
        return Pairing(
            partition: partition, rack: { id in zip(states, domains).first { $0.0.id == id }?.1 ?? [] },
            isEmptied: drained.contains)
    }

    func rules(for change: GroupChange, of group: GroupConfiguration) -> StepRules {
        StepRules(
            change: change, pairing: pairing(of: group), lastToLead: lastToLead,
            away: change.target.filter { state($0) == .gone })
    }

    func election(in group: GroupConfiguration) -> StepRules.Next? {
        rules(for: GroupChange(target: group.voters), of: group).election
    }
}

extension GroupChange {
    func next(_ group: GroupConfiguration, _ replicas: Replicas, added: MemberID? = nil, receivers: [MemberID] = [])
        -> StepRules.Next
    {
        var rules = replicas.rules(for: self, of: group)
        (rules.added, rules.receivers) = (added, receivers)
        return rules.next
    }
}
