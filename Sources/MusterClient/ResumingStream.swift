/// A stream of records that subscribes again whenever the agent has stopped or the connection has broken. Each
/// subscription begins with a snapshot, so nothing is missed.
package struct ResumingStream<Record: Decodable & Sendable>: AsyncSequence, Sendable {
    package typealias Failure = MusterClientError

    /// A record, or the beginning of a time without the agent.
    package enum Element: Sendable {
        case record(Record)
        case interruption(reason: String)
    }

    /// The time between two attempts.
    private static var pause: Duration { .milliseconds(250) }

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
        /// Whether the subscriber knows that the agent is away.
        private var isInterrupted = false
        private var wasDenied = false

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
                    guard (try? await Task.sleep(for: ResumingStream.pause)) != nil else { break }
                    current = records.makeAsyncIterator()
                }
                var reason = "the agent has stopped"
                do throws(MusterClientError) {
                    if let record = try await current?.next(isolation: actor) {
                        (isInterrupted, wasDenied) = (false, false)
                        return .record(record)
                    }
                } catch {
                    guard !Task.isCancelled else { break }
                    guard isWorthWaiting(after: error) else { throw error }
                    reason = error.description
                }
                current = nil
                guard !isInterrupted else { continue }
                isInterrupted = true
                return .interruption(reason: reason)
            }
            return nil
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
