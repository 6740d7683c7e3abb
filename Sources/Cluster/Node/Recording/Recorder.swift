import SWIM

/// The last inputs of a node, each with a hash of its effects, in a fixed amount of memory.
///
/// The recording consists of segments. Each begins with a checkpoint of the node, so that the others can still be
/// replayed after the oldest is dropped. A segment is full when it has taken its share of the memory.
package struct Recorder: Sendable {
    /// The most segments that are kept.
    private static let segmentCount = 4
    /// A checkpoint may take at most a segment's size divided by this, so that enough room is left for inputs.
    private static let largestShare = 2
    /// How long recording pauses after a checkpoint or an input that was too large.
    private static let pause: Nanoseconds = .seconds(600)

    /// The fewest bytes of a partition in a checkpoint, and of a group in a look.
    static let (leastPartitionSize, leastGroupSize) = (100, 20)

    /// The byte before each input.
    enum Tag: UInt8 {
        case datagram = 0
        case timer = 1
        case other = 2
        /// A report of the broker: only the changes since the last report.
        case report = 3
    }

    private struct Segment: Sendable {
        var checkpoint: ClusterNode.Checkpoint?
        var encoded: [UInt8] = []
        var number: Int
        var inputs: [UInt8]
        var senders: [Sender: Int] = [:]
        var reports: [ReplicaReport] = []
        var lastTime: Instant
        let beganAt: Instant
    }

    private let segmentSize: Int
    private var segments: [Segment] = []
    private var lastNumber = 0
    /// The size in bytes of a checkpoint or an input that was too large; nil if everything has had room.
    private(set) var oversize: Int?
    /// When recording begins again after a pause. Earlier segments are kept until then.
    private var resumesAt: Instant?
    /// Whether a checkpoint waits for ``keep(_:of:)``.
    private(set) var hasUnencoded = false

    /// - Parameter memory: how many bytes the recording may take.
    init(memory: Int) {
        segmentSize = max(4_096, memory / Recorder.segmentCount)
    }

    /// Whether inputs are recorded now.
    var isOpen: Bool { resumesAt == nil && !segments.isEmpty }

    /// Whether the next input needs a new segment.
    func isFull(at now: Instant) -> Bool {
        if let resumesAt { return now >= resumesAt }
        return segments.last.map { $0.encoded.count + $0.inputs.count >= segmentSize } ?? true
    }

    // MARK: - Segments

    /// Whether a checkpoint of at least this size may fit. If not, recording pauses.
    mutating func makesRoom(for size: Int, at now: Instant) -> Bool {
        guard size > segmentSize / Recorder.largestShare else { return true }
        (oversize, resumesAt) = (size, now + Recorder.pause)
        return false
    }

    mutating func begin(_ checkpoint: ClusterNode.Checkpoint, at now: Instant) {
        var buffer: [UInt8] = []
        // A recording must not have gaps.
        if resumesAt != nil { segments = [] }
        (resumesAt, oversize) = (nil, nil)
        if segments.count == Recorder.segmentCount { buffer = segments.removeFirst().inputs }
        buffer.removeAll(keepingCapacity: buffer.capacity <= 2 * segmentSize)
        // The last input may be a little longer than the room that is left.
        buffer.reserveCapacity(segmentSize + 2_048)
        lastNumber += 1
        segments.append(
            Segment(checkpoint: checkpoint, number: lastNumber, inputs: buffer, lastTime: now, beganAt: now))
        hasUnencoded = true
    }

    /// The checkpoint that has to be encoded; returned only once. Until it is encoded, it shares its memory with the
    /// node.
    mutating func takeUnencoded() -> (checkpoint: ClusterNode.Checkpoint, number: Int)? {
        guard hasUnencoded else { return nil }
        hasUnencoded = false
        return segments.last.flatMap { segment in segment.checkpoint.map { ($0, segment.number) } }
    }

    /// Stores an encoded checkpoint.
    mutating func keep(_ encoded: [UInt8], of number: Int) {
        guard encoded.count <= segmentSize / Recorder.largestShare else {
            return giveUp(encoded.count, from: number)
        }
        guard let index = segments.firstIndex(where: { $0.number == number }) else { return }
        segments[index].encoded = encoded
        segments[index].checkpoint = nil
    }

    /// A checkpoint or an input does not fit its segment, which is of no use without it. Earlier segments stay.
    private mutating func giveUp(_ size: Int, from number: Int) {
        guard let last = segments.last, last.number >= number else { return }
        oversize = size
        resumesAt = last.lastTime + Recorder.pause
        segments.removeAll { $0.number >= number }
    }

    /// All segments.
    var parts: [NodeRecording.Part] {
        segments.map {
            NodeRecording.Part(beganAt: $0.beganAt, checkpoint: $0.checkpoint, encoded: $0.encoded, inputs: $0.inputs)
        }
    }

    // MARK: - Inputs

    mutating func append(_ packet: borrowing RawSpan, from sender: Sender, at now: Instant) {
        guard let last = begin(.datagram, at: now) else { return }
        if let number = segments[last].senders[sender] {
            segments[last].inputs.append(number: UInt64(number))
        } else {
            let number = segments[last].senders.count
            segments[last].senders[sender] = number
            segments[last].inputs.append(number: UInt64(number))
            append(encoding: sender, to: last)
        }
        segments[last].inputs.append(number: UInt64(packet.byteCount))
        packet.withUnsafeBytes { segments[last].inputs.append(contentsOf: $0) }
    }

    mutating func appendTimer(at now: Instant) { _ = begin(.timer, at: now) }

    mutating func append(_ input: NodeInput, at now: Instant) {
        if case .command(.report(let reports)) = input {
            guard let last = begin(.report, at: now) else { return }
            let changes = ReportChanges(from: segments[last].reports, to: reports)
            segments[last].reports = reports
            append(encoding: changes, to: last)
        } else if let last = begin(.other, at: now) {
            if case .adapter(.changes(let changes, _, _)) = input {
                let least = changes.groups.changed.count * Recorder.leastGroupSize
                guard least <= segmentSize else { return giveUp(least, from: segments[last].number) }
            }
            append(encoding: input, to: last)
        }
    }

    /// Completes an input with a hash of its effects.
    mutating func append(hash: UInt64) {
        guard isOpen, let last = segments.indices.last else { return }
        for shift in [0, 8, 16, 24] as [UInt64] {
            segments[last].inputs.append(UInt8(truncatingIfNeeded: hash >> shift))
        }
    }

    private mutating func begin(_ tag: Tag, at now: Instant) -> Int? {
        guard isOpen, let last = segments.indices.last else { return nil }
        segments[last].inputs.append(tag.rawValue)
        // The clock is monotonic. If it ever went back, the difference would wrap around, here and in a replay.
        segments[last].inputs.append(number: now.nanoseconds &- segments[last].lastTime.nanoseconds)
        segments[last].lastTime = now
        return last
    }

    private mutating func append(encoding value: some Encodable, to segment: Int) {
        let encoder = CheckpointEncoder()
        try? encoder.write(value)
        guard encoder.bytes.count <= segmentSize else {
            return giveUp(encoder.bytes.count, from: segments[segment].number)
        }
        segments[segment].inputs.append(number: UInt64(encoder.bytes.count))
        segments[segment].inputs += encoder.bytes
    }
}
