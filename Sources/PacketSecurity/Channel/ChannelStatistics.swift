/// The counters of a channel, since it was made.
///
/// Every received datagram is counted in one place: `received == opened + challengesAnswered + echoesAccepted +
/// introductions + refused + drops.total + held`. Here `held` is the number of packets that wait for their senders'
/// confirmation.
package struct ChannelStatistics: Equatable, Sendable {
    /// Packets sealed, challenges and echoes included.
    package internal(set) var sealed: UInt64 = 0
    /// Received datagrams.
    package internal(set) var received: UInt64 = 0
    /// Packets passed to the caller, at once or after confirmation.
    package internal(set) var opened: UInt64 = 0
    /// Challenges sent. Each one holds a packet and asks its sender to confirm it.
    package internal(set) var challengesSent: UInt64 = 0
    /// Challenges that were answered by an echo.
    package internal(set) var challengesAnswered: UInt64 = 0
    /// Echoes that confirmed a packet.
    package internal(set) var echoesAccepted: UInt64 = 0
    /// Messages in which others introduce themselves, or ask this member to do so.
    package internal(set) var introductions: UInt64 = 0
    /// Packets from nodes that have the cluster's key, but no admitted identity. Not included in ``drops``.
    package internal(set) var refused: UInt64 = 0
    /// Packets that wait for confirmation now, including those of former processes.
    package internal(set) var held: UInt64 = 0
    /// Sessions known now.
    package internal(set) var sessions: UInt64 = 0
    /// Sessions of former processes known now. Not included in ``sessions``.
    package internal(set) var formerSessions: UInt64 = 0
    /// Sessions forgotten to make room for others.
    package internal(set) var sessionsEvicted: UInt64 = 0
    /// Datagrams dropped, by reason.
    package internal(set) var drops = DropCounters()

    init() {}
}
