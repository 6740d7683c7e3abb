import Glibc

/// Notices between two requests that the server beside the agent has stopped.
package struct ServerWatch {
    /// `POLLRDHUP`, which Swift's `Glibc` lacks.
    private static let peerHasClosed: Int16 = 0x2000

    /// The socket of the last poll. It is kept even if a later poll fails to connect.
    private var socket: Socket?
    private weak var ended: Socket?

    package init() {}

    /// Waits until there is input. Returns true instead once the server has closed its connection, and refuses new ones.
    package mutating func awaitStop(behind adapter: Adapter, orInput input: Int32) -> Bool {
        if let current = adapter.pollTransport as? Socket, current.isLocal, current !== ended { socket = current }
        while let watched = socket {
            var entries = [
                pollfd(fd: input, events: Int16(POLLIN), revents: 0),
                pollfd(fd: watched.descriptor, events: Self.peerHasClosed, revents: 0),
            ]
            guard poll(&entries, 2, -1) > 0 else { continue }
            guard entries[1].revents != 0 else { break }
            (socket, ended) = (nil, watched)
            return watched.isServerGone
        }
        return false
    }
}
