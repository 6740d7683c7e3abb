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
/// order. If the connection breaks, or if the agent has been silent for 15 seconds, it throws.
public struct RecordStream<Record: Decodable & Sendable>: AsyncSequence, Sendable {
    /// One record of the stream.
    public typealias Element = Record
    /// Why the stream broke.
    public typealias Failure = MusterClientError

    let client: MusterClient
    let path: String

    /// A new subscription.
    public func makeAsyncIterator() -> Iterator {
        Iterator(self)
    }

    /// Reads one subscription.
    public struct Iterator: AsyncIteratorProtocol {
        private let client: MusterClient
        private var answer: (exchange: HTTPExchange, longestSilence: TimeAmount?)?
        private let path: String
        private var lines = LineBuffer(limit: MusterClient.lineLimit)

        init(_ stream: RecordStream) {
            (client, path) = (stream.client, stream.path)
        }

        /// The next record; nil once the agent has stopped.
        public mutating func next() async throws(MusterClientError) -> Record? {
            try await next(isolation: #isolation)
        }

        /// The next record; nil once the agent has stopped.
        public mutating func next(
            isolation actor: isolated (any Actor)?
        ) async throws(MusterClientError) -> Record? {
            while true {
                switch try await nextItem(isolation: actor) {
                case .record(let record): return record
                case .keepAlive: continue
                case .end: return nil
                }
            }
        }

        /// What the agent sends.
        enum Item {
            case record(Record)
            case keepAlive
            case end
        }

        /// The agent that sends the stream; nil before the first element.
        var endpoint: AgentEndpoint? { answer?.exchange.endpoint }

        mutating func nextItem(isolation actor: isolated (any Actor)?) async throws(MusterClientError) -> Item {
            let (exchange, longestSilence) = if let answer { answer } else { try await subscribe() }
            answer = (exchange, longestSilence)
            while true {
                if let line = lines.next() { return .record(try decode(Data(line))) }
                let chunk: ByteBuffer?
                do {
                    chunk = try await exchange.nextPiece(within: longestSilence)
                } catch {
                    throw MusterClientError(error, at: exchange.endpoint)
                }
                guard let bytes = chunk?.readableBytesView else { return .end }
                guard lines.append(bytes) else {
                    throw .unexpectedAnswer(status: 200, detail: "a line of more than \(MusterClient.lineLimit) bytes")
                }
                if bytes.allSatisfy({ $0 == UInt8(ascii: " ") }) { return .keepAlive }
            }
        }

        private func decode(_ line: Data) throws(MusterClientError) -> Record {
            do {
                return try JSONDecoder().decode(Record.self, from: line)
            } catch {
                throw .unexpectedAnswer(status: 200, detail: "\(error)")
            }
        }

        private func subscribe() async throws(MusterClientError) -> (
            exchange: HTTPExchange, longestSilence: TimeAmount?
        ) {
            let (head, exchange) = try await client.subscribe(to: path)
            exchange.removeDeadline()
            return (exchange, exchange.endpoint.longestSilence(of: head))
        }
    }
}
