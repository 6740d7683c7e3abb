import Foundation
import LocalCluster
import TestSupport
import Testing

/// The examples for broker authors, as their pages print them. Each kills a node.
@Suite(.realTime) struct OwnBrokerTests {
    /// Runs a page's commands, and returns the lines after the first heading of `partitions list`.
    private func runExample(of name: String, in cluster: LocalCluster) async throws -> [Substring] {
        // Other tests use ports of 127.0.0.1 at the same time.
        let host = "127.1.\(Int.random(in: 1...250)).\(Int.random(in: 1...250))"
        let page = try String(contentsOfFile: Repository.path("Sources/Sidecar/Sidecar.docc/\(name)"), encoding: .utf8)
            .replacingOccurrences(of: "127.0.0.1", with: host)
        let folder = cluster.path("example")
        try FileManager.default.copyItem(atPath: Repository.path("config/examples"), toPath: folder)
        for (language, file) in ["python": "broker.py", "yaml": "muster.yaml", "sh": "run"] {
            guard let rest = page.components(separatedBy: "```\(language)\n").dropFirst().first else { continue }
            try cluster.write(rest.components(separatedBy: "```")[0], to: "example/\(file)")
        }
        // The input closes when the test ends in any way. That ends all processes of the example.
        let script = #"exec 3<&0; (cat <&3; kill -9 0) & cd "$1" && PATH="${0%/*}:$PATH" sh -e run"#
        let shell = try ChildProcess(
            "/bin/sh", arguments: ["-c", script, Program.path, folder], output: folder + "/out")
        _ = await eventually(within: .seconds(20)) { !shell.isRunning }
        let output = try String(contentsOfFile: folder + "/out", encoding: .utf8)
        try #require(shell.status == 0, "\(output)")
        return Array(output.split(separator: "\n").drop { !$0.hasPrefix("PARTITION") }.dropFirst())
    }

    @Test func theRaftExampleIsRepaired() async throws {
        try await LocalCluster.with { cluster in
            let rows = try await runExample(of: "BrokerContract.md", in: cluster)
            #expect(rows.count { $0.contains("3/3") && !$0.contains("n4") } == 6, "\(rows)")
        }
    }

    @Test func theFollowerExampleIsRepairedAndKeepsItsMessage() async throws {
        try await LocalCluster.with { cluster in
            let rows = try await runExample(of: "OwnBroker.md", in: cluster)
            #expect(rows.first?.split(separator: " ").starts(with: ["orders/0", "n3"]) == true, "\(rows)")
            #expect(rows.contains { $0.contains("2/2") && !$0.contains("n3") } && rows.contains("hello"), "\(rows)")
            #expect(try String(contentsOfFile: cluster.path("example/data/n1/orders"), encoding: .utf8) == "hello\n")
        }
    }
}
