/// Everything outside the adapter: the clock, files, names and sockets. Tests and the fuzzer have hosts of their own.
package protocol Host: AnyObject {
    /// The time since some moment; it never goes back.
    var now: Duration { get }

    func sleep(for duration: Duration)

    /// A word that no other client uses.
    func uniqueWord() -> String

    /// The content of a small file.
    func read(_ path: String) throws(Failure) -> [UInt8]

    /// The file system of a directory; nil if it cannot be learnt.
    func disk(of directory: String) -> Room?

    /// The IP addresses of a name; empty if it has none.
    func addresses(of name: String) -> [String]

    func connect(to name: String, port: UInt16, until deadline: Duration) throws(Failure) -> any Transport
}

/// A stream of bytes to a server. It is closed when it is released.
package protocol Transport: AnyObject {
    /// Whether the server runs on this host.
    var isLocal: Bool { get }

    func encrypt(_ settings: TLSSettings, until deadline: Duration) throws(Failure)

    func send(_ bytes: [UInt8], until deadline: Duration) throws(Failure)

    /// The next bytes; nil if none arrive in time. After the deadline it still returns bytes that have arrived.
    func receive(until deadline: Duration) throws(Failure) -> [UInt8]?
}

/// The size of a store, and its free space, in bytes.
package struct Room: Equatable, Sendable {
    var capacity: UInt64
    var free: UInt64

    package init(capacity: UInt64, free: UInt64) {
        self.capacity = capacity
        self.free = min(free, capacity)
    }
}

/// How a connection is encrypted.
package struct TLSSettings: Equatable, Sendable {
    /// The name or IP address that the server's certificate must have.
    var name: String
    /// The file with the trusted authorities; nil: those of the system.
    var authorities: String?
    /// The file with the client's certificate.
    var certificate: String?
    /// The file with the certificate's key; nil: the certificate's own file.
    var key: String?
}
