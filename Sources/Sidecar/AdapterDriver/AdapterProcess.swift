import Dispatch
import Glibc
import Synchronization
import SystemCalls

/// A running adapter, which a poll and a change may use at the same time.
///
/// Either may retire it. It then takes no further request, and is killed once the other one has its response.
final class AdapterProcess: Sendable {
    private static let variables: [String] = ["MUSTER_CHANGE_PIPES", "MUSTER_DOWN_PIPE"]
    private static let greeting = Array("ready\n".utf8)

    private struct State {
        var requests = 1
        var isRetired = false
        var isListenedTo: Bool = false
        /// From `waitpid`; nil until the process is reaped.
        var status: Int32?
        var greeting = Collected(limit: AdapterProcess.greeting.count + 1, isBounded: true)
    }

    let child: CommandProcess
    private let state = Mutex(State())

    /// Starts the process, and begins its first request.
    init(_ command: BrokerCommand, hasChangePipes: Bool) throws(FileError) {
        var environment = command.environment
        for name in Self.variables { environment[name] = hasChangePipes ? "1" : nil }
        child = try CommandProcess(
            path: command.path, arguments: command.arguments, environment: environment, input: nil,
            hasExtraPipes: hasChangePipes)
    }

    var isOver: Bool { state.withLock { $0.status != nil || child.isOver } }

    /// Whether the adapter has announced that it reads changes from the extra pipes, and is not retired.
    var takesChanges: Bool {
        guard let pipes = child.extra else { return false }
        return state.withLock { state in
            if state.greeting.bytes != Self.greeting { state.greeting.drain(pipes.output) }
            return !state.isRetired && state.greeting.bytes == Self.greeting
        }
    }

    /// From now on, calls a function whenever the adapter writes that its broker is down. Later calls do nothing.
    func listen(_ onBrokerStop: @escaping @Sendable () -> Void) {
        guard let notices = child.notices, !state.withLock({ exchange(&$0.isListenedTo, with: true) }) else { return }
        // The reader outlives this value, until the end of the process closes the pipe.
        let descriptor = fcntl(notices, F_DUPFD_CLOEXEC, 0)
        guard descriptor >= 0 else { return }
        // A read source would need no thread, but libdispatch uses freed memory when the pipe of one is closed.
        DispatchQueue(label: "muster.adapter.notices").async {
            defer { close(descriptor) }
            var bytes = [UInt8](repeating: 0, count: 512)
            while true {
                let count = read(descriptor, &bytes, bytes.count)
                if count < 0, errno == EINTR { continue }
                // A program that prints anything else there does not know this pipe.
                guard count > 0, bytes.prefix(count).starts(with: "down\n".utf8) else { return }
                onBrokerStop()
            }
        }
    }

    /// Returns false if the process takes no more requests. Otherwise ``endRequest(retiring:)`` has to follow.
    func beginRequest() -> Bool {
        if isOver { retire() }
        return state.withLock { state in
            if !state.isRetired { state.requests += 1 }
            return !state.isRetired
        }
    }

    /// Returns the status from `waitpid`; nil while the process runs.
    @discardableResult
    func endRequest(retiring: Bool) -> Int32? {
        state.withLock { state in
            state.requests -= 1
            if retiring { state.isRetired = true }
            killIfDue(&state)
            return state.status
        }
    }

    func retire() {
        state.withLock { state in
            state.isRetired = true
            killIfDue(&state)
        }
    }

    private func killIfDue(_ state: inout State) {
        guard state.isRetired, state.status == nil, state.requests == 0 || child.isOver else { return }
        state.status = child.killGroupAndReap()
    }
}
