import Cluster
import MusterAPI
import Synchronization

/// A node's configured tags, and the overrides in its state directory.
final class TagStore: Sendable {
    private let file: StateFile
    private let state: Mutex<(configured: [NodeAttributes.Tag], overrides: TagOverrides)>

    init(configured: [NodeAttributes.Tag], in directory: StateDirectory) {
        file = StateFile(kind: .tags, directory: directory.path)
        state = Mutex((configured, directory.tagOverrides))
    }

    /// The tags to publish.
    var current: [NodeAttributes.Tag] { state.withLock { $0.overrides.applied(to: $0.configured) } }

    var record: TagRecord { state.withLock { $0.overrides.record(over: $0.configured) } }

    func configure(_ tags: [NodeAttributes.Tag]) { state.withLock { $0.configured = tags } }

    /// Blocks until a change is durable, and returns the problem if nothing has changed. Only the thread that writes the
    /// state directory may call it.
    func save(_ request: TagRequest) -> Problem? {
        let (configured, former) = state.withLock { $0 }
        do {
            let next = try former.changed(by: request, over: configured)
            try file.replace(with: next.payload)
            state.withLock { $0.overrides = next }
            return nil
        } catch {
            return error as? Problem
                ?? Problem(
                    type: "state-not-written", title: "the tags cannot be saved", status: 507, detail: "\(error)")
        }
    }
}
