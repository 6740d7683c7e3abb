/// What a call to the core asks its driver to do: datagrams to send and events to publish.
///
/// One value is reused for all calls. After each call the driver sends and publishes what is in it, then empties it
/// with ``removeAll()``. The bytes of all datagrams are in one buffer, so that handling a packet allocates nothing once
/// the buffer has grown.
public struct Effects: ~Copyable {
    /// The datagrams to send, in order. Their bytes are read with ``withBytes(of:_:)``.
    public private(set) var datagrams: [Datagram] = []
    /// The changes to publish, in order.
    public private(set) var events: [MembershipEvent] = []
    /// The arrivals and ends of absent members that were never present here, each with the number of ``events`` before
    /// it. They are no news about the cluster, but a copy of the list needs them.
    package private(set) var strangerEvents: [(place: Int, event: MembershipEvent)] = []
    /// The members that are back after a death which this one had declared without a witness.
    var acquitted: [MemberID] = []
    /// The accusations that this member makes or learns of, each once per suspicion, in order.
    public private(set) var accusations: [Accusation] = []
    /// This process's new boot epoch; nil if it did not change. It was raised to override a claim about this member.
    /// Make it durable before the datagrams are sent, so that the next start has a higher one.
    public private(set) var renewedBootEpoch: UInt64?
    /// Whether another process has taken over this member's identity. This one sends nothing from now on, and should be
    /// ended. Reported once.
    public private(set) var isSuperseded = false
    /// If ``isSuperseded``: the member that this process is a copy of, and which stays. Nil if the other process is a
    /// later one of the same node.
    public private(set) var original: Member?
    /// An older member that has this member's name, so that the others reject this one. Reported once per such member.
    public private(set) var nameWinner: Member?
    /// The round-trip time of this member's own ping, if this call received its ack. For information only.
    package private(set) var roundTrip: Nanoseconds?

    @usableFromInline
    package private(set) var arena: UnsafeMutableRawBufferPointer
    @usableFromInline
    package private(set) var used = 0
    /// Whether ``renewedBootEpoch``, ``isSuperseded`` or ``nameWinner`` is set.
    private var hasNotices = false

    /// Creates an empty collection of effects.
    public init() {
        arena = .allocate(byteCount: 16 * 1024, alignment: 8)
        datagrams.reserveCapacity(16)
    }

    deinit {
        arena.deallocate()
    }

    /// Whether there is nothing to do.
    public var isEmpty: Bool {
        datagrams.isEmpty && events.isEmpty && accusations.isEmpty && !hasNotices
    }

    /// Empties the collection and keeps its memory.
    public mutating func removeAll() {
        // Usually there are one or two datagrams, and it is faster to remove them one by one.
        while !datagrams.isEmpty { datagrams.removeLast() }
        if !events.isEmpty { events.removeAll(keepingCapacity: true) }
        if !acquitted.isEmpty { acquitted = [] }
        if !strangerEvents.isEmpty { strangerEvents = [] }
        if !accusations.isEmpty { accusations.removeAll(keepingCapacity: true) }
        used = 0
        roundTrip = nil
        guard hasNotices else { return }
        hasNotices = false
        renewedBootEpoch = nil
        isSuperseded = false
        original = nil
        nameWinner = nil
    }

    /// Calls a function with the bytes of one of ``datagrams``.
    @inlinable
    public borrowing func withBytes<Result, Failure: Error>(
        of datagram: Datagram, _ body: (borrowing RawSpan) throws(Failure) -> Result
    ) throws(Failure) -> Result {
        precondition(datagram.offset + datagram.count <= used, "the datagram was removed by removeAll()")
        let range = datagram.offset..<datagram.offset + datagram.count
        return try body(UnsafeRawBufferPointer(rebasing: arena[range]).bytes)
    }

    /// Adds a change to publish.
    package mutating func publish(_ event: MembershipEvent) {
        events.append(event)
    }

    /// Adds a change of an absent member that was never present here.
    mutating func publish(ofStranger event: MembershipEvent) {
        strangerEvents.append((events.count, event))
    }

