import Cluster
import Logging
import SWIM

/// State that has to survive a restart is written by another thread. See ``Durability``.
extension NodeEngine {
    /// Starts to write what is not on disk yet. Never blocks.
    func save(at now: Instant) {
        guard let write = durability.next(at: now) else { return }
        let directory = setup.directory
        setup.disk.run {
            directory.save(write)
        } then: {
            $0.complete($1)
        }
    }

    /// A write has ended. The packets that waited for it are sent, or lost if it failed.
    private func complete(_ failure: StateDirectoryError?) {
        let now = Instant.now()
        let (number, cause) = (durability.writeCount, failure.map { "\($0)" })
        durability.complete(failure: cause, at: now)
        let packets = durability.takeHeld()
        if let failure {
            traffic.record(.sendWithheld, count: UInt64(packets.count))
            if let suppressed = warnings.admit("save", at: now) {
                setup.logger.error(
                    "cannot save the node's state; until it can, this node does not vote for a coordinator",
                    metadata: ["error": "\(failure)", "suppressed": "\(suppressed)"])
            }
        } else {
            for packet in packets {
                packet.bytes.withUnsafeBytes { send($0.bytes, to: packet.endpoint, packet.receiver, at: now) }
            }
        }
        reportDiskFault(at: now)
        if durability.isComplete, node.awaitsSave, !isFinished {
            node.noteSaved(at: now, into: &effects)
            perform(at: now)
        }
        handOverDesired()
        save(at: now)
        while let first = saveWaiters.first, first.write <= number {
            saveWaiters.removeFirst()
            first.answer(self, cause)
        }
        publishing.areStatisticsStale = true
        completeRound()
    }

    /// Tells the node that a write has failed or hangs, unless it knows.
    func reportDiskFault(at now: Instant) {
        guard let fault = durability.fault(at: now), node.canSave, !isFinished else { return }
        node.noteSaveFailed(fault, at: now, into: &effects)
        perform(at: now)
    }

    /// Writes the remaining changes when the node ends. No caller waits for them.
    func saveRest() {
        if let write = durability.takeRest() {
            let directory = setup.directory
            setup.disk.run { directory.save(write) }
        }
    }

    /// Sends the packets of this round, except those that have to wait for the disk.
    func sendDatagrams(at now: Instant) {
        let isComplete = durability.isComplete
        // Iterates by index: a reference to the array would make emptying it later allocate another one.
        for index in effects.network.datagrams.indices {
            let datagram = effects.network.datagrams[index]
            effects.network.withBytes(of: datagram) { bytes in
                if !isComplete, durability.holds(kind: bytes.unsafeLoad(as: UInt8.self)) {
                    hold(bytes, of: datagram)
                } else {
                    send(
                        bytes, to: datagram.endpoint, datagram.receiver, incarnation: datagram.incarnation,
                        isRepeated: datagram.isRepeated, at: now)
                }
            }
        }
    }

    private func hold(_ bytes: borrowing RawSpan, of datagram: Datagram) {
        let packet = Durability.Held(
            endpoint: datagram.endpoint, receiver: datagram.receiver, bytes: bytes.withUnsafeBytes { Array($0) })
        guard !durability.hold(packet) else { return }
        traffic.record(.sendWithheld)
        publishing.areStatisticsStale = true
    }

    /// Writes all changes so far at once. Then calls a function with the reason why that has failed, or with nil.
    func whenSaved(at now: Instant, _ answer: @escaping (NodeEngine, String?) -> Void) {
        // A write that hangs would collect waiters without end.
        if let hang = durability.hang(at: now) { return answer(self, hang) }
        guard let write = durability.hurry() else { return answer(self, nil) }
        saveWaiters.append((write, answer))
        save(at: now)
    }
}
