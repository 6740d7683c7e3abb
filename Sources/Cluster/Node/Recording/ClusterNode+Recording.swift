package import SWIM

/// Records a node's inputs, so that they can be replayed later; see ``Recorder``.
extension ClusterNode {
    /// Begins to record this node's inputs.
    ///
    /// From now on the effects that are passed to a call must be empty.
    ///
    /// - Parameter memory: how many bytes the recording may take.
    package mutating func startRecording(memory: Int) {
        recorder = Recorder(memory: memory)
        isRecorded = true
    }

    /// The checkpoint that has to be encoded and then passed to ``keep(_:of:)``. Encode it on another thread if it may
    /// be large.
    package mutating func takeUnencodedCheckpoint() -> (checkpoint: Checkpoint, number: Int)? {
        recorder?.takeUnencoded()
    }

    /// Stores an encoded checkpoint.
    package mutating func keep(_ encoded: [UInt8], of number: Int) { recorder?.keep(encoded, of: number) }

    // MARK: - For each call

    mutating func record(_ packet: borrowing RawSpan, from sender: Sender, at now: Instant) {
        makeRoom(at: now)
        recorder?.append(packet, from: sender, at: now)
    }

    mutating func recordTimer(at now: Instant) {
        makeRoom(at: now)
        recorder?.appendTimer(at: now)
    }

    mutating func record(_ input: NodeInput, at now: Instant) {
        makeRoom(at: now)
        recorder?.append(input, at: now)
    }

    /// Completes the last recorded input with a hash of its effects.
    mutating func record(_ effects: borrowing ClusterEffects) {
        guard recorder?.isOpen == true else { return }
        recorder?.append(hash: EffectsHash(effects, nextDeadline: nextDeadline).value)
    }

    private mutating func makeRoom(at now: Instant) {
        // A checkpoint does not have what a tick under way has read.
        guard recorder?.isFull(at: now) == true, coordinator?.ticks.awaited == nil else { return }
        // To find out that a checkpoint is too large would take seconds, and as much memory again.
        let least = replication.state.partitions.rows.count * Recorder.leastPartitionSize
        guard recorder?.makesRoom(for: least, at: now) == true else { return }
        let checkpoint = checkpoint()
        recorder?.begin(checkpoint, at: now)
    }

    /// The recording up to now; nil if nothing is recorded.
    ///
    /// - Parameters:
    ///   - release: which release this is.
    ///   - epoch: the wall-clock time at which the monotonic clock was 0, in nanoseconds since 1970.
    package func recording(release: String, epoch: UInt64, at now: Instant) -> NodeRecording? {
        guard let recorder else { return nil }
        return NodeRecording(
            release: release, member: local, name: membership.localMember.name, epoch: epoch, endedAt: now,
            parts: recorder.parts, oversize: recorder.parts.isEmpty ? recorder.oversize : nil)
    }
}
