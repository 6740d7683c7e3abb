import BasicContainers
import Cluster
import SWIM

/// Checks that a member which has died or left has the same labels in all lists.
extension Engine {
    /// For how many seconds of an undisturbed network one node may differ from all others.
    private static let labelPatience: UInt64 = 15
    /// In larger clusters the check would take longer than the run.
    private static let largestLabelledCluster: Int = 64

    /// Call it once per second.
    mutating func watchLabels() {
        guard observer.isEnabled, hosts.count <= Self.largestLabelledCluster else { return }
        for subject in hosts.indices {
            let former = observer.lists.fates[subject].unlabelled.take()
            guard !hosts[subject].isUp, network.isQuiet, let node = onlyNode(withoutLabelsOf: subject) else { continue }
            let seconds: UInt64 = former.flatMap { $0.node == node ? $0.seconds + 1 : nil } ?? 1
            observer.lists.fates[subject].unlabelled = (node, seconds)
            guard seconds == Self.labelPatience else { continue }
            observer.violate(
                .labelsKept, "\(hosts[node].name) lists \(hosts[subject].name) without its last labels", at: now)
        }
    }

    /// Nil unless all running nodes list each other as present and the member as absent.
    private func onlyNode(withoutLabelsOf subject: Int) -> Int? {
        let (id, running) = (hosts[subject].id, hosts.indices.filter { hosts[$0].isUp })
        var unlabelled: [Int] = []
        for node in running {
            guard !hosts[node].isHindered(at: now), nodes[node].membership.presentCount == running.count,
                let slot = nodes[node].membership.slot(of: id), !nodes[node].membership.isRemoved(at: slot),
                nodes[node].membership.standing(of: id)?.state.isPresent == false
            else { return nil }
            if nodes[node].publishedAttributes(of: id) == nil { unlabelled.append(node) }
        }
        return unlabelled.count == 1 && running.count > 1 ? unlabelled[0] : nil
    }
}
