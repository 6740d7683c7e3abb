import Synchronization

/// Lends the process that polls to the program that sends changes, so that an agent needs only one.
final class SharedAdapter: Sendable {
    private let offered = Mutex<AdapterProcess?>(nil)
    private let substitute = Mutex<AdapterProcess?>(nil)

    /// Offers a process that has responded to a poll, if it takes changes.
    func offer(_ process: AdapterProcess) {
        guard process.takesChanges else { return }
        offered.withLock { $0 = process }
        substitute.withLock { $0.take() }?.retire()
    }

    /// Begins a request in the offered process; nil if there is none, or if it is retired.
    func borrow() -> AdapterProcess? {
        guard let process = offered.withLock({ $0 }), process.beginRequest() else { return nil }
        return process
    }

    /// Notes a process that was started only for changes. The next offer retires it.
    func noteSubstitute(_ process: AdapterProcess) {
        substitute.withLock { $0 = process }
    }
}
