import Hummingbird
import MusterAPI

/// Streams of records: a line for each record, and a keep-alive sign during pauses.
///
/// Without keep-alive signs, a proxy closes a quiet connection, and a reader does not notice that the agent hangs or
/// that its host is gone. A sign is a space before the next line, which JSON parsers ignore. An empty line would be no
/// valid object.
extension APIRouter {
    func addStreams(to router: Router<ConnectionContext>, within limit: SubscriberLimit) {
        router.get(route(APIPath.events)) { request, _ in
            let (subjects, place) = (try Self.subjects(of: request), try limit.admit(logger: logger))
            return try stream(queries.source.updateRecords(including: subjects), to: request, at: place)
        }
        router.get(route(APIPath.changes)) { request, _ in
            let place = try limit.admit(logger: logger)
            return try stream(queries.source.changeRecords(), to: request, at: place) {
                .change(removed: [], added: [], revision: $0.revision + 1)
            }
        }
    }

    /// What `?include=tags,partitions` asks for. The parameter may be repeated.
    private static func subjects(of request: Request) throws(Problem) -> ClusterUpdate.Subjects {
        var subjects: ClusterUpdate.Subjects = []
        for word in request.uri.queryParameters[values: "include"].flatMap({ $0.split(separator: ",") }) {
            guard let subject = ClusterUpdate.Subjects(word: word) else {
                throw Problem(
                    type: "bad-include", title: "invalid include", status: 400,
                    detail: "events cannot include \"\(word)\"; expected "
                        + ClusterUpdate.Subjects.all.words.joined(separator: " or "))
            }
            subjects.insert(subject)
        }
        return subjects
    }

    /// Writes one line per record until the reader disconnects or the node ends. When the agent stops, the node ends
    /// first.
    ///
    /// - Parameters:
    ///   - records: an active subscription, so that nothing is missed before the first byte is written.
    ///   - request: reports when the reader disconnects, even if there are no records for a long time.
    ///   - place: is kept until the stream ends.
    ///   - last: makes an empty record from the last one. It completes a line that contains only keep-alive signs when
    ///     the node ends. Nil if the last record of a node always announces its end.
    func stream<Record: Encodable & Sendable>(
        _ records: any AsyncSequence<Record, Never> & Sendable, to request: Request, at place: SubscriberLimit.Place,
        endingWith last: (@Sendable (Record) -> Record)? = nil
    ) throws(Problem) -> Response {
        try queries.live()
        let areEvents = request.headers[.accept]?.contains(MediaType.events) ?? false
        var response = Self.lines(
            ResponseBody { writer in
                defer { withExtendedLifetime(place) {} }
                try await request.body.consumeWithCancellationOnInboundClose { _ in
                    try await write(records, asEvents: areEvents, endingWith: last, to: &writer)
                }
                try await writer.finish(nil)
            }, type: areEvents ? MediaType.events : MediaType.lines)
        response.headers[.init(KeepAlive.header)!] = "\(KeepAlive.seconds)"
        return response
    }

    /// An event that the stream handles.
    private enum Turn<Record: Sendable>: Sendable {
        /// Nil: there are no more records.
        case record(Record?)
        case sign
    }

    @concurrent
    private func write<Record: Encodable & Sendable>(
        _ records: some AsyncSequence<Record, Never> & Sendable, asEvents areEvents: Bool,
        endingWith last: (@Sendable (Record) -> Record)?, to writer: inout any ResponseBodyWriter
    ) async throws {
        let line = { (record: Record) throws -> ByteBuffer in
            var buffer = ByteBuffer(string: areEvents ? "data: " : "")
            buffer.writeBytes(try Self.encode(record))
            buffer.writeString(areEvents ? "\n\n" : "\n")
            return buffer
        }
        // Whether a keep-alive sign was written after the last record, and the record that completes its line.
        var (isOpen, ending) = (false, Record?.none)
        // All iterators share one subscription. The next record is requested after the last one is written.
        let next = { @Sendable () async -> Turn<Record> in
            var iterator = records.makeAsyncIterator()
            return .record(await iterator.next(isolation: nil))
        }
        let rest = { @Sendable () async -> Turn<Record> in
            try? await Task.sleep(for: signInterval)
            return .sign
        }
        try await withThrowingTaskGroup(of: Turn<Record>.self) { turns in
            defer { turns.cancelAll() }
            turns.addTask(operation: next)
            turns.addTask(operation: rest)
            // The records end when the node ends, which is before the server stops. A reader that is stopped earlier
            // would miss the last records.
            while let turn = try await turns.next() {
                switch turn {
                case .record(nil):
                    if isOpen, let ending { try await writer.write(line(ending)) }
                    return
                case .record(let record?):
                    try await writer.write(line(record))
                    (isOpen, ending) = (false, last?(record))
                    turns.addTask(operation: next)
                case .sign:
                    try Task.checkCancellation()
                    // No record would ever come, so the connection breaks.
                    try queries.live()
                    try await writer.write(ByteBuffer(string: areEvents ? ":\n\n" : " "))
                    isOpen = !areEvents
                    turns.addTask(operation: rest)
                }
            }
        }
    }
}
