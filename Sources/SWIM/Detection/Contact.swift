/// Whether other members answer this one.
///
/// A packet that arrives proves nothing about the packets that leave: a firewall may drop only those. So only an ack, a
/// nack or a page counts.
struct Contact: Codable {
    /// After how many quarters of a period without an answer this member pings others. Healthy probes are answered sooner.
    static let quietQuarters: UInt64 = 5
    /// After how many it is out of contact.
    static let lostQuarters: UInt64 = 10

    /// When the last answer arrived, or when there first was a member to probe after that.
    var since: Instant = Instant(nanoseconds: 0)
    /// When the next ping is sent; nil while this member is alone or out of contact.
    var nextCheck: Instant?
    /// The slots of the last member that has answered, and of the last one that has sent anything else; 0 if none has.
    var answerer: Int32 = 0
    var caller: Int32 = 0
    /// How many pings were due since the last answer.
    var checks: Int32 = 0
    /// Whether any member has answered this process.
    var wasAnswered: Bool = false
    /// Whether this member is out of contact.
    var isLost: Bool = false
    /// Until then no further sender is pinged in return.
    var callsBackAt: Instant = Instant(nanoseconds: 0)
}
