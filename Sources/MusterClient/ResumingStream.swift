package import MusterAPI

/// A stream of records that subscribes again whenever the agent has stopped or the connection has broken. Each
/// subscription begins with a snapshot, so nothing is missed.
///
/// If its agent reports that it is stale, the stream moves to another one that is ready. And a subscriber that has
/// known the cluster gets nothing from an agent that does not know it yet.
package struct ResumingStream<Record: StreamRecord>: AsyncSequence, Sendable {
    package typealias Failure = MusterClientError

    /// A record, or the beginning of a time without the agent.
    package enum Element: Sendable {
        case record(Record)
        case interruption(reason: String)
    }

    /// The time between two attempts.
    private static var pause: Duration { .milliseconds(250) }
    /// The same if the agent is there, but cannot serve another subscriber.
    private static var refusalPause: Duration { .seconds(2) }

    private let records: RecordStream<Record>

    package init(_ records: RecordStream<Record>) {
        self.records = records
    }

    package func makeAsyncIterator() -> Iterator {
        Iterator(records)
    }

    /// Reads one subscription after the other.
    package struct Iterator: AsyncIteratorProtocol {
        private let records: RecordStream<Record>
        /// Nil between two subscriptions.
        private var current: RecordStream<Record>.Iterator?
        /// Why the last snapshot of this subscription was stale; nil if it was current.
        private var staleness: String?
        /// Whether the subscriber has had a snapshot that was current.
        private var knowsCluster = false
        /// Whether the subscriber knows that the agent is away.
        private var isInterrupted = false
        private var wasDenied = false
        private var pause = ResumingStream.pause

        fileprivate init(_ records: RecordStream<Record>) {
            self.records = records
            current = records.makeAsyncIterator()
        }

        package mutating func next() async throws(MusterClientError) -> Element? {
            try await next(isolation: #isolation)
        }

        /// The next element; nil only if the task was cancelled.
        package mutating func next(
            isolation actor: isolated (any Actor)?
        ) async throws(MusterClientError) -> Element? {
            while !Task.isCancelled {
                if current == nil {
                    guard (try? await Task.sleep(for: pause)) != nil else { break }
                    (current, staleness, pause) = (records.makeAsyncIterator(), nil, ResumingStream.pause)
                }
                let reason: String
                do throws(MusterClientError) {
                    switch try await nextOfSubscription(isolation: actor) {
                    case .record(let record): return .record(record)
                    case .interruption(let why): reason = why
                    }
                } catch {
                    guard !Task.isCancelled else { break }
                    guard isWorthWaiting(after: error) else { throw error }
                    if case .refused = error { pause = ResumingStream.refusalPause }
                    reason = error.description
                }
                current = nil
                guard !isInterrupted else { continue }
                isInterrupted = true
                return .interruption(reason: reason)
            }
            return nil
        }

        /// The next record for the subscriber, or why this subscription is over.
        private mutating func nextOfSubscription(
            isolation actor: isolated (any Actor)?
        ) async throws(MusterClientError) -> Element {
            while let item = try await current?.nextItem(isolation: actor) {
                wasDenied = false
                switch item {
                case .end:
                    return .interruption(reason: "the agent has stopped")
                case .keepAlive:
                    if let reason = await reasonToMove() { return .interruption(reason: reason) }
                case .record(let record):
                    if record.isSnapshot {
                        staleness = record.stale
                        if let reason = await reasonToMove() { return .interruption(reason: reason) }
                    }
                    guard staleness == nil || !isInterrupted || !knowsCluster else { continue }
                    isInterrupted = false
                    if staleness == nil { knowsCluster = true }
                    return .record(record)
                }
            }
            return .interruption(reason: "the agent has stopped")
        }

        /// Why the agent is stale, if another one is ready to take over.
        private func reasonToMove() async -> String? {
            guard let staleness, let endpoint = current?.endpoint else { return nil }
            return await records.client.moveToReadyAgent(from: endpoint) ? staleness : nil
        }

        private mutating func isWorthWaiting(after error: MusterClientError) -> Bool {
            guard !records.client.isShutDown else { return false }
            guard case .notPermitted = error else {
                wasDenied = false
                return error.isTemporary
            }
            // An agent that starts sets the permissions of its socket a moment after it has made it.
            defer { wasDenied = true }
            return isInterrupted && !wasDenied
        }
    }
}
