import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

/// `muster tags`, `muster join`, `muster events --exec` and `muster members --exec`.
@Suite(.realTime) struct MemberListTests {
    /// Starts agents without seeds, and returns their gossip addresses.
    private func startApart(_ names: [String], in cluster: LocalCluster) async throws -> [String] {
        let ports = try LoopbackSocket.freePorts(names.count)
        for (name, port) in zip(names, ports) {
            try cluster.configure(
                name, port: port, seeds: [], keyring: name == "stranger" ? "other.json" : LocalCluster.keyring)
            try cluster.start(name)
        }
        for name in names {
            try await cluster.wait(for: name, within: .seconds(10)) { await cluster.all([name], see: [name], .alive) }
        }
        return ports.map { "127.0.0.1:\($0)" }
    }

    private func run(_ line: String, at name: String, _ cluster: LocalCluster) async throws -> Program.Result {
        try await Program.run(line.components(separatedBy: " ") + ["--socket", cluster.path("\(name).sock")])
    }

    private func read(_ path: String) -> String { (try? String(contentsOfFile: path, encoding: .utf8)) ?? "" }

    private func wait(for file: String, toBe text: String, _ cluster: LocalCluster) async throws {
        _ = await eventually(within: .seconds(10)) { read(cluster.path(file)) == text }
        try #require(read(cluster.path(file)) == text, "\(read(cluster.path("events.log")))")
    }

    @Test func joinIntroducesRunningAgents() async throws {
        try await LocalCluster.with { cluster in
            try cluster.makeKey("other.json")
            let names = ["n1", "n2", "n3"]
            let addresses = try await startApart(names + ["stranger"], in: cluster)
            let failed = try await run("join \(addresses[0]) \(addresses[3]) --timeout 1s", at: "n1", cluster)
            #expect(failed.status == 4 && failed.errors.contains("no member has responded"), "\(failed)")
            #expect(try await cluster.agent("n1").client.status().warnings == [])
            #expect(try await run("join exec:/bin/true", at: "n1", cluster).status == 2)
            // The second time n1 already has a peer.
            for index in 1...2 {
                let joined = try await run("join \(addresses[index]) --timeout 1m", at: "n1", cluster)
                #expect(joined.status == 0 && joined.output == "joined \(names[index])\n", "\(joined)")
            }
            try await cluster.wait(for: "one cluster", within: .seconds(10)) {
                await cluster.all(names, see: names, .alive)
            }
            for name in names { try cluster.restart(name) }
            try await cluster.wait(for: "the same cluster", within: .seconds(10)) {
                await cluster.all(names, see: names, .alive)
            }
        }
    }

    @Test func joinWarnsOfOtherVoters() async throws {
        try await LocalCluster.with { cluster in
            var ports: [UInt16] = []
            try cluster.start([("n1", "a"), ("n2", "b")], cluster: "system-test") { agent in
                (agent.voters, agent.seeds) = ([agent.name], [])
                ports.append(agent.port)
            }
            try await cluster.wait(for: "n1", within: .seconds(10)) { await cluster.all(["n1"], see: ["n1"], .alive) }
            let joined = try await run("join 127.0.0.1:\(ports[1]) --timeout 1m", at: "n1", cluster)
            #expect(joined.status == 0 && joined.errors.contains("warning: n2 has the voters n2"), "\(joined)")
        }
    }

    @Test func tagsKeepTheirCommasAndReportTheirSize() async throws {
        try await LocalCluster.with { cluster in
            _ = try await startApart(["n1"], in: cluster)
            let client = cluster.agent("n1").client
            #expect(try await run("tags set --literal to=zone=a,role=db", at: "n1", cluster).errors == "")
            #expect(try await run("tags set a=1,b=2", at: "n1", cluster).errors.contains("set a=1 and b=2"))
            #expect(try await client.tags().tags == ["to": "zone=a,role=db", "a": "1", "b": "2"])

            let long = String(repeating: "x", count: 250)
            let file = read(cluster.path("n1.yaml")).replacing(
                "node:\n", with: "node:\n  tags: {x: \(long), y: \(long)}\n")
            try cluster.write(file, to: "n1.yaml")
            #expect(try await client.reload().warnings.contains { $0.contains("the limit is 400") })
            #expect(try await client.status().warnings.map(\.rule) == ["tags-too-large"])
        }
    }

