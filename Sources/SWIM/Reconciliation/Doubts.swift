/// A member that an earlier process of this one has listed.
package struct FormerMember: Hashable, Codable, Sendable {
    package var member: Member
    /// For how many seconds it has been absent; 0 if it was present.
    package var age: UInt32
    /// Whether an operator has removed it.
    package var isRemoved: Bool

    package init(_ member: Member, age: UInt32, isRemoved: Bool = false) {
        self.isRemoved = isRemoved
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
            let absence = former.member.state.isPresent ? 0 : UInt32(clamping: age)
            return FormerMember(former.member, age: absence, isRemoved: former.isRemoved)
        }
    }
}

/// The members of which this one does not know whether they are alive: those that it has declared dead without a
/// witness, those that others have declared dead in its absence, and those that it listed before its restart.
struct Doubts: Codable {
    /// A member that is being asked.
    struct Check: Codable {
        var id: MemberID
        var attempts: Int = 0
    }

    /// A comparison with another member's list that is still to be completed.
    struct CatchUp: Codable {
        /// Only answers to requests after this number count.
        var sequence: UInt32
        /// When it is given up, because the others answer but refuse their lists.
        var until: Instant
    }

    /// For how many periods a comparison is tried.
    static let catchUpPeriods: UInt64 = 15
    /// How many former members are kept.
    static let formerLimit: Int = 1_024
    /// How many members are asked at a time.
    static let checkLimit: Int = 32
    /// In how many periods a member is asked until it counts as dead.
    static let attemptLimit: Int = 4

    /// When members are asked next. Only an answer sets it, so a round never counts while this member is cut off.
    var nextRound: Instant?
    /// Whether a member was declared dead since the last answer, while this one was out of contact.
    var isCutOff: Bool = false
    var catchUp: CatchUp?
    /// The suspects that were dead in the list with which this one caught up.
    var reportedDead: [MemberID] = []
    /// Those that are not in the list yet.
    var former: [FormerMember] = []
    /// The members that had left before the restart, with their ages at ``recalledAt``.
    var departed: [FormerMember] = []
    var recalledAt: Instant = Instant(nanoseconds: 0)
    var checks: [Check] = []
    var lastRound: Instant = Instant(nanoseconds: 0)
    var lastAbsence: ClosedRange<Instant>?
}
