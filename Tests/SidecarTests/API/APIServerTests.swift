import Cluster
import Foundation
import Glibc
import Logging
import MusterAPI
import MusterClient
import NIOCore
import SWIM
import ServiceLifecycle
import Synchronization
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar
@testable import SidecarConfiguration

/// The API over a real socket.
@Suite(.realTime) struct APIServerTests {
    static let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }

    /// Serves a fake node while a function runs.
    ///
    /// - Parameters:
    ///   - watch: how often to check that the socket exists.
    ///   - sign: how often streams send a keep-alive sign.
    func serving(
        watch: Duration = .seconds(5), sign: Duration = .seconds(15),
        _ body: (String, FakeSource, LeaveCounter) async throws -> Void
    ) async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let path = directory.path + "/new/api.sock"
        let source = FakeSource()
        let left = LeaveCounter()
        var router = APIRouter(
            queries: AgentQueries(source: source, cluster: "c", hasSeeds: false), logger: Self.logger
        ) { left.count.withLock { $0 += 1 } }
        router.signInterval = sign
        let (ready, signal) = AsyncStream.makeStream(of: Void.self)
        let server = APIServer(
            socket: SocketFile(path: path), router: router, logger: Self.logger, watchInterval: watch,
            isReady: { signal.finish() })
        let group = ServiceGroup(services: [server], logger: Self.logger)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask {
                defer { signal.finish() }
                try await group.run()
            }
            for await _ in ready {}
            do {
                try await body(path, source, left)
            } catch {
                await group.triggerGracefulShutdown()
                throw error
            }
            await group.triggerGracefulShutdown()
            source.end()
            try await tasks.waitForAll()
        }
        #expect(!FileManager.default.fileExists(atPath: path))
    }

    final class LeaveCounter: Sendable {
        let count = Mutex(0)
    }

    @Test func answers() async throws {
        try await serving { path, _, _ in
            let (status, head, body) = try await SocketClient.get(APIPath.status, at: path)
            #expect(status == 200)
            #expect(head.contains("content-type: application/json"))
            #expect(try JSONDecoder().decode(Status.self, from: Data(body.utf8)).name == "n1")
            #expect(try await SocketClient.get(APIPath.members, at: path).status == 200)
            #expect(try await SocketClient.get("/v1/members/n2", at: path).status == 200)
            #expect(try await SocketClient.get("/v1/partitions?topic=orders", at: path).status == 200)
            #expect(try await SocketClient.get("/v1/partitions/orders/0", at: path).status == 200)
            #expect(try await SocketClient.get("/v1/partitions/orders/0/explanation", at: path).status == 200)
            #expect(try await SocketClient.get("/v1/summary?search=ord&limit=1", at: path).body.contains("orders"))
            #expect(try await SocketClient.get("/v1/history?limit=1", at: path).body.contains("started"))
            #expect(try await SocketClient.get("/v1/partitions?limit=-1", at: path).status == 400)
            #expect(try await SocketClient.get(APIPath.live, at: path).status == 200)
            let readiness = try await SocketClient.get(APIPath.ready, at: path)
            #expect(readiness.status == 503 && readiness.body.contains("has the name n1"), "it is refused for its name")
        }
    }

    @Test func aMistypedRouteGetsTheNearestOne() async throws {
        try await serving { path, _, _ in
            let answer = try await SocketClient.get("/v1/member", at: path)
            #expect(answer.status == 404 && answer.body.contains("did you mean /v1/members?"))
            #expect(try await SocketClient.get("/metrik", at: path).body.contains("did you mean /metrics?"))
            #expect(try await SocketClient.get("/somewhere/else", at: path).body.contains(APIPath.description))
            #expect(try await SocketClient.get(APIPath.description, at: path).status == 200)
            let wrong = try await SocketClient.send("PUT", "/v1/members/n2", body: "", at: path)
            #expect(wrong.status == 405 && wrong.head.contains("allow: delete, get, head"))
        }
    }

    @Test func thePageRunsNothingButItsOwn() async throws {
        try await serving { path, _, _ in
            let answers = [
                try await SocketClient.get(APIPath.page, at: path), try await SocketClient.get(APIPath.page, at: path),
            ]
            let nonces = try answers.map { answer in
                #expect(answer.status == 200 && answer.head.contains("content-type: text/html; charset=utf-8"))
                let nonce = try #require(answer.head.firstMatch(of: /script-src 'nonce-(\w+)'/)).1
                #expect(answer.head.contains("default-src 'none'") && !answer.head.contains("unsafe"))
                #expect(answer.body.contains("<script nonce=\"\(nonce)\">") && !answer.body.contains(/\{\{\w+\}\}/))
                return nonce
            }
            #expect(nonces[0] != nonces[1])
        }
    }

    @Test(arguments: [APIPath.status, "/v1/members/n2", APIPath.live])
    func aHeadIsThatOfTheAnswer(path: String) async throws {
        try await serving { socket, _, _ in
            let answer = try await SocketClient.send("HEAD", path, body: "", at: socket)
            #expect(answer.status == 200 && answer.body.isEmpty)
            #expect(answer.head.contains("content-type: application/json"))
        }
    }

    /// The client would take a body for the next response.
    @Test(arguments: [("/v1/members/nobody", 404), ("/v2/status", 404), (APIPath.broker, 404), (APIPath.events, 200)])
    func aHeadNeverHasABody(path: String, status: Int) async throws {
        try await serving { socket, _, _ in
            let answer = try await SocketClient.send("HEAD", path, body: "", at: socket)
            #expect(answer.status == status && answer.body.isEmpty)
        }
    }

    @Test(arguments: [
        ("/v1/members/nobody", 404, "member-not-found"), ("/v1/partitions/orders/x", 400, "bad-index"),
        ("/v1/partitions/orders/7", 404, "partition-not-found"), ("/v1/partitions?topic=%00", 404, "topic-not-found"),
        ("/v1/plan", 404, "no-plan"), ("/v2/status", 404, "not-found"), ("/v1", 404, "not-found"),
        ("/v1/leave", 405, "wrong-method"), ("/v1/members/%ff%fe", 404, "member-not-found"),
    ])
    func problems(path: String, status: Int, type: String) async throws {
        try await serving { socket, _, _ in
            let answer = try await SocketClient.get(path, at: socket)
            #expect(answer.status == status)
            #expect(answer.head.contains("content-type: application/problem+json"))
            let problem = try JSONDecoder().decode(Problem.self, from: Data(answer.body.utf8))
            #expect(problem.type == type)
            #expect(problem.status == status)
        }
    }

    /// A socket path that the configuration accepts can be bound.
    @Test func theLongestPathCanBeBound() throws {
        let path = "/" + String(repeating: "s", count: AgentSettings.longestSocketPath - 1)
        #expect(try SocketAddress(unixDomainSocketPath: path).pathname == path)
        #expect(throws: SocketAddressError.self) { try SocketAddress(unixDomainSocketPath: path + "s") }
    }

    @Test func leaveAndItsBody() async throws {
        try await serving { path, _, left in
            #expect(try await SocketClient.send("POST", APIPath.leave, body: "{}", at: path).status == 202)
            #expect(left.count.withLock { $0 } == 1)
            let large = String(repeating: "x", count: (64 << 10) + 1)
            let answer = try await SocketClient.send("POST", APIPath.leave, body: large, at: path)
            #expect(answer.status == 413)
            #expect(left.count.withLock { $0 } == 1)
        }
    }

    /// An operator's directive is passed to the node, or refused with the rule that forbids it.
    @Test func directives() async throws {
        try await serving { path, source, _ in
            let good = #"{"action":"drain","node":"n2","seconds":60}"#
            #expect(try await SocketClient.send("POST", APIPath.directives, body: good, at: path).status == 202)
            #expect(source.directives.withLock { $0 } == [.drain(node: "n2", within: .seconds(60))])
            for (body, status, type) in [
                (#"{"action":"drain","node":"n9"}"#, 409, "unknown-node"),
                (#"{"action":"drain"}"#, 400, "bad-directive"), ("[]", 400, "bad-directive"),
                ("", 400, "bad-directive"),
                (#"{"action":"cancel","partition":"x"}"#, 400, "bad-directive"),
                (#"{"action":"maintenance","node":"n2","seconds":1e300}"#, 400, "bad-directive"),
            ] {
                let answer = try await SocketClient.send("POST", APIPath.directives, body: body, at: path)
                #expect(answer.status == status, "\(body)")
                let problem = try JSONDecoder().decode(Problem.self, from: Data(answer.body.utf8))
                #expect(problem.type == type && problem.detail?.isEmpty == false)
            }
            #expect(source.directives.withLock { $0.count } == 1)
            let known = try await SocketClient.get(APIPath.directives, at: path)
            #expect(try JSONDecoder().decode([DirectiveRecord].self, from: Data(known.body.utf8)).map(\.left) == [3])
        }
    }

    /// If a node cannot be emptied completely, its draining does not start, unless an operator forces it.
    @Test func obstaclesAreToldFirst() async throws {
        try await serving { path, source, _ in
            let drain = #"{"action":"drain","node":"n8"}"#
            let answer = try await SocketClient.send("POST", APIPath.directives, body: drain, at: path)
            #expect(answer.status == 409 && answer.body.contains("nowhere-to-go"))
            #expect(source.directives.withLock { $0.isEmpty })
            let forced = #"{"action":"drain","node":"n8","force":true}"#
            #expect(try await SocketClient.send("POST", APIPath.directives, body: forced, at: path).status == 202)
            #expect(source.directives.withLock { $0 } == [.drain(node: "n8", within: nil)])
        }
    }

    /// The node's last event is delivered. Then nothing delays the shutdown.
    @Test func eventsEndOnShutdown() async throws {
        let answer = Mutex<String?>(nil)
        try await withThrowingTaskGroup(of: String.self) { tasks in
            try await serving { path, source, _ in
                tasks.addTask { try await SocketClient.get(APIPath.events, at: path).body }
                while source.subscriberCount == 0 { await Task.yield() }
            }
            let body = try await tasks.next()
            answer.withLock { $0 = body }
        }
        let lines = answer.withLock { $0 }?.split(whereSeparator: \.isNewline).filter { $0.hasPrefix("{") } ?? []
        let records = try lines.map { try JSONDecoder().decode(EventRecord.self, from: Data($0.utf8)) }
        #expect(records.map(\.revision) == [1, 2])
    }

    /// A closed connection is noticed at once, not with the next event.
    @Test func aReaderThatGoesEndsItsSubscription() async throws {
        try await serving { path, source, _ in
            try await MusterClient.withClient(socketPath: path, timeout: .seconds(600)) { client in
                var events = client.events().makeAsyncIterator()
                _ = try await events.next()
            }
            for await _ in source.ended { return }
        }
    }

    @Test(
        arguments: [
            ("", []), ("?include=", []), ("?include=tags", .tags), ("?include=partitions,tags", [.tags, .partitions]),
            ("?include=tags%2Cpartitions", [.tags, .partitions]),
            ("?include=tags&include=partitions", [.tags, .partitions]),
        ] as [(String, ClusterUpdate.Subjects)])
    func eventsIncludeOnlyWhatIsAskedFor(query: String, subjects: ClusterUpdate.Subjects) async throws {
        try await serving { path, source, _ in
            async let answer = SocketClient.get(APIPath.events + query, at: path)
            while source.subscriberCount == 0 { await Task.yield() }
            source.end()
            let status = try await answer.status
            #expect(status == 200)
            #expect(source.subjects.withLock { $0 } == [subjects])
        }
    }

    @Test func anUnknownSubjectIsRefused() async throws {
        try await serving { path, source, _ in
            let (status, _, body) = try await SocketClient.get(APIPath.events + "?include=tags,leaders", at: path)
            #expect(status == 400 && body.contains("leaders") && body.contains("expected tags or partitions"))
            #expect(source.subscriberCount == 0)
        }
    }

    @Test func browsersGetServerSentEvents() async throws {
        try await serving { path, source, _ in
            async let answer = SocketClient.get(APIPath.events, at: path, headers: "accept: text/event-stream\r\n")
            while source.subscriberCount == 0 { await Task.yield() }
            source.end()
            let (status, head, body) = try await answer
            #expect(status == 200 && head.contains("content-type: text/event-stream"))
            #expect(body.contains("data: {") && body.contains("}\n\n"))
        }
    }

    /// The format is the same as for events: a line per record, and a snapshot first.
    @Test func changesAreLines() async throws {
        try await serving { path, _, _ in
            let (status, head, body) = try await SocketClient.get(APIPath.changes, at: path)
            #expect(status == 200)
            #expect(head.contains("content-type: application/x-ndjson"))
            let lines = body.split(whereSeparator: \.isNewline).filter { $0.hasPrefix("{") }
            let records = try lines.map { try JSONDecoder().decode(ChangeRecord.self, from: Data($0.utf8)) }
            #expect(records.map(\.type) == [.snapshot, .change])
            #expect(records.map(\.revision) == [0, 1])
            #expect(records.last?.removed?.map(\.name) == ["n2"] && records.last?.added == [])
        }
    }

    /// A keep-alive sign is a space before the next line, which JSON parsers ignore.
    @Test func aQuietStreamShowsThatTheAgentIsThere() async throws {
        try await serving(sign: .milliseconds(5)) { path, source, _ in
            async let answer = SocketClient.get(APIPath.events, at: path)
            try await MusterClient.withClient(socketPath: path) { client in
                var records = client.events().makeAsyncIterator()
                #expect(try await records.next()?.revision == 1)
                while source.subscriberCount < 2 { await Task.yield() }
                try await Task.sleep(for: .milliseconds(200))
                source.end()
                #expect(try await records.next()?.revision == 2)
                #expect(try await records.next() == nil)
            }
            // A chunk of one byte.
            #expect(try await answer.body.contains("\r\n1\r\n \r\n"))
        }
    }

    @Test func aQuietStreamOfServerSentEventsHasComments() async throws {
        try await serving(sign: .milliseconds(5)) { path, source, _ in
            async let answer = SocketClient.get(APIPath.events, at: path, headers: "accept: text/event-stream\r\n")
            while source.subscriberCount == 0 { await Task.yield() }
            try await Task.sleep(for: .milliseconds(200))
            source.end()
            #expect(try await answer.body.contains("\n:\n\n"))
        }
    }

    /// Existing connections continue, and new clients reach the agent again.
    @Test func aSocketThatWasRemovedComesBack() async throws {
        try await serving(watch: .milliseconds(5)) { path, source, _ in
            try await MusterClient.withClient(socketPath: path, timeout: .seconds(600)) { client in
                var events = client.events().makeAsyncIterator()
                #expect(try await events.next()?.revision == 1)
                for _ in 0..<3 {
                    try Files.remove(path)
                    while !Files.exists(path) { try await Task.sleep(for: .milliseconds(1)) }
                    while (try? await client.status()) == nil { try await Task.sleep(for: .milliseconds(1)) }
                }
                source.end()
                #expect(try await events.next()?.revision == 2)
            }
        }
    }

    @Test func socketBelongsToOwnerAndGroup() async throws {
        try await serving { path, _, _ in
            // The permissions are set right after the socket begins to listen.
            let mode = { try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int }
            while try mode() != 0o660 { await Task.yield() }
            let parent = try FileManager.default.attributesOfItem(atPath: Files.parent(of: path))[.posixPermissions]
            // A broker may run as another user in the agent's group.
            #expect(parent as? Int == 0o750)
        }
    }

    /// Some systems start all services with a umask that excludes the group.
    @Test func theMaskDoesNotKeepTheGroupOut() async {
        await #expect(processExitsWith: .success) {
            umask(0o077)
            let directory = try DirectoryBrokerTests.Directory()
            let socket = SocketFile(path: directory.path + "/new/api.sock")
            try socket.prepare()
            #expect(socket.isForGroup)
        }
    }

    @Test func aSocketInUseIsNotTaken() async throws {
        try await serving { path, _, _ in
            do throws(SocketFileError) {
                try SocketFile(path: path).prepare()
                Issue.record("the socket was taken")
            } catch {
                #expect(error == .inUse(path))
            }
            let answer = try await SocketClient.get(APIPath.live, at: path)
            #expect(answer.status == 200)
        }
    }

    @Test func aStaleSocketIsRemovedAndAFileIsNot() throws {
        let directory = try DirectoryBrokerTests.Directory()
        let path = directory.path + "/s"
        SocketClient.leaveStaleSocket(at: path)
        #expect(FileManager.default.fileExists(atPath: path))
        try SocketFile(path: path).prepare()
        #expect(!FileManager.default.fileExists(atPath: path))
        try Files.replace(path, with: [1])
        #expect(throws: SocketFileError.notASocket(path)) { try SocketFile(path: path).prepare() }
        let long = directory.path + "/" + String(repeating: "x", count: 100)
        #expect(throws: SocketFileError.tooLong(long)) { try SocketFile(path: long).prepare() }
    }
}
