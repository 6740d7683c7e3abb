import CProcess
import Glibc

/// A process in a process group of its own. The group is killed when this value goes away, or when this process ends.
package struct CommandProcess: ~Copyable, Sendable {
    /// This process's ends of a pipe to the program, and of one from it. Neither writing nor reading waits.
    package struct Pipes: Sendable {
        /// Nil if the whole input was given at the start.
        fileprivate let input: Int32?
        package let output: Int32
    }

    private let identifier: Int32
    private let leader: GroupLeader
    /// Standard input and output.
    package let standard: Pipes
    /// The program's descriptors 3 and 4; nil unless they were asked for.
    package let extra: Pipes?
    /// This process's end of the pipe from descriptor 5, which comes with those. Reading waits.
    package let notices: Int32?
    /// This process's end of the pipe from standard error. Reading does not wait.
    package let errors: Int32

    /// Starts a program.
    ///
    /// - Parameter whole: the whole input, which becomes a file without a name, so that the program can read it slowly
    ///   or not at all. Nil: the input comes through ``feed(_:to:)``.
    package init(
        path: String, arguments: [String], environment: [String: String], input whole: [UInt8]?,
        hasExtraPipes: Bool = false
    ) throws(FileError) {
        let leader = try GroupLeader()
        // This process's ends of the pipes. They belong to this value once the program runs.
        var own: [Int32] = []
        var isStarted = false
        defer { if !isStarted { for end in own { close(end) } } }
        let standardInput: Int32
        if let whole {
            standardInput = try CommandProcess.file(holding: whole)
        } else {
            let ends = try CommandProcess.pipe(waiting: .reading)
            standardInput = ends.reading
            own.append(ends.writing)
        }
        defer { close(standardInput) }
        let (output, outputEnd) = try CommandProcess.pipe(waiting: .writing)
        own.append(output)
        defer { close(outputEnd) }
        let (errors, errorsEnd) = try CommandProcess.pipe(waiting: .writing)
        own.append(errors)
        defer { close(errorsEnd) }
        var (extra, notices): (Pipes?, Int32?) = (nil, nil)
        var extraEnds: [Int32] = []
        defer { for end in extraEnds { close(end) } }
        if hasExtraPipes {
            let inward = try CommandProcess.pipe(waiting: .reading)
            own.append(inward.writing)
            extraEnds.append(inward.reading)
            let outward = try CommandProcess.pipe(waiting: .writing)
            own.append(outward.reading)
            extraEnds.append(outward.writing)
            extra = Pipes(input: inward.writing, output: outward.reading)
            let third = try CommandProcess.pipe(waiting: .writing)
            own.append(third.reading)
            extraEnds.append(third.writing)
            _ = fcntl(third.reading, F_SETFL, 0)
            notices = third.reading
        }
        let inherited = [standardInput, outputEnd, errorsEnd] + extraEnds

        do throws(ProcessGroup.Failure) {
            identifier = try ProcessGroup.start(
                path, arguments: arguments, environment: environment, group: leader.group
            ) { actions in
                for (number, end) in inherited.enumerated() {
                    posix_spawn_file_actions_adddup2(&actions, end, Int32(number))
                }
                // The program inherits none of this process's other open files.
                muster_spawn_close_from(&actions, Int32(inherited.count))
            }
        } catch {
            throw FileError("start", path, code: error.code)
        }
        isStarted = true
        self.leader = leader
        standard = Pipes(input: whole == nil ? own[0] : nil, output: output)
        self.extra = extra
        self.notices = notices
        self.errors = errors
    }

    deinit {
        for case let end? in [standard.input, standard.output, extra?.input, extra?.output, notices, errors] {
            close(end)
        }
    }

    /// Whether the process has ended. It is not reaped, so its number is not reused.
    package var isOver: Bool {
        var information = siginfo_t()
        let result = waitid(P_PID, id_t(identifier), &information, WEXITED | WNOHANG | WNOWAIT)
        return result == 0 ? information._sifields._sigchld.si_pid == identifier : errno == ECHILD
    }

    /// Writes as many bytes to the program as there is room for, without waiting. Returns the rest, or nothing if
    /// the program has closed its input.
    package func feed(_ bytes: ArraySlice<UInt8>, to pipes: Pipes) -> ArraySlice<UInt8> {
        guard let input = pipes.input else { return [] }
        var rest = bytes
        while !rest.isEmpty {
            let count = rest.withUnsafeBytes { write(input, $0.baseAddress, $0.count) }
            if count > 0 {
                rest = rest.dropFirst(count)
            } else if errno != EINTR {
                return errno == EAGAIN ? rest : []
            }
        }
        return rest
    }

    /// Waits until the program prints something, or until the time is over.
    package func wait(for pipes: Pipes, milliseconds: Int32) {
        var descriptors = [
            pollfd(fd: pipes.output, events: Int16(POLLIN), revents: 0),
            pollfd(fd: errors, events: Int16(POLLIN), revents: 0),
        ]
        poll(&descriptors, 2, milliseconds)
        // If the program has closed one of them and still runs, `poll` returns at once. This avoids a busy loop.
        let isQuiet = descriptors.allSatisfy { $0.revents & Int16(POLLIN) == 0 }
        let isClosed = descriptors.contains { $0.revents & Int16(POLLHUP) != 0 }
        if isQuiet, isClosed, milliseconds > 0 { usleep(UInt32(milliseconds) * 1000) }
    }

    /// Kills all processes left in the group, and waits for the end of the program. Returns the status from `waitpid`.
    ///
    /// Call it only once, because the number may then belong to another process.
    package func killGroupAndReap() -> Int32 {
        leader.killGroup()
        return Children.reap(identifier) ?? 0
    }

    // MARK: - Descriptors

    /// A file without a name that contains these bytes, positioned at its beginning.
    static func file(holding bytes: [UInt8]) throws(FileError) -> Int32 {
        let descriptor = muster_memfd_create("muster-input", MUSTER_MFD_CLOEXEC)
        guard descriptor >= 0 else { throw FileError("create", "a file in memory") }
        var done = 0
        while done < bytes.count {
            let count = bytes.withUnsafeBytes { write(descriptor, $0.baseAddress! + done, bytes.count - done) }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else {
                let code = errno
                close(descriptor)
                throw FileError("write", "a file in memory", code: code)
            }
            done += count
        }
        lseek(descriptor, 0, SEEK_SET)
        return descriptor
    }

    /// An end of a pipe.
    private enum PipeEnd: Int {
        case reading = 0
        case writing = 1
    }

    /// Creates a pipe. The program's end of it blocks, and the other end does not. Neither is inherited.
    private static func pipe(waiting end: PipeEnd) throws(FileError) -> (reading: Int32, writing: Int32) {
        var ends: [Int32] = [-1, -1]
        guard muster_pipe2(&ends, O_CLOEXEC) == 0 else { throw FileError("create", "a pipe") }
        _ = fcntl(ends[1 - end.rawValue], F_SETFL, O_NONBLOCK)
        return (ends[0], ends[1])
    }
}
