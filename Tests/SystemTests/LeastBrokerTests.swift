import Foundation
import LocalCluster
import Testing

extension SystemTests {
    /// The broker, the settings and the agents' command at the top of the contract's article work as they are printed.
    @Test
    func theLeastBrokerOfTheArticleWorks() async throws {
        let root = #filePath.split(separator: "/").dropLast(3).joined(separator: "/")
        let page = try String(
            contentsOfFile: "/\(root)/Sources/Sidecar/Sidecar.docc/BrokerContract.md", encoding: .utf8)
        func text(from start: String, to end: String) throws -> String {
            let rest = try #require(page.components(separatedBy: start).dropFirst().first, "no \(start)")
            return rest.components(separatedBy: end)[0]
        }
        let broker = try text(from: "```python\n", to: "```")
        let settings = try text(from: "```yaml\n", to: "```")
        let options = try text(from: "  muster agent ", to: " &\n")

        try await LocalCluster.with { cluster in
            // Only the ports differ from the article's, because other tests run at the same time.
            let ports = try LoopbackSocket.freePorts(3)
            try cluster.write(broker, to: "broker.py")
            try cluster.write(settings.replacingOccurrences(of: ":7001", with: ":\(ports[0])"), to: "muster.yaml")
            var agents: [ChildProcess] = []
            defer { for agent in agents { agent.killAndReap() } }
            for (index, port) in ports.enumerated() {
                let own = options.replacingOccurrences(of: ":700$n", with: ":\(port)")
                let script = #"cd "$1" && n=$2 && exec "$0" agent --stop-with-input "# + own
                let arguments = ["-c", script, Program.path, cluster.directory.path, "\(index + 1)"]
                agents.append(try ChildProcess("/bin/sh", arguments: arguments, output: "/dev/null"))
            }
            let socket = cluster.path("n1.sock")

            let health = try await Program.run("health", "--wait", "3m", "--socket", socket)
            try #require(health.status == 0, "\(health)\n\(cluster.logTail("n1", lines: 10))")
            #expect(health.output.contains("3 members, 6 partitions"), "\(health)")
            let before = try await Program.run("partitions", "list", "--socket", socket)
            #expect(before.output.contains("n3"), "\(before)")

            let drain = try await Program.run("drain", "n3", "--wait", "--socket", socket)
            #expect(drain.status == 0, "\(drain)")
            let after = try await Program.run("partitions", "list", "--socket", socket)
            // The last column may still say "removed from n3", until that broker's next report.
            let rows = after.output.split(separator: "\n").dropFirst().map { $0.split(separator: " ").prefix(4) }
            #expect(rows.count == 6 && !rows.contains { $0.joined().contains("n3") }, "\(after)")
        }
    }
}
