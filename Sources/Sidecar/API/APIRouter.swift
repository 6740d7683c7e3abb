import Cluster
import Foundation
import Hummingbird
import Logging
import MusterAPI
import SWIM

/// The routes of the API.
struct APIRouter: Sendable {
    /// The largest body of a request in bytes.
    static let bodyLimit = 64 << 10

    let queries: AgentQueries
    let logger: Logger
    /// Called when a client asks the node to leave.
    let leave: @Sendable () -> Void
    /// Reloads the configuration.
    var reload: @Sendable () async throws(Problem) -> ReloadRecord = { () async throws(Problem) -> ReloadRecord in
        throw APIRouter.notReloadable
    }
    /// The metrics that the agent records.
    var registry = MetricsRegistry()
    /// The API's TCP port; nil if it has none.
    var port: UInt16?
    /// How often a stream sends a keep-alive sign.
    var signInterval = Duration.seconds(KeepAlive.seconds)

    /// Makes the router.
    ///
    /// - Parameter security: what protects the router's TCP address; nil for the socket.
    func make(for security: ListenerSecurity? = nil) -> Router<ConnectionContext> {
        let access = security?.current.access ?? .socket
        let router = Router(context: ConnectionContext.self, options: .autoGenerateHeadEndpoints)
        router.add(middleware: RequestMetrics(registry: registry))
        router.add(middleware: ProblemMiddleware())
        if let security { router.add(middleware: AccessMiddleware(security: security)) }
        addHealth(to: router, for: security)
        addPage(to: router)
        let (queries, port) = (queries, port)
        router.get(route(APIPath.status)) { _, _ in try Self.answer(queries.status()) }
        addMembers(to: router)
        addOwnMember(to: router)
        addTopics(to: router)
        addKeys(to: router)
        addRecording(to: router)
        router.get(route(APIPath.partitions)) { request, _ in
            let topic = request.uri.queryParameters["topic"].map(String.init)
            let member = request.uri.queryParameters["member"].map(String.init)
            let records = try await queries.caughtUp().partitions(
                topic: topic, member: member, limit: Self.limit(in: request))
            return Self.response(PartitionList(records).bytes, .ok, MediaType.json)
        }
        router.get(route(APIPath.partitions + "/:topic/:index")) { _, context in
            try await Self.answer(
                queries.caughtUp().partition(
                    topic: Self.parameter("topic", context), index: Self.parameter("index", context)))
        }
        router.get(route(APIPath.partitions + "/:topic/:index/" + APIPath.explanation)) { _, context in
            try await Self.answer(
                queries.explanation(topic: Self.parameter("topic", context), index: Self.parameter("index", context)))
        }
        router.get(route(APIPath.plan)) { request, _ in try Self.answer(queries.plan(limit: Self.limit(in: request))) }
        router.get(route(APIPath.summary)) { request, _ in
            let search = request.uri.queryParameters["search"].map(String.init) ?? ""
            return try await Self.answer(queries.caughtUp().summary(search: search, limit: Self.limit(in: request)))
        }
        router.get(route(APIPath.history)) { request, _ in
            try Self.answer(Array(queries.history.records.suffix(Self.limit(in: request) ?? .max)))
        }
        router.get(route(APIPath.scale)) { _, _ in try Self.answer(queries.scale()) }
        router.get(route(APIPath.setup)) { _, _ in try await Self.answer(queries.setup()) }
        addStreams(to: router, within: access == .socket ? queries.subscribers.local : queries.subscribers.remote)
        addDirectives(to: router)
        addOrders(to: router)
        addPreflight(to: router)
        let (reload, leave, logger) = (reload, leave, logger)
        router.post(route(APIPath.reload)) { request, _ in
            _ = try await request.body.collect(upTo: Self.bodyLimit)
            return try Self.answer(await reload())
        }
        router.post(route(APIPath.leave)) { request, _ in
            // The body has no meaning yet. It is read to limit its size, and to keep the connection usable.
            _ = try await request.body.collect(upTo: Self.bodyLimit)
            try await check(.leave(drainsFirst: false), despite: Self.overrides(in: request))
            logger.info("leave requested over the API")
            if request.uri.query?.split(separator: "&").contains("uncordon") == true {
                _ = await queries.source.direct(.uncordon(node: queries.source.localMember.name))
            }
            leave()
            return try Self.answer(["leaving": true], status: .accepted)
        }
        router.get(route(APIPath.scrapeTargets)) { _, _ in
            let view = await queries.caughtUp().source.view
            return try Self.answer(ScrapeTarget.all(in: view, cluster: queries.cluster, port: port))
        }
        addBrokerRoutes(to: router)
        return router
    }

    func route(_ path: String) -> RouterPath { RouterPath(path) }

    static func parameter(_ name: String, _ context: ConnectionContext) -> String {
        let text = context.parameters.get(name) ?? ""
        return text.removingPercentEncoding ?? text
    }

    /// The value of `?limit=`.
    private static func limit(in request: Request) throws(Problem) -> Int? {
        guard let text = request.uri.queryParameters["limit"] else { return nil }
        guard let limit = Int(text), limit >= 0 else {
            throw Problem(
                type: "bad-limit", title: "not a limit", status: 400, detail: "limit must be a non-negative integer")
        }
        return limit
    }

    /// A value as JSON with sorted keys.
    static func answer(
        _ value: some Encodable, status: HTTPResponse.Status = .ok, type: String = MediaType.json
    ) throws -> Response {
        response(try encode(value), status, type)
    }

    /// A text with a line feed.
    private static func response(
        _ text: some Sequence<UInt8>, _ status: HTTPResponse.Status, _ type: String
    ) -> Response {
        var buffer = ByteBuffer(bytes: text)
        buffer.writeString("\n")
        return Response(
            status: status, headers: [.contentType: type, .cacheControl: "no-store"],
            body: ResponseBody(byteBuffer: buffer))
    }

    static func encode(_ value: some Encodable) throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return try encoder.encode(value)
    }

    /// A response with a line for each record.
    static func lines(_ body: ResponseBody, type: String = MediaType.lines) -> Response {
        var response = Response(status: .ok, headers: [.contentType: type, .cacheControl: "no-store"], body: body)
        // Otherwise nginx collects lines until its buffer is full.
        response.headers[.init("x-accel-buffering")!] = "no"
        return response
    }
}
