import CProcess
import Glibc

/// A process that leads a process group, and kills the group when this process ends, even if this process is killed.
///
/// The leader waits for the end of a pipe that only this process holds open. The leader belongs to the group, so the
/// group's number cannot be reused before the leader kills it. The group ends with this value at the latest.
struct GroupLeader: ~Copyable, Sendable {
    /// Ignores signals that the group may send to itself, and waits.
    private static let script = "trap '' HUP INT TERM; read -r line; kill -KILL 0"

    /// The number of the process and of its group.
    let group: Int32
    /// The writing end of the pipe, which is closed when this process ends. Nothing is written to it.
    private let lifeline: Int32

    init() throws(FileError) {
        var ends: [Int32] = [-1, -1]
        guard muster_pipe2(&ends, O_CLOEXEC) == 0 else { throw FileError("create", "a pipe") }
        defer { close(ends[0]) }
        do throws(ProcessGroup.Failure) {
            group = try ProcessGroup.start("/bin/sh", arguments: ["-c", Self.script], environment: [:]) { actions in
                posix_spawn_file_actions_adddup2(&actions, ends[0], STDIN_FILENO)
                muster_spawn_close_from(&actions, STDIN_FILENO + 1)
            }
        } catch {
            close(ends[1])
            throw FileError("start", "/bin/sh", code: error.code)
        }
        lifeline = ends[1]
    }

    deinit {
        killGroup()
        _ = Children.reap(group)
        close(lifeline)
    }

    /// Kills all processes in the group. The group's number cannot belong to another group, because the leader is not
    /// reaped yet.
    func killGroup() {
        kill(-group, SIGKILL)
    }
}
