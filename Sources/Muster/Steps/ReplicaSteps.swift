package import Cluster
import Synchronization

/// The steps that wait for a broker, in order of arrival: at most one per partition, the newest.
///
/// A new step replaces a waiting one for the same partition, unless it is older. So the broker only sees the present
/// wishes of the coordinator, and the memory is bounded by the number of partitions. The sequence ends as soon as the
/// node ends. Steps that still wait then are given up.
///
/// For one consumer. If there are several, each step goes to only one of them. If a task is cancelled, the sequence
/// ends early, but only for that task.
package final class ReplicaSteps: AsyncSequence, Sendable {
    /// One step for the local broker.
    package typealias Element = ReplicaStep
    /// The sequence never fails.
    package typealias Failure = Never

    private let queue = Mutex(StepQueue<CheckedContinuation<ReplicaStep?, Never>>())

    package init() {}

    /// Queues a step. Never blocks.
    package func offer(_ step: ReplicaStep) {
        let waiter = queue.withLock { $0.offer(step) }
        waiter?.resume(returning: step)
    }

    /// Drops the steps that are over, as long as nothing has read the sequence.
    func dropUnread(keeping desired: [ReplicaStep]) { queue.withLock { $0.dropUnread(keeping: desired) } }

    /// Ends the sequence.
    package func finish() {
        for waiter in queue.withLock({ $0.finish() }) { waiter.resume(returning: nil) }
    }

    private func next() async -> ReplicaStep? {
        let ticket = queue.withLock { $0.makeTicket() }
        let step = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                switch queue.withLock({ $0.take(ticket, waiter: continuation) }) {
                case .wait: break
                case .resume(let step): continuation.resume(returning: step)
                }
            }
        } onCancel: {
            let waiter = queue.withLock { $0.cancel(ticket) }
            waiter?.resume(returning: nil)
        }
        if Task.isCancelled { queue.withLock { $0.forget(ticket) } }
        return step
    }

    /// An iterator. All iterators take from the same queue.
    package func makeAsyncIterator() -> Iterator {
        Iterator(steps: self)
    }

    /// Takes steps from the queue.
    package struct Iterator: AsyncIteratorProtocol {
        fileprivate let steps: ReplicaSteps

        /// The next step; nil once the node has ended or the task was cancelled.
        package mutating func next() async -> ReplicaStep? {
            await steps.next()
        }

        /// The next step; nil once the node has ended or the task was cancelled.
        package mutating func next(isolation actor: isolated (any Actor)?) async -> ReplicaStep? {
            await steps.next()
        }
    }
}

@available(*, unavailable)
extension ReplicaSteps.Iterator: Sendable {}
