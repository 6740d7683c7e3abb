import Foundation
import MusterAPI
import SWIM
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar
@testable import SidecarConfiguration

/// Which requests are allowed over TCP.
@Suite(.realTime) struct APIAccessTests {
    private func status(
        _ access: APIAccess, _ path: String = APIPath.status, host: String? = "localhost:7947", origin: String? = nil,
        authorization: String? = nil
    ) -> Int? {
        access.objection(to: path, method: "GET", .init(host: host, origin: origin, authorization: authorization))?
            .status
    }

    @Test(arguments: [APIPath.live, APIPath.ready, APIPath.metrics])
    func everybodyMayAskHowTheAgentIs(path: String) throws {
        let token = try #require(APIToken("0123456789abcdef"))
        for access in [APIAccess.healthOnly, .loopback, .tokens(full: token, readOnly: nil)] {
            #expect(status(access, path, host: "10.0.0.7:7947") == nil)
        }
    }

    @Test(arguments: [
        APIPath.status, APIPath.leave, APIPath.scrapeTargets, "/", "/livez/", "//livez", "/livez/../v1/status",
        "/LIVEZ",
    ])
    func withoutATokenNothingElse(path: String) {
        #expect(status(.healthOnly, path) == 404)
        #expect(status(.healthOnly, path, authorization: "Bearer ") == 404)
    }

    @Test(arguments: [
        "localhost", "localhost:7947", "LocalHost:1", "127.0.0.1:7947", "127.9.9.9", "[::1]:7947", "[::1]",
    ])
    func programsOnThisHost(host: String) {
        #expect(status(.loopback, host: host) == nil)
        #expect(status(.loopback, host: host, origin: "http://\(host)") == nil)
        #expect(status(.loopback, host: host, origin: "https://evil.example") == 403)
        #expect(status(.loopback, host: host, origin: "null") == 403)
    }

    @Test(arguments: [
        ("POST", APIPath.directives), ("POST", APIPath.leave), ("POST", APIPath.reload), ("POST", APIPath.brokerActual),
        ("DELETE", APIPath.members + "/n1"), ("PUT", "/v1/new"),
    ])
    func withoutATokenLoopbackAcceptsNoOperation(method: String, path: String) throws {
        let local = APIAccess.Credentials(host: "localhost:7947")
        let problem = try #require(APIAccess.loopback.objection(to: path, method: method, local))
        #expect(problem.status == 403 && "\(problem)".contains("api.token_file"))
        #expect(APIAccess.loopback.objection(to: APIPath.preflight, method: "POST", local) == nil)
    }

    /// A web page of another site sends its own host name, even if that name resolves to this host.
    @Test(arguments: [
        nil, "", ":", "evil.example", "evil.example:7947", "localhost.evil.example", "127.0.0.1.evil.example",
        "10.0.0.1:7947", "[::1", "::1", "localhost:7947:80", "0.0.0.0:7947",
    ])
    func namesThatOnlyLeadHere(host: String?) {
        #expect(status(.loopback, host: host) == 403)
    }

    @Test func aTokenOpensEverything() throws {
        let access = APIAccess.tokens(full: APIToken("0123456789abcdef"), readOnly: nil)
        #expect(status(access, host: "n1.example", authorization: "Bearer 0123456789abcdef") == nil)
        #expect(status(access, authorization: "bearer 0123456789abcdef") == nil)
        for wrong in [
            nil, "", "Bearer", "Bearer ", "Bearer 0123456789abcdeg", "Bearer 0123456789abcde",
            "Basic 0123456789abcdef", "0123456789abcdef", "Bearer 0123456789abcdef0",
        ] {
            #expect(status(access, authorization: wrong) == 401, "\(wrong ?? "none")")
        }
        #expect(status(access, APIPath.page) == nil, "which asks for the token")
    }

