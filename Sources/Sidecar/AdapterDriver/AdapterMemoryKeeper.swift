import Cluster
import Synchronization
import SystemCalls

/// Saves what the node remembers for a broker that stores nothing for Muster.
final class AdapterMemoryKeeper: Sendable {
    /// How often the file may be written if only the groups' numbers have changed.
    private static let interval = Duration.seconds(10)

    private struct State {
        /// What is not in the file yet.
        var unsaved: SavedBrokerState?
        /// The highest epoch that the node has told, and the one in the file.
        var epoch: UInt64
        var savedEpoch: UInt64
        var savedAt: SuspendingClock.Instant?
        var brokers: [String]
    }

    private let file: AdapterMemoryFile
    private let state: Mutex<State>
    /// Held while the file is written, which takes long if there are many groups.
    private let writing = Mutex(())

    /// - Parameter saved: what the file has.
    init(file: AdapterMemoryFile, saved: AdapterMemory) {
        self.file = file
        state = Mutex(State(epoch: saved.epoch, savedEpoch: saved.epoch, brokers: saved.identities.keys.sorted()))
    }

    /// The broker's names for the nodes that have or had an agent, in order.
    var brokers: [String] { state.withLock { $0.brokers } }

    /// Takes what the node remembers now.
    func note(_ memory: SavedBrokerState) {
        state.withLock { state in
            // Looks and changes are answered on different tasks, so an earlier memory may arrive later.
            state.epoch = max(state.epoch, memory.epoch)
            (state.unsaved, state.brokers) = (memory, memory.identities.map(\.name))
            state.unsaved?.epoch = state.epoch
        }
    }

    /// Whether something has waited long enough to be saved.
    var isDue: Bool {
        state.withLock { $0.unsaved != nil && $0.savedAt.map { $0.duration(to: .now) >= Self.interval } ?? true }
    }

    /// Makes sure that the file has this epoch or a higher one.
    func save(epoch: UInt64) throws(FileError) {
        if state.withLock({ $0.savedEpoch }) < epoch { try save() }
    }

    /// Saves what has changed.
    func save() throws(FileError) {
        try writing.withLock { _ throws(FileError) in
            guard let memory = state.withLock({ $0.unsaved }) else { return }
            // A failed write is not repeated at every poll either.
            defer { state.withLock { $0.savedAt = .now } }
            try file.write(AdapterMemory(memory))
            state.withLock { state in
                state.savedEpoch = memory.epoch
                if state.unsaved == memory { state.unsaved = nil }
            }
        }
    }
}
