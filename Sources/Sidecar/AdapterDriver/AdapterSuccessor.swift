import Synchronization

/// The adapter that takes over after a reload. A process that nobody takes ends with it.
final class AdapterSuccessor: Sendable {
    let environment: [String: String]
    private let process: Mutex<AdapterProcess?>

    /// - Parameter process: one that has started with these variables and has responded, so that no poll waits for a start.
    init(environment: [String: String], process: AdapterProcess? = nil) {
        self.environment = environment
        self.process = Mutex(process)
    }

    deinit { takeProcess()?.retire() }

    func takeProcess() -> AdapterProcess? { process.withLock { $0.take() } }
}
