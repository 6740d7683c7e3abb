import MusterAPI
import MusterClient
import Synchronization
import SystemCalls

/// Runs the command of `muster members --exec`. It reads the agent's lines meanwhile, so that the command always gets the
/// newest list, and never a stale one.
final class ListHandler: Sendable {
    /// The longest sleep, so that a change need not wait for a retry.
    private static let longestSleep: Duration = .milliseconds(250)

    private let command: ShellCommand
    private let list: Mutex<FollowedList>

    init(_ command: ShellCommand, selecting selects: @escaping @Sendable (EventRecord.Member) -> Bool) {
        self.command = command
        list = Mutex(FollowedList(at: .now, selecting: selects))
    }

    /// Ends only if waiting for the agent cannot help.
    func follow(_ client: MusterClient) async throws {
        let (signals, signal) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
        try await withThrowingTaskGroup { group in
            group.addTask { try await self.read(client, signalling: signal) }
            group.addTask {
                for await _ in signals { try await self.runWhileDue() }
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func read(_ client: MusterClient, signalling signal: AsyncStream<Void>.Continuation) async throws {
        for try await element in ResumingStream(client.updateRecords(including: .tags)) {
            switch element {
            case .record(let line):
                if line.isSnapshot, let reason = line.stale {
                    Terminal.say("muster: waiting for a current list: \(reason)")
                }
                list.withLock { $0.take(line, at: .now) }
                signal.yield()
            case .interruption(let reason):
                list.withLock { $0.interrupt() }
                Terminal.say("muster: \(reason); reconnecting")
            }
        }
    }

    private func runWhileDue() async throws {
        while let dueAt = list.withLock({ $0.dueAt }) {
            try await Task.sleep(until: min(dueAt, .now + Self.longestSleep))
            guard let members = list.withLock({ $0.takeList(at: .now) }) else { continue }
            let input = try OutputFormat.json(members, isPretty: false) + "\n"
            if let failure = await command.run(input: Array(input.utf8), environment: EventHandler.inherited) {
                let pause = list.withLock { $0.noteFailure(at: .now) }
                Terminal.say("muster: \(failure); trying again in \(pause.components.seconds)s")
            } else {
                list.withLock { $0.noteSuccess() }
            }
        }
    }
}
