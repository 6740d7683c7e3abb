import Cluster
import Foundation
import Logging
import MusterAPI
import Placement
import SWIM
import ServiceLifecycle
import Synchronization
import TestSupport
import Testing

@testable import Sidecar

extension ListenerSecurity {
    fileprivate static let healthOnly = ListenerSecurity(.init(address: Endpoint(ipv4: 0, port: 1)))
    fileprivate static let loopback = ListenerSecurity(.init(address: Endpoint(ipv4: 0x7F00_0001, port: 1)))
    fileprivate static let tokens = ListenerSecurity(
        .init(
            address: Endpoint(ipv4: 0, port: 1), token: APIToken("0123456789abcdef"),
            readToken: APIToken("read-only-0123456")))
}

/// The API over TCP.
@Suite(.realTime) struct APIListenerTests {
    /// Serves a fake node on loopback while a function runs.
    private func serving(_ security: ListenerSecurity, _ body: (Int) async throws -> Void) async throws {
        var view = FakeSource.twoMembers
        view.partitions[0].traffic = 4_096
        let source = FakeSource(view)
        let router = APIRouter(
            queries: AgentQueries(source: source, cluster: "c", hasSeeds: true), logger: APIServerTests.logger,
            leave: {},
            port: 7947)
        let (ports, found) = AsyncStream.makeStream(of: Int.self)
        let listener = APIListener(
            address: Endpoint(ipv4: 0x7F00_0001, port: 0), security: security, router: router,
            logger: APIServerTests.logger,
            isReady: { found.yield($0) })
        let group = ServiceGroup(services: [listener], logger: APIServerTests.logger)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask {
                defer { found.finish() }
                try await group.run()
            }
            for await port in ports {
                do {
                    try await body(port)
                } catch {
                    await group.triggerGracefulShutdown()
                    throw error
                }
                await group.triggerGracefulShutdown()
            }
            try await tasks.waitForAll()
        }
    }

    @Test func withoutATokenOnlyHealthAndMetrics() async throws {
        try await serving(.healthOnly) { port in
            let metrics = try await SocketClient.get(APIPath.metrics, port: port)
            #expect(metrics.status == 200 && metrics.head.contains("content-type: text/plain; version=0.0.4"))
            #expect(metrics.body.contains("\nmuster_partitions 2\n"))
            #expect(try await SocketClient.get(APIPath.live, port: port).status == 200)
            for path in [APIPath.status, APIPath.members, APIPath.scrapeTargets, APIPath.events, "/nothing", "/other"] {
                let answer = try await SocketClient.get(path, port: port)
                #expect(answer.status == 404 && answer.body.contains("api.token_file"), "\(path)")
            }
            // Requests are counted by route. All unknown paths share one series.
            let counts = try await SocketClient.get(APIPath.metrics, port: port).body
            #expect(counts.contains(#"muster_http_requests_total{method="GET",route="/livez",code="200"} 1"#))
            #expect(counts.contains(#"muster_http_requests_total{method="GET",route="none",code="404"} 2"#))
        }
    }

    @Test(.long) func aConnectionWithoutARequestIsClosed() async throws {
        try await serving(.healthOnly) { port in
            let start = ContinuousClock.now
            await #expect(throws: SocketClient.Failure.self) { try await SocketClient.staySilent(port: port) }
            #expect((.seconds(9) ... .seconds(30)).contains(.now - start))
        }
    }

    @Test func onLoopbackOnlyQueries() async throws {
        try await serving(.loopback) { port in
            #expect(try await SocketClient.get(APIPath.status, port: port).status == 200)
            let targets = try await SocketClient.get(APIPath.scrapeTargets, port: port)
            #expect(targets.head.contains("content-type: application/json"))
            #expect(
                try JSONDecoder().decode([ScrapeTarget].self, from: Data(targets.body.utf8)).map(\.targets)
                    == [["127.0.0.1:7947"], ["127.0.0.1:7947"]])
            #expect(try await SocketClient.get(APIPath.status, port: port, host: "evil.example").status == 403)
            #expect(try await SocketClient.status("POST", APIPath.directives, port: port, token: nil) == 403)
        }
    }

    @Test func metricsNamePartitionsOnlyToClientsThatMayListThem() async throws {
        let series = "muster_partition_write_bytes_per_second"
        let name = FakeSource.twoMembers.partitions[0].id.description
        let clients: [(ListenerSecurity, token: String?, label: String)] = [
            (.tokens, nil, "#1"), (.tokens, "not-the-token-012", "#1"), (.healthOnly, nil, "#1"),
            (.tokens, "read-only-0123456", name), (.tokens, "0123456789abcdef", name), (.loopback, nil, name),
        ]
        for (security, token, label) in clients {
            try await serving(security) { port in
                let headers = token.map { "authorization: Bearer \($0)\r\n" } ?? ""
                let body = try await SocketClient.get(APIPath.metrics, port: port, headers: headers).body
                #expect(body.contains("\(series){partition=\"\(label)\"} 4096\n"))
                #expect(body.contains(name) == (label == name))
            }
        }
    }

    @Test func withATokenEverything() async throws {
        try await serving(.tokens) { port in
            let refused = try await SocketClient.get(APIPath.status, port: port)
            #expect(refused.status == 401 && refused.head.contains("www-authenticate: bearer"))
            let answer = try await SocketClient.get(
                APIPath.status, port: port, headers: "authorization: Bearer 0123456789abcdef\r\n")
            #expect(answer.status == 200)
        }
    }

    @Test func everyRouteNeedsTheTokenThatItsDescriptionNames() async throws {
        struct Description: Decodable {
            struct Route: Decodable { var security: [[String: [String]]]? }
            var paths: [String: [String: Route]]
        }
        let paths = try JSONDecoder().decode(Description.self, from: Data(APIDescription.document.utf8)).paths
        #expect(paths.count > 30)
        try await serving(.tokens) { port in
            for (path, routes) in paths {
                for (method, route) in routes {
                    let isPublic = route.security?.isEmpty == true
                    let isReadable = isPublic || route.security?.contains { $0["readToken"] != nil } == true
                    #expect(method == "get" || !isReadable, "\(method) \(path)")
                    let refusals: [(String?, Int?)] = [
                        (nil, isPublic ? nil : 401), ("read-only-0123456", isReadable ? nil : 403),
                        ("0123456789abcdef", nil),
                    ]
                    for (token, expected) in refusals {
                        let status = try await SocketClient.status(
                            method.uppercased(), path.replacing(/\{\w+\}/, with: "0"), port: port, token: token)
                        let refusal = [401, 403].contains(status) ? status : nil
                        #expect(refusal == expected, "\(method) \(path) with \(token ?? "no token")")
                    }
                }
            }
        }
    }

    /// At boot the host may get the address after the agent's start. An agent that is stopped while it waits ends.
    ///
    /// Only root can add an address, so the system test `anAddressThatComesLateIsWaitedFor` checks that the API then answers.
    @Test func aListenerThatWaitsForItsAddressSaysSoAndCanBeStopped() async throws {
        let log = AgentTests.Log()
        let listener = APIListener(
            address: Endpoint(ipv4: 0xC000_024D, port: 0), security: .healthOnly,
            router: APIRouter(
                queries: AgentQueries(source: FakeSource(), cluster: "c", hasSeeds: false),
                logger: APIServerTests.logger, leave: {}),
            logger: Logger(label: "test") { _ in AgentTests.Log.Handler(log: log) })
        let group = ServiceGroup(
            configuration: .init(
                services: [.init(service: listener, successTerminationBehavior: .gracefullyShutdownGroup)],
                logger: APIServerTests.logger))
        async let ending: Void = group.run()
        let deadline = ContinuousClock.now + .seconds(60)
        while log.lines.withLock(\.isEmpty), .now < deadline { try await Task.sleep(for: .milliseconds(10)) }
        #expect(
            log.lines.withLock(\.self) == [
                "api.listen: this host does not have the address 192.0.2.77 yet; waiting for it"
            ])
        await group.triggerGracefulShutdown()
        try await ending
    }

    /// The error names the port that is in use.
    @Test func anAddressInUse() async throws {
        try await serving(.loopback) { port in
            let second = APIListener(
                address: Endpoint(ipv4: 0x7F00_0001, port: UInt16(port)), security: .loopback,
                router: APIRouter(
                    queries: AgentQueries(source: FakeSource(), cluster: "c", hasSeeds: false),
                    logger: APIServerTests.logger, leave: {}), logger: APIServerTests.logger)
            let error = await #expect(throws: APIListener.Failure.self) { try await second.run() }
            #expect(error?.description == "api.listen: cannot listen on 127.0.0.1:\(port): Address already in use")
        }
    }
}
