/// When the lines of a timeline began, and which nodes they picked. With it, another run gets the same faults, although
/// it has no such coordinator, step or copy as the lines refer to.
struct FaultScript {
    /// By line: when it began; nil if it never did.
    var times: [UInt64?]
    /// By line: the nodes of each of its selectors, in the order in which they were picked.
    var picks: [[[Int]]]

    init(lines: Int) {
        times = Array(repeating: nil, count: lines)
        picks = Array(repeating: [], count: lines)
    }
}
