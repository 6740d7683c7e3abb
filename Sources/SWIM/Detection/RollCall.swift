/// Whether at least half of the cluster still answers this member.
struct RollCall: Codable {
    /// How many members are asked at a time. In a larger cluster they stand for the others.
    static let sampleSize: Int = 24
    /// After how many rounds, two in each period, a roll call has failed.
    static let roundLimit: Int = 4
    /// For how many periods a success holds. No new failure becomes a death that soon.
    static let validPeriods: UInt64 = 2

    /// The members that have died since the last success. They still count as a part of the cluster.
    var missed: [MemberID] = []
    /// The members that were asked, and have not answered yet.
    var silent: [MemberID] = []
    var answered: [MemberID] = []
    /// The suspects whose reported deaths only wait for the result.
    var reportedDead: [MemberID] = []
    var rounds: Int = 0
    /// Nil unless a roll call is running. One that has failed is repeated until it succeeds.
    var nextRound: Instant?
    var hasFailed: Bool = false
    /// Until when the last success holds.
    var validUntil: Instant = Instant(nanoseconds: 0)
}
