// swift-format-ignore-file

import SWIM

/// The example in SWIM.md of 0.8.0.
func runProtocol(local: LocalMember, seed: UInt64, seeds: [Endpoint], packet: RawSpan, sender: Sender, now: Instant) {
    var membership = Membership(local: local, configuration: MembershipConfiguration(), seed: seed)
    var effects = Effects()
    membership.join(through: seeds, at: now, into: &effects)
    // then, in a loop:
    membership.receive(packet, from: sender, at: now, into: &effects)   // everything that arrived, first
    membership.advance(to: now, into: &effects)                         // then the timers that are due
    // send effects.datagrams, publish effects.events, sleep until membership.nextDeadline
    _ = (effects.datagrams, effects.events, membership.nextDeadline)
}
