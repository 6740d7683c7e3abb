import Cluster
import SWIM

/// The limits that follow from a scenario's configuration.
struct ProtocolLimits {
    /// Whether members are suspected before they are declared dead.
    let hasSuspicions: Bool
    /// The shortest time from the first suspicion of a member to its death, in nanoseconds. It is reduced by a tenth,
    /// because fast clocks measure less than the true time.
    let leastSuspicion: UInt64
    /// Whether other members confirm a suspicion, and can be asked for their lists.
    let hasWitnesses: Bool
    /// The protocol period, in nanoseconds. At most an hour, so that its multiples cannot overflow.
    let period: UInt64
    /// The most datagrams that a node may send to one peer in a second, not counting pages of the member list.
    let perPeer: UInt64
    /// The most datagrams that a node may send in a second without having received any.
    let perNode: UInt64
    /// The most datagrams that a node may send for each one it received: an ack, a relayed ping, a nack and a
    /// correction.
    let perReceived: UInt64 = 4
    /// The most entries of a member list.
    let members: Int
    /// The most entries for members that are dead or have left.
    let tombstones: Int

    init(_ scenario: Scenario) {
        let membership = scenario.configuration.membership
        let period = max(1, membership.probeInterval)
        self.period = min(period, .seconds(3_600))
        hasWitnesses =
            membership.features.contains([.suspicionAwareness, .antiEntropy]) && membership.suspicionConfirmations > 0
        // Without suspicions, a member that does not answer is declared dead at once.
        hasSuspicions = membership.features.contains(.suspicion)
        leastSuspicion = membership.suspicionMultiplier.multipliedReportingOverflow(by: period).partialValue / 10 * 9
        let periods = max(1, (1_000_000_000 + period - 1) / period)
        let helpers = UInt64(max(0, membership.indirectProbes))
        perPeer = 24 + 16 * periods
        perNode = 128 + periods * (16 + 4 * helpers)
        members = membership.maximumMembers
        tombstones = membership.maximumTombstones
    }
}
