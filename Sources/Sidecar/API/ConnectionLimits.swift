import NIOCore

/// The largest numbers of simultaneous connections to the API. Further connections wait to be accepted.
///
/// Connections must leave enough file descriptors for the agent's own work. Without a free descriptor the agent cannot
/// write its state, start a program or open a log, and libdispatch ends the process.
struct ConnectionLimits: Equatable {
    /// Descriptors that the agent and its driver need besides connections: pipes of programs, files, sockets to name
    /// servers.
    static let reserve = 24
    /// Descriptors that each thread needs to serve connections.
    static let threadCost = 3
    /// The most connections on each address that subscribers cannot take.
    static let unsubscribed = 256

    /// On the Unix socket.
    private(set) var local: Int
    /// Over TCP.
    private(set) var remote: Int

    /// - Parameters:
    ///   - free: how many more descriptors the process may open before it serves connections.
    ///   - threads: how many threads will serve connections.
    ///   - isRemote: whether the API also listens on TCP.
    init(free: Int, threads: Int = System.coreCount, isRemote: Bool = true) {
        let room = free - ConnectionLimits.reserve - threads * ConnectionLimits.threadCost
        remote = isRemote ? min(max(room / 2, 2), 1_024 + Self.unsubscribed) : 0
        local = min(max(room - remote, 4), 2_048 + Self.unsubscribed)
    }

    func makeSubscriberLimits() -> (local: SubscriberLimit, remote: SubscriberLimit) {
        (
            SubscriberLimit(Self.subscribers(among: local), on: "api.socket"),
            SubscriberLimit(Self.subscribers(among: remote), on: "api.listen")
        )
    }

    /// How many of the connections on an address subscribers may take.
    static func subscribers(among connections: Int) -> Int {
        connections - min(unsubscribed, (connections + 3) / 4)
    }
}
