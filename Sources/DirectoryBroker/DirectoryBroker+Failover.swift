import Cluster
import Placement
import SWIM

/// Partitions with a leader and followers, and without votes. Muster expects such a broker to fail over by itself.
extension DirectoryBroker {
    /// Takes over the partitions whose leader's process has ended. The group's lock lets only one follower win.
    func replaceStoppedLeaders() {
        for (partition, replica) in replicas where replica.manifest.isComplete {
            let group = replica.group
            guard group.leader != store.id, let leader = group.leader.flatMap(directoryName) else { continue }
            guard !store.isServed(leader) else { continue }
            perform(
                ReplicaStep(
                    partition: partition, epoch: group.epoch, generation: 0, action: .transferLeader(to: store.id),
                    expectedIndex: group.index, expectedVoters: group.voters, leader: store.id))
        }
    }

    /// Starts the replicas that leaders have assigned to this member, in case it has missed the step.
    func findNewReplicas(among members: [String]) {
        let partitions = members.flatMap { (try? DirectoryStore.partitions(in: store.root + "/" + $0)) ?? [] }
        for partition in Set(partitions) where replicas[partition] == nil { follow(partition, among: members) }
    }
}

extension GroupConfiguration {
    /// Without votes there are no learners: an added replica is a follower at once, and a demoted one is removed.
    mutating func dropLearners(after action: ReplicaStep.Action) {
        if case .addLearner(let added) = action { voters.append(added) }
        learners = []
    }
}
