import SWIM

/// Starts brief moves in batches whose size follows how quickly the brokers complete them.
///
/// Such moves copy next to nothing, so no throttle slows them. But brokers that reconfigure many partitions answer writes
/// slowly, and producers catch up only between two batches. Small batches do not help: each costs Kafka seconds.
struct MoveBatches: Codable {
    private enum State: Codable {
        /// So many moves of the batch have started.
        case filling(Int)
        case full(since: Instant)
    }

    /// How long a batch should take: a third of the time after which producers usually give up.
    private static let duration: Nanoseconds = .seconds(10)

    private var state = State.filling(0)
    /// Nil until a batch has been measured.
    private var size: Int?
    /// When the last batch ended. Its stragglers do not count for this one.
    private var beganAt = Instant(nanoseconds: 0)

    var isFull: Bool { if case .full = state { true } else { false } }

    mutating func noteStart(_ scale: Scale, at now: Instant) {
        guard case .filling(let count) = state else { return }
        state = count + 1 < size ?? scale.batchSizes.first ? .filling(count + 1) : .full(since: now)
    }

    /// Ends a full batch once most of it is done, or it has taken far too long.
    ///
    /// - Parameter starts: when each of the brief moves under way has started.
    mutating func note(_ starts: [Instant], _ configuration: ClusterConfiguration, at now: Instant) {
        guard case .full(let since) = state else { return }
        let (first, least) = configuration.scale.batchSizes
        let former = size ?? first
        guard starts.count(where: { $0 >= beganAt }) <= former / 8 || now - since >= 3 * Self.duration else { return }
        let fitting = Int(UInt64(former) * Self.duration / max(now - since, Self.duration / 2))
        size = max(least, min(fitting, max(first, min(configuration.maximumMoves, 10_000))))
        state = .filling(0)
        beganAt = now
    }
}
