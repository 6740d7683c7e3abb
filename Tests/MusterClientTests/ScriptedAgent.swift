import Foundation
import MusterClient
import NIOCore
import NIOPosix
import Synchronization

/// Listens on a Unix socket, and sends the same answer to every request.
struct ScriptedAgent {
    /// Calls a function with a client of an agent that sends this text and then nothing more.
    ///
    /// - Parameter ends: whether the agent then closes the connection.
    static func saying(
        _ words: String, ends: Bool = false, timeout: Duration = .milliseconds(200),
        _ body: (MusterClient) async throws -> Void
    ) async throws {
        try await saying(inTurn: [words], ends: ends, timeout: timeout, body)
    }

    /// The same with another text for each connection. The last one is repeated.
    static func saying(
        inTurn texts: [String], ends: Bool, timeout: Duration, _ body: (MusterClient) async throws -> Void
    ) async throws {
        let connections = Atomic(0)
        let agent = ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .childChannelInitializer { channel in
                let words = texts[min(connections.add(1, ordering: .relaxed).oldValue, texts.count - 1)]
                return channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandler(Speaker(words: words, ends: ends))
                }
            }
        try await serving(agent, timeout, body)
    }

    /// Calls a function with a client of an agent that accepts no connections, and whose queue of connections is very short.
    static func deaf(_ body: (MusterClient) async throws -> Void) async throws {
        let agent = ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .serverChannelOption(.backlog, value: 1)
            .serverChannelOption(.autoRead, value: false)
        try await serving(agent, .milliseconds(200), body)
    }

    private static func serving(
        _ agent: ServerBootstrap, _ timeout: Duration, _ body: (MusterClient) async throws -> Void
    ) async throws {
        let path = NSTemporaryDirectory() + "muster-\(UInt32.random(in: 0...(.max))).sock"
        let server = try await agent.bind(unixDomainSocketPath: path).get()
        do {
            try await MusterClient.withClient(socketPath: path, timeout: timeout, body)
        } catch {
            try await server.close()
            throw error
        }
        try await server.close()
    }

    /// Answers once a request has begun to arrive.
    private final class Speaker: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        typealias OutboundOut = ByteBuffer

        private let ends: Bool
        private var words: String?

        init(words: String, ends: Bool) {
            self.words = words
            self.ends = ends
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            guard let words else { return }
            self.words = nil
            context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: words)), promise: nil)
            if ends { context.close(promise: nil) }
        }
    }
}
