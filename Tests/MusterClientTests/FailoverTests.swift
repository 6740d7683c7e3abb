import MusterAPI
import MusterClient
import NIOHTTP1
import TestSupport
import Testing

@Suite(.realTime) struct FailoverTests {
    private static let failures: [RemoteAgent.Reply] = [
        .silence, .hangUp, .problem("not-serving", 503),
        // A reverse proxy in front of a stopped or hung agent.
        .answer(502, "<h1>Bad Gateway</h1>"), .answer(503, "no healthy upstream"), .answer(504, ""),
    ]
    private let drain = DirectiveRequest(.drain, node: "n1")

    private func client(of agents: RemoteAgent...) -> MusterClient {
        MusterClient(addresses: agents.map(\.address), token: "secret\n", timeout: .seconds(2))
    }

    @Test(arguments: failures) func readsMoveToTheNextAgentAndStayThere(_ failure: RemoteAgent.Reply) async throws {
        let broken = try await RemoteAgent { _ in failure }
        let working = try await RemoteAgent()
        let client = client(of: broken, working)
        for _ in 1...2 { _ = try await client.members() }
        #expect(broken.requests.count == 1)
        let reads = working.requests.filter { $0.uri == APIPath.members }
        #expect(reads.flatMap { $0.headers["authorization"] } == ["Bearer secret", "Bearer secret"])
    }

    @Test(arguments: [false, true]) func anAgentThatIsNotReadyIsAskedLast(isOtherDown: Bool) async throws {
        let isolated = try await RemoteAgent(isReady: false)
        let other = try await RemoteAgent { _ in isOtherDown ? .hangUp : .answer(200, "[]") }
        _ = try await client(of: isolated, other).members()
        #expect(isolated.requests.contains { $0.uri == APIPath.members } == isOtherDown)
    }

    @Test(arguments: failures) func aBrokenAgentGetsNoWrite(_ failure: RemoteAgent.Reply) async throws {
        let broken = try await RemoteAgent { _ in failure }
        let working = try await RemoteAgent()
        try await client(of: broken, working).direct(drain)
        #expect(broken.writes == 0)
        #expect(working.writes == 1)
    }

    /// The client waits a minute for a silent agent.
    @Test(.long, arguments: [RemoteAgent.Reply.silence, .hangUp, .problem("unknown-node", 409)])
    func aWriteThatHasArrivedIsNotRepeated(_ failure: RemoteAgent.Reply) async throws {
        let first = try await RemoteAgent { $0 == .GET ? .answer(200, "{}") : failure }
        let second = try await RemoteAgent()
        await #expect(throws: MusterClientError.self) { try await client(of: first, second).direct(drain) }
        #expect(first.writes == 1)
        #expect(second.writes == 0)
    }

    @Test func requestsForTheOwnNodeNeedOneAddress() async throws {
        let first = try await RemoteAgent()
        let second = try await RemoteAgent()
        let client = client(of: first, second)
        await #expect(throws: MusterClientError.self) { try await client.leave() }
        await #expect(throws: MusterClientError.self) { try await client.reload() }
        await #expect(throws: MusterClientError.self) { try await client.prepareStop() }
        await #expect(throws: MusterClientError.self) { try await client.cancelStop() }
        #expect(first.requests.isEmpty && second.requests.isEmpty)
    }

    @Test(arguments: [RemoteAgent.Reply.problem("no-token", 401), .problem("not-served", 404)])
    func theAccessCheckNamesAnAgentThatRejectsTheToken(_ denial: RemoteAgent.Reply) async throws {
        let working = try await RemoteAgent()
        let denying = try await RemoteAgent { _ in denial }
        await #expect(throws: MusterClientError.notPermitted(path: "http://\(denying.address)")) {
            try await client(of: working, denying).checkAccess()
        }
    }

    @Test(arguments: [
        "n1": "n1:7947", "http://10.0.0.1:80/": "10.0.0.1:80", "[::1]": "[::1]:7947", "[::1]:9": "[::1]:9",
        "https://n1": "https://n1:7947",
    ])
    func addressesAreParsed(text: String, expected: String) {
        #expect(AgentAddress(text)?.description == expected)
    }

    @Test(arguments: [
        "", ":1", "n1:", "n1:0", "n1:65536", "fd00::1", "[n1]", "[", "https://http://n1", "a@n1", "n1/v1", "n\r\n1",
    ])
    func malformedAddressesAreRejected(text: String) {
        #expect(AgentAddress(text) == nil)
    }
}
