import Dispatch
import SystemCalls

/// A program that answers each line of input with one line. It is started when a request needs it and it is not
/// running.
///
/// The program has a process group of its own. The whole group is killed when the program ends, takes too long, prints
/// too much, or prints something without a request. Every call blocks its thread. Writing to a program that has ended
/// must not end this process, so SIGPIPE has to be ignored, as the agent does. ``stop()`` has to be the last call.
struct AdapterProgram: ~Copyable {
    /// Whether a program shares its process with another one.
    enum Role {
        case alone
        /// It offers its process for changes.
        case polls(SharedAdapter)
        /// Its process may later take over the polls.
        case successor
        /// It starts a process only while none is offered.
        case changes(SharedAdapter)
    }

    /// The program, the timeout of an answer, and its largest size.
    private(set) var command: BrokerCommand
    private let role: Role
    /// Is called when the program writes that its broker is down.
    private let onBrokerStop: (@Sendable () -> Void)?
    /// The process that got the last request.
    private var process: AdapterProcess?
    /// Whether that process belongs to the program that polls.
    private var isBorrowed = false
    /// Whether the process has already answered a request.
    private var hasAnswered = false

    init(command: BrokerCommand, role: Role = .alone, onBrokerStop: (@Sendable () -> Void)? = nil) {
        self.onBrokerStop = onBrokerStop
        self.command = command
        self.role = role
    }

    var isRunning: Bool { process?.isOver == false }

    /// The result of a request.
    private enum Ending {
        case answer([UInt8])
        /// The program ended after the answer. Its exit status says whether the answer is valid.
        case lastAnswer([UInt8])
        /// The program ended without an answer.
        case silence
        case failure(BrokerCommandFailure)
    }

    /// Writes a line, and waits for the line that answers it.
    ///
    /// A program may end after an answer. If it ends during the next request, it is started again with the same
    /// request.
    ///
    /// - Parameter timeout: by default that of the command.
    mutating func ask(_ line: [UInt8], timeout: Duration? = nil, isCancelled: () -> Bool) -> BrokerCommand.Run {
        let deadline = SuspendingClock().now + (timeout ?? command.timeout)
        var errors = Collected(limit: BrokerCommand.errorLimit, isBounded: false)
        while true {
            let running: AdapterProcess
            do throws(FileError) {
                running = try beginRequest()
            } catch {
                return BrokerCommand.Run(output: .failure(.notStarted(reason: error.description)), errors: [])
            }
            if let onBrokerStop { running.listen(onBrokerStop) }
            switch converse(running, line, until: deadline, errors: &errors, isCancelled) {
            case .answer(let answer):
                hasAnswered = true
                running.endRequest(retiring: false)
                if case .polls(let shared) = role { shared.offer(running) }
                return BrokerCommand.Run(output: .success(answer), errors: errors.bytes)
            case .lastAnswer(let answer):
                let failure = running.endRequest(retiring: true).flatMap(BrokerCommandFailure.init(status:))
                return BrokerCommand.Run(output: failure.map { .failure($0) } ?? .success(answer), errors: errors.bytes)
            case .silence:
                let failure = running.endRequest(retiring: true).flatMap(BrokerCommandFailure.init(status:))
                if failure == nil, hasAnswered {
                    hasAnswered = false
                    continue
                }
                return BrokerCommand.Run(
                    output: .failure(failure ?? .badOutput("it exited without a response")), errors: errors.bytes)
            case .failure(let failure):
                running.endRequest(retiring: true)
                return BrokerCommand.Run(output: .failure(failure), errors: errors.bytes)
            }
        }
    }

    /// Kills the program, if it is running. A borrowed process is left to its owner.
    mutating func stop() {
        if isBorrowed { process = nil } else { discard() }
    }

    /// Kills the process that has given an invalid answer, because its next output might belong to the same request.
    mutating func discard() {
        process.take()?.retire()
    }

    /// Kills the program, and gives the next one other variables.
    ///
    /// - Parameter started: a process with these variables that has responded to a request.
    mutating func renew(_ environment: [String: String], started: AdapterProcess? = nil) {
        stop()
        command.environment = environment
        if let started { (process, isBorrowed, hasAnswered) = (started, false, true) }
    }

    /// Leaves the running process to another program.
    mutating func handOver() -> AdapterSuccessor {
        AdapterSuccessor(environment: command.environment, process: process.take())
    }

    /// Begins a request in the offered process, the running one, or a new one.
    private mutating func beginRequest() throws(FileError) -> AdapterProcess {
        if case .changes(let shared) = role, let offered = shared.borrow() {
            stop()
            (process, isBorrowed, hasAnswered) = (offered, true, true)
            return offered
        }
        if let process, process.beginRequest() { return process }
        (process, isBorrowed, hasAnswered) = (nil, false, false)
        let isPolling =
            switch role {
            case .polls, .successor: true
            case .alone, .changes: false
            }
        let started = try AdapterProcess(command, hasChangePipes: isPolling)
        if case .changes(let shared) = role { shared.noteSubstitute(started) }
        process = started
        return started
    }

    private func converse(
        _ running: AdapterProcess, _ line: [UInt8], until deadline: SuspendingClock.Instant,
        errors: inout Collected, _ isCancelled: () -> Bool
    ) -> Ending {
        let pipes = (isBorrowed ? running.child.extra : nil) ?? running.child.standard
        let oneLine = BrokerCommandFailure.badOutput("expected exactly one line for each request")
        var answer = Collected(limit: command.outputLimit, isBounded: true)
        // Output after the last answer would be taken for the answer to this request.
        if hasAnswered { answer.drain(pipes.output) }
        guard answer.bytes.isEmpty else { return .failure(oneLine) }
        var rest = line[...]
        var searched = 0
        while true {
            // This is checked before the pipes are read, because all output is in them by then.
            let isOver = running.isOver
            if !rest.isEmpty { rest = running.child.feed(rest, to: pipes) }
            running.child.wait(for: pipes, milliseconds: isOver ? 0 : BrokerCommand.pollMilliseconds)
            answer.drain(pipes.output)
            errors.drain(running.child.errors)
            if let end = answer.lineEnd(from: searched) {
                guard end == answer.bytes.count - 1 else { return .failure(oneLine) }
                return isOver ? .lastAnswer(answer.bytes) : .answer(answer.bytes)
            }
            searched = answer.bytes.count
            if answer.isExceeded { return .failure(.tooMuchOutput) }
            // The last line before the program's end need not have a line feed.
            if isOver { return answer.bytes.isEmpty ? .silence : .lastAnswer(answer.bytes) }
            if SuspendingClock().now >= deadline { return .failure(.timedOut) }
            if isCancelled() { return .failure(.cancelled) }
        }
    }
}
