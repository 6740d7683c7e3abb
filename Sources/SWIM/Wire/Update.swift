/// One claim about a member, as it is sent.
///
/// | size | field                                                                      |
/// |-----:|----------------------------------------------------------------------------|
/// |    1 | state in the low two bits, then flags: 4 address, 8 accusers, 16 age; others must be 0 |
/// |   16 | identity                                                                   |
/// |    8 | incarnation                                                                |
/// | 7/19 | endpoint: family 4 or 6, address, port (if flag 4)                          |
/// | 1+n  | name (if flag 4)                                                           |
/// | 1+16n | the number of accusers, 1 to 8, and their identities (if flag 8)           |
/// |    4 | seconds for which the member has had this state (if flag 16)               |
///
/// A claim that a member is alive always has its address and name. Other claims have them in pages of the member list,
/// in corrections, and while the member is new. Only suspicions have accusers. Only claims that a member is dead or has
/// left have an age, in pages and corrections. If an operator has removed the member, the claim always has an age, the
/// largest possible.
struct Update {
    var state: MemberState
    var id: MemberID
    var incarnation: Incarnation
    var endpoint: Endpoint?
    /// Where the name's bytes are in the packet; empty if there is no name.
    var name: Range<Int> = 0..<0
    /// Where the accusers' identities are in the packet; empty if there are none.
    var accusers: Range<Int> = 0..<0
    /// For how many seconds the member has had this state; 0 if the claim does not say.
    var age: UInt32 = 0

    private static let hasAddress: UInt8 = 4
    private static let hasAccusers: UInt8 = 8
    private static let hasAge: UInt8 = 16

    /// The age of a removed member: longer than any real one.
    static let endlessAge = UInt32.max
    /// Whether an operator has removed the member for good.
    var isRemoval: Bool { state == .left && age == Update.endlessAge }

    /// Reads a claim without allocating; the name is checked but stays in the packet.
    init(from reader: inout PacketReader) throws(WireError) {
        let bits = try reader.read(UInt8.self)
        guard bits & ~(Update.hasAddress | Update.hasAccusers | Update.hasAge | 3) == 0 else { throw .unknownFlag }
        guard let state = MemberState(rawValue: bits & 3) else { throw .badValue }
        self.state = state
        id = try reader.readMemberID()
        incarnation = Incarnation(rawValue: try reader.read())
        if bits & Update.hasAddress != 0 {
            endpoint = try reader.readEndpoint()
            name = try reader.skipName()
        } else if state == .alive {
            throw .badValue
        }
        if bits & Update.hasAccusers != 0 {
            let count = Int(try reader.read(UInt8.self))
            guard state == .suspect, (1...Suspicion.accuserLimit).contains(count) else { throw .badValue }
            accusers = try reader.skip(16 * count)
        }
        if bits & Update.hasAge != 0 {
            guard !state.isPresent else { throw .badValue }
            age = try reader.read()
        }
    }

    /// The size of a claim that a member is alive, in bytes.
    static func size(withAddress endpoint: Endpoint, name: String) -> Int {
        shortSize + 1 + PacketWriter.size(of: endpoint) + name.utf8.count
    }

    /// The size of the shortest claim, in bytes.
    static let shortSize = 25

    /// Writes the list's entry of a member as a claim. If that does not fit, it writes nothing and returns false.
    ///
    /// - Parameters:
    ///   - slot: the member's slot.
    ///   - table: the list.
    ///   - now: the present time, for a claim with address and age. If nil, the claim has no age, and an address only
    ///     if the member is alive.
    ///   - writer: takes the claim.
    static func write(
        slot: Int, of table: borrowing MemberSlots, asPageAt now: Instant?, to writer: inout PacketWriter
    ) -> Bool {
        let record = table.records[slot]
        let isLong = now != nil || record.state == .alive
        var (size, flags) = (shortSize, record.state.rawValue)
        if isLong {
            size = Update.size(withAddress: record.endpoint, name: table.names[slot])
            flags |= hasAddress
        }
        let accusers = record.state == .suspect ? table.accuserCount(of: slot) : 0
        if accusers > 0 {
            size += 1 + 16 * accusers
            flags |= hasAccusers
        }
        let hasAge = now != nil && !record.state.isPresent || record.isRemoved
        if hasAge {
            size += 4
            flags |= Update.hasAge
        }
        guard writer.remaining >= size else { return false }
        writer.write(flags)
        writer.write(record.id)
        writer.write(record.incarnation.rawValue)
        if isLong {
            writer.write(record.endpoint)
            writer.write(table.names[slot])
        }
        if accusers > 0 {
            writer.write(UInt8(accusers))
            for index in 0..<accusers { writer.write(table.accuser(index, of: slot)) }
        }
        if hasAge {
            let age = UInt64(record.priorAge) + (now.map { $0 - record.stateSince } ?? 0) / .seconds(1)
            writer.write(UInt32(clamping: age))
        }
        return true
    }

    /// Writes two claims about a member: that these members have accused it, and that it is dead.
    static func write(
        verdictOn id: MemberID, in incarnation: Incarnation, accusers: [MemberID], to writer: inout PacketWriter
    ) {
        writer.write(MemberState.suspect.rawValue | hasAccusers)
        writer.write(id)
        writer.write(incarnation.rawValue)
        writer.write(UInt8(accusers.count))
        for accuser in accusers { writer.write(accuser) }
        writer.write(MemberState.dead.rawValue)
        writer.write(id)
        writer.write(incarnation.rawValue)
    }
}

extension PacketWriter {
    /// Writes a claim with address and name about any member, for code that has no member list.
    package mutating func write(claim member: Member, accuser: MemberID? = nil) {
        write(member.state.rawValue | (accuser == nil ? 4 : 12) as UInt8)
        write(member.id)
        write(member.incarnation.rawValue)
        write(member.endpoint)
        write(member.name)
        if let accuser {
            write(1 as UInt8)
            write(accuser)
        }
    }
}
