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
