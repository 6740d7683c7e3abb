package import SWIM

/// Replays a recording: the same code gets the same inputs from a checkpoint on, and must have the same effects.
package struct RecordingPlayer: ~Copyable {
    private let inPlace = InPlace()

    /// An input of the node.
    package enum Input: Sendable {
        /// The packet's first byte is its kind.
        case datagram(Sender, [UInt8])
        case timer
        case other(NodeInput)
    }

    /// A replayed input.
    package struct Step: Sendable {
        /// Counted from 1.
        package var number: Int
        package var input: Input
        package var time: Instant
        /// Whether its effects are the recorded ones.
        package var isSame: Bool
    }

    package private(set) var node: ClusterNode
    /// The effects of the last step.
    package private(set) var effects = ClusterEffects()
    private let parts: [NodeRecording.Part]
    private var part: Int
    private var decoder: CheckpointDecoder
    private var senders: [Sender] = []
    private var reports: [ReplicaReport] = []
    private var time: Instant
    private var count = 0

    /// - Parameters:
    ///   - recording: a recording with at least one part.
    ///   - first: the part to begin with. The player continues to the end.
    package init(_ recording: NodeRecording, from first: Int = 0) throws {
        parts = recording.parts
        part = first
        node = try ClusterNode.restored(from: parts[first].encoded)
        decoder = CheckpointDecoder(parts[first].inputs)
        time = parts[first].beganAt
    }

    /// Replays the next input. Returns nil at the end.
    package mutating func next() throws -> Step? {
        effects.removeAll()
        while decoder.remaining == 0 {
            guard part + 1 < parts.count else { return nil }
            part += 1
            decoder = CheckpointDecoder(parts[part].inputs)
            (senders, reports) = ([], [])
            time = parts[part].beganAt
        }
        let tag = Recorder.Tag(rawValue: try decoder.readByte())
        time = Instant(nanoseconds: time.nanoseconds &+ (try decoder.readNumber()))
        let input: Input
        switch tag {
        case .datagram:
            let sender = try readSender()
            let packet: [UInt8] = try decoder.read()
            node.receive(packet.span.bytes, from: sender, at: time, into: &effects)
            input = .datagram(sender, packet)
        case .timer:
            node.advance(to: time, into: &effects)
            input = .timer
        case .other:
            let other: NodeInput = try readPart()
            node.take(other, at: time, into: &effects)
            input = .other(other)
        case .report:
            let changes: ReportChanges = try readPart()
            reports = try changes.applied(to: reports)
            let report = NodeInput.command(.report(reports))
            node.take(report, at: time, into: &effects)
            input = .other(report)
        case nil:
            throw CheckpointError("it has an input of an unknown kind")
        }
        let hash = EffectsHash(effects, nextDeadline: node.nextDeadline).value
        var recorded: UInt32 = 0
        for shift in [0, 8, 16, 24] as [UInt32] { recorded |= UInt32(try decoder.readByte()) << shift }
        count += 1
        return Step(number: count, input: input, time: time, isSame: recorded == UInt32(truncatingIfNeeded: hash))
    }

    private mutating func readSender() throws -> Sender {
        let number = try decoder.readNumber()
        if number == senders.count { senders.append(try readPart()) }
        guard number < senders.count else { throw CheckpointError("a datagram has no sender") }
        return senders[Int(number)]
    }

    /// Reads a value that follows its length in bytes.
    private func readPart<Value: Decodable>() throws -> Value {
        let part = CheckpointDecoder(try decoder.read())
        let value: Value = try part.read()
        guard part.remaining == 0 else { throw CheckpointError("an input has more data than it should") }
        return value
    }
}
