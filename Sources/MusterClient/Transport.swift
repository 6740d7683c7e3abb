import Foundation
import MusterAPI
import NIOCore
import NIOHTTP1
import NIOPosix

/// Sends one request to one agent, and turns every failure into a ``MusterClientError``.
struct Transport: Sendable {
    struct Request {
        var path: String
        var method = HTTPMethod.GET
        var body: Data?
        /// The statuses that are no error.
        var statuses: [UInt] = [200]
        /// How much longer than usual the agent may take.
        var extraTime = TimeAmount.zero
    }

    /// The largest answer that is read, in bytes.
    private static let answerLimit = 256 << 20

    let token: String?
    let timeout: TimeAmount
    /// Nil for plain HTTP. With a failure, every request fails.
    var tls: Result<ClientTLS?, MusterClientError> = .success(nil)
    let connections = OpenConnections()

    /// Returns the status and the whole body.
    func send(_ request: Request, to endpoint: AgentEndpoint) async throws(MusterClientError) -> (UInt, ByteBuffer) {
        let (head, exchange) = try await open(request, at: endpoint)
        do {
            return (head.status.code, try await exchange.body(limit: Self.answerLimit))
        } catch {
            throw MusterClientError(error, at: endpoint)
        }
    }

    /// Returns once the head of a successful answer has arrived.
    func open(
        _ request: Request, at endpoint: AgentEndpoint
    ) async throws(MusterClientError) -> (head: HTTPResponseHead, exchange: HTTPExchange) {
        do {
            let deadline = NIODeadline.now() + timeout
            let exchange = try await HTTPExchange.connect(
                to: endpoint, tls: tls.get(), of: connections, deadline: deadline)
            let answer = try await exchange.send(
                head(of: request, for: endpoint), body: request.body.map { ByteBuffer(bytes: $0) },
                deadline: deadline + request.extraTime, patience: timeout
            )
            let status = answer.status.code
            if request.statuses.contains(status) { return (answer, exchange) }
            throw Self.refusal(status: status, try await exchange.body(limit: Self.answerLimit), at: endpoint)
        } catch {
            throw MusterClientError(error, at: endpoint)
        }
    }

    private func head(of request: Request, for endpoint: AgentEndpoint) -> HTTPRequestHead {
        var headers: HTTPHeaders = [
            "host": endpoint.authority, "user-agent": "muster/\(MusterVersion.current)", "connection": "close",
        ]
        if let token { headers.add(name: "authorization", value: "Bearer \(token)") }
        if let body = request.body {
            headers.add(name: "content-type", value: MediaType.json)
            headers.add(name: "content-length", value: "\(body.count)")
        }
        return HTTPRequestHead(version: .http1_1, method: request.method, uri: request.path, headers: headers)
    }

    /// The error of a reverse proxy. It may have passed the request on before it lost the agent.
    static func proxyFailure(status: UInt, at endpoint: AgentEndpoint) -> MusterClientError {
        status == 504
            ? .timedOut(path: endpoint.name)
            : .disconnected(detail: "the proxy at \(endpoint.name) cannot reach it (status \(status))")
    }

    private static func refusal(status: UInt, _ body: ByteBuffer, at endpoint: AgentEndpoint) -> MusterClientError {
        let problem = try? JSONDecoder().decode(Problem.self, from: Data(body.readableBytesView))
        if [502, 504].contains(status) || status == 503 && problem == nil {
            return proxyFailure(status: status, at: endpoint)
        }
        guard let problem else {
            return .unexpectedAnswer(status: Int(status), detail: "\(String(buffer: body).prefix(200))")
        }
        // An agent without a token answers 404, which callers would take for a missing member.
        let isDenied = ["no-token", "not-served", "foreign-host"].contains(problem.type)
        return isDenied ? .notPermitted(path: endpoint.name) : .refused(problem)
    }
}

extension Transport {
    /// A transport over TCP.
    init(for addresses: [AgentAddress], token: String?, caFile: String?, timeout: Duration) {
        self.init(
            token: token?.trimmingCharacters(in: .whitespacesAndNewlines), timeout: TimeAmount(timeout),
            tls: Result { () throws(MusterClientError) in try ClientTLS.make(for: addresses, caFile: caFile) })
    }
}

extension MusterClientError {
    /// The client's error for an error of a connection.
    init(_ error: any Error, at endpoint: AgentEndpoint) {
        switch error {
        case let error as MusterClientError:
            self = error
        case let error as IOError where [ENOENT, ECONNREFUSED, ENOTDIR].contains(error.errnoCode):
            self = .noAgent(path: endpoint.name)
        case let error as IOError where [EACCES, EPERM].contains(error.errnoCode):
            self = .notPermitted(path: endpoint.name)
        case is NIOConnectionError, SocketAddressError.unixDomainSocketPathTooLong:
            self = .noAgent(path: endpoint.name)
        case HTTPExchange.Failure.timedOut, ChannelError.connectTimeout:
            self = .timedOut(path: endpoint.name)
        case HTTPExchange.Failure.closed:
            self = .disconnected(detail: "it was closed")
        case HTTPExchange.Failure.tooLong(let limit):
            self = .unexpectedAnswer(status: 200, detail: "it exceeds \(limit) bytes")
        default:
            self = .disconnected(detail: "\(error)")
        }
    }
}
