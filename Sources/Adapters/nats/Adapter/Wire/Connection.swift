/// A client's connection to a server. It is closed when it is released.
final class Connection {
    /// A request whose answers can be awaited.
    struct Request {
        fileprivate var inbox: String
        /// No answer is awaited after this time, however many bytes keep arriving.
        fileprivate var end: Duration
    }

    /// How long the server may take to greet, to read, to answer, or to go on with a message.
    static let patience = Duration.seconds(5)
    private static let longestRequest = Duration.seconds(30)
    /// Further messages to subscriptions are dropped, until ``takeNotices()`` is called.
    static let mostNotices = 4096
    /// Of a larger message to a subscription only the start is kept.
    private static let largestNotice = 1024

    private(set) var greeting: Greeting
    /// Whether a subscription has had a message, or the server has greeted again, since ``takeNotices()``.
    private(set) var hasNews = false

    let transport: any Transport
    private let host: any Host
    private let inbox: String
    private var reader = FrameReader()
    private var notices: [(subject: String, payload: [UInt8])] = []
    private var lastNumber = 0

    /// Connects and logs in.
    init(_ login: Login, host: any Host) throws(Failure) {
        let deadline = host.now + Self.patience
        self.host = host
        inbox = "_INBOX.\(host.uniqueWord())."
        transport = try host.connect(to: login.host, port: login.port, until: deadline)
        if login.shakesHandsFirst { try transport.encrypt(login.tls, until: deadline) }
        var first: FrameReader.Frame?
        while first == nil {
            guard host.now < deadline, let bytes = try Self.greetingBytes(from: transport, login, until: deadline)
            else {
                throw Failure("the server sent no INFO")
            }
            reader.append(bytes)
            first = try reader.next()
        }
        guard case .info(let info)? = first else { throw FrameReader.violation }
        greeting = try Greeting(info)
        if !login.shakesHandsFirst, login.requiresTLS || greeting.requiresTLS {
            // Bytes from before the handshake must not pass for encrypted ones.
            reader = FrameReader()
            try transport.encrypt(login.tls, until: deadline)
        }
        let client = greeting.client
        try send("CONNECT ", try login.identity(nonce: greeting.nonce, files: host))
        try flush()
        greeting.client = client
        try subscribe(to: inbox + "*")
    }

    /// A server that expects TLS first says nothing, and closes the connection after a while.
    private static func greetingBytes(
        from transport: any Transport, _ login: Login, until deadline: Duration
    ) throws(Failure) -> [UInt8]? {
        guard !login.shakesHandsFirst else { return try transport.receive(until: deadline) }
        if let bytes = try? transport.receive(until: deadline) { return bytes }
        throw Failure("the server sent no INFO; if it has handshake_first, add handshake_first=true")
    }

    /// The server's name.
    var name: String { greeting.name }

    /// Whether the server runs on this host.
    var isLocal: Bool { transport.isLocal }

    // MARK: - Requests

    /// Sends a request, and returns its first answer.
    func ask(_ subject: String, _ body: JSONValue = [:], within patience: Duration = patience) throws(Failure) -> JSON {
        guard let answer = try answer(to: try request(subject, body), within: patience) else {
            throw .timeout("no response to \(subject)")
        }
        return answer
    }

    func request(_ subject: String, _ body: JSONValue = [:]) throws(Failure) -> Request {
        // Names come from servers and agents. White space in one would end the subject.
        guard subject.utf8.allSatisfy({ $0 > 0x20 }) else { throw Failure("a name contains white space") }
        lastNumber += 1
        let request = Request(inbox: "\(inbox)\(lastNumber)", end: host.now + Self.longestRequest)
        try send("PUB \(subject) \(request.inbox) \(body.encoded.count)\r\n", body)
        return request
    }

    /// The next answer to a request; nil if none begins in time.
    func answer(to request: Request, within patience: Duration) throws(Failure) -> JSON? {
        let deadline = min(host.now + patience, request.end)
        while let frame = try frame(until: deadline, atLatest: request.end) {
            guard case .message(request.inbox, let payload) = frame else { continue }
            guard let answer = JSON(payload) else { throw Failure("the server's response is not JSON, or too complex") }
            return answer
        }
        return nil
    }

    /// Sends some requests at once. Returns the first answer to each; nil for one that does not begin in time.
    func ask(each questions: [(subject: String, body: JSONValue)], within patience: Duration) throws(Failure) -> [JSON?]
    {
        var places: [String: Int] = [:]
        for (place, question) in questions.enumerated() {
            places[try request(question.subject, question.body).inbox] = place
        }
        var answers = [JSON?](repeating: nil, count: questions.count)
        let (deadline, end) = (host.now + patience, host.now + Self.longestRequest)
        while !places.isEmpty, let frame = try frame(until: deadline, atLatest: end) {
            guard case .message(let subject, let payload) = frame, let place = places.removeValue(forKey: subject)
            else { continue }
            guard let answer = JSON(payload) else { throw Failure("the server's response is not JSON, or too complex") }
            answers[place] = answer
        }
        return answers
    }

    /// Waits until the server has handled everything that was sent. Throws if it has objected.
    func flush() throws(Failure) {
        let deadline = host.now + Self.patience
        try send("PING")
        while let frame = try frame(until: deadline, atLatest: deadline) {
            if frame == .pong { return }
        }
        throw Failure("the server is not responding")
    }

    // MARK: - Subscriptions

    func subscribe(to subject: String) throws(Failure) {
        lastNumber += 1
        try send("SUB \(subject) \(lastNumber)")
    }

    /// Reads what has arrived meanwhile. A server disconnects a client that never answers `PING`.
    func listen() throws(Failure) {
        let now = host.now
        while try frame(until: now, atLatest: now + .seconds(1), isDraining: true) != nil {}
    }

    /// The messages to subscriptions since the last call, in their order.
    func takeNotices() -> [(subject: String, payload: [UInt8])] {
        defer { (notices, hasNews) = ([], false) }
        return notices
    }

    // MARK: - Operations

    private func send(_ text: String, _ body: JSONValue? = nil) throws(Failure) {
        try transport.send(Array(text.utf8) + (body?.encoded ?? []) + "\r\n".utf8, until: host.now + Self.patience)
    }

    /// The next operation, after it has been handled; nil if there is none in time.
    ///
    /// - Parameters:
    ///   - end: a message that has begun before the deadline may take until then.
    ///   - isDraining: whether bytes that have arrived are still read after the deadline.
    private func frame(
        until deadline: Duration, atLatest end: Duration, isDraining: Bool = false
    ) throws(Failure) -> FrameReader.Frame? {
        while true {
            if let frame = try reader.next() {
                try handle(frame)
                return frame
            }
            let limit = reader.isAmidMessage ? min(host.now + Self.patience, end) : deadline
            guard host.now < (isDraining ? end : limit), let bytes = try transport.receive(until: limit) else {
                return nil
            }
            reader.append(bytes)
        }
    }

    private func handle(_ frame: FrameReader.Frame) throws(Failure) {
        switch frame {
        case .ping: try send("PONG")
        case .error(let reason): throw Failure("server error: \(reason)")
        case .info(let info): (greeting, hasNews) = (try Greeting(info), true)
        case .message(let subject, let payload) where !subject.hasPrefix(inbox):
            hasNews = true
            guard notices.count < Self.mostNotices, subject.utf8.count <= Self.largestNotice else { return }
            notices.append((subject, Array(payload.prefix(Self.largestNotice))))
        case .message, .pong, .other: break
        }
    }
}
