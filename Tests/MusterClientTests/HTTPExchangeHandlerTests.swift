import NIOCore
import NIOEmbedded
import NIOHTTP1
import TestSupport
import Testing

@testable import MusterClient

/// One request, with a clock that only the test advances.
@Suite(.realTime) struct HTTPExchangeHandlerTests {
    private let channel = EmbeddedChannel()
    private let handler: HTTPExchangeHandler

    init() throws {
        handler = HTTPExchangeHandler(eventLoop: channel.eventLoop)
        try channel.pipeline.syncOperations.addHandler(handler)
        try channel.connect(to: SocketAddress(unixDomainSocketPath: "/agent")).wait()
        let head = HTTPRequestHead(version: .http1_1, method: .GET, uri: "/v1/events")
        handler.send(head, body: nil, deadline: .uptimeNanoseconds(0) + .seconds(5), patience: .seconds(5))
    }

    private func answer(_ part: HTTPClientResponsePart) throws {
        try channel.writeInbound(part)
    }

    private func text(_ part: HTTPClientResponsePart) -> String {
        if case .body(let body) = part { String(buffer: body) } else { "\(part)" }
    }

    @Test func anAnswerMayNotStopInItsMidst() throws {
        try answer(.head(.init(version: .http1_1, status: .ok)))
        _ = try handler.next().wait()
        let body = handler.next()
        channel.embeddedEventLoop.advanceTime(by: .seconds(5))
        #expect(throws: HTTPExchange.Failure.self) { try body.wait() }
        #expect(!channel.isActive)
    }

    @Test func anAnswerThatComesSlowlyIsWaitedFor() throws {
        try answer(.head(.init(version: .http1_1, status: .ok)))
        _ = try handler.next().wait()
        for word in ["a", "b", "c"] {
            let body = handler.next()
            channel.embeddedEventLoop.advanceTime(by: .seconds(4))
            try answer(.body(ByteBuffer(string: word)))
            #expect(text(try body.wait()) == word)
        }
        let body = handler.next()
        channel.embeddedEventLoop.advanceTime(by: .seconds(5))
        #expect(throws: HTTPExchange.Failure.self) { try body.wait() }
    }

    @Test func aRemoteStreamTimesOutOnlyWhileItsReaderWaits() throws {
        handler.removeDeadline()
        let first = handler.next(within: .seconds(35))
        channel.embeddedEventLoop.advanceTime(by: .seconds(34))
        try answer(.body(ByteBuffer(string: " ")))
        #expect(text(try first.wait()) == " ")
        channel.embeddedEventLoop.advanceTime(by: .hours(1))
        #expect(channel.isActive)
        let second = handler.next(within: .seconds(35))
        channel.embeddedEventLoop.advanceTime(by: .seconds(35))
        try #require(!channel.isActive)
        #expect(throws: HTTPExchange.Failure.self) { try second.wait() }
    }

    @Test func aStreamMayBeSilentForAnyTime() throws {
        handler.removeDeadline()
        let body = handler.next()
        channel.embeddedEventLoop.advanceTime(by: .hours(24))
        try answer(.body(ByteBuffer(string: "late")))
        #expect(text(try body.wait()) == "late")
        #expect(channel.isActive)
    }

    @Test func theEndStaysTheEnd() throws {
        try answer(.end(nil))
        try channel.close().wait()
        for _ in 0..<2 {
            guard case .end = try handler.next().wait() else {
                Issue.record("the answer goes on after its end")
                return
            }
        }
    }

    @Test func partsAreHandedOutInOrder() throws {
        for word in ["a", "b", "c"] { try answer(.body(ByteBuffer(string: word))) }
        #expect(try (0..<3).map { _ in text(try handler.next().wait()) } == ["a", "b", "c"])
    }

    /// Parts of the body may arrive before it is asked for, and others later.
    @Test(arguments: [6, 5])
    func aBodyIsHandedOutAsAWhole(limit: Int) throws {
        for word in ["ab", "cd"] { try answer(.body(ByteBuffer(string: word))) }
        let body = handler.body(limit: limit)
        for word in ["e", "f"] { try answer(.body(ByteBuffer(string: word))) }
        try answer(.end(nil))
        if limit == 6 {
            #expect(try String(buffer: body.wait()) == "abcdef")
        } else {
            #expect(throws: HTTPExchange.Failure.self) { try body.wait() }
        }
    }
}
