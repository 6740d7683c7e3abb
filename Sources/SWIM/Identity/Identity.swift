/// What a member remembers to keep identities and names apart. Everything is bounded.
struct Identity: Codable {
    /// A message about a member that is not repeated before a certain time.
    private struct Mute: Codable {
        var id: MemberID
        var until: Instant
    }

    /// How many members of either kind are remembered. Messages about further ones are not sent.
    static let muteLimit = 64

    /// Former processes and claimants of held names that were answered within the present period.
    private var answered: [Mute] = []
    /// Members whose name conflicts were published.
    private var refusedClaimants: [Mute] = []
    /// The older member that has this member's name.
    var nameWinner: MemberID?
    /// When there was last a sign that the others refuse this member because of that.
    var nameRefusedAt: Instant?
    /// The check whether another process has taken over this member's identity; nil if there is none.
    var succession: Succession? { didSet { updateDeadline() } }
    /// The processes that claim the identities of listed members, with other names and other addresses.
    var claimants: [Claimant] = [] { didSet { updateDeadline() } }
    /// The members that have left according to others.
    var reportedLeaves: [ReportedLeave] = [] { didSet { updateDeadline() } }
    /// The earlier member with this member's name and address, if others still listed it as alive.
    var formerTenant: MemberID?
    /// The boot epoch of the last original that did not answer at its address.
    var missedOriginal: UInt64 = 0
    /// When the next step of any of these is due. Read after every packet.
    private(set) var deadline: Instant?

    private mutating func updateDeadline() {
        deadline = succession?.nextRound
        for claimant in claimants { deadline = min(deadline ?? claimant.nextRound, claimant.nextRound) }
        for leave in reportedLeaves { deadline = min(deadline ?? leave.nextRound, leave.nextRound) }
    }

    /// Whether a process that is not listed may be answered now.
    mutating func admitsAnswer(to id: MemberID, at now: Instant, every interval: Nanoseconds) -> Bool {
        Identity.admit(id, in: &answered, at: now, for: interval)
    }

    /// Whether a name conflict is to be published.
    mutating func admitsConflict(of id: MemberID, at now: Instant, every interval: Nanoseconds) -> Bool {
        Identity.admit(id, in: &refusedClaimants, at: now, for: interval)
    }

    private static func admit(
        _ id: MemberID, in mutes: inout [Mute], at now: Instant, for interval: Nanoseconds
    ) -> Bool {
        mutes.removeAll { $0.until <= now }
        guard mutes.count < muteLimit, !mutes.contains(where: { $0.id == id }) else { return false }
        mutes.append(Mute(id: id, until: now + interval))
        return true
    }
}
