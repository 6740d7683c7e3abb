import Synchronization
import SystemCalls

/// A running adapter, which a poll and a change may use at the same time.
///
/// Either may retire it. It then takes no further request, and is killed once the other one has its response.
final class AdapterProcess: Sendable {
    private static let variable = "MUSTER_CHANGE_PIPES"
    private static let greeting = Array("ready\n".utf8)

    private struct State {
        var requests = 1
        var isRetired = false
        /// From `waitpid`; nil until the process is reaped.
        var status: Int32?
        var greeting = Collected(limit: AdapterProcess.greeting.count + 1, isBounded: true)
    }

    let child: CommandProcess
    private let state = Mutex(State())

    /// Starts the process, and begins its first request.
    init(_ command: BrokerCommand, hasChangePipes: Bool) throws(FileError) {
        var environment = command.environment
        environment[Self.variable] = hasChangePipes ? "1" : nil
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
