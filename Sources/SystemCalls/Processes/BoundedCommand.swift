/// A program that is run repeatedly, each time with an input, for its output. No shell is involved.
///
/// Each run has a process group of its own. The whole group is killed at the end of the run, after the timeout, when it
/// prints too much, and when the caller cancels the run. The program's end is waited for, so that no process remains.
/// The beginning of its standard error is kept for the log.
package struct BoundedCommand: Sendable {
    /// The result of a run.
    package struct Run: Sendable {
        /// The program's output, or why there is none.
        package var output: Result<[UInt8], Failure>
        /// The beginning of what it printed on standard error.
        package var errors: [UInt8]

        package init(output: Result<[UInt8], Failure>, errors: [UInt8]) {
            self.output = output
            self.errors = errors
        }
    }

    /// How many bytes of standard error are kept.
    package static let errorLimit = 4096
    /// How often to check whether the run is over, if the program prints nothing.
    package static let pollMilliseconds: Int32 = 10

    /// The path of the program.
    package var path: String
    package var arguments: [String]
    /// All environment variables of the program.
    package var environment: [String: String]
    package var timeout: Duration
    /// The most bytes that it may print.
    package var outputLimit: Int

    package init(
        path: String, arguments: [String], environment: [String: String], timeout: Duration, outputLimit: Int
    ) {
        self.path = path
        self.arguments = arguments
        self.environment = environment
        self.timeout = timeout
        self.outputLimit = outputLimit
    }

    /// Runs the program, and waits for its end.
    package func run(input: [UInt8] = [], isCancelled: () -> Bool = { false }) -> Run {
        let clock = SuspendingClock()
        let deadline = clock.now + timeout
        do throws(Failure) {
            let child = try start(input)
            var output = Collected(limit: outputLimit, isBounded: true)
            var errors = Collected(limit: Self.errorLimit, isBounded: false)
            var failure: Failure?
            var isOver = false
            while failure == nil, !isOver {
                // This is checked before the pipes are read, because all output is in them by then.
                isOver = child.isOver
                child.wait(for: child.standard, milliseconds: isOver ? 0 : Self.pollMilliseconds)
                output.drain(child.standard.output)
                errors.drain(child.errors)
                if output.isExceeded {
                    failure = .tooMuchOutput
                } else if !isOver, clock.now >= deadline {
                    failure = .timedOut
                } else if !isOver, isCancelled() {
                    failure = .cancelled
                }
            }
            let status = child.killGroupAndReap()
            return Run(output: Self.result(failure, status, output.bytes), errors: errors.bytes)
        } catch {
            return Run(output: .failure(error), errors: [])
        }
    }

    private static func result(
        _ failure: Failure?, _ status: Int32, _ bytes: [UInt8]
    ) -> Result<[UInt8], Failure> {
        if let failure = failure ?? Failure(status: status) { return .failure(failure) }
        return .success(bytes)
    }

    private func start(_ input: [UInt8]) throws(Failure) -> CommandProcess {
        do throws(FileError) {
            return try CommandProcess(
                path: path, arguments: arguments, environment: environment, input: input)
        } catch {
            throw .notStarted(reason: error.description)
        }
    }
}
