import Dispatch
import Foundation
import Glibc
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar

/// Real programs that print too much, hang, fork, or die.
@Suite(.realTime) struct CommandTests {
    private let queue = DispatchQueue(label: "test")

    private func shell(
        _ script: String, timeout: Duration = .seconds(20), limit: Int = 1 << 16, environment: [String: String] = [:]
    ) -> BrokerCommand {
        BrokerCommand(
            path: "/bin/sh", arguments: ["-c", script], environment: environment, timeout: timeout, outputLimit: limit)
    }

    private func run(_ command: BrokerCommand, input: String = "") async -> BrokerCommand.Run {
        await command.run(input: Array(input.utf8), on: queue)
    }

    private func failure(_ run: BrokerCommand.Run) -> BrokerCommandFailure? {
        if case .failure(let failure) = run.output { failure } else { nil }
    }

    private func text(_ run: BrokerCommand.Run) throws -> String {
        String(decoding: try run.output.get(), as: UTF8.self)
    }

    private func isAlive(_ process: Int32) -> Bool { kill(process, 0) == 0 }

    @Test func inputGoesInAndOutputComesOut() async throws {
        let run = await run(shell("cat; echo told >&2"), input: String(repeating: "x", count: 50_000))
        #expect(try text(run).utf8.count == 50_000)
        #expect(String(decoding: run.errors, as: UTF8.self) == "told\n")
    }

    /// A program may ignore its input, and a large output that is read late does not block.
    @Test func inputMayBeIgnoredAndPipesDoNotBlock() async throws {
        let large = String(repeating: "x", count: 4 << 20)
        #expect(try text(await run(shell("echo ok"), input: large)) == "ok\n")
        let run = await run(shell("cat", limit: 8 << 20), input: large)
        #expect(try text(run).utf8.count == 4 << 20)
        let errors = await self.run(shell("head -c 1000000 /dev/zero >&2; echo ok"))
        #expect(try text(errors) == "ok\n" && errors.errors.count == BrokerCommand.errorLimit)
    }

    @Test func theEnvironmentIsWhatIsGivenAndArgumentsAreNotSplit() async throws {
        setenv("MUSTER_TEST_SECRET", "s", 1)
        let all = await run(
            BrokerCommand(
                path: "/usr/bin/env", arguments: [], environment: ["A": "b c"], timeout: .seconds(20), outputLimit: 1000
            ))
        #expect(try text(all) == "A=b c\n")
        let arguments = BrokerCommand(
            path: "/bin/echo", arguments: ["a  b", "$HOME", "*;"], environment: [:], timeout: .seconds(20),
            outputLimit: 1000)
        #expect(try text(await run(arguments)) == "a  b $HOME *;\n")
    }

    /// The program inherits only its three standard streams.
    @Test func nothingElseIsInherited() async throws {
        let (descriptor, other) = (open("/dev/null", O_RDONLY), open("/dev/null", O_RDONLY))
        defer { for opened in [descriptor, other] { close(opened) } }
        // The shell expands the pattern before `ls` opens the directory.
        #expect(
            try text(await run(shell("for f in /proc/self/fd/*; do echo ${f##*/}; done"))).split(separator: "\n")
                .compactMap { Int($0) }.filter { $0 > 2 && $0 < 10 && $0 != 3 } == [])
    }

    @Test func endings() async {
        #expect(failure(await run(shell("exit 7"))) == .exited(status: 7))
        #expect(failure(await run(shell("kill -9 $$"))) == .signalled(SIGKILL))
        let missing = BrokerCommand(
            path: "/nowhere/x", arguments: [], environment: [:], timeout: .seconds(20), outputLimit: 1)
        #expect(
            failure(await run(missing)) == .notStarted(reason: "cannot start /nowhere/x: No such file or directory"))
    }

    @Test func whatTakesTooLongIsKilledWithAllThatItStarted() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let lifeline = try Lifeline(directory.path + "/lifeline")
        let script = "exec 9>\(lifeline.path); sleep 1000 & trap '' TERM; while :; do sleep 1; done"
        let run = await run(shell(script, timeout: .milliseconds(700), environment: ["PATH": "/usr/bin:/bin"]))
        #expect(failure(run) == .timedOut)
        #expect(lifeline.isCut())
    }

    @Test func whatItLeavesBehindIsKilledAndNotWaitedFor() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let lifeline = try Lifeline(directory.path + "/lifeline")
        let script = "exec 9>\(lifeline.path); sleep 1000 & echo ok"
        let run = await run(shell(script, environment: ["PATH": "/usr/bin:/bin"]))
        #expect(try text(run) == "ok\n")
        #expect(lifeline.isCut())
    }

    /// A pipe whose writing end is held by processes. The end of the last one is visible at once.
    private final class Lifeline {
        let path: String
        private let descriptor: Int32

        init(_ path: String) throws {
            self.path = path
            try #require(mkfifo(path, 0o600) == 0)
            descriptor = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
            try #require(descriptor >= 0)
        }

        deinit { close(descriptor) }

        /// Waits until all these processes are gone. Returns false if that takes too long, or if there were none.
        func isCut() -> Bool {
            var descriptors = [pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)]
            return poll(&descriptors, 1, 10_000) == 1 && descriptors[0].revents & Int16(POLLHUP) != 0
        }
    }

    @Test func whoPrintsTooMuchIsKilled() async {
        let run = await run(shell("while :; do echo xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx; done", limit: 100_000))
        #expect(failure(run) == .tooMuchOutput)
        #expect(failure(await self.run(shell("printf 12345", limit: 4))) == .tooMuchOutput)
        #expect((try? await self.run(shell("printf 12345", limit: 5)).output.get())?.count == 5)
    }

    @Test func cancellationKills() async {
        let command = shell("while :; do sleep 1; done", environment: ["PATH": "/usr/bin:/bin"])
        let task = Task { failure(await run(command)) }
        task.cancel()
        #expect(await task.value == .cancelled)
    }

    /// Commands leave no zombie process and no open descriptor. The test runs in a process of its own, because other
    /// tests open descriptors, too.
    @Test func nothingRemains() async {
        await #expect(processExitsWith: .success) {
            let tests = CommandTests()
            let count = { try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").count }
            _ = await tests.run(tests.shell("exit 0"))
            let before = try count()
            await withTaskGroup { group in
                for _ in 0..<50 { group.addTask { _ = await tests.run(tests.shell("exit 1")) } }
            }
            #expect(try count() <= before)
            #expect(waitpid(-1, nil, WNOHANG) == -1 && errno == ECHILD)
        }
    }
}
