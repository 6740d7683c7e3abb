import Foundation
import LocalCluster
import TestSupport
import Testing

/// `muster init`, `muster agent --check` and `muster adapter check`, with a script in the place of a broker's adapter.
@Suite(.realTime) struct SetUpTests {
    @Test func whatInitHadInItsShellReachesTheCheck() async throws {
        let directory = try LocalDirectory(prefix: "muster-set-up")
        let (adapter, file) = (directory.path + "/nats", directory.path + "/m.yaml")
        try await Program.writeScript(
            """
            #!/bin/sh
            [ "$DB_PASSWORD" = hunter2 ] || { echo "no password" >&2; exit 1; }
            while read -r request; do
                case $request in
                    *describe*) echo '{"broker":"NATS 0","node":"n1","hosts":["localhost"]}' ;;
                    *check*) [ -e "$1" ] && echo '{"problems":[]}' || echo '{"problems":["hunter2 is refused"]}' ;;
                    *[3-9],* | *:1[0-9],*) echo '{"node":"n1","groups":[],"checks":true}' ;;
                    *) echo '{"node":"n1","groups":[]}' ;;
                esac
            done
            """, to: adapter)
        let (service, users) = (["MUSTER_ADAPTERS": directory.path], directory.path + "/users")
        let shell = service.merging(["DB_PASSWORD": "hunter2"]) { first, _ in first }
        let made = try await Program.run(
            "init", "--output", file, "--driver-nats-users", users, "--driver-adapter-environment", "DB_PASSWORD",
            "--node-name", "n1", "--node-bind", "127.0.0.1:0", environment: shell)
        try #require(made.status == 0, "\(made.errors)")
        let mode = try FileManager.default.attributesOfItem(atPath: directory.path + "/adapter.env")[.posixPermissions]
        #expect((mode as? NSNumber)?.intValue == 0o600)
        #expect(try !(made.errors + String(contentsOfFile: file, encoding: .utf8)).contains("hunter2"))

        let refused = try await Program.run("agent", "--config", file, "--check", environment: service)
        #expect(refused.status == 5 && refused.errors.hasSuffix("error: NATS: *** is refused\n"), "\(refused.errors)")
        let failed = try await Program.run("adapter", "check", "--", adapter, users, environment: shell)
        #expect(failed.status == 5 && failed.output.contains("*** is refused"), "\(failed.output)")

        try "".write(toFile: users, atomically: true, encoding: .utf8)
        let checked = try await Program.run("agent", "--config", file, "--check", environment: service)
        #expect(checked.status == 0, "\(checked.errors)")
        let passed = try await Program.run("adapter", "check", "--", adapter, users, environment: shell)
        #expect(
            passed.status == 0 && passed.output.contains("the adapter conforms to the contract"), "\(passed.output)")
    }

    @Test func thePrintedCommandGivesTheNextHostTheSameTokens() async throws {
        let directory = try LocalDirectory(prefix: "muster-set-up")
        let (root, etc) = (directory.path, directory.path + "/etc")
        func read(_ path: String) throws -> String { try String(contentsOfFile: path, encoding: .utf8) }
        func installPackage() throws {
            mkdir(etc, 0o755)
            for name in ["api.token", "api-read.token"] {
                try UUID().uuidString.write(toFile: "\(etc)/\(name)", atomically: false, encoding: .utf8)
                chmod("\(etc)/\(name)", 0o640)
            }
        }
        try installPackage()
        let first = try await Program.run(
            "init", "--output", etc + "/m.yaml", "--node-name", "n1", "--node-seeds", "127.0.0.2", "--node-bind",
            "127.0.0.1",
            "--driver-kind", "none", "--api-listen", "0.0.0.0")
        let lines = first.errors.components(separatedBy: "\n").filter { $0.contains("ssh root@") }
        try #require(first.status == 0 && !lines.isEmpty, "\(first)")

        // A mock of ssh records what the first host answers, and repeats that on the second.
        let (command, answer) = (lines.joined(separator: "\n"), "\(root)/answer-$1")
        let record = "ssh() { shift; sh -c \"$*\" >\(answer); }; tar() { :; }; muster() { :; }; \(command)"
        #expect(try await Program.run(executable: "/bin/sh", ["-c", record]).status == 0)
        rename(etc, root + "/first")
        try installPackage()
        let replay = "ssh() { shift; cat \(answer); }; muster() { \"$0\" \"$@\" --output \(etc)/m.yaml; }; \(command)"
        let second = try await Program.run(executable: "/bin/sh", ["-c", replay, Program.path])
        try #require(second.status == 0, "\(second)")
        for name in ["api.token", "api-read.token", "keyring.json"] {
            #expect(try read("\(etc)/\(name)") == read("\(root)/first/\(name)"))
            #expect(try read(etc + "/m.yaml").contains(": \(name) "))
        }
        #expect(try read(etc + "/m.yaml").contains("listen: 0.0.0.0"))
    }
}
