import Dispatch
import Foundation
import Glibc
import Synchronization
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar

/// Polls and changes in one process.
@Suite(.realTime) struct SharedAdapterTests {
    /// One of an agent's two programs.
    private final class Lane: Sendable {
        let program: Mutex<AdapterProgram>
        private let queue = DispatchQueue(label: "test")

        init(_ command: BrokerCommand, _ role: AdapterProgram.Role) {
            program = Mutex(AdapterProgram(command: command, role: role))
        }

        deinit { program.withLock { $0.stop() } }

        /// Returns the ID of the process that has responded.
        func ask(_ word: String = "now") async throws -> Int32 {
            let run = await queue.waiting { isCancelled in
                self.program.withLock { $0.ask(Array("\(word)\n".utf8), isCancelled: isCancelled) }
            }
            let text = String(decoding: try run.output.get().dropLast(), as: UTF8.self)
            return try #require(Int32(text))
        }
    }

    private let directory: DirectoryBrokerTests.Directory

    init() throws {
        signal(SIGPIPE, SIG_IGN)
        directory = try DirectoryBrokerTests.Directory()
    }

    private func makeLanes(greeting: String = "echo ready", timeouts: (Int, Int) = (60, 60)) -> (Lane, Lane) {
        let script = """
            serve() {
                while read -r x; do
                    case $x in
                        hold) touch held; while [ -e held ]; do sleep 0.02; done ;;
                        hang) sleep 600 ;;
                        crash) kill -9 $$; exit ;;
                    esac
                    echo $$
                done
            }
            cd "$1"
            if [ "$MUSTER_CHANGE_PIPES" = 1 ]; then
                \(greeting) >&4
                serve <&3 >&4 &
            fi
            serve
            """
        func command(_ seconds: Int) -> BrokerCommand {
            BrokerCommand(
                path: "/bin/sh", arguments: ["-c", script, "sh", directory.path],
                environment: ["PATH": "/usr/bin:/bin"],
                timeout: .seconds(seconds), outputLimit: 1000)
        }
        let shared = SharedAdapter()
        return (Lane(command(timeouts.0), .polls(shared)), Lane(command(timeouts.1), .changes(shared)))
    }

    /// Keeps a request of the lane running during `body`. Returns the process that has responded to it.
    private func holding(_ lane: Lane, during body: () async throws -> Void) async throws -> Int32 {
        async let process = lane.ask("hold")
        let marker = directory.path + "/held"
        while access(marker, F_OK) != 0 { try await Task.sleep(for: .milliseconds(10)) }
        try await body()
        unlink(marker)
        return try await process
    }

    private func isRunning(_ process: Int32) -> Bool { kill(process, 0) == 0 }

    @Test(arguments: [true, false])
    func neitherLaneWaitsForOrBreaksTheOther(changeHangs: Bool) async throws {
        let (polls, changes) = makeLanes(timeouts: changeHangs ? (60, 2) : (2, 60))
        let (hanging, slow) = changeHangs ? (changes, polls) : (polls, changes)
        let first = try await polls.ask()
        var after = first
        let responder = try await holding(slow) {
            let before = try await hanging.ask()
            await #expect(throws: BrokerCommandFailure.timedOut) { try await hanging.ask("hang") }
            after = try await hanging.ask()
            #expect(before == first && after != first)
        }
        #expect(responder == first && !isRunning(first) && isRunning(after))
        let next = try await polls.ask()
        #expect(try await changes.ask() == next)
    }

    @Test(arguments: [":", "echo debug"])
    func otherAdaptersGetASecondInstance(greeting: String) async throws {
        let (polls, changes) = makeLanes(greeting: greeting)
        let processes = try await [polls.ask(), changes.ask(), polls.ask(), changes.ask()]
        #expect(processes[0] != processes[1] && processes[..<2] == processes[2...])
    }

    @Test func theNextPollEndsASecondInstance() async throws {
        let (polls, changes) = makeLanes()
        _ = try await polls.ask()
        await #expect(throws: BrokerCommandFailure.signalled(SIGKILL)) { try await changes.ask("crash") }
        let substitute = try await changes.ask()
        #expect(isRunning(substitute))
        _ = try await polls.ask()
        #expect(!isRunning(substitute))
    }

    /// The last poll removes the throttles after the changes have stopped, and has no time for a start.
    @Test func changesKillTheProcessOnlyAfterAnInvalidResponse() async throws {
        let (polls, changes) = makeLanes()
        let first = try await polls.ask()
        _ = try await changes.ask()
        changes.program.withLock { $0.stop() }
        #expect(try await changes.ask() == first)
        changes.program.withLock { $0.discard() }
        #expect(!isRunning(first))
    }
}
