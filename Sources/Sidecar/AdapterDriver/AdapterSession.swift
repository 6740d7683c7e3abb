import Cluster
import Dispatch
import Foundation
import Muster
import MusterAPI
import MusterText
import Placement
import SWIM
import SidecarConfiguration
import Synchronization
import SystemCalls

/// One run of the adapter driver. It carries looks from the adapter to the node, and changes from the node to the
/// adapter. The node decides.
///
/// ``poll(_:)`` and ``change(timeout:)`` use a program and a thread each, so that a slow change does not delay looks.
final class AdapterSession: Sendable {
    /// The result of a look.
    struct Sight: Sendable {
        var output: Result<AdapterOutput, BrokerCommandFailure>
        /// How many replicas the broker holds that the adapter cannot see.
        var hidden = 0
        /// Whether the adapter has asked only about some groups.
        var isNarrow: Bool = false
        /// The beginning of the program's standard error.
        var errors: [UInt8]

        /// Whether the agent has interrupted it. The broker has not failed then.
        var isCancelled: Bool { if case .failure(.cancelled) = output { true } else { false } }

        var outcome: Poll.Outcome {
            switch output {
            case .success(let output): .answered(Poll.Answer(output, isNarrow: isNarrow))
            case .failure(let failure): failure == .timedOut ? .timedOut : .failed
            }
        }
    }

    /// The result of a step.
    struct Change: Sendable {
        var step: ReplicaStep
        var answer: ChangeAnswer?
        /// Why the result is unknown; nil if the program has answered.
        var failure: BrokerCommandFailure?
        /// The beginning of the program's standard error.
        var errors: [UInt8] = []
    }

    /// The result of a hand-over. It has begun if there is neither a refusal nor a failure.
    struct HandOver: Sendable {
        var group: WatchedGroup.ID
        /// Why the broker has not begun it.
        var refusal: String?
        /// Why the result is unknown.
        var failure: BrokerCommandFailure?
        /// The beginning of the program's standard error.
        var errors: [UInt8] = []
    }

    /// The program that looks at the broker, and the reader of its answers.
    private struct Looker: ~Copyable {
        var program: AdapterProgram
        var reader = LookReader()
    }

    private struct Capabilities {
        /// Whether the program takes several changes in one request.
        var takesBatches: Bool = false
        /// Whether the broker could slow its copies down.
        var throttles: Bool = false
        /// Whether the program remembers its last look, so that it can be asked about some groups.
        var remembers: Bool = false
    }

    /// After a longer answer, the memory that reading it has taken goes back to the system.
    private static let longAnswer = 1 << 20

    private let node: @Sendable (AdapterInput) async -> AdapterOutput?
    /// The expected name of the broker; nil if `node.broker` is not set.
    private let expectedName: String?
    private let memory: AdapterMemoryKeeper
    private let looker: Mutex<Looker>
    private let changer: Mutex<AdapterProgram>
    /// What the last poll has said about the program.
    private let capabilities = Mutex(Capabilities())
    /// Is called before a request sets a throttle.
    private let willThrottle: @Sendable () -> Void
    private let lookQueue = DispatchQueue(label: "muster.adapter.looks")
    private let changeQueue = DispatchQueue(label: "muster.adapter.changes")

    /// Creates a session. The programs are started by the first request.
    init(
        node: @escaping @Sendable (AdapterInput) async -> AdapterOutput?, expectedName: String?, looks: BrokerCommand,
        changes: BrokerCommand, memory: AdapterMemoryKeeper, willThrottle: @escaping @Sendable () -> Void = {},
        onBrokerStop: @escaping @Sendable () -> Void = {}
    ) {
        self.willThrottle = willThrottle
        self.node = node
        self.expectedName = expectedName
        self.memory = memory
        let shared = SharedAdapter()
        looker = Mutex(
            Looker(program: AdapterProgram(command: looks, role: .polls(shared), onBrokerStop: onBrokerStop)))
        changer = Mutex(AdapterProgram(command: changes, role: .changes(shared)))
    }

    /// Saves the state, and ends both programs.
    ///
    /// - Returns: why a throttle may remain; nil if the program has responded, or was not asked.
    @discardableResult
    func stop(removesThrottles: Bool = false) async -> BrokerCommandFailure? {
        await lookQueue.waiting { _ in
            self.changer.withLock { $0.stop() }
            try? self.memory.save()
            return self.looker.withLock { looker in
                let failure = removesThrottles ? Self.unthrottle(&looker.program) : nil
                looker.program.stop()
                return failure
            }
        }
    }