    /// Whether there are any ``listChanges``.
    package var hasListChanges: Bool { !events.isEmpty || !strangerEvents.isEmpty }

    /// All changes of the member list in order, and whether each is one of the ``events``.
    package var listChanges: [(event: MembershipEvent, isNews: Bool)] {
        var changes = events.map { (event: $0, isNews: true) }
        for (place, event) in strangerEvents.reversed() { changes.insert((event, false), at: place) }
        return changes
    }

    /// Adds an accusation.
    package mutating func report(_ accusation: Accusation) {
        accusations.append(accusation)
    }

    /// Reports this process's new boot epoch.
    package mutating func renew(bootEpoch: UInt64) {
        renewedBootEpoch = bootEpoch
        hasNotices = true
    }

    /// Reports that another process is this member now, or always was.
    package mutating func supersede(original: Member? = nil) {
        isSuperseded = true
        self.original = original
        hasNotices = true
    }

    /// Reports that an older member has this member's name.
    package mutating func loseName(to member: Member) {
        nameWinner = member
        hasNotices = true
    }

    /// Reports a round-trip time.
    package mutating func measure(roundTrip: Nanoseconds) {
        self.roundTrip = roundTrip
    }

    /// Starts a datagram, with room for the largest packet.
    package mutating func makeWriter() -> PacketWriter {
        if arena.count - used < PacketWriter.limit {
            let grown = UnsafeMutableRawBufferPointer.allocate(byteCount: arena.count * 2, alignment: 8)
            grown.copyMemory(from: UnsafeRawBufferPointer(rebasing: arena[..<used]))
            arena.deallocate()
            arena = grown
        }
        return PacketWriter(UnsafeMutableRawBufferPointer(rebasing: arena[used..<used + PacketWriter.limit]))
    }

    /// Ends the datagram that was started last.
    ///
    /// - Parameters:
    ///   - incarnation: the receiver's in the member list, so that the sealed packet can be shorter. Nil if the packet must also reach
    ///     a process that has restarted with an older release.
    ///   - isRepeated: whether the sender repeats it soon if no answer comes.
    package mutating func send(
        _ writer: PacketWriter, to endpoint: Endpoint, receiver: MemberID?, incarnation: Incarnation? = nil,
        isRepeated: Bool = false
    ) {
        var datagram = Datagram(endpoint: endpoint, receiver: receiver, offset: used, count: writer.count)
        datagram.incarnation = incarnation
        datagram.isRepeated = isRepeated
        datagrams.append(datagram)
        used += writer.count
    }
}

/// A datagram to send. Its bytes lie in the ``Effects`` that hold it.
public struct Datagram: Hashable, Sendable {
    /// The receiver's address.
    public var endpoint: Endpoint
    /// The receiver's identity. Nil only for a join request to a seed whose identity is not known yet.
    public var receiver: MemberID?
    /// The receiver's incarnation in the member list. Nil if the packet must also reach a process that has restarted since.
    package var incarnation: Incarnation?
    /// Where the bytes start in the buffer.
    @usableFromInline
    package var offset: Int
    /// The number of bytes.
    public var count: Int
    /// Whether the sender repeats it soon if no answer comes. Then one copy is enough, even if the receiver may not
    /// know the sender yet.
    package var isRepeated = false

    package init(endpoint: Endpoint, receiver: MemberID?, offset: Int, count: Int) {
        self.endpoint = endpoint
        self.receiver = receiver
        self.offset = offset
        self.count = count
    }
}

/// The sender of a packet, as its authenticated header says.
public struct Sender: Hashable, Codable, Sendable {
    /// The sender's identity.
    public var id: MemberID
    /// The sender's incarnation when it sent the packet.
    public var incarnation: Incarnation
    /// Where the datagram came from.
    public var endpoint: Endpoint

    /// Creates a sender.
    public init(id: MemberID, incarnation: Incarnation, endpoint: Endpoint) {
        self.id = id
        self.incarnation = incarnation
        self.endpoint = endpoint
    }
}
