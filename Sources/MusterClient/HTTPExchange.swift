import Foundation
import NIOCore
import NIOHTTP1
import NIOPosix

/// One request to the agent, and the answer. The connection is used for nothing else, and ends with this object.
///
/// The socket is read only when the caller asks for more. So a slow reader delays the agent's stream, and does not fill this process's
/// memory.
final class HTTPExchange: Sendable {
    /// Why an answer ends early.
    enum Failure: Error {
        /// The deadline has passed.
        case timedOut
        /// The agent or the client has closed the connection.
        case closed
        /// The body exceeds the limit.
        case tooLong(limit: Int)
    }

    let endpoint: AgentEndpoint
    private let channel: any Channel
    private let handler: NIOLoopBound<HTTPExchangeHandler>

    private init(_ channel: any Channel, to endpoint: AgentEndpoint, tls: ClientTLS?) throws {
        if case .tcp(let address) = endpoint { try tls?.secure(channel, address) }
        let handler = HTTPExchangeHandler(eventLoop: channel.eventLoop)
        try channel.pipeline.syncOperations.addHTTPClientHandlers()
        try channel.pipeline.syncOperations.addHandler(handler)
        self.endpoint = endpoint
        self.channel = channel
        self.handler = NIOLoopBound(handler, eventLoop: channel.eventLoop)
    }

    deinit {
        channel.close(promise: nil)
    }

    /// Connects.
    ///
    /// - Parameters:
    ///   - connections: the client's connections, which can be closed together.
    ///   - deadline: until when to wait for another host, or to retry while the agent's queue of connections is full.
    static func connect(
        to endpoint: AgentEndpoint, tls: ClientTLS?, of connections: OpenConnections, deadline: NIODeadline
    ) async throws -> HTTPExchange {
        while true {
            try Task.checkCancellation()
            do {
                let exchange = try await connectOnce(to: endpoint, tls: tls, deadline: deadline)
                guard connections.add(exchange.channel) else { throw Failure.closed }
                return exchange
            } catch let error as IOError where error.errnoCode == EAGAIN {
                guard .now() < deadline else { throw Failure.timedOut }
                try await Task.sleep(for: .milliseconds(10))
            }
        }
    }

    private static func connectOnce(to endpoint: AgentEndpoint, tls: ClientTLS?, deadline: NIODeadline) async throws
        -> HTTPExchange
    {
        let bootstrap = ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .channelOption(.autoRead, value: false)
            // Large enough to read most answers at once.
            .channelOption(
                .recvAllocator,
                value: AdaptiveRecvByteBufferAllocator(minimum: 1 << 10, initial: 1 << 15, maximum: 1 << 20))
        let initializer = { @Sendable (channel: any Channel) in
            channel.eventLoop.makeCompletedFuture { try HTTPExchange(channel, to: endpoint, tls: tls) }
        }
        switch endpoint {
        case .socket(let path):
            return try await bootstrap.connect(unixDomainSocketPath: path, channelInitializer: initializer)
        case .tcp(let address):
            return try await bootstrap.connectTimeout(deadline - .now())
                .connect(host: address.host, port: Int(address.port), channelInitializer: initializer)
        }
    }

    /// Sends the request and returns the answer's head.
    ///
    /// - Parameters:
    ///   - deadline: the latest time for the answer's head.
    ///   - patience: the longest pause within the rest of the answer, unless ``removeDeadline()`` is called.
    func send(
        _ head: HTTPRequestHead, body: ByteBuffer?, deadline: NIODeadline, patience: TimeAmount
    ) async throws -> HTTPResponseHead {
        // A cancelled task must not send the request: the agent would carry it out, and the caller would not know.
        try Task.checkCancellation()
        let first = try await waiting { handler in
            handler.send(head, body: body, deadline: deadline, patience: patience)
            return handler.next()
        }
        guard case .head(let head) = first else { throw Failure.closed }
        return head
    }

    /// Removes all time limits for the rest of the answer.
    func removeDeadline() {
        channel.eventLoop.execute { [handler] in handler.value.removeDeadline() }
    }

    /// The next piece of a stream; nil at its end.
    func nextPiece(within limit: TimeAmount?) async throws -> ByteBuffer? {
        guard case .body(let piece) = try await waiting(for: { $0.next(within: limit) }) else { return nil }
        return piece
    }

    /// The rest of the answer's body.
    func body(limit: Int) async throws -> ByteBuffer {
        try await waiting { $0.body(limit: limit) }
    }

    /// Waits for a promise of the connection's handler. Cancellation closes the connection.
    private func waiting<Result: Sendable>(
        for promise: @escaping @Sendable (HTTPExchangeHandler) -> EventLoopFuture<Result>
    ) async throws -> Result {
        try await withTaskCancellationHandler {
            try await channel.eventLoop.flatSubmit { [handler] in promise(handler.value) }.get()
        } onCancel: {
            channel.close(promise: nil)
        }
    }
}