    @Test(arguments: [APIPath.keys, APIPath.recording, APIPath.setup, APIPath.examination, APIPath.roll, "/v1/new"])
    func theReadOnlyTokenGetsNoSecretsOrDiagnostics(path: String) {
        let access = APIAccess.tokens(full: nil, readOnly: APIToken("0123456789abcdef"))
        #expect(status(access, path, authorization: "Bearer 0123456789abcdef") == 403)
    }

    @Test(arguments: [("0.0.0.0:1", true, true), ("127.0.0.1:1", true, false), ("0.0.0.0:1", false, false)])
    func statusWarnsOfUnencryptedTokens(address: String, hasToken: Bool, warns: Bool) throws {
        var queries = AgentQueries(source: FakeSource(), cluster: "c", hasSeeds: true)
        queries.security = ListenerSecurity(
            .init(address: try #require(Endpoint(address)), readToken: hasToken ? APIToken("0123456789abcdef") : nil))
        #expect(queries.status().warnings.contains { $0.rule == "token-unencrypted" } == warns)
    }

    @Test func aCertificateIsReportedShortlyBeforeItExpires() {
        let validity = CertificateValidity(from: 60, to: 6_060)
        #expect(validity.warning(at: 5_400) == nil && validity.fault(at: 5_500) == nil)
        #expect(validity.warning(at: 5_500) == "expires on 1970-01-01 01:41 UTC")
        #expect(validity.fault(at: 0) == "is not valid before 1970-01-01 00:01 UTC")
    }

    // MARK: - The token's file

    private func read(_ text: String, mode: Int = 0o640) throws -> APIToken {
        let directory = try DirectoryBrokerTests.Directory()
        let path = directory.path + "/token"
        try Data(text.utf8).write(to: URL(filePath: path))
        try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: path)
        // Orchestrators mount secrets as links.
        try FileManager.default.createSymbolicLink(atPath: directory.path + "/link", withDestinationPath: path)
        return try APIToken(contentsOf: .init(path: directory.path + "/link", origin: .option("--api-token-file")))
    }

    @Test func theTwoTokensMustDiffer() throws {
        let directory = try DirectoryBrokerTests.Directory()
        let file = AgentSettings.NamedFile(path: directory.path + "/token", origin: .fallback)
        try Files.replace(file.path, with: Array("0123456789abcdef".utf8))
        let settings = AgentSettings.Listener(address: Endpoint(ipv4: 0, port: 1), tokenFile: file, readTokenFile: file)
        let error = #expect(throws: ConfigurationError.self) { try ListenerConfiguration(settings) }
        #expect(error?.expectation == "two different tokens")
    }

    @Test func aRefusedRenewalIsAWarning() {
        var listener = ListenerConfiguration(address: Endpoint(ipv4: 0, port: 1))
        #expect(listener.certificateWarnings.isEmpty)
        listener.certificateRefusal = "the key does not match"
        #expect(listener.certificateWarnings.map(\.rule) == ["certificate-refused"])
        #expect(listener.certificateWarnings.first?.text.hasSuffix(": the key does not match") == true)
    }

    @Test func aFileWithAToken() throws {
        let token = try read("0123456789abcdef\n")
        #expect(token.opens("Bearer 0123456789abcdef"))
        #expect("\(token) \(String(reflecting: token))".contains("0123") == false, "nobody logs it by mistake")
    }

    @Test(arguments: [
        ("0123456789abcdef", 0o644, "every user of this host can read"), ("short", 0o640, "there is no token in"),
        ("", 0o640, "there is no token in"), ("0123456789 abcdef", 0o640, "there is no token in"),
        ("0123456789abcdef\n0123456789abcdef", 0o640, "there is no token in"),
    ])
    func filesThatAreRefused(text: String, mode: Int, problem: String) throws {
        do {
            _ = try read(text, mode: mode)
            Issue.record("accepted")
        } catch let error as ConfigurationError {
            #expect(error.description.hasPrefix("option --api-token-file: \(problem)"))
        }
    }
}
