/// Divides the nodes of a rolling restart into rounds, in their order.
///
/// A node joins the round before it if that has the same rack, and the cluster has no conflict with it. The caller asks the
/// cluster ``question``, and passes the result to ``answer(conflict:)``, until there is no question left. With n1, n4 and n7 in
/// one rack, and a partition on both n1 and n4, the rounds are [n1] and [n4, n7].
package struct RollPlan: Sendable {
    package struct Round: Hashable, Sendable {
        package fileprivate(set) var nodes: [String]
        package let rack: String?
        /// Why its first node is not in the round before, which has the same rack; nil if that has another one.
        package let conflict: String?
    }

    package private(set) var rounds: [Round] = []
    /// ``Roll/list``
    let list: UInt64
    /// The last turn of the roll that this one resumes.
    let former: Roll?
    private let racks: [String: String]
    private var unplanned: ArraySlice<String>
    /// Whether further nodes may join the last round.
    private var isOpen: Bool = false

    /// - Parameters:
    ///   - nodes: in the order of ``Roll/order(_:racks:last:)``.
    ///   - racks: by node. A node without one restarts alone.
    ///   - former: the last turn of a roll of the same nodes, to go on from there.
    ///   - done: nodes that an earlier roll has restarted.
    package init(nodes: [String], racks: [String: String] = [:], resuming former: Roll? = nil, done: [String] = []) {
        (list, self.former, self.racks) = (Roll.list(of: nodes), former, racks)
        unplanned =
            nodes.drop { name in former.map { $0.nodes[0] != name } ?? false }.filter { !done.contains($0) }[...]
        // Its commands have run, so it stays as it is.
        if let former, former.isRestarted, unplanned.starts(with: former.nodes) {
            rounds = [Round(nodes: former.nodes, rack: racks[former.nodes[0]], conflict: nil)]
            unplanned.removeFirst(former.nodes.count)
        }
        planUntilQuestion()
    }

    /// Whether a node can restart together with some others; nil once the plan is complete.
    package var question: (node: String, with: [String])? {
        guard isOpen, let node = unplanned.first, let round = rounds.last, let rack = round.rack, racks[node] == rack,
            Roll.fits(round.nodes + [node])
        else { return nil }
        return (node, round.nodes)
    }

    /// - Parameter conflict: why the node of ``question`` cannot restart with the others; nil if it can.
    package mutating func answer(conflict: String?) {
        guard question != nil else { return }
        if conflict == nil {
            rounds[rounds.count - 1].nodes.append(unplanned.removeFirst())
        } else {
            beginRound(because: conflict)
        }
        planUntilQuestion()
    }

    private mutating func planUntilQuestion() {
        while !unplanned.isEmpty, question == nil { beginRound(because: nil) }
    }

    private mutating func beginRound(because conflict: String?) {
        let node = unplanned.removeFirst()
        rounds.append(Round(nodes: [node], rack: racks[node], conflict: conflict))
        isOpen = true
    }
}
