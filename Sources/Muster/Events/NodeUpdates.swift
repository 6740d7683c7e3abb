public import MusterAPI

/// The state of the cluster and then its changes, as one subscriber receives them from a node in its own process.
///
/// ```swift
/// var routes = RoutingTable()
/// for await update in node.updates(including: .partitions) {
///     routes.apply(update)
/// }
/// ```
///
/// The sequence ends when the node ends, after all that was left to tell. If the task that reads it is cancelled, it
/// ends at once.
///
/// Each value is one subscription, for one task at a time. So call ``MusterNode/updates(including:bufferLimit:)`` once
/// per consumer. The subscription ends when the sequence and its iterators are released.
public struct NodeUpdates: AsyncSequence, Sendable {
    /// A snapshot or a change.
    public typealias Element = ClusterUpdate
    /// The sequence never fails.
    public typealias Failure = Never

    private let subscription: UpdateSubscription

    init(_ subscription: UpdateSubscription) {
        self.subscription = subscription
    }

    /// An iterator over this subscription. A second one continues where the first has stopped.
    public func makeAsyncIterator() -> Iterator {
        Iterator(subscription: subscription)
    }

    /// Takes elements from a subscription.
    public struct Iterator: AsyncIteratorProtocol {
        fileprivate let subscription: UpdateSubscription
        fileprivate var assembler = UpdateAssembler()

        /// The next element; nil once the node has ended or the task was cancelled.
        public mutating func next() async -> ClusterUpdate? {
            await next(isolation: #isolation)
        }

        /// The next element; nil once the node has ended or the task was cancelled.
        public mutating func next(isolation actor: isolated (any Actor)?) async -> ClusterUpdate? {
            if let interruption = assembler.takeInterruption() { return interruption }
            while let line = await subscription.nextLine() {
                if let update = assembler.add(line) { return update }
            }
            return nil
        }
    }
}

@available(*, unavailable)
extension NodeUpdates.Iterator: Sendable {}
