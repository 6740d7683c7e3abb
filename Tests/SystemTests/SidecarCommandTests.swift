import Foundation
import Glibc
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

extension SystemTests {
    @Test(.long)
    func aSidecarOutlivesEveryFaultOfItsAgent() async throws {
        try await LocalCluster.with { cluster in
            let socket = cluster.path("n1.sock")
            let ports = try LoopbackSocket.freePorts(2)
            var agent = LocalAgentConfiguration(cluster: "sidecar", name: "n1", rack: "a", port: ports[0])
            var peer = LocalAgentConfiguration(cluster: "sidecar", name: "n2", rack: "a", port: ports[1])
            peer.seeds = [ports[0]]
            try cluster.configure(peer)
            agent.more = "placment: {}\n"
            try cluster.configure(agent)
            let sidecar = try ChildProcess(
                Program.path,
                arguments: ["sidecar", "run", "--config", cluster.path("n1.yaml"), "--guard-key", "--patience", "4s"],
                output: cluster.path("n1.log"), environment: ["MUSTER_API_SOCKET": socket])
            try await MusterClient.withClient(socketPath: socket) { client in
                func expectFault(_ words: String) async throws {
                    try await cluster.wait(for: "the sidecar to say \(words)", within: .seconds(10)) {
                        (try? await client.readiness())?.reason?.contains(words) == true
                    }
                    let health = try await Program.run("health", "--socket", socket)
                    #expect(health.status == 1 && health.errors.contains(words), "\(health)")
                    #expect(try await client.metrics().contains("muster_warnings{rule=\"agent-not-running\"} 1\n"))
                }
                func nextAgent(after former: Int32 = 0) async throws -> Int32 {
                    var process = former
                    try await cluster.wait(for: "another agent", within: .seconds(20)) {
                        process = (try? await client.status()).map { Int32($0.processID) } ?? former
                        return process != former
                    }
                    return process
                }

                try await expectFault("placment")
                agent.more = ""
                try cluster.configure(agent)
                let hanging = try await nextAgent()
                let fingerprints = cluster.path("n1.state/key-fingerprints")
                try await Task.sleep(for: .seconds(2))
                #expect(!FileManager.default.fileExists(atPath: fingerprints), "no other member has proved the key")
                try cluster.start("n2")
                try await cluster.wait(for: "the keys to be remembered", within: .seconds(20)) {
                    FileManager.default.fileExists(atPath: fingerprints)
                }
                kill(hanging, SIGSTOP)
                let crashing = try await nextAgent(after: hanging)

                try cluster.makeKey("other.json")
                agent.keyring = "other.json"
                try cluster.configure(agent)
                kill(crashing, SIGKILL)
                try await expectFault("has none of this node's previous keys")
                agent.keyring = LocalCluster.keyring
                try cluster.configure(agent)
                let last = try await nextAgent(after: crashing)

                sidecar.send(SIGTERM)
                try await cluster.wait(for: "the sidecar to end", within: .seconds(10)) { !sidecar.isRunning }
                #expect(sidecar.status == 0 && kill(last, 0) != 0)
                #expect(cluster.logTail("n1", lines: 50).contains { $0.contains("SIGTERM") })
            }
        }
    }

    /// The sidecar stops answering for a moment whenever the fault changes.
    @Test(.long)
    func aSidecarOutlivesConnectionsAmidAChange() async throws {
        let directory = try LocalDirectory(prefix: "muster-system")
        let (socket, file) = (directory.path + "/api.sock", directory.path + "/muster.yaml")
        let sidecar = try ChildProcess(
            Program.path, arguments: ["sidecar", "run", "--config", file], output: directory.path + "/log",
            environment: ["MUSTER_API_SOCKET": socket])
        defer { sidecar.killAndReap() }
        for key in (1...8).map({ "mistake\($0)" }) {
            try "\(key): 1\n".write(toFile: file, atomically: true, encoding: .utf8)
            var reason = ""
            let deadline = ContinuousClock.now + .seconds(100)
            while !reason.contains(key), sidecar.isRunning, .now < deadline {
                reason = await withTaskGroup(of: String?.self) { clients in
                    for _ in 0..<16 {
                        clients.addTask {
                            try? await MusterClient.withClient(socketPath: socket) { try await $0.readiness().reason }
                        }
                    }
                    return await clients.reduce("") { $1 ?? $0 }
                }
            }
            try #require(reason.contains(key), "the sidecar's status: \(String(describing: sidecar.status))")
        }
    }

