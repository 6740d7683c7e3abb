/// How far the moves of a plan are.
package struct MoveCensus: Hashable, Sendable {
    /// How many have each state, in the order of the states.
    package var counts = [Int](repeating: 0, count: PlanView.MoveState.allCases.count)
    /// The bytes that unfinished moves still have to copy.
    package var remainingBytes: UInt64 = 0
    /// How many bytes per second they copy together.
    package var bytesPerSecond: UInt64 = 0

    /// Counts nothing.
    package init() {}
}

extension PlanView {
    /// Counts the moves.
    ///
    /// - Complexity: O(moves)
    package var census: MoveCensus {
        var census = MoveCensus()
        for move in moves {
            census.counts[MoveState.allCases.firstIndex(of: move.state)!] += 1
            guard !move.state.isOver else { continue }
            let remaining = move.bytesTotal - min(move.bytesDone, move.bytesTotal)
            census.remainingBytes = census.remainingBytes.addingSaturating(remaining)
            census.bytesPerSecond = census.bytesPerSecond.addingSaturating(move.bytesPerSecond)
        }
        return census
    }
}
