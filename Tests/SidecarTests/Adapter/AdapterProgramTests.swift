import Dispatch
import Foundation
import Glibc
import SystemCalls
import TestSupport
import Testing

@testable import Sidecar

/// Real programs that answer line by line.
@Suite(.realTime) struct AdapterProgramTests {
    private let queue = DispatchQueue(label: "test")

    init() { signal(SIGPIPE, SIG_IGN) }

    /// Sends lines to a program. Returns its answer to each, or the identifier of the failure.
    private func ask(
        _ script: String, _ lines: [String], timeout: Duration = .seconds(20), limit: Int = 1 << 20
    ) async -> [String] {
        await queue.waiting { isCancelled in
            var program = AdapterProgram(
                command: BrokerCommand(
                    path: "/bin/sh", arguments: ["-c", script], environment: ["PATH": "/usr/bin:/bin"],
                    timeout: timeout, outputLimit: limit))
            let answers = lines.map { line in
                switch program.ask(Array((line + "\n").utf8), isCancelled: isCancelled).output {
                case .success(let answer): String(decoding: answer, as: UTF8.self)
                case .failure(let failure): failure.word
                }
            }
            program.stop()
            return answers
        }
    }

    @Test func oneProcessAnswersInOrder() async {
        let answers = await ask("while read -r x; do echo $$ $x; done", ["a", "b", "c"])
        let numbers = Set(answers.map { $0.split(separator: " ")[0] })
        #expect(numbers.count == 1 && answers.map { $0.suffix(2) } == ["a\n", "b\n", "c\n"])
    }

    /// The program may also end during the next request, or without a line feed.
    @Test func aProgramMayEndAfterAnAnswer() async {
        #expect(await ask("read -r x; printf $x", ["a", "b", "c"]) == ["a", "b", "c"])
        #expect(await ask("read -r x; echo $x; sleep 0.1", ["a", "b", "c"]) == ["a\n", "b\n", "c\n"])
    }

    @Test(arguments: [
        ("exit 0", "bad_output"), ("exit 3", "status"), ("kill -9 $$", "signal"),
        // Output before a failure is not used.
        ("read -r x; printf '{}'; exit 1", "status"),
        (#"read -r x; printf '1\n2\n'"#, "bad_output"),
        ("head -c 2000000 /dev/zero; sleep 9", "output_limit"),
    ])
    func whatGoesWrongHasAName(script: String, word: String) async {
        #expect(await ask(script, ["a"]) == [word])
    }

    /// The next request starts a new process.
    @Test func whoeverTakesTooLongIsKilled() async {
        let script = "read -r x; case $x in a) sleep 1000;; *) echo $x;; esac"
        #expect(await ask(script, ["a", "b"], timeout: .milliseconds(500)) == ["timeout", "b\n"])
    }

    /// Otherwise it would be taken for the answer to the next request.
    @Test func whatIsSaidUnaskedIsNoAnswer() async {
        let script = "while read -r x; do echo $x; sleep 0.2; echo more; sleep 0.2; done"
        #expect(await ask(script, ["a"]) == ["a\n"])
        let answers = await queue.waiting { isCancelled in
            var program = AdapterProgram(
                command: BrokerCommand(
                    path: "/bin/sh", arguments: ["-c", script], environment: ["PATH": "/usr/bin:/bin"],
                    timeout: .seconds(20), outputLimit: 1000))
            let first = program.ask(Array("a\n".utf8), isCancelled: isCancelled)
            usleep(400_000)
            let second = program.ask(Array("b\n".utf8), isCancelled: isCancelled)
            program.stop()
            return [first, second].map { (try? $0.output.get()).map { String(decoding: $0, as: UTF8.self) } }
        }
        #expect(answers == ["a\n", nil])
    }

    /// Unread input and unexpected errors block nothing.
    @Test func pipesDoNotBlock() async {
        let long = String(repeating: "x", count: 1 << 20)
        #expect(await ask("echo ok", [long]) == ["ok\n"])
        #expect(await ask("head -c 1000000 /dev/zero >&2; read -r x; echo $x", ["a"]) == ["a\n"])
        #expect(await ask("while read -r x; do echo ${#x}; done", [long, "ab"]) == ["1048576\n", "2\n"])
    }
}
