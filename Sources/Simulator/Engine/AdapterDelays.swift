/// How much longer than usual the requests to one node's adapter take, in nanoseconds.
struct AdapterDelays: Hashable, Sendable {
    var poll: UInt64 = 0
    var change: UInt64 = 0
    /// Is added to the first poll of each process.
    var start: UInt64 = 0
}
