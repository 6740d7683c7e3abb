import Cluster
import SWIM

extension SimulatedBrokers {
    /// Lets a node stand for election in every group whose leader it has not heard from for the election timeout, as in
    /// Raft.
    mutating func elect(_ node: Int, in visited: [Int], at time: UInt64, _ reach: Reach) {
        guard processes[node].lie == nil else { return }
        for index in visited where groups[index].exists {
            guard let place = groups[index].replicas.firstIndex(where: { $0.node == node }) else { continue }
            guard let patience = patience(of: index, with: node, reach) else {
                if groups[index].replicas[place].leaderLostAt != nil {
                    groups[index].replicas[place].leaderLostAt = nil
                }
                continue
            }
            if groups[index].replicas[place].leaderLostAt == nil { groups[index].replicas[place].leaderLostAt = time }
            let since = groups[index].replicas[place].leaderLostAt ?? time
            guard time - since >= patience, groups[index].configuration.voters.contains(ids[node]),
                mayLead(node, groups[index], reach)
            else { continue }
            lead(index, by: winner(of: index, against: node, reach), reach)
        }
    }

    /// A starting replica of RabbitMQ stands for election before it hears from its leader, and may win in an idle queue.
    mutating func campaign(_ node: Int, _ reach: Reach) {
        processes[node].isCampaigning = false
        for index in groups.indices where index.isMultiple(of: 2) && mayTakeLead(node, of: index, reach) {
            lead(index, by: node, reach)
        }
    }

    /// The winner of an election that a node has begun: the node, unless another one reaches more voters. If not all
    /// voters reach each other, Raft repeats elections until a node wins that all of them can hear. This is a shortcut
    /// to that result.
    private func winner(of index: Int, against node: Int, _ reach: Reach) -> Int {
        let group = groups[index]
        let voters = nodes(of: group.configuration.voters)
        func audience(_ node: Int) -> Int { voters.count { reach(node, $0) } }
        return voters.reduce(node) { best, other in
            guard reach(node, other), audience(other) > audience(best), mayLead(other, group, reach) else {
                return best
            }
            return other
        }
    }

    /// How long a node waits before it stands for election; nil while it hears from a leader that has all data.
    private func patience(of index: Int, with node: Int, _ reach: Reach) -> UInt64? {
        guard let leader = self.node(leading: index) else { return 0 }
        // A leader that has lost its disk could not win an election, and its followers have more data.
        guard groups[index].isCaughtUp(leader) else { return 0 }
        let isLost = model.voting == .none ? !isRegistered(leader, reach) : !reach(node, leader)
        return isLost ? model.election ?? .max : nil
    }

    /// Whether a broker like Kafka reaches its controller, which is taken to be where most running brokers are. Only the
    /// controller names leaders.
    private func isRegistered(_ node: Int, _ reach: Reach) -> Bool {
        reach(node, node) && !processes[node].isAlone && reachesOwnQuorum(from: node, reach)
            && 2 * ids.indices.count { reach(node, $0) } >= ids.indices.count { reach($0, $0) }
    }

    /// Whether a node could win an election. For that it must reach a majority of voters that know how they voted and
    /// hold no more data than it does. Source: Raft's rule for granting votes.
    func mayLead(_ node: Int, _ group: ReplicaGroup, _ reach: Reach) -> Bool {
        guard let own = group.replica(at: node), !own.isBlank, !own.isStopped, own.bytes >= group.committed,
            processes[node].drainedSince == nil || areDrainsCordons, model.voting != .none || isRegistered(node, reach)
        else { return false }
        guard !group.nonVoters.contains(ids[node]) else { return false }
        let voters = nodes(of: group.electors)
        let granted = voters.count { voter in
            guard reach(node, voter) else { return false }
            guard let replica = group.replica(at: voter) else { return true }
            return !replica.isBlank && replica.bytes <= own.bytes
        }
        return granted >= model.voting.votes(among: voters.count)
    }

    mutating func lead(_ index: Int, by node: Int, _ reach: Reach) {
        var next = groups[index].configuration
        next.leader = ids[node]
        next.index += 1
        commit(next, index, by: nil, at: node, reach)
    }
}
