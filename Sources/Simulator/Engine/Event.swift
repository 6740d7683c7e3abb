/// An event at a point of virtual time.
///
/// Events are totally ordered by ``time`` and then ``order``; no two events of a run compare equal.
struct Event: Hashable {
    /// The kind of an event. At equal times a lower raw value goes first, so that a node reads its datagrams before its
    /// timers fire.
    enum Kind: UInt8 {
        /// A line of the timeline begins or ends, or a node starts. The payload is an index into the run's actions.
        case action = 0
        /// A datagram arrives. The payload is its handle in the packet pool.
        case delivery = 1
        /// A node has finished a datagram or a timer, or wakes up and reads its inbox. The payload is a running number;
        /// an outdated one is ignored.
        case service = 2
        /// A node's broker copies data, reads its groups and reports. The payload is the broker's tick number.
        case broker = 3
        /// A node's timer. Each node has at most one.
        case timer = 4
        /// The expectations that depend on time are checked.
        case check = 5
        /// A look or a change of a node's adapter begins or ends. The payload is a running number.
        case adapter = 6
        /// The work that a node's coordinator does on another thread ends.
        case tick = 7
        /// An agent sees that the connection to its broker has closed. The payload counts the starts of the agent.
        case brokerStop = 8
    }

    /// Nanoseconds of virtual time.
    var time: UInt64
    /// The kind in the high byte, a running number below.
    var order: UInt64
    /// The index of the node; 0 for events without a node.
    var node: UInt32
    /// Its meaning depends on the kind.
    var payload: UInt32

    /// The kind of the event.
    var kind: Kind { Kind(rawValue: UInt8(truncatingIfNeeded: order >> 56))! }

    @inline(__always)
    init(time: UInt64, kind: Kind, sequence: UInt64, node: UInt32, payload: UInt32) {
        self.time = time
        self.order = UInt64(kind.rawValue) << 56 | sequence
        self.node = node
        self.payload = payload
    }

    @inline(__always)
    static func precedes(_ lhs: Event, _ rhs: Event) -> Bool {
        lhs.time != rhs.time ? lhs.time < rhs.time : lhs.order < rhs.order
    }
}
