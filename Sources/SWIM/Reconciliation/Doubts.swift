/// A member that an earlier process of this one has listed.
package struct FormerMember: Hashable, Codable, Sendable {
    package var member: Member
    /// For how many seconds it has been dead; 0 if it was present.
    package var age: UInt32

    package init(_ member: Member, age: UInt32) {
        self.member = member
        self.age = age
    }

    /// The saved members that still count after some time. Once their retention is over, the others may have forgotten
    /// that they have left.
    package static func recent(_ members: [FormerMember], after time: Nanoseconds, retention: Nanoseconds)
        -> [FormerMember]
    {
        members.compactMap { former in
            let age = UInt64(former.age) + time / .seconds(1)
            guard age < retention / .seconds(1) else { return nil }
            return FormerMember(former.member, age: former.member.state.isPresent ? 0 : UInt32(clamping: age))
        }
    }
}

/// The members of which this one does not know whether they are alive: those that it has declared dead while it heard
/// nobody, and those that it listed before its restart.
struct Doubts: Codable {
    /// A member that is being asked.
    struct Check: Codable {
        var id: MemberID
        var attempts: Int = 0
    }

    /// How many former members are kept.
    static let formerLimit: Int = 1_024
    /// How many members are asked at a time.
    static let checkLimit: Int = 32
    /// In how many periods a member is asked until it counts as dead.
    static let attemptLimit: Int = 4

    /// When members are asked next. Only a packet sets it, so a round never counts while this member is cut off.
    var nextRound: Instant?
    /// Whether a member was declared dead since the last packet.
    var isCutOff: Bool = false
    /// Those that are not in the list yet.
    var former: [FormerMember] = []
    var checks: [Check] = []
    var lastRound: Instant = Instant(nanoseconds: 0)
}
