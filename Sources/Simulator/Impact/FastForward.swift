import BasicContainers
import Cluster

/// Keeps the cost of a rehearsal independent of its bytes.
///
/// Hours of copying are hours of probes and polls that decide nothing. So once only copies are left, their speed doubles
/// with each window in which they keep a link busy. The agents still plan and carry out every move. The time that the
/// bytes of each window would have taken is added to the figures of the faults, but not to the virtual clock.
struct FastForward {
    /// In nanoseconds. Several round trips of a move, so that copies that would overlap fall into the same window.
    fileprivate static let window: UInt64 = 10_000_000_000
    /// So many busy windows run at the real speed, which keeps short repairs exact.
    fileprivate static let exactWindows = 9
    fileprivate static let highestSpeedup: UInt64 = 1 << 16
    /// The bytes per second that agents leave to applications on a fast link.
    fileprivate static let margin = 5e6

    fileprivate var busyWindows = 0
    /// The nanoseconds that were added for the present window so far.
    fileprivate var added: UInt64 = 0
}

extension Engine {
    /// The virtual time, plus the time that fast-forwarding has saved.
    var rehearsedTime: UInt64 { now + (impacts?.skipped ?? 0) }

    /// Call at every recurring check, before the groups are examined.
    mutating func fastForwardCopies() {
        guard scenario.endsSettled, impacts != nil else { return }
        if brokers.speedup > 1 { addSkippedTime() }
        guard now.isMultiple(of: FastForward.window) else { return }
        let isBusy = copyingTime >= FastForward.window / 2 * brokers.speedup
        for node in hosts.indices { brokers.processes[node].window = (0, 0) }
        fastForward.added = 0
        guard isBusy else { return }
        fastForward.busyWindows += 1
        guard fastForward.busyWindows >= FastForward.exactWindows, brokers.speedup < FastForward.highestSpeedup else {
            return
        }
        if areOnlyCopiesLeft() { doubleSpeed() }
    }

    private mutating func addSkippedTime() {
        let time = max(fastForward.added, copyingTime)
        let left = scenario.until - min(scenario.until, rehearsedTime)
        let skipped = min(time - fastForward.added, left)
        fastForward.added = time
        if skipped == left { settling.endedAt = now }
        // An election does not wait for a copy.
        impacts?.skip(skipped) { [groups = brokers.groups, now] in groups[$0].electedAt + Engine.checkInterval < now }
    }

    /// The nanoseconds that the bytes of this window take at the real speed, by the tightest limit.
    private var copyingTime: UInt64 {
        func usable(_ bandwidth: UInt64) -> Double {
            let rate = Double(max(1, bandwidth))
            return rate * rate / (rate + min(rate, FastForward.margin))
        }
        var seconds = 0.0
        var total = 0.0
        var racks: [String: (sent: Double, received: Double)] = [:]
        for (node, process) in brokers.processes.enumerated() {
            seconds = max(
                seconds, max(process.window.sent, process.window.received) / usable(brokers.bandwidth(of: node)))
            total += process.window.sent
            guard let rack = brokers.racks[node] else { continue }
            racks[rack, default: (0, 0)].sent += process.window.sent
            racks[rack, default: (0, 0)].received += process.window.received
        }
        let limits = scenario.configuration
        let link = usable(scenario.brokers.bandwidth)
        for case let rack? in brokers.racks {
            let bytes = racks[rack, default: (0, 0)]
            seconds = max(seconds, bytes.sent / link / Double(limits.maximumRackMovesOut))
            seconds = max(seconds, bytes.received / link / Double(limits.maximumRackMovesIn))
        }
        seconds = max(seconds, total / link / Double(limits.maximumMoves))
        if limits.maximumBytesPerSecond > 0 { seconds = max(seconds, total / Double(limits.maximumBytesPerSecond)) }
        return UInt64(min(seconds * 1e9, 1e19))
    }

    /// Whether nothing depends on the virtual clock any more: no line, expectation, traffic or delay of the coordinator.
    private mutating func areOnlyCopiesLeft() -> Bool {
        guard now > max(settling.lastActionAt, scenario.warmup), waiting.isEmpty else { return false }
        guard !isExpectationAwaited, scenario.measuredMetrics.allSatisfy(\.isImpact) else { return false }
        guard brokers.flows.isEmpty, scenario.brokers.spare == nil else { return false }
        let isAnyDown = hosts.indices.contains { hosts[$0].brokerCrashedAt != nil }
        if isAnyDown, now - settling.lastActionAt < scenario.configuration.recoverAfter { return false }
        guard let coordinator = actingCoordinator else { return true }
        return !view(of: coordinator).awaitsDelay
    }

    private mutating func doubleSpeed() {
        settleBrokers()
        brokers.speedup *= 2
        let limit = scenario.configuration.maximumBytesPerSecond
        guard limit > 0 else { return }
        // The coordinator staggers the moves by this limit.
        for node in hosts.indices where hosts[node].isUp {
            var configuration = configuration(of: node)
            configuration.maximumBytesPerSecond = min(limit, 1 << 40) * brokers.speedup
            nodes[node].reconfigure(configuration, at: hosts[node].clock(at: now), into: &effects)
            drain(node)
        }
    }
}