    @Test
    func aVariableMakesTheAgentASidecar() async throws {
        let directory = try LocalDirectory(prefix: "muster-system")
        let socket = directory.path + "/api.sock"
        let sidecar = try ChildProcess(
            Program.path, arguments: ["agent", "--config", directory.path + "/missing.yaml"],
            output: directory.path + "/log", environment: ["MUSTER_API_SOCKET": socket, "MUSTER_SIDECAR": ""])
        defer { sidecar.killAndReap() }
        #expect(await eventually(within: .seconds(10)) { FileManager.default.fileExists(atPath: socket) })
        let health = try await Program.run("health", "--socket", socket)
        #expect(sidecar.isRunning && health.status == 1 && health.errors.contains("missing.yaml"), "\(health)")
    }

    @Test
    func theBrokersOwnHookRunsWithoutAnAgent() async throws {
        let directory = try LocalDirectory(prefix: "muster-system")
        let socket = ["--socket", directory.path + "/api.sock"]
        let alone = try await Program.run(["sidecar", "stop", "--wait", "1s"] + socket + ["--", "sh", "-c", "exit 9"])
        #expect(alone.status == 9 && alone.output.contains("no agent is listening"), "\(alone)")
        try Data().write(to: URL(filePath: directory.path + "/broker-may-stop"))
        let released = try await Program.run(["sidecar", "stop"] + socket)
        #expect(released.status == 0 && released.output.contains("broker-may-stop exists"), "\(released)")
    }

    /// `Tests/Integration/Packages/check-image` runs a copy where there is no other library.
    @Test(.long)
    func aCopyUsesItsOwnLibraries() async throws {
        let directory = try LocalDirectory(prefix: "muster-system")
        let (adapters, copy) = (directory.path + "/adapters", directory.path + "/copy")
        try FileManager.default.createDirectory(atPath: adapters, withIntermediateDirectories: false)
        try FileManager.default.createSymbolicLink(
            atPath: adapters + "/nats", withDestinationPath: Program.path + "-nats")
        try await Program.writeScript("#!/bin/sh\n", to: adapters + "/kafka")
        try FileManager.default.createDirectory(atPath: adapters + "/erlang/asks", withIntermediateDirectories: true)
        for module in ["former.erl", "poll.erl"] {
            try? FileManager.default.removeItem(atPath: adapters + "/erlang/asks/former.erl")
            try Data().write(to: URL(filePath: "\(adapters)/erlang/asks/\(module)"))
            let result = try await Program.run("sidecar", "copy", copy, environment: ["MUSTER_ADAPTERS": adapters])
            #expect(result.status == 0, "\(result)")
            #expect(try FileManager.default.contentsOfDirectory(atPath: copy + "/lib/muster/erlang/asks") == [module])
        }
        #expect(FileManager.default.isExecutableFile(atPath: copy + "/lib/muster/kafka"))
        for program in ["bin/muster", "lib/muster/nats"] {
            let output = directory.path + "/" + program.replacing("/", with: "-")
            let child = try ChildProcess(
                "\(copy)/\(program)", arguments: [], output: output, environment: ["LD_TRACE_LOADED_OBJECTS": "1"])
            #expect(await eventually(within: .seconds(10)) { !child.isRunning })
            let libraries = try String(contentsOfFile: output, encoding: .utf8)
            #expect(libraries.contains("\(copy)/bin/libc.so"), "\(libraries)")
        }
        try Data([0x7F, 0x45, 0x4C, 0x46, 2, 1, 0]).write(to: URL(filePath: adapters + "/broken"))
        let broken = try await Program.run("sidecar", "copy", copy, environment: ["MUSTER_ADAPTERS": adapters])
        #expect(broken.status == 1 && broken.errors.contains("broken is damaged"), "\(broken)")
    }
}
