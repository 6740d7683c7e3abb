import Foundation
public import MusterAPI
import NIOCore

/// Membership events from an agent.
public typealias EventRecords = RecordStream<EventRecord>

/// Batched changes of the membership from an agent.
public typealias ChangeRecords = RecordStream<ChangeRecord>

/// A stream of records from an agent: a snapshot, then changes with a rising revision.
///
/// A reader that is too slow gets a new snapshot in place of the changes that it has missed. The sequence ends when the agent stops in good
/// order. If the connection breaks, it throws.
public struct RecordStream<Record: Decodable & Sendable>: AsyncSequence, Sendable {
    /// One record of the stream.
    public typealias Element = Record
    /// Why the stream broke.
    public typealias Failure = MusterClientError

    let client: MusterClient
    let path: String
    /// Why a record is not what was asked for; nil if it is.
    var objection: @Sendable (Record) -> Problem? = { _ in nil }

    /// A new subscription.
    public func makeAsyncIterator() -> Iterator {
        Iterator(self)
    }

    /// Reads one subscription.
    public struct Iterator: AsyncIteratorProtocol {
        private let client: MusterClient
        private var answer: HTTPExchange?
        private let path: String
        private let objection: @Sendable (Record) -> Problem?
        private var lines = LineBuffer(limit: MusterClient.lineLimit)

        init(_ stream: RecordStream) {
            (client, path, objection) = (stream.client, stream.path, stream.objection)
        }

        /// The next record; nil once the agent has stopped.
        public mutating func next() async throws(MusterClientError) -> Record? {
            try await next(isolation: #isolation)
        }

        /// The next record; nil once the agent has stopped.
        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async throws(MusterClientError) -> Record? {
            let exchange = if let answer { answer } else { try await subscribe() }
            answer = exchange
            while true {
                if let line = lines.next() {
                    let record: Record
                    do {
                        record = try JSONDecoder().decode(Record.self, from: Data(line))
                    } catch {
                        throw .unexpectedAnswer(status: 200, detail: "\(error)")
                    }
                    if let problem = objection(record) { throw .refused(problem) }
                    return record
                }
                let chunk: ByteBuffer?
                do {
                    chunk = try await exchange.nextPiece()
                } catch {
                    throw MusterClientError(error, at: exchange.endpoint)
                }
                guard let chunk else { return nil }
                guard lines.append(chunk.readableBytesView) else {
                    throw .unexpectedAnswer(status: 200, detail: "a line of more than \(MusterClient.lineLimit) bytes")
                }
            }
        }

        private func subscribe() async throws(MusterClientError) -> HTTPExchange {
            let answer = try await client.subscribe(to: path)
            answer.removeDeadline()
            return answer
        }
    }
}
