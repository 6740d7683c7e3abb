import Cluster
import Logging
import Muster
import MusterAPI
import SWIM
import SidecarConfiguration
import Synchronization
import SystemCalls

/// Manages the groups of a broker that does not know Muster, through a small program that answers line by line.
///
/// The contract with the program is in the article <doc:Adapters>. The node decides what the program may change,
/// and the ``PollScheduler`` when it is asked.
struct AdapterDriver: BrokerDriver {
    var endsWithNode: Bool { false }

    let exchange: BrokerExchange
    let looks: BrokerCommand
    let changes: BrokerCommand
    let interval: Duration
    let expireAfter: Duration
    /// The expected name of the broker; nil if `node.broker` is not set.
    let brokerName: String?
    let file: AdapterMemoryFile
    let logger: Logger

    private var settings: PollScheduler.Settings {
        PollScheduler.Settings(
            interval: interval.inNanoseconds, pollTimeout: looks.timeout.inNanoseconds,
            changeTimeout: changes.timeout.inNanoseconds, expireAfter: expireAfter.inNanoseconds)
    }

    func run(_ context: BrokerContext) async throws {
        exchange.attach(context)
        defer { exchange.end() }
        let memory = readMemory()
        _ = await context.adapterInput(.attach(memory.restored, changeTimeout: settings.changeTimeout))
        let (events, inbox) = AsyncStream.makeStream(of: AdapterLoop.Event.self)
        let session = AdapterSession(
            node: context.adapterInput, expectedName: brokerName, looks: looks, changes: changes,
            memory: AdapterMemoryKeeper(file: file, saved: memory), willThrottle: { inbox.yield(.willThrottle) },
            onBrokerStop: { inbox.yield(.brokerStopped) })
        exchange.freshLooks.open { inbox.yield(.question) }
        defer { exchange.freshLooks.close() }
        exchange.restartAdapter.withLock { $0 = { inbox.yield(.reloaded($0)) } }
        defer { exchange.restartAdapter.withLock { $0 = nil } }
        exchange.checkAdapter.withLock { $0 = { await session.check() } }
        defer { exchange.checkAdapter.withLock { $0 = nil } }
        // The loop outlives the cancellation of this task, because it still has to remove throttles.
        let polling = Task {
            var loop = AdapterLoop(
                settings, session: session, exchange: exchange, inbox: inbox, logger: logger)
            return await loop.run(events)
        }
        for await steps in context.desired {
            exchange.desire(steps)
            inbox.yield(.stepsChanged(steps))
        }
        inbox.yield(.stop)
        if let failure = await polling.value {
            logger.warning(
                "a replication throttle may remain in the broker; 'muster inspect' shows how to remove it",
                metadata: ["error": "\(failure)"])
        }
    }

    private func readMemory() -> AdapterMemory {
        do {
            return try file.read() ?? AdapterMemory()
        } catch {
            logger.error(
                "the adapter's saved state cannot be read; steps from earlier coordinators will not be fenced",
                metadata: ["file": "\(file.path)", "error": "\(error)"])
            return AdapterMemory()
        }
    }
}

extension Duration {
    fileprivate var inNanoseconds: Nanoseconds { Nanoseconds(clamping: attoseconds / 1_000_000_000) }
}
