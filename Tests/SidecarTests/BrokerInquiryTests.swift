import Foundation
import SidecarConfiguration
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar

/// What `muster agent --check` and `muster init` learn from a broker's adapter.
@Suite(.realTime, .serialized) struct BrokerInquiryTests {
    /// Asks a script that replaces the adapter for RabbitMQ, or a custom adapter.
    private func ask<Answer: Sendable>(
        _ script: String?, kind: String = "rabbitmq", node: String = "", variables: String? = nil,
        _ question: (BrokerInquiry) async -> Answer
    ) async throws -> Answer {
        let folder = FileManager.default.temporaryDirectory.appending(path: "inquiry-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let program = folder.appending(path: "rabbitmq")
        if let script {
            // Another test's child could inherit the file if this process wrote it. Then it would be "busy", and not run.
            let tee = BoundedCommand(
                path: "/usr/bin/tee", arguments: [program.path], environment: [:], timeout: .seconds(600),
                outputLimit: 1 << 20)
            _ = try tee.run(input: Array("#!/bin/sh\n\(script)\n".utf8)).output.get()
            try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: program.path)
        }
        var adapter = kind == "adapter" ? ", adapter: {command: [\(program.path)]}" : ""
        if let variables {
            try Data(variables.utf8).write(to: folder.appending(path: "env"))
            adapter = ", adapter: {environment_file: \(folder.path)/env}"
        }
        let environment = ["MUSTER_ADAPTERS": folder.path, "PATH": "/usr/bin:/bin", "SECRET": "x"]
        let configuration = try AgentConfiguration(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:7946", state_directory: s\(node)}
                security: {keyring: k.json}
                driver: {kind: \(kind)\(adapter)}
                """, file: "m.yaml", environment: environment)
        return await question(try #require(BrokerInquiry(configuration, environment: environment)))
    }

    private func look(_ script: String?, kind: String = "rabbitmq", node: String = "") async throws -> String {
        switch try await ask(script, kind: kind, node: node, { await $0.look() }) {
        case .success(let answer):
            "\(answer.description?.broker ?? "?") \(answer.sight.node) \(answer.sight.groups)"
        case .failure(let failure): failure.description
        }
    }

    private static let groups = #"[{"key":["/","a"],"wants":1,"leader":"r1","members":{"r1":0}}]"#

    /// One process answers both requests.
    @Test func itDescribesAndShows() async throws {
        let script = """
            read -r x; [ "$x" = '{"do":"describe"}' ] && [ -z "$SECRET" ] || exit 3
            echo '{"broker":"RabbitMQ 4.2","node":"r1","hosts":["h1","h2"],"rack":"a"}'
            read -r x; [ "$x" = '{"contract":10,"do":"look"}' ] || exit 4
            echo '{"node":"r1","groups":\(Self.groups)}'
            """
        #expect(try await look(script) == "RabbitMQ 4.2 r1 1")
        #expect(
            try await ask(script) { await $0.describe() }
                == .success(BrokerDescription(broker: "RabbitMQ 4.2", node: "r1", hosts: ["h1", "h2"], rack: "a")))
    }

    /// Custom adapters know only the request for the broker's state.
    @Test func othersAreOnlyAskedWhatTheyKnow() async throws {
        let script = """
            read -r x; [ "$x" = '{"contract":10,"do":"look"}' ] || exit 4
            echo '{"node":"r1","groups":\(Self.groups)}'
            """
        #expect(try await look(script, kind: "adapter") == "? r1 1")
    }

    @Test(arguments: [
        (#"read -r x; echo '{"failed":"no controller answers"}'"#, "no controller answers"),
        ("echo r1: rejects the cookie >&2; exit 1", "r1: rejects the cookie"),
        ("exit 1", "the command exited with status 1"),
        (
            "echo no escript >&2; exit 127",
            "the command exited with status 127; its error was: no escript; Erlang's 'escript' must be in PATH"
        ),
        (
            #"read -r x; echo '{"broker":"R","node":"r1","hosts":["a b"]}'"#,
            "cannot parse the adapter's response: hosts[0]: expected a host's name or address"
        ),
        (
            #"read -r x; echo '{"broker":"R","node":"r1"}'"#,
            "cannot parse the adapter's response: the message: the key \"hosts\" is missing"
        ),
    ])
    func whatIsWrongIsSaid(script: String, message: String) async throws {
        #expect(try await look(script) == message)
    }

    private func sight(_ keys: String, check: String) async throws -> BrokerInquiry.Sight {
        let script = """
            read -r x; echo '{"broker":"R","node":"r1","hosts":["a"]}'; read -r x; echo '{"node":"r1","groups":[]\(keys)}'
            read -r x; [ "$x" = '{"contract":10,"do":"check"}' ] || exit 4
            \(check)
            """
        return try await ask(script, variables: "OPTS=-Dkey.password=hunter2") { await $0.look() }.get().sight
    }

    @Test(arguments: [
        (#"echo '{"problems":[]}'"#, []), (#"echo '{"problems":["No tag.","No right."]}'"#, ["No tag.", "No right."]),
        (#"echo '{"failed":"busy"}'"#, ["the check failed: busy"]),
        (#"echo '{"problems":["Bad option '$OPTS'."]}'"#, ["Bad option -Dkey.password=***."]),
        ("echo refused $OPTS >&2; exit 1", ["the check failed: refused -Dkey.password=***"]),
    ])
    func whatAMoveNeedsIsTried(check: String, problems: [String]) async throws {
        #expect(try await sight(#","checks":true"#, check: check).problems == problems)
    }

    @Test func warningsOfTheCheckAreNotProblems() async throws {
        let sight = try await sight(#","checks":true"#, check: #"echo '{"problems":[],"warnings":["No throttle."]}'"#)
        #expect(sight.problems == [] && sight.warnings == ["No throttle."])
    }

    @Test func whatTheLookSaysIsWarnedOf() async throws {
        let sight = try await sight(
            #","hidden":2,"unseen":["account B"],"alarms":["disk"],"failedDisks":["/b"]"#, check: "")
        #expect(sight.problems == nil)
        #expect(
            sight.warnings == [
                "Muster cannot see 2 replicas on this node", "Muster cannot see account B",
                "this node has the alarm 'disk'",
                "the disk /b has failed",
            ])
    }

    @Test func aLookThatFailed() async throws {
        let script = """
            read -r x; echo '{"broker":"R","node":"r1","hosts":["a"]}'; read -r x; echo '{"failed":"too busy"}'
            """
        #expect(try await look(script) == "too busy")
    }

    @Test func anotherNodeIsNamed() async throws {
        let script = """
            read -r x; echo '{"broker":"R","node":"r1","hosts":["a"]}'; read -r x; echo '{"node":"r1","groups":[]}'
            """
        #expect(
            try await look(script, node: ", broker: r2")
                == "the broker's name is \"r1\", but \"node.broker\" is \"r2\"")
    }

    @Test func aProgramThatIsNotThere() async throws {
        let result = try await ask(nil) { await $0.look() }
        guard case .failure(let failure) = result else {
            Issue.record("accepted")
            return
        }
        #expect(failure.isMissingProgram && failure.description.hasSuffix(InstalledAdapters.advice))
    }

    @Test func programsAreBesideMusterItself() {
        let installed = InstalledAdapters(environment: [:], program: "/usr/local/bin/muster")
        #expect(installed.path(for: .kafka) == "/usr/local/lib/muster/kafka")
        let named = InstalledAdapters(environment: ["MUSTER_ADAPTERS": "/srv/a"], program: "/usr/local/bin/muster")
        #expect(named.path(for: .nats) == "/srv/a/nats")
    }
}
