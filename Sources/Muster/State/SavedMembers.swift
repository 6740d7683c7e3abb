import SWIM

/// The member list as a node has last saved it.
struct SavedMembers: Equatable, Sendable {
    /// The wall clock at that time.
    var unixMilliseconds: UInt64 = 0
    var members: [FormerMember] = []

    /// The members that are to be checked now. If the clock has been set back, no time has passed.
    func recent(atUnixMilliseconds now: UInt64, retention: Nanoseconds) -> [FormerMember] {
        let passed = min(now - min(now, unixMilliseconds), .max / .milliseconds(1))
        return FormerMember.recent(members, after: .milliseconds(passed), retention: retention)
    }
}

extension SavedMembers {
    /// Added to the age of a member that has left. So 0.8.0 drops it as too old, instead of reading it as dead.
    private static let leftFlag: UInt32 = 1 << 31

    /// Nil if the payload is malformed.
    init?(payload: [UInt8]) {
        var reader = PacketReader(payload.span.bytes)
        do {
            unixMilliseconds = try reader.read()
            while reader.remaining > 0 {
                let id = MemberID(high: try reader.read(), low: try reader.read())
                let endpoint = Endpoint(high: try reader.read(), low: try reader.read(), port: try reader.read())
                let incarnation = Incarnation(rawValue: try reader.read())
                let (state, age): (UInt8, UInt32) = (try reader.read(), try reader.read())
                var name: [UInt8] = []
                for _ in 0..<(try reader.read(UInt8.self)) { name.append(try reader.read()) }
                guard Member.isValidName(name), endpoint.isRoutable else { return nil }
                let member = Member(
                    id: id, name: String(decoding: name, as: UTF8.self), endpoint: endpoint, incarnation: incarnation,
                    state: state == 0 ? .alive : state == 1 ? .dead : .left)
                members.append(FormerMember(member, age: age & ~Self.leftFlag, isRemoved: state == 3))
            }
        } catch {
            return nil
        }
    }

    /// 8 bytes of time. Then for each member 16 bytes of identity, 18 of address, 8 of incarnation, 1 of state (present,
    /// dead, left or removed), 4 of age, 1 of length, and its name.
    var payload: [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: unixMilliseconds)
        for former in members {
            let member = former.member
            for word in [member.id.high, member.id.low, member.endpoint.high, member.endpoint.low] {
                bytes.append(bigEndian: word)
            }
            bytes.append(bigEndian: member.endpoint.port)
            bytes.append(bigEndian: member.incarnation.rawValue)
            bytes.append(member.state.isPresent ? 0 : member.state == .dead ? 1 : former.isRemoved ? 3 : 2)
            bytes.append(bigEndian: member.state == .left ? former.age | Self.leftFlag : former.age)
            bytes.append(UInt8(member.name.utf8.count))
            bytes += member.name.utf8
        }
        return bytes
    }
}
