import Foundation
import Glibc
import LocalCluster
import MusterAPI
import MusterClient
import Testing

extension SystemTests {
    /// An agent that is the first process of a container inherits the orphans of its commands. Here the agent has asked
    /// the system for the same role, which needs no special rights.
    @Test
    func whatTheFirstProcessInheritsIsReaped() async throws {
        let directory = try LocalDirectory(prefix: "muster-system")
        let wrapper = directory.path + "/muster"
        let text = """
            #!/usr/bin/env python3
            import ctypes, os, sys
            PR_SET_CHILD_SUBREAPER = 36
            ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
            os.execv("\(Program.path)", ["muster", *sys.argv[1:]])

            """
        try await Program.writeScript(text, to: wrapper)
        try await LocalCluster.with(executable: wrapper) { cluster in
            try cluster.write("sleep 1000 &\nsleep 0.05\nexit 7\n", to: "hook.sh")
            try cluster.start([("n1", "a")], cluster: "system-test") { agent in
                agent.more = """
                    driver:
                      kind: exec
                      exec: {command: [/bin/sh, \(cluster.path("hook.sh"))], environment: [PATH], interval: 100ms}

                    """
            }
            let agent = cluster.agent("n1")
            var left: Set<Int32> = []
            try await cluster.wait(for: "a command to leave an orphan", within: .seconds(15)) {
                left = Zombies.sleepers(of: agent.process.identifier)
                return !left.isEmpty
            }
            try await cluster.wait(for: "the orphan to be reaped", within: .seconds(15)) {
                left.isDisjoint(with: Zombies.sleepers(of: agent.process.identifier))
            }
            // The agent still gets the exit statuses of its own programs.
            let counters = try #require(try await agent.client.broker()).counters
            #expect(counters.keys.filter { $0.hasPrefix("failed_") } == ["failed_status"], "\(counters)")
        }
    }
}

/// Processes that have ended, but whose exit status was not read.
private enum Zombies {
    /// The ended `sleep` processes among a process's children. The process's own commands run other programs, and are
    /// reaped in a moment.
    static func sleepers(of parent: Int32) -> Set<Int32> {
        let processes = ((try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []).compactMap { Int32($0) }
        return Set(
            processes.filter { process in
                let text = try? String(contentsOfFile: "/proc/\(process)/stat", encoding: .utf8)
                return text?.contains(" (sleep) Z \(parent) ") ?? false
            })
    }
}
