import NIOCore
import NIOHTTP1

/// Sends one request, and returns the parts of the answer one by one, when the caller asks for them.
final class HTTPExchangeHandler: ChannelInboundHandler {
    typealias InboundIn = HTTPClientResponsePart
    typealias OutboundOut = HTTPClientRequestPart

    private let eventLoop: any EventLoop
    private var context: ChannelHandlerContext?
    /// The parts that were read and not asked for yet: at most those of one read of the socket.
    private var parts = CircularBuffer<HTTPClientResponsePart>()
    private var reader: EventLoopPromise<HTTPClientResponsePart>?
    /// The part of the body that ``body(limit:)`` has collected so far.
    private var collected = ByteBuffer()
    /// Whether the end of the answer has been read. Further calls of ``next()`` return the end again.
    private var hasEnded = false
    private var failure: (any Error)?
    /// The latest time for the next part; nil for no limit.
    private var deadline: NIODeadline?
    /// The longest pause within the answer.
    private var patience = TimeAmount.zero
    private var timer: Scheduled<Void>?

    init(eventLoop: any EventLoop) {
        self.eventLoop = eventLoop
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        fail(HTTPExchange.Failure.closed)
        self.context = nil
    }

    /// - Parameters:
    ///   - deadline: the latest time for the answer's beginning.
    ///   - patience: the longest pause after that.
    func send(_ head: HTTPRequestHead, body: ByteBuffer?, deadline: NIODeadline, patience: TimeAmount) {
        guard let context else { return }
        self.deadline = deadline
        self.patience = patience
        setTimer(for: deadline)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        if let body { context.write(wrapOutboundOut(.body(.byteBuffer(body))), promise: nil) }
        context.writeAndFlush(wrapOutboundOut(.end(nil)), promise: nil)
    }

    func removeDeadline() {
        deadline = nil
        timer?.cancel()
        timer = nil
    }

    private func setTimer(for time: NIODeadline) {
        timer = eventLoop.assumeIsolated().scheduleTask(deadline: time) {
            guard let deadline = self.deadline else { return }
            // Every part moves the deadline, but not the timer.
            guard self.eventLoop.now >= deadline else { return self.setTimer(for: deadline) }
            self.fail(HTTPExchange.Failure.timedOut)
            self.context?.close(promise: nil)
        }
    }

    /// The next part. Call it again only after the last call has returned.
    func next() -> EventLoopFuture<HTTPClientResponsePart> {
        let promise = eventLoop.makePromise(of: HTTPClientResponsePart.self)
        if let part = parts.popFirst() {
            promise.succeed(part)
        } else if hasEnded {
            promise.succeed(.end(nil))
        } else if let failure {
            promise.fail(failure)
        } else {
            reader = promise
            context?.read()
        }
        return promise.futureResult
    }

    /// The next part of a stream. The time runs only during this call, because the socket is not read between calls.
    func next(within limit: TimeAmount?) -> EventLoopFuture<HTTPClientResponsePart> {
        guard let limit else { return next() }
        let end = eventLoop.now + limit
        deadline = end
        setTimer(for: end)
        let part = next()
        part.assumeIsolated().whenComplete { _ in self.removeDeadline() }
        return part
    }

    /// The rest of the body. The caller is resumed only once, and not for each piece.
    func body(limit: Int) -> EventLoopFuture<ByteBuffer> {
        let promise = eventLoop.makePromise(of: ByteBuffer.self)
        collect(upTo: limit, for: promise)
        return promise.futureResult
    }

    private func collect(upTo limit: Int, for promise: EventLoopPromise<ByteBuffer>) {
        // A loop for the pieces that were read already: recursion could become too deep.
        while case .body(var piece)? = parts.first {
            guard collected.readableBytes + piece.readableBytes <= limit else {
                return promise.fail(HTTPExchange.Failure.tooLong(limit: limit))
            }
            collected.writeBuffer(&piece)
            parts.removeFirst()
        }
        next().assumeIsolated().whenComplete { result in
            switch result {
            case .success(.body(let piece)):
                self.parts.prepend(.body(piece))
                self.collect(upTo: limit, for: promise)
            case .success: promise.succeed(self.collected)
            case .failure(let error): promise.fail(error)
            }
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let part = unwrapInboundIn(data)
        if deadline != nil { deadline = eventLoop.now + patience }
        if case .end = part {
            hasEnded = true
            removeDeadline()
        }
        if let reader {
            self.reader = nil
            reader.succeed(part)
        } else {
            parts.append(part)
        }
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        if reader != nil { context.read() }
    }

    func channelInactive(context: ChannelHandlerContext) {
        fail(HTTPExchange.Failure.closed)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        fail(error)
        context.close(promise: nil)
    }

    private func fail(_ error: any Error) {
        removeDeadline()
        failure = failure ?? error
        reader?.fail(error)
        reader = nil
    }
}
