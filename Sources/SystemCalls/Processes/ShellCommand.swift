import CProcess
import Glibc

/// A user's shell command that writes to this process's standard output and standard error.
///
/// Each run has a process group of its own, which is killed when the run or this process ends.
package struct ShellCommand: Sendable {
    private let text: String
    private let timeout: Duration

    package init(_ text: String, timeout: Duration) {
        self.text = text
        self.timeout = timeout
    }

    /// Runs the command, and waits for its end. Returns nil if it has succeeded.
    package func run(input: [UInt8], environment: [String: String]) async -> BoundedCommand.Failure? {
        do throws(FileError) {
            let leader = try GroupLeader()
            let process = try start(in: leader.group, input: input, environment: environment)
            let failure = await wait(for: process)
            leader.killGroup()
            return failure
        } catch {
            return .notStarted(reason: error.description)
        }
    }

    private func start(in group: Int32, input: [UInt8], environment: [String: String]) throws(FileError) -> Int32 {
        let file = try CommandProcess.file(holding: input)
        defer { close(file) }
        do throws(ProcessGroup.Failure) {
            return try ProcessGroup.start("/bin/sh", arguments: ["-c", text], environment: environment, group: group) {
                posix_spawn_file_actions_adddup2(&$0, file, STDIN_FILENO)
                muster_spawn_close_from(&$0, STDERR_FILENO + 1)
            }
        } catch {
            throw FileError("start", "/bin/sh", code: error.code)
        }
    }

    private func wait(for process: Int32) async -> BoundedCommand.Failure? {
        let deadline = SuspendingClock.now + timeout
        repeat {
            try? await Task.sleep(for: .milliseconds(5))
            if let status = Children.reap(process, waits: false) { return BoundedCommand.Failure(status: status) }
        } while .now < deadline && !Task.isCancelled
        // It may have left its group.
        kill(process, SIGKILL)
        _ = Children.reap(process)
        return Task.isCancelled ? .cancelled : .timedOut
    }
}
