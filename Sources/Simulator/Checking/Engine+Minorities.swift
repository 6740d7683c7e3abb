import BasicContainers
import Cluster
import SWIM

/// Finds the nodes that are cut off from most of the cluster, and checks that no other node believes that of itself.
extension Engine {
    /// Among more nodes, looking at every link would slow the run down.
    private static let mostLinkedNodes: Int = 64

    /// The check of each second.
    mutating func watchMinorities() {
        guard observer.isEnabled, hosts.count <= Engine.mostLinkedNodes else { return }
        let running = hosts.indices.filter { hosts[$0].isUp }
        for group in network.isQuiet ? [running] : connectedGroups(among: running) {
            for node in group {
                let since = observer.lists.nodes[node].outnumberedSince ?? now
                observer.lists.nodes[node].outnumberedSince = 2 * group.count < running.count ? since : nil
            }
        }
        let isCalm = network.isQuiet && sealing == nil && !hosts.contains { $0.isHindered(at: now) }
        guard isCalm, 2 * running.count >= hosts.count else { return observer.lists.troubledAt = now }
        for node in running where nodes[node].membership.isInMinority && mustKnowItsMajority(node, among: running) {
            observer.violate(
                .currentListsComplete, "\(hosts[node].name) calls its list stale, but belongs to the majority", at: now)
        }
    }

    /// Whether a node has been in a minority for so long that no death can be from the time before.
    func isLongOutnumbered(_ node: Int) -> Bool {
        guard let since = observer.lists.nodes[node].outnumberedSince, observer.limits.hasWitnesses,
            scenario.configuration.membership.features.contains(.adaptiveProbing), !network.isQuiet
        else { return false }
        return now - since >= 4 * observer.limits.period
    }

    private func mustKnowItsMajority(_ node: Int, among running: [Int]) -> Bool {
        let patience = 5 * observer.limits.period
        let alive = running.count { member($0, at: node)?.state == .alive && hosts[$0].startedAt + patience < now }
        return now - observer.lists.troubledAt > patience
            && 2 * alive >= max(hosts.count, nodes[node].membership.listSize.count)
    }

    /// The groups whose nodes exchange datagrams in both directions, directly or through each other.
    private func connectedGroups(among running: [Int]) -> [[Int]] {
        var (rest, groups) = (running, [[Int]]())
        while let first = rest.popLast() {
            var (group, next) = ([first], 0)
            while next < group.count {
                let node = group[next]
                let linked = rest.filter { network.passes(from: node, to: $0) && network.passes(from: $0, to: node) }
                rest.removeAll(where: linked.contains)
                group += linked
                next += 1
            }
            groups.append(group)
        }
        return groups
    }
}
