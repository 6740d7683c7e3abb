import Placement
import SWIM

/// How fast a broker may send the copies that Muster has asked for.
///
/// Unthrottled copies starve producers. While Kafka drained 700 MB over 100 Mbit/s links, their p99 latency was 20 to
/// 31 s. Throttles cut it to under 2 s, and the drain took up to 1.5 times as long (`make check-pace`).
package struct Throttle: Hashable, Sendable {
    /// For all of them together.
    package var bytesPerSecond: UInt64
    package var groups: [Look.Group]
    /// Whether the copies rest until the next look.
    package var isPaused = false

    /// Whether one of the groups lacks a replica and cannot bear another failure. Its copy must not pause.
    package var isUrgent: Bool { groups.contains { $0.standing(isTold: true).isAtRisk } }
}

extension PolledBroker {
    /// Nil if the broker is to send no copy, or cannot slow it down.
    func throttle(for steps: [ReplicaStep]) -> Throttle? {
        guard let look, look.heading.throttles == true else { return nil }
        let copies = steps.compactMap { step -> (rate: UInt64, group: Look.Group)? in
            guard let rate = step.bytesPerSecond, let group = look.place(of: step.partition).map({ look.groups[$0] }),
                group.leader == look.heading.node
            else { return nil }
            return (rate, group)
        }
        guard let rate = copies.map(\.rate).min() else { return nil }
        var throttle = Throttle(bytesPerSecond: rate, groups: copies.map(\.group))
        throttle.isPaused = pauses?.isPaused == true && !throttle.isUrgent
        return throttle
    }

    /// Decides after a look whether the copies rest during the next one.
    mutating func paceCopies(for steps: [ReplicaStep], at now: Instant) {
        guard let flow = look?.rules.flow, let rate = throttle(for: steps)?.bytesPerSecond else { return pauses = nil }
        if pauses == nil { pauses = CopyPauses(flow, at: now) } else { pauses?.note(flow, rate: rate, at: now) }
    }

    /// Whether the broker sends or receives a copy whose rate follows its progress, so that looks should be frequent.
    var isPaced: Bool {
        guard isAnswering, let look, look.heading.throttles != nil else { return false }
        let node = look.heading.node
        return unsettled.lazy.filter { look.groups[$0].becomes != nil }.contains { place in
            let group = look.groups[place]
            // A small copy has no throttle, unless the coordinator knows a later size.
            guard group.bytes > MoveTime.smallCopy || pauses != nil else { return false }
            return group.leader == node || group.member(node)?.lag ?? 0 > 0
        }
    }
}
