import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

@Suite(.realTime) struct CredentialReloadTests {
    /// Reads its password at the start. The file `accepted` has those that the broker accepts now.
    private static let adapter = """
        read -r password <"$1"
        while read -r request; do
          grep -qw "$password" "$2" || { echo '{"failed":"authorization violation"}'; continue; }
          case "$password $request" in
            reader*'"check"'*) echo '{"problems":["no tag","may not alter"]}' ;;
            *'"check"'*) echo '{"problems":["no tag"]}' ;;
            *) echo '{"node":"r1","groups":[],"checks":true}' ;;
          esac
        done
        """

    @Test func anAgentThatCannotPollGivesNoRehearsal() async throws {
        try await LocalCluster.with { cluster in
            try cluster.start([("n1", "rack")], cluster: "system-test") { agent in
                agent.more = "driver: {kind: adapter, adapter: {command: [/bin/false]}}\n"
            }
            try await cluster.wait(for: "the agent", within: .seconds(10)) {
                (try? await cluster.agent("n1").client.status()) != nil
            }
            let result = try await Program.run("sim", "init", "--socket", cluster.path("n1.sock"))
            #expect(result.status == 1 && result.errors.contains("has not reported"), "\(result)")
        }
    }

    /// Each new process waits for the file `go`.
    @Test func theRunningAdapterPollsUntilItsSuccessorResponds() async throws {
        try await LocalCluster.with { cluster in
            let adapter = """
                echo $$ >>"$1/started"
                until rm "$1/go" 2>/dev/null; do sleep 0.05; done
                while read -r request; do echo $$ >>"$1/polled"; echo '{"node":"r1","groups":[]}'; done
                """
            try cluster.write(adapter, to: "adapter")
            try cluster.write("", to: "go")
            let command = "[/bin/sh, \(cluster.path("adapter")), \(cluster.path("."))]"
            try cluster.start([("n1", "rack")], cluster: "system-test") { agent in
                agent.more = "driver: {kind: adapter, adapter: {command: \(command), interval: 100ms}}\n"
            }
            func lines(_ name: String) -> [Substring] {
                ((try? String(contentsOfFile: cluster.path(name), encoding: .utf8)) ?? "").split(separator: "\n")
            }
            let client = cluster.agent("n1").client
            try await cluster.wait(for: "the first poll", within: .seconds(10)) {
                (try? await client.broker())?.state == .reporting
            }

            async let reload = client.reload()
            try await cluster.wait(for: "a second process", within: .seconds(10)) { lines("started").count == 2 }
            let polls = lines("polled").count
            try await cluster.wait(for: "more polls", within: .seconds(10)) { lines("polled").count > polls + 3 }
            try cluster.write("", to: "go")
            _ = try await reload
            // A third process would never start.
            try await cluster.wait(for: "polls of the successor", within: .seconds(10)) {
                lines("polled").count { $0 == lines("started")[1] } > 3
            }
            #expect(lines("started").count == 2)
        }
    }

    @Test func aReloadKeepsCredentialsThatWorkBetter() async throws {
        try await LocalCluster.with { cluster in
            try cluster.write(Self.adapter, to: "adapter")
            try cluster.write("old new reader\n", to: "accepted")
            try cluster.write("old\n", to: "password")
            let files = ["adapter", "password", "accepted"].map(cluster.path).joined(separator: ", ")
            try cluster.start([("n1", "rack")], cluster: "system-test") { agent in
                agent.more = "driver: {kind: adapter, adapter: {command: [/bin/sh, \(files)], interval: 200ms}}\n"
            }
            let client = cluster.agent("n1").client
            try await cluster.wait(for: "the first poll", within: .seconds(10)) {
                (try? await client.broker())?.state == .reporting
            }
            func reload(with password: String) async throws -> Program.Result {
                try cluster.write(password + "\n", to: "password")
                return try await Program.run("reload", "--socket", cluster.path("n1.sock"))
            }

            for (password, reason) in [("mistyped", "authorization violation"), ("reader", "may not alter")] {
                let refused = try await reload(with: password)
                #expect(refused.status == 2 && refused.errors.contains(reason), "\(refused)")
            }
            #expect(try await client.broker()?.lastProblem == nil)
            #expect(try await reload(with: "new").status == 0)
            try cluster.write("\n", to: "accepted")
            #expect(try await reload(with: "untested").status == 0)
        }
    }
}
