import NIOCore
import Synchronization

/// The open connections of one client, which can be closed together.
final class OpenConnections: Sendable {
    /// Nil once the connections were closed.
    private let channels = Mutex<[ObjectIdentifier: any Channel]?>([:])

    /// Whether the client was shut down.
    var areClosed: Bool { channels.withLock { $0 == nil } }

    /// Adds a connection until it ends. Returns false if the client was shut down.
    func add(_ channel: any Channel) -> Bool {
        let id = ObjectIdentifier(channel)
        let isOpen = channels.withLock { channels in
            channels?[id] = channel
            return channels != nil
        }
        channel.closeFuture.whenComplete { _ in
            self.channels.withLock { _ = $0?.removeValue(forKey: id) }
        }
        return isOpen
    }

    func closeAll() {
        let open = channels.withLock { channels in
            defer { channels = nil }
            return channels ?? [:]
        }
        for channel in open.values { channel.close(promise: nil) }
    }
}
