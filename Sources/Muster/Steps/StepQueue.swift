import Cluster
import Placement

/// The newest step of each partition, in order of arrival. A plain value: no lock, no task.
///
/// `Waiter` stands for a consumer that waits for a step: a continuation in ``ReplicaSteps``, a number in the tests.
struct StepQueue<Waiter> {
    /// The result of a call to ``take(_:waiter:)``.
    enum Outcome {
        /// The waiter was kept.
        case wait
        /// The waiter gets this now. Nil: the sequence has ended.
        case resume(ReplicaStep?)
    }

    /// Identifies one wait, so that it can be cancelled.
    typealias Ticket = UInt64

    private var order: ArraySlice<PartitionID> = []
    private var newest: [PartitionID: ReplicaStep] = [:]
    private var waiters: [(ticket: Ticket, waiter: Waiter)] = []
    /// Tickets that were cancelled before their wait began.
    private var cancelled: Set<Ticket> = []
    private var lastTicket: Ticket = 0
    private var isFinished = false

    /// The number of steps that wait.
    var count: Int { order.count }

    /// Queues a step, or returns the waiter that gets it.
    mutating func offer(_ step: ReplicaStep) -> Waiter? {
        guard !isFinished else { return nil }
        guard waiters.isEmpty else { return waiters.removeFirst().waiter }
        if let waiting = newest[step.partition] {
            // The new step keeps the old one's place in the queue, so that a partition whose steps change often does
            // not starve.
            if (step.epoch, step.generation) >= (waiting.epoch, waiting.generation) {
                newest[step.partition] = step
            }
        } else {
            newest[step.partition] = step
            order.append(step.partition)
        }
        return nil
    }

    /// Drops the steps of partitions that need none any more, unless there is a consumer. Most drivers read only
    /// ``DesiredSteps``, and their queue would keep a step for every partition that has ever moved.
    mutating func dropUnread(keeping desired: [ReplicaStep]) {
        guard lastTicket == 0 else { return }
        let partitions = Set(desired.lazy.map(\.partition))
        for partition in order where !partitions.contains(partition) { newest[partition] = nil }
        order.removeAll { !partitions.contains($0) }
    }

    mutating func makeTicket() -> Ticket {
        lastTicket += 1
        return lastTicket
    }

    /// Takes the next step, or keeps the waiter.
    mutating func take(_ ticket: Ticket, waiter: Waiter) -> Outcome {
        if isFinished || cancelled.remove(ticket) != nil { return .resume(nil) }
        if let partition = order.popFirst() { return .resume(newest.removeValue(forKey: partition)) }
        waiters.append((ticket, waiter))
        return .wait
    }

    /// Ends one wait; returns its waiter if it had begun.
    mutating func cancel(_ ticket: Ticket) -> Waiter? {
        guard !isFinished else { return nil }
        if let index = waiters.firstIndex(where: { $0.ticket == ticket }) {
            return waiters.remove(at: index).waiter
        }
        cancelled.insert(ticket)
        return nil
    }

    /// Forgets a cancelled wait, once it is over.
    mutating func forget(_ ticket: Ticket) {
        cancelled.remove(ticket)
    }

    /// Gives up the waiting steps, and returns the waiting consumers.
    mutating func finish() -> [Waiter] {
        isFinished = true
        order = []
        newest = [:]
        defer { waiters = [] }
        return waiters.map { $0.waiter }
    }
}
