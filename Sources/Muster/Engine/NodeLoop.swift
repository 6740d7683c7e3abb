import Glibc
import NIOPosix
import SWIM
import Synchronization

/// The thread on which a node's engine runs. It waits for datagrams, for work from other threads and for the engine's
/// next deadline.
///
/// A node has one socket and one deadline, so it needs no general event loop. A general one wakes up for deadlines that
/// have moved, and runs more code each time. In a quiet cluster that would be a third of the node's processor time.
final class NodeLoop: Sendable {
    typealias Work = @Sendable (NodeEngine) -> Void

    /// The most datagrams that are read before other work.
    private static let batch = 16

    private let socket: DatagramSocket
    private let waiter: DatagramWaiter
    /// Work from other threads; nil once the engine has ended.
    private let submitted = Mutex<[Work]?>([])

    init(_ socket: DatagramSocket) throws(NodeError) {
        self.socket = socket
        waiter = try DatagramWaiter(for: socket)
    }

    /// Runs a function on the thread, in the order of the calls. Never blocks.
    ///
    /// - Returns: false if the engine has ended, so that the function will not run.
    func submit(_ work: @escaping Work) -> Bool {
        let count = submitted.withLock { submitted in
            submitted?.append(work)
            return submitted?.count
        }
        // The thread takes all the work at once, so only the first piece has to wake it.
        if count == 1 { waiter.wake() }
        return count != nil
    }

    /// Runs an engine until it has finished.
    ///
    /// - Returns: the error that ended it; nil if it was asked to end.
    func run(_ setup: NodeEngine.Setup) async -> NodeError? {
        let thread = NIOThreadPool(numberOfThreads: 1)
        thread.start()
        let failure = await withCheckedContinuation { continuation in
            thread.submit { _ in
                let engine = NodeEngine(setup)
                self.run(engine)
                continuation.resume(returning: engine.failure)
            }
        }
        try? await thread.shutdownGracefully()
        return failure
    }

    private func run(_ engine: NodeEngine) {
        engine.start()
        let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: DatagramSocket.bufferSize, alignment: 8)
        defer { buffer.deallocate() }
        var delay = DeadlineDelay()
        while !engine.isFinished {
            let waitingSince = Instant.now()
            let areDatagramsWaiting = waiter.wait(until: engine.deadline)
            let work = takeWork()
            for function in work { function(engine) }
            if areDatagramsWaiting { receive(into: buffer, for: engine) }
            let now = Instant.now()
            guard !engine.isFinished, let deadline = engine.deadline,
                delay.isOver(for: deadline, at: now, hadInput: areDatagramsWaiting || !work.isEmpty)
            else { continue }
            engine.metrics.record(loopLag: DeadlineDelay.lag(of: deadline, waitingSince: waitingSince, at: now))
            engine.advance(at: now)
        }
        for function in submitted.withLock({ $0.take() }) ?? [] { function(engine) }
    }

    private func takeWork() -> [Work] {
        submitted.withLock { submitted in
            defer { submitted = [] }
            return submitted ?? []
        }
    }

    /// Passes waiting datagrams to the engine.
    private func receive(into buffer: UnsafeMutableRawBufferPointer, for engine: NodeEngine) {
        defer { engine.completeRound() }
        for _ in 0..<NodeLoop.batch {
            switch socket.receive(into: buffer) {
            case .datagram(let count, let source):
                engine.receive(UnsafeRawBufferPointer(rebasing: buffer[..<count]).bytes, from: source)
            case .nothing:
                return
            case .failure:
                // Such as an ICMP rejection of an earlier datagram. An error that stays must not keep a processor busy.
                engine.noteReceiveError()
                usleep(1000)
                return
            }
        }
    }
}
