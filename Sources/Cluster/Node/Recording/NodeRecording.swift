import MusterText
package import SWIM

/// The inputs of a node over some time, with everything that is needed to replay them.
package struct NodeRecording: Sendable {
    /// The inputs from one checkpoint to the next.
    package struct Part: Sendable {
        package let beganAt: Instant
        fileprivate var checkpoint: ClusterNode.Checkpoint?
        fileprivate(set) var encoded: [UInt8]
        let inputs: [UInt8]

        init(beganAt: Instant, checkpoint: ClusterNode.Checkpoint?, encoded: [UInt8], inputs: [UInt8]) {
            self.beganAt = beganAt
            self.checkpoint = checkpoint
            self.encoded = encoded
            self.inputs = inputs
        }

        fileprivate mutating func encode() {
            if let checkpoint { encoded = checkpoint.encoded() }
            checkpoint = nil
        }
    }

    /// The release that has recorded it. Another release may behave differently.
    package var release: String
    /// The member that has recorded it.
    package var member: MemberID
    package var name: String
    /// The wall-clock time at which the node's monotonic clock was 0, in nanoseconds since 1970.
    package var epoch: UInt64
    /// When it was taken, by the monotonic clock.
    package var endedAt: Instant
    package private(set) var parts: [Part]
    /// The size of a checkpoint in bytes, if there is no room for one. Then there are no parts.
    package var oversize: Int?

    /// What a file begins with; the release follows.
    private static let heading = "muster-recording 1 "

    /// Converts a time of the node's monotonic clock into nanoseconds since 1970.
    package func time(of instant: Instant) -> UInt64 { epoch &+ instant.nanoseconds }
}

// MARK: - As bytes

extension NodeRecording {
    /// The format of files: a line with the release that can replay it, then the rest. Encoding may take a while.
    package func encoded() -> [UInt8] {
        let encoder = CheckpointEncoder()
        let parts = parts.map { part in
            var part = part
            part.encode()
            return part
        }
        // Writing texts, numbers and bytes never fails.
        try? encoder.write(member)
        try? encoder.write(name)
        try? encoder.write(epoch)
        try? encoder.write(endedAt)
        try? encoder.write(oversize)
        try? encoder.write(parts.count)
        for part in parts {
            try? encoder.write(part.beganAt)
            try? encoder.write(part.encoded)
            try? encoder.write(part.inputs)
        }
        return Array((NodeRecording.heading + release + "\n").utf8) + encoder.bytes
    }

    /// The release that made the result of ``encoded()``.
    package static func release(of bytes: [UInt8]) throws -> String {
        guard bytes.starts(with: heading.utf8), let end = bytes.prefix(100).firstIndex(of: 10),
            let release = String(validating: bytes[heading.utf8.count..<end], as: UTF8.self), release.isPrintable
        else { throw CheckpointError("this is not a recording") }
        return release
    }

    /// Reads the result of ``encoded()``, which may be forged.
    ///
    /// - Parameter release: which release this is. A recording of another release is refused.
    package init(_ bytes: [UInt8], release: String) throws {
        let recorder = try NodeRecording.release(of: bytes)
        guard recorder == release else {
            throw CheckpointError(
                "the recording is from release \(recorder), and this is release \(release), which may behave differently: "
                    + "replay it with release \(recorder)")
        }
        let decoder = CheckpointDecoder(Array(bytes.drop { $0 != 10 }.dropFirst()))
        self.release = recorder
        member = try decoder.read()
        name = try decoder.read()
        epoch = try decoder.read()
        endedAt = try decoder.read()
        oversize = try decoder.read()
        parts = []
        let count: Int = try decoder.read()
        while parts.count < count {
            parts.append(
                Part(
                    beganAt: try decoder.read(), checkpoint: nil, encoded: try decoder.read(),
                    inputs: try decoder.read()))
        }
        guard Member.isValidName(Array(name.utf8)), decoder.remaining == 0 else {
            throw CheckpointError("the recording is damaged")
        }
    }
}
