import MusterClient
import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization
import Testing

/// A mock agent on a loopback port that records its requests.
final class RemoteAgent: Sendable {
    enum Reply {
        case answer(Int, String)
        case silence
        case hangUp

        static func problem(_ type: String, _ status: Int) -> Reply {
            .answer(status, #"{"type":"\#(type)","title":"no","status":\#(status)}"#)
        }
    }

    private final class Log: Sendable {
        let heads = Mutex<[HTTPRequestHead]>([])
    }

    let address: AgentAddress
    private let server: any Channel
    private let log: Log

    init(
        isReady: Bool = true,
        _ answer: @escaping @Sendable (HTTPMethod) -> Reply = { .answer($0 == .GET ? 200 : 202, "[]") }
    ) async throws {
        let reply = { @Sendable (head: HTTPRequestHead) in
            !isReady && head.uri.hasPrefix("/readyz") ? .answer(503, #"{"ready":false}"#) : answer(head.method)
        }
        let log = Log()
        let server = try await ServerBootstrap(group: .singletonMultiThreadedEventLoopGroup)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(
                        ByteToMessageHandler(HTTPRequestDecoder()), Responder(log: log, reply: reply))
                }
            }
            .bind(host: "127.0.0.1", port: 0).get()
        address = try #require(AgentAddress("127.0.0.1:\(server.localAddress?.port ?? 0)"))
        self.server = server
        self.log = log
    }

    deinit { server.close(promise: nil) }

    var requests: [HTTPRequestHead] { log.heads.withLock { $0 } }
    var writes: Int { requests.count { $0.method != .GET } }

    private final class Responder: ChannelInboundHandler {
        typealias InboundIn = HTTPServerRequestPart
        typealias OutboundOut = ByteBuffer

        private let log: Log
        private let reply: (HTTPRequestHead) -> Reply

        init(log: Log, reply: @escaping (HTTPRequestHead) -> Reply) {
            self.log = log
            self.reply = reply
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            guard case .head(let head) = unwrapInboundIn(data) else { return }
            log.heads.withLock { $0.append(head) }
            switch reply(head) {
            case .answer(let status, let body):
                let text = "HTTP/1.1 \(status) X\r\ncontent-length: \(body.utf8.count)\r\n\r\n\(body)"
                context.writeAndFlush(wrapOutboundOut(ByteBuffer(string: text)), promise: nil)
            case .hangUp: context.close(promise: nil)
            case .silence: break
            }
        }
    }
}
