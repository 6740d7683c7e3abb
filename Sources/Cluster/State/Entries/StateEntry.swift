import SWIM

/// One entry of the replicated state: made by its owner, copied by all members.
struct StateEntry: Sendable, Codable {
    /// The member that has made it.
    var owner: MemberID
    /// Which of the owner's entries.
    var key: StateKey
    /// Rises with every change. Only the owner makes versions.
    var version: UInt64
    /// The bytes, as they are sent.
    var value: [UInt8]
    /// The decoded value.
    var payload: StatePayload

    /// The largest value in bytes.
    static let largestValue = 900
    /// The bytes that an entry takes in a packet beside its value.
    static let overhead = 16 + 1 + 2 + 8 + 2
    /// The highest version that is ever made.
    static let largestVersion = UInt64.max - 1 << 32
    /// How many boot epochs a version may be ahead of its owner's incarnation if the owner itself sent it.
    ///
    /// A version is a boot epoch and a count of 24 bits. A run that makes more versions than that continues into the
    /// next boot epoch, so a lead alone is no fault.
    static let largestLead: UInt64 = 1 << 16
    /// How many boot epochs it may be ahead if another member sent it.
    ///
    /// An owner outranks claims about its entries up to the same limit. So it outranks every claim that others accept.
    /// Even the largest claim leaves the owner 2^39 versions, which others then accept only from the owner itself.
    /// Without a limit, a single claim could leave it none.
    static let largestRelayedLead: UInt64 = 1 << 15

    /// The highest version that is accepted for an owner with this incarnation.
    static func largestVersion(of incarnation: Incarnation, lead: UInt64) -> UInt64 {
        // The boot epoch has 40 bits and the lead 16: no overflow before the shift.
        let epoch = incarnation.bootEpoch + lead
        return epoch >= largestVersion >> 24 ? largestVersion : epoch << 24 | 0xFF_FFFF
    }

    /// What an entry adds to the digest.
    static func hash(place: UInt64, version: UInt64) -> UInt64 {
        RandomGenerator.mix(place ^ RandomGenerator.mix(version &+ 0x9E37_79B9_7F4A_7C15))
    }

    static func place(owner: MemberID, key: StateKey) -> UInt64 {
        RandomGenerator.mix(owner.high ^ RandomGenerator.mix(owner.low &+ UInt64(key.rawValue)))
    }

    /// An entry without its value, as it is compared and asked for.
    struct Reference: Hashable, Codable, Sendable {
        var owner: MemberID
        var key: StateKey

        /// The entry's place in the order in which two nodes compare their states. Places are spread evenly.
        var place: UInt64 { StateEntry.place(owner: owner, key: key) }
    }

    var reference: Reference { Reference(owner: owner, key: key) }
}
