import Synchronization

/// Lets a question wait for a look at the broker that begins after it.
final class FreshLooks: Sendable {
    typealias Waiter = CheckedContinuation<Void, Never>

    private struct State {
        /// Makes the driver look; nil while none runs.
        var trigger: (@Sendable () -> Void)?
        var waiters: [Waiter] = []
    }

    private let state = Mutex(State())

    /// Whether an adapter looks at the broker.
    var isOpen: Bool { state.withLock { $0.trigger != nil } }

    /// Whether a question waits for a look.
    var isAsked: Bool { state.withLock { !$0.waiters.isEmpty } }

    /// Returns once a look that began after this call has ended, or at once if no driver looks.
    func wait() async {
        await withCheckedContinuation { waiter in
            let trigger = state.withLock { state in
                if state.trigger != nil { state.waiters.append(waiter) }
                return state.trigger
            }
            if let trigger { trigger() } else { waiter.resume() }
        }
    }

    /// A driver begins to look.
    func open(_ trigger: @escaping @Sendable () -> Void) { state.withLock { $0.trigger = trigger } }

    /// The questions that the look which begins now will answer. Resume them after it.
    func take() -> [Waiter] {
        state.withLock { state in
            defer { state.waiters = [] }
            return state.waiters
        }
    }

    /// The driver has ended.
    func close() {
        state.withLock { $0.trigger = nil }
        for waiter in take() { waiter.resume() }
    }
}
