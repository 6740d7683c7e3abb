import SWIM

/// A hash of all effects of a call, and of the node's next deadline. It is not cryptographic.
struct EffectsHash {
    private(set) var value: UInt64 = 0

    init(_ effects: borrowing ClusterEffects, nextDeadline: Instant?) {
        absorb(nextDeadline?.nanoseconds ?? 0)
        for index in effects.network.datagrams.indices {
            let datagram = effects.network.datagrams[index]
            absorb(datagram.endpoint)
            absorb(datagram.receiver ?? MemberID(high: 0, low: 0))
            effects.network.withBytes(of: datagram) { absorb($0) }
        }
        for event in effects.network.events {
            absorb(event.kind.rawValue)
            absorb(event.member)
        }
        for accusation in effects.network.accusations {
            absorb(accusation.subject)
            absorb(accusation.accuser)
        }
        var flags: UInt64 = effects.desiredChanged ? 1 : 0
        if effects.viewChanged { flags |= 2 }
        if effects.leaveCompleted { flags |= 4 }
        if effects.network.isSuperseded { flags |= 8 }
        absorb(flags)
        absorb(effects.network.renewedBootEpoch ?? 0)
        if let member = effects.network.original { absorb(member) }
        if let member = effects.network.nameWinner { absorb(member) }
        // These are rare, and not worth a function each.
        if effects.persisted != nil || !effects.steps.isEmpty || !effects.endedMoves.isEmpty || !effects.turns.isEmpty {
            let encoder = CheckpointEncoder()
            try? encoder.write(effects.persisted)
            try? encoder.write(effects.steps)
            try? encoder.write(effects.endedMoves)
            try? encoder.write(effects.turns)
            absorb(encoder.bytes.span.bytes)
        }
    }

    private mutating func absorb(_ word: UInt64) {
        value = RandomGenerator.mix(value ^ word) &+ 0x9E37_79B9_7F4A_7C15
    }

    private mutating func absorb(_ bytes: borrowing RawSpan) {
        absorb(UInt64(bytes.byteCount))
        var offset = 0
        while offset + 8 <= bytes.byteCount {
            absorb(UInt64(littleEndian: bytes.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self)))
            offset += 8
        }
        var rest: UInt64 = 0
        while offset < bytes.byteCount {
            rest = rest << 8 | UInt64(bytes.unsafeLoad(fromByteOffset: offset, as: UInt8.self))
            offset += 1
        }
        absorb(rest)
    }

    private mutating func absorb(_ text: String) { absorb(Array(text.utf8).span.bytes) }

    private mutating func absorb(_ id: MemberID) {
        absorb(id.high)
        absorb(id.low)
    }

    private mutating func absorb(_ endpoint: Endpoint) {
        absorb(endpoint.high)
        absorb(endpoint.low)
        absorb(UInt64(endpoint.port))
    }

    private mutating func absorb(_ member: Member) {
        absorb(member.id)
        absorb(member.name)
        absorb(member.endpoint)
        absorb(member.incarnation.rawValue)
        absorb(UInt64(member.state.rawValue))
    }
}
