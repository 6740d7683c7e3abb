import Cluster
import Logging
import SWIM

/// State that has to survive a restart is written by another thread. See ``Durability``.
extension NodeEngine {
    /// How long an operator waits until the order is on disk. By then the cluster knows it.
    private static let answerLimit: Nanoseconds = .seconds(2)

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
        durability.complete(failure: failure.map { "\($0)" }, at: now)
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
        answerOperators(at: now, isOver: durability.isComplete || failure != nil)
        publishing.areStatisticsStale = true
        completeRound()
    }

    /// Tells the node that a write has failed or hangs, unless it knows.
    func reportDiskFault(at now: Instant) {
        guard durability.fault(at: now) != nil, node.canSave, !isFinished else { return }
        node.noteSaveFailed(at: now, into: &effects)
    }

    /// Writes the remaining changes when the node ends. No caller waits for them.
    func saveRest() {
        if let write = durability.takeRest() {
            let directory = setup.directory
            setup.disk.run { directory.save(write) }
        }
        answerOperators(at: .now(), isOver: true)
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

    // MARK: - Operators

    /// Calls a function once the operator's last order is on disk, or after a short time in any case.
    func whenKept(_ answer: @escaping () -> Void) {
        guard !isFinished, !durability.isComplete else { return answer() }
        operators.append((Instant.now() + NodeEngine.answerLimit, answer))
        completeRound()
    }

    /// - Parameter isOver: whether to answer all of them now.
    func answerOperators(at now: Instant, isOver: Bool = false) {
        while let first = operators.first, isOver || first.until <= now {
            operators.removeFirst()
            first.answer()
        }
    }
}
