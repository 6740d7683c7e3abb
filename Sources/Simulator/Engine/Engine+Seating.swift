import BasicContainers
import Cluster
import SWIM

extension Engine {
    /// Starts every initial node with the complete member list, as if the cluster had formed long ago and all updates
    /// had spread. This covers only the membership, not the replicated state. The nodes share the list's memory until
    /// their lists change.
    mutating func seatInitialNodes() {
        let initial = hosts.indices.filter { scenario.nodes[$0].isInitial }
        var members: [Member] = []
        for node in initial {
            boot(node)
            startWatchingList(of: node, among: [])
            members.append(nodes[node].membership.localMember)
        }
        let list = SeatedList(members, secret: RandomStream.key(seed: seed, .node, .max, 0))
        for node in initial {
            nodes[node].seat(list, at: hosts[node].clock(at: now))
            // The nodes only remember the seeds and do not contact them, because the list is complete.
            joinThroughContacts(node)
        }
    }
}
