import CProcess
import Glibc
import Synchronization

/// The children of this process: those that ``ProcessGroup`` has started, and those that it has inherited.
///
/// When a process ends, its children are inherited by the first process of the container, or by the nearest ancestor
/// that has asked for them. Only that process can reap them, and each keeps its number until then.
package enum Children {
    private struct State {
        /// Children that were started here. The code that started one waits for it.
        var own: Set<Int32> = []
        /// How many children are being started, so that their numbers are not known yet.
        var starting = 0
    }

    private static let state = Mutex(State())

    /// Whether this process inherits the children of others.
    package static var areInherited: Bool { getpid() == 1 || muster_is_subreaper() != 0 }

    /// Starts a process that is waited for with ``reap(_:waits:)``.
    ///
    /// - Parameter start: returns the process's number; nil if the process did not start. It may be slow, because no
    ///   lock is held meanwhile.
    static func start(_ start: () -> Int32?) {
        state.withLock { $0.starting += 1 }
        let process = start()
        state.withLock { state in
            state.starting -= 1
            if let process { state.own.insert(process) }
        }
    }

    /// Waits for the end of a process that was started here, and reaps it.
    ///
    /// - Parameter waits: whether to wait if the process is still running.
    /// - Returns: the status from `waitpid`, or 0 if this is no child of this process; nil if the process is still
    ///   running.
    package static func reap(_ process: Int32, waits: Bool = true) -> Int32? {
        var end = siginfo_t()
        // The process keeps its number until it is reaped. Otherwise another child could get the number in between.
        while waitid(P_PID, id_t(process), &end, WEXITED | WNOWAIT | (waits ? 0 : WNOHANG)) != 0 {
            guard errno == EINTR else { return 0 }
        }
        guard end._sifields._sigchld.si_pid == process else { return nil }
        return state.withLock { state in
            var status: Int32 = 0
            waitpid(process, &status, WNOHANG)
            state.own.remove(process)
            return status
        }
    }

    /// Reaps all children that have ended, except those that were started here.
    ///
    /// Do not use this in a process that also starts children in another way, because it would lose their exit status.
    package static func reapInherited() {
        state.withLock { state in
            guard state.starting == 0 else { return }
            while let process = ended() {
                guard state.own.contains(process) else {
                    waitpid(process, nil, WNOHANG)
                    continue
                }
                // `waitid` returns this child first until its own code reaps it, which may take long. So the others are
                // reaped one by one.
                for process in running() where !state.own.contains(process) { waitpid(process, nil, WNOHANG) }
                return
            }
        }
    }

    /// A child that has ended and was not reaped, the same one at each call; nil if there is none.
    private static func ended() -> Int32? {
        var end = siginfo_t()
        guard waitid(P_ALL, 0, &end, WEXITED | WNOHANG | WNOWAIT) == 0 else { return nil }
        let process = end._sifields._sigchld.si_pid
        return process == 0 ? nil : process
    }

    /// The numbers of all processes that this one can see.
    static func running() -> [Int32] {
        guard let directory = opendir("/proc") else { return [] }
        defer { closedir(directory) }
        var processes: [Int32] = []
        while let entry = readdir(directory) {
            let process = withUnsafePointer(to: &entry.pointee.d_name) { name in
                name.withMemoryRebound(to: CChar.self, capacity: 256) { atoi($0) }
            }
            // For a name that is not a number, `atoi` returns 0.
            if process > 1 { processes.append(process) }
        }
        return processes
    }
}