    /// Ends both programs, the one for changes after its present request. Later requests go to their successor.
    func replaceAdapter(by successor: AdapterSuccessor, removesThrottles: Bool) async {
        changeQueue.async { self.changer.withLock { $0.renew(successor.environment) } }
        await lookQueue.waiting { _ in
            self.looker.withLock { looker in
                if removesThrottles { _ = Self.unthrottle(&looker.program) }
                looker.program.renew(successor.environment, started: successor.takeProcess())
            }
        }
    }

    /// Sends the last poll, which removes all throttles. A program that has to start first gets half as much time again.
    private static func unthrottle(_ program: inout AdapterProgram) -> BrokerCommandFailure? {
        let timeout = PollScheduler.unthrottleTimeout * (program.isRunning ? 2 : 3) / 2
        let line = AdapterRequest.lastLook.line(throttle: nil, unthrottles: true)
        switch program.ask(line, timeout: .nanoseconds(timeout), isCancelled: { false }).output {
        case .success(let response):
            let answer = try? ContractMessage.read(BrokerChangeAnswer.self, from: Data(response))
            return answer?.failure.map { .reported(Self.printable($0)) }
        case .failure(let failure): return failure
        }
    }

    /// What would make a move fail with the credentials that the program has read; nil if it does not tell.
    func check() async -> [String]? {
        await lookQueue.waiting { isCancelled in
            let run = self.looker.withLock { $0.program.ask(AdapterRequest.check.line, isCancelled: isCancelled) }
            return try? ContractMessage.read(BrokerCheckAnswer.self, from: Data(run.output.get())).problems
        }
    }

    private func tell(_ input: AdapterInput) async -> AdapterOutput {
        let output = await node(input) ?? AdapterOutput()
        if let changed = output.memory { memory.note(changed) }
        if output.throttle != nil { willThrottle() }
        return output
    }

    // MARK: - Polling

    /// Polls the broker, and tells the node.
    func poll(_ poll: Poll) async -> Sight {
        let known = capabilities.withLock { $0 }
        let focus = poll.scope == .narrow && known.remembers ? await tell(.focus).focus : nil
        let pace = known.throttles ? await tell(.throttle) : AdapterOutput()
        let (result, errors) = await lookQueue.waiting { self.read(poll, pace, about: focus, $0) }
        guard !Task.isCancelled else { return Sight(output: .failure(.cancelled), errors: errors) }
        let clock = UInt64(max(1, Date().timeIntervalSince1970 * 1000))
        let reading = try? result.get()
        let output = await tell(
            reading?.input(beganAt: poll.beganAt, clock: clock) ?? .look(nil, beganAt: poll.beganAt, clock: clock))
        if !output.isLookTaken {
            capabilities.withLock { $0.remembers = false }
            await lookQueue.waiting { _ in self.looker.withLock { $0.reader = LookReader() } }
        }
        // If the numbers are not saved, they are created again after a restart. That is harmless.
        if memory.isDue { await lookQueue.waiting { _ in try? self.memory.save() } }
        let checked = result.flatMap { look -> Result<AdapterOutput, BrokerCommandFailure> in
            guard let rival = output.rival else { return .success(output) }
            let problem =
                "\(look.heading.node) is already the broker on \(rival.name); every agent needs its own \"node.broker\""
            return .failure(.badOutput(ContractViolation("node", problem).description))
        }
        return Sight(
            output: checked, hidden: reading?.heading.hidden ?? 0, isNarrow: reading?.isNarrow ?? false, errors: errors)
    }

    func reportBrokerStop() async { _ = await tell(.stopped) }

    func reportOverduePoll(beganAt: Instant) async { _ = await tell(.overdue(beganAt: beganAt)) }

    private func read(
        _ poll: Poll, _ pace: AdapterOutput, about focus: [Look.Group]?, _ isCancelled: () -> Bool
    ) -> (Result<LookReader.Reading, BrokerCommandFailure>, [UInt8]) {
        var size = 0
        defer { if size > Self.longAnswer { Heap.trim() } }
        return looker.withLock { looker in
            let request: AdapterRequest = poll.scope == .fresh ? .freshLook : .look
            let line = request.line(
                throttle: pace.throttle.map(BrokerThrottle.init), unthrottles: pace.removesThrottles,
                since: looker.reader.mark, about: focus?.map(\.name), known: memory.brokers,
                patience: poll.patience / .milliseconds(1))
            let run = looker.program.ask(line, timeout: .nanoseconds(poll.timeout), isCancelled: isCancelled)
            do throws(BrokerCommandFailure) {
                let text = try run.output.get()
                do throws(ContractViolation) {
                    let reading: LookReader.Reading
                    switch try looker.reader.read(text, isNarrow: focus != nil) {
                    case .failure(let reason): return (.failure(.reported(reason.text)), run.errors)
                    case .success(let read): reading = read
                    }
                    try note(reading.heading, remembers: looker.reader.mark != nil)
                    if case .whole = reading { size = text.count }
                    return (.success(reading), run.errors)
                } catch {
                    looker.program.discard()
                    throw .badOutput(error.description)
                }
            } catch {
                return (.failure(error), run.errors)
            }
        }
    }

