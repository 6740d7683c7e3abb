import Cluster

/// A Pod that Kubernetes has asked to stop, and whose stop hook still holds its broker.
struct PodStop {
    /// How long a Pod may wait without any answer of its agent, in nanoseconds.
    static let longestSilence: UInt64 = 35_000_000_000

    let node: Int
    let since: UInt64
    /// When its agent last answered.
    var answeredAt: UInt64
    var hold = StopHold()

    init(node: Int, since: UInt64) { (self.node, self.since, answeredAt) = (node, since, since) }
}
