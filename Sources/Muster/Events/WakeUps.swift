import Synchronization

/// Wakes the subscribers that have something to read. That is all that the node's thread does for them.
final class WakeUps: Sendable {
    private struct Sleeper {
        var signal: AsyncStream<Void>.Continuation
        var needsViews = true
    }

    private let state = Mutex<(sleepers: [Int: Sleeper], last: Int)>(([:], 0))

    // MARK: - The node's side

    /// The member list has changed, or the node has ended.
    func wakeAll() {
        for sleeper in state.withLock({ $0.sleepers }).values { sleeper.signal.yield() }
    }

    /// There is a new view.
    func wakeForView() {
        for sleeper in state.withLock({ $0.sleepers }).values where sleeper.needsViews { sleeper.signal.yield() }
    }

    // MARK: - The subscribers' side

    /// Adds a subscriber. Several signals before it wakes count as one.
    func add() -> (id: Int, signals: AsyncStream<Void>) {
        let (signals, signal) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
        return state.withLock { state in
            state.last += 1
            state.sleepers[state.last] = Sleeper(signal: signal)
            return (state.last, signals)
        }
    }

    func remove(_ id: Int) {
        state.withLock { $0.sleepers.removeValue(forKey: id) }?.signal.finish()
    }

    /// Sets whether a new view wakes a subscriber.
    func set(needsViews: Bool, of id: Int) {
        state.withLock { state in
            // A needless write would copy the table while the node reads it.
            if state.sleepers[id]?.needsViews != needsViews { state.sleepers[id]?.needsViews = needsViews }
        }
    }

    func wake(_ id: Int) {
        state.withLock { $0.sleepers[id] }?.signal.yield()
    }
}
