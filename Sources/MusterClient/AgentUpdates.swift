public import MusterAPI

/// The state of the cluster and then its changes, as one subscriber receives them from an agent.
///
/// While the agent is away or hangs, the sequence gives one `interrupted` and waits. It continues with a snapshot once the agent has caught
/// up. The same holds if the agent has not started yet. If the agent is cut off from the other members, the sequence moves to another
/// address whose agent is ready. Without one it gives `interrupted`, and then what its agent believes.
///
/// The sequence ends only if its task is cancelled. It throws if waiting cannot help: the user may not use the socket, the agent is too old
/// for what was asked, or the client was shut down.
public struct AgentUpdates: AsyncSequence, Sendable {
    /// A snapshot or a change.
    public typealias Element = ClusterUpdate
    /// Why the sequence cannot continue.
    public typealias Failure = MusterClientError

    let records: ResumingStream<UpdateRecord>

    /// A new subscription.
    public func makeAsyncIterator() -> Iterator {
        Iterator(records: records.makeAsyncIterator())
    }

    /// Reads one subscription.
    public struct Iterator: AsyncIteratorProtocol {
        fileprivate var records: ResumingStream<UpdateRecord>.Iterator
        fileprivate var assembler = UpdateAssembler()

        /// The next element; nil if the task was cancelled.
        public mutating func next() async throws(MusterClientError) -> ClusterUpdate? {
            try await next(isolation: #isolation)
        }

        /// The next element; nil if the task was cancelled.
        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async throws(MusterClientError) -> ClusterUpdate? {
            if let interruption = assembler.takeInterruption() { return interruption }
            while let element = try await records.next(isolation: actor) {
                switch element {
                case .record(let line): if let update = assembler.add(line) { return update }
                case .interruption(let reason):
                    assembler = UpdateAssembler()
                    return .interrupted(reason: reason)
                }
            }
            return nil
        }
    }
}

@available(*, unavailable)
extension AgentUpdates.Iterator: Sendable {}
