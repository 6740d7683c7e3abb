/// A part of another member's list that is being fetched page by page, one request at a time.
struct Pull: Codable {
    /// The member that is asked.
    var peer: MemberID
    /// Where the requests go.
    var endpoint: Endpoint
    /// The ranges of the list that are requested.
    var ranges: RangeSet
    /// Whether this member joins by it. Then no change is gossiped, since the other members know all of it.
    var isJoin: Bool
    /// The page that is waited for starts at this slot of the peer.
    var start: UInt32 = 0
    /// How many pages came before.
    var pages = 0
    /// How many claims were accepted.
    var changes = 0
    /// Whether a claim was not accepted at once, but its subject was asked. The answer will change the list.
    var isFollowedUp = false
    /// How often this page was asked for.
    var attempts = 0
    /// The number that the page must carry.
    var sequence: UInt32 = 0
    /// When it is asked for again.
    var retryAt: Instant
    /// The number of this member's comparison that found the ranges. Nil if the peer has sent its digests unasked: they
    /// may have waited here throughout a pause, and lack the ranges that have changed since.
    var comparison: UInt32?

    /// How often one page is asked for before the peer is given up.
    static let attemptLimit = 4
    /// The same for a joiner that knows other members to ask.
    static let joinAttemptLimit = 2
    /// How many changes of one exchange are gossiped. More than that is not missed gossip but another view of the
    /// cluster, and the other members compare lists themselves.
    static let gossipLimit = 16
}
