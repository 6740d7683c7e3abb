package import Cluster

/// All steps that concern the local broker, as a whole: a new element after each change.
///
/// A newer element replaces one that was not read yet, so a slow reader sees the newest. A step that is missing from it
/// is done or was given up. A step that the broker has done stays until the coordinator knows. The sequence ends with
/// the node.
///
/// For one consumer.
package struct DesiredSteps: AsyncSequence, Sendable {
    /// All steps, in the order of their partitions, one for each.
    package typealias Element = [ReplicaStep]
    /// The sequence never fails.
    package typealias Failure = Never

    private let stream: AsyncStream<[ReplicaStep]>
    private let continuation: AsyncStream<[ReplicaStep]>.Continuation

    package init() {
        (stream, continuation) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    /// Sets the desired steps. Never blocks.
    package func replace(with steps: [ReplicaStep]) { continuation.yield(steps) }

    /// Ends the sequence.
    package func finish() { continuation.finish() }

    /// An iterator. All iterators take from the same sequence.
    package func makeAsyncIterator() -> AsyncStream<[ReplicaStep]>.AsyncIterator {
        stream.makeAsyncIterator()
    }
}
