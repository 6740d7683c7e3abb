import SWIM

/// The member list as a node has last saved it, without those that had left.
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
    /// Nil if the payload is malformed.
    init?(payload: [UInt8]) {
        var reader = PacketReader(payload.span.bytes)
        do {
            unixMilliseconds = try reader.read()
            while reader.remaining > 0 {
                let id = MemberID(high: try reader.read(), low: try reader.read())
                let endpoint = Endpoint(high: try reader.read(), low: try reader.read(), port: try reader.read())
                let incarnation = Incarnation(rawValue: try reader.read())
                let (isDead, age): (Bool, UInt32) = (try reader.read(UInt8.self) != 0, try reader.read())
                var name: [UInt8] = []
                for _ in 0..<(try reader.read(UInt8.self)) { name.append(try reader.read()) }
                guard Member.isValidName(name), endpoint.isRoutable else { return nil }
                let member = Member(
                    id: id, name: String(decoding: name, as: UTF8.self), endpoint: endpoint, incarnation: incarnation,
                    state: isDead ? .dead : .alive)
                members.append(FormerMember(member, age: age))
            }
        } catch {
            return nil
        }
    }

    /// 8 bytes of time. Then for each member 16 bytes of identity, 18 of address, 8 of incarnation, 1 that is 1 if it is
    /// dead, 4 of age, 1 of length, and its name.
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
            bytes.append(member.state.isPresent ? 0 : 1)
            bytes.append(bigEndian: former.age)
            bytes.append(UInt8(member.name.utf8.count))
            bytes += member.name.utf8
        }
        return bytes
    }
}