    @Test func tagsOverrideTheConfigurationAndSurviveARestart() async throws {
        try await LocalCluster.with { cluster in
            try cluster.start([("n1", "a"), ("n2", "b")], cluster: "system-test") { _ in }
            let file = read(cluster.path("n1.yaml"))
            func configure(_ tags: String) throws {
                try cluster.write(file.replacing("node:\n", with: "node:\n  tags: {\(tags)}\n"), to: "n1.yaml")
            }
            func expect(_ tags: [String: String]) async throws {
                try await cluster.wait(for: "\(tags)", within: .seconds(10)) {
                    (try? await cluster.agent("n2").client.member("n1").tags) == tags
                }
            }
            try await expect([:])
            #expect(try await run("tags set role=web,ports=80,443 empty=", at: "n1", cluster).status == 0)
            try configure("role: db, old: x")
            _ = try await cluster.agent("n1").client.reload()
            try await expect(["role": "web", "ports": "80,443", "empty": "", "old": "x"])
            let deleted = try await run("tags delete old,ports", at: "n1", cluster)
            #expect(deleted.output.contains(/old +- +deleted/) && !deleted.output.contains("ports"), "\(deleted)")

            let long = String(repeating: "x", count: 250)
            for wrong in [["muster.drained": "1"], ["a b": "1"], ["a": "1\n"], ["a": long, "b": long]] {
                let error = await #expect(throws: MusterClientError.self) {
                    try await cluster.agent("n1").client.updateTags(set: wrong, delete: ["role"])
                }
                #expect(error?.isTemporary == false)
            }
            try configure("role: db, old: x, new: y")
            try cluster.restart("n1")
            try await expect(["role": "web", "empty": "", "new": "y"])
            #expect(try await run("tags reset role old empty", at: "n1", cluster).status == 0)
            try await expect(["role": "db", "old": "x", "new": "y"])
            #expect(try await run("members n1 --tag role=web --json", at: "n2", cluster).output == "null\n")
        }
    }

    @Test func aHandlerSurvivesFailuresHangsAndRestarts() async throws {
        try await LocalCluster.with { cluster in
            _ = try await startApart(["n1"], in: cluster)
            let command = """
                printf '%s\\n' "$MUSTER_EVENT $MUSTER_MEMBER_NAME $MUSTER_TAG_A_B $(grep -c revision)" >>\(cluster.path("seen"))
                [ "$MUSTER_TAG_A_B" = hang ] && sleep 600
                """
            let handler = try ChildProcess(
                Program.path,
                arguments: ["events", "--tags", "--exec", command, "--exec-timeout", "3s"],
                output: cluster.path("events.log"),
                environment: ["MUSTER_SOCKET": cluster.path("n1.sock"), "MUSTER_TAG_A_B": "inherited"])
            defer { handler.killAndReap() }
            var seen = "snapshot   1\n"
            try await wait(for: "seen", toBe: seen, cluster)
            for value in ["hang", "'\"; $(echo x)"] {
                try await cluster.agent("n1").client.updateTags(set: ["a.b": value])
                seen += "tags n1 \(value) 1\n"
                try await wait(for: "seen", toBe: seen, cluster)
            }
            let log = read(cluster.path("events.log"))
            #expect(
                log.contains("(snapshot): the command exited with status 1")
                    && log.contains("(tags): the command timed out"))
            try cluster.restart("n1")
            try await wait(for: "seen", toBe: seen + "updated n1 '\"; $(echo x) 1\nsnapshot   1\n", cluster)
        }
    }

    @Test func aDeathWhileAllOthersRestartReachesTheHandlerOnce() async throws {
        try await LocalCluster.with { cluster in
            let names = ["n1", "n2", "n3"]
            try cluster.start(names.map { ($0, $0) }, cluster: "system-test") { _ in }
            try await cluster.wait(for: "all", within: .seconds(10)) { await cluster.all(names, see: names, .alive) }
            let command = "echo $MUSTER_EVENT $MUSTER_MEMBER_NAME >>\(cluster.path("seen"))"
            let arguments = ["events", "--kind", "snapshot,died", "--skip-stale", "--exec", command]
            let handler = try ChildProcess(
                Program.path, arguments: arguments + ["--socket", cluster.path("n1.sock")],
                output: cluster.path("events.log"))
            defer { handler.killAndReap() }
            try await wait(for: "seen", toBe: "snapshot\n", cluster)
            // The file has 22 bytes, and 50 more for each of these members.
            try await cluster.wait(for: "the saved list", within: .seconds(10)) {
                FileManager.default.contents(atPath: cluster.path("n1.state/members"))?.count ?? 0 > 100
            }

            for name in names { cluster.agent(name).process.killAndReap() }
            for name in ["n1", "n2"] { try cluster.restart(name) }
            try await wait(for: "seen", toBe: "snapshot\ndied n3\nsnapshot\n", cluster)
            #expect(try await cluster.agent("n1").client.member("n3").state == .dead)
            try cluster.restart("n1")
            try await wait(for: "seen", toBe: "snapshot\ndied n3\nsnapshot\nsnapshot\n", cluster)
        }
    }

    @Test(.needs("jq", isMet: access("/usr/bin/jq", X_OK) == 0))
    func theManualsRecipeKeepsALoadBalancerCurrent() async throws {
        let page = read(Repository.path("config/manual/members.md")).components(separatedBy: "\n")
        let script = page.drop { $0 != "    #!/bin/sh" }.prefix { !$0.isEmpty }.map { $0.dropFirst(4) + "\n" }.joined()
        let command = try #require(page.first { $0.hasPrefix("    ExecStart=") }).trimmingPrefix("    ExecStart=")
        try await LocalCluster.with { cluster in
            let names = ["n1", "n2", "n3"]
            try cluster.start(names.map { ($0, $0) }, cluster: "system-test") {
                $0.more = "driver: {directory: {root: replicas}}\n"
            }
            try await cluster.wait(for: "all", within: .seconds(10)) { await cluster.all(names, see: names, .alive) }
            try await cluster.agent("n2").client.updateTags(set: ["http": "192.0.2.2:80"])
            try await Program.writeScript(script, to: cluster.path("update-upstreams"))
            try await Program.writeScript("#!/bin/sh\ncp web.conf loaded", to: cluster.path("systemctl"))
            symlink(Program.path, cluster.path("muster"))
            let folder = cluster.directory.path
            let handler = try ChildProcess(
                "/bin/sh", arguments: ["-c", "exec \(command)"], output: cluster.path("events.log"),
                environment: [
                    "PATH": "\(folder):/usr/bin:/bin", "STATE_DIRECTORY": folder,
                    "MUSTER_SOCKET": cluster.path("n1.sock"),
                ])
            defer { handler.killAndReap() }

            let (second, third) = ("server 192.0.2.2:80;\n", "server 192.0.2.3:80;\n")
            try await wait(for: "loaded", toBe: second, cluster)
            try await cluster.agent("n1").client.updateTags(set: ["http": "1:2.3.4.80"])
            try await cluster.agent("n3").client.updateTags(set: ["http": "192.0.2.3:80"])
            try await wait(for: "loaded", toBe: second + third, cluster)
            try await cluster.agent("n1").client.updateTags(set: ["http": "192.0.2.1:65536"])
            cluster.agent("n2").process.killAndReap()
            try await wait(for: "loaded", toBe: third, cluster)
            try cluster.restart("n2")
            try await wait(for: "loaded", toBe: second + third, cluster)
        }
    }
}