    private func note(_ heading: Look.Heading, remembers: Bool) throws(ContractViolation) {
        if let expectedName, heading.node != expectedName {
            throw ContractViolation(
                "node", "the broker's name is \"\(heading.node)\", but \"node.broker\" is \"\(expectedName)\"")
        }
        capabilities.withLock {
            $0 = Capabilities(
                takesBatches: heading.batch > 1, throttles: heading.throttles != nil, remembers: remembers)
        }
    }

    // MARK: - Changing

    private typealias Wish = (step: ReplicaStep, change: RequestedChange)

    /// Carries out the next steps that the node allows, as many as the program takes at once. Returns nothing if there
    /// are no more until the next look.
    func change(timeout: Nanoseconds) async -> [Change] {
        var (outcomes, wishes): ([Change], [Wish]) = ([], [])
        let output = await tell(.ready)
        // The next looks show whether it has worked, and the answer to `ok-to-stop` names what has not.
        if !output.handOvers.isEmpty { _ = await handOver(output.handOvers) }
        if !output.takeOvers.isEmpty { _ = await transfer(output.takeOvers, by: AdapterRequest.takeOver) }
        if !output.leftovers.isEmpty { await deleteLeftovers(of: output.leftovers) }
        if let change = output.diskChange { await changeDisks(change, timeout: .nanoseconds(timeout)) }
        for turn in output.turns {
            switch turn.outcome {
            case .change(let change): wishes.append((turn.step, change))
            case .refused(let reason): outcomes.append(Change(step: turn.step, answer: .refused(reason)))
            case .done: outcomes.append(Change(step: turn.step))
            }
        }
        guard !wishes.isEmpty else { return outcomes }
        let answered = await changeQueue.waiting { [wishes] in
            self.begin(wishes, throttle: output.throttle, timeout: .nanoseconds(timeout), $0)
        }
        _ = await tell(.answers(answered.map(\.step), answered.map { $0.answer ?? .unasked }))
        return outcomes + answered
    }

    /// Asks the program to begin changes. Returns the result of each.
    private func begin(_ wishes: [Wish], throttle: Throttle?, timeout: Duration, _ isCancelled: () -> Bool) -> [Change]
    {
        // So steps of lower epochs are refused even after a crash of this process. If the disk fails, the fence holds
        // while the process runs. No other agent changes the groups that this broker leads, so they must not wait.
        try? memory.save(epoch: wishes.map(\.step.epoch).max() ?? 0)
        let changes = wishes.map { BrokerChange($0.change) }
        let isBatch = changes.count > 1 || capabilities.withLock(\.takesBatches)
        let request: AdapterRequest = isBatch ? .changes(changes) : .change(changes[0])
        let (result, errors) = ask(request, count: wishes.count, throttle: throttle, timeout: timeout, isCancelled)
        switch result {
        case .success(let answers): return zip(wishes, answers).map { Self.outcome(of: $0.step, $1) }
        case .failure(let failure):
            // A program that was started may have begun the change before it failed.
            let answer: ChangeAnswer = if case .notStarted = failure { .unasked } else { .begun }
            return wishes.map { Change(step: $0.step, answer: answer, failure: failure, errors: errors) }
        }
    }

    /// Asks the program that begins changes. Returns its `count` answers, and the beginning of its standard error.
    private func ask(
        _ request: AdapterRequest, count: Int, throttle: Throttle? = nil, timeout: Duration? = nil,
        _ isCancelled: () -> Bool
    ) -> (Result<[BrokerChangeAnswer], BrokerCommandFailure>, [UInt8]) {
        changer.withLock { program in
            let line = request.line(throttle: throttle.map(BrokerThrottle.init))
            let run = program.ask(line, timeout: timeout, isCancelled: isCancelled)
            let answers = run.output.flatMap { output -> Result<[BrokerChangeAnswer], BrokerCommandFailure> in
                do throws(ContractViolation) {
                    return .success(try request.answers(in: Data(output), count: count))
                } catch {
                    program.discard()
                    return .failure(.badOutput(error.description))
                }
            }
            return (answers, run.errors)
        }
    }

