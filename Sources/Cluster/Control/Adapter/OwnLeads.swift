import SWIM

/// Tells the watched groups that this node usually leads from those that it leads only while another node restarts.
struct OwnLeads: Codable {
    /// How long a node that is back may need to take its groups over.
    private static let returnTime: Nanoseconds = .seconds(30)
    /// How long gossip may need to tell that a node is about to stop. Its groups can arrive here before that.
    private static let gossipTime: Nanoseconds = .seconds(5)

    /// What the node led at a time that has turned out to be calm.
    private var confirmed: [Failback.Mark]
    /// What it led at `sampledAt`.
    private var sample: [Failback.Mark]
    private var sampledAt: Instant
    private var calmFrom: Instant

    init(_ led: [Failback.Mark], at now: Instant) {
        confirmed = led
        sample = led
        sampledAt = now
        calmFrom = now
    }

    /// Notes that another node is down, or is about to stop.
    mutating func noteRestart(at now: Instant) {
        calmFrom = now + Self.returnTime
        sample = confirmed
    }

    mutating func note(_ led: @autoclosure () -> [Failback.Mark], at now: Instant) {
        guard now >= calmFrom, now >= sampledAt + Self.gossipTime else { return }
        confirmed = sample
        sample = led()
        sampledAt = now
    }

    /// Those of the groups that the node leads now which do not fail back to another node.
    func own(among led: [Failback.Mark], at now: Instant) -> [Failback.Mark] {
        guard now < calmFrom else { return led }
        return led.filter(Set(confirmed).contains)
    }
}