    /// Makes the broker give up the lead of watched groups. Returns the result for each, in the same order.
    func handOver(_ groups: [WatchedGroup.ID]) async -> [HandOver] {
        // The host may reboot next. If this fails, the groups only keep their new leaders.
        await changeQueue.waiting { _ in _ = try? self.memory.save() }
        return await transfer(groups, by: AdapterRequest.handOver)
    }

    private func transfer(
        _ groups: [WatchedGroup.ID],
        by makeRequest: @escaping @Sendable ([AdapterRequest.WatchedName]) -> AdapterRequest
    ) async -> [HandOver] {
        await changeQueue.waiting { isCancelled in
            var results: [HandOver] = []
            while results.count < groups.count {
                let batch = groups[results.count...].prefix(AdapterRequest.mostNames)
                let request = makeRequest(batch.map { .init(kind: $0.kind, key: $0.key) })
                let (result, errors) = self.ask(request, count: batch.count, isCancelled)
                switch result {
                case .success(let answers):
                    results += zip(batch, answers).map { group, answer in
                        HandOver(
                            group: group, refusal: answer.refused.map(Self.printable),
                            failure: answer.failure.map { .reported(Self.printable($0)) })
                    }
                case .failure(let failure):
                    // Each further request might take as long to fail.
                    results += groups[results.count...].map { HandOver(group: $0, failure: failure, errors: errors) }
                }
            }
            return results
        }
    }

    /// Makes the broker delete what groups have left on its node. The node asks again for what later looks still show.
    private func deleteLeftovers(of groups: [Look.Group]) async {
        await changeQueue.waiting { isCancelled in
            for start in stride(from: 0, to: groups.count, by: AdapterRequest.mostNames) {
                let names = groups[start...].prefix(AdapterRequest.mostNames).map(\.name)
                guard case .success = self.ask(.deleteLeftovers(names), count: names.count, isCancelled).0 else {
                    return
                }
            }
        }
    }

    /// The next polls show what has happened. The node only needs the reason if nothing has.
    private func changeDisks(_ change: DiskChange, timeout: Duration) async {
        if change.rate != nil { willThrottle() }
        let result = await changeQueue.waiting { self.ask(AdapterRequest(change), count: 1, timeout: timeout, $0).0 }
        let refusal: String? =
            switch result {
            case .success(let answers): answers[0].refused ?? answers[0].failure
            case .failure(let failure): "\(failure)"
            }
        if let refusal { _ = await tell(.disksRefused(Self.printable(refusal))) }
    }

    private static func outcome(of step: ReplicaStep, _ answer: BrokerChangeAnswer) -> Change {
        if let reason = answer.failure {
            return Change(step: step, answer: .begun, failure: .reported(printable(reason)))
        }
        if let reason = answer.refused { return refused(step, "broker-refused", reason) }
        return Change(step: step, answer: answer.isDeferred ? .unasked : .begun)
    }

    private static func refused(_ step: ReplicaStep, _ rule: String, _ text: String) -> Change {
        Change(step: step, answer: .refused(Reason(rule: rule, text: printable(text))))
    }

    /// A text in one line, cut to the length that a reason may have.
    private static func printable(_ text: String) -> String {
        text.printable(replacement: " ", atMost: BrokerContract.longestText)
    }
}

extension AdapterSession.Change {
    /// The result as the API shows it; nil if it is not known.
    var word: BrokerWord? {
        guard failure == nil, answer != .unasked else { return nil }
        let (result, reason): (BrokerWord.Result, ReasonRecord?) =
            switch answer {
            case .refused(let reason)?: (.refused, ReasonRecord(reason))
            case .begun?, .unasked?: (.accepted, nil)
            case nil: (.done, nil)
            }
        return BrokerWord(
            partition: step.partition.description, epoch: step.epoch, generation: step.generation,
            op: DesiredRecord.Step(step) { $0.description }.operation, result: result, reason: reason)
    }
}

extension ChangeOutcome {
    init(_ changes: [AdapterSession.Change]) {
        if changes.contains(where: { $0.failure == .timedOut }) {
            self = .timedOut
        } else if changes.contains(where: { $0.answer == .begun }) {
            self = .begun
        } else {
            self = changes.isEmpty ? .nothingToDo : .notBegun
        }
    }
}
