import Cluster
import Dispatch
import Foundation
import Muster
import MusterAPI
import Placement
import SWIM
import SidecarConfiguration
import Synchronization
import SystemCalls

/// One run of the adapter driver. It carries looks from the adapter to the node, and changes from the node to the
/// adapter. The node decides.
///
/// ``look(isFresh:)`` and ``change()`` use a program and a thread each, so that a slow change does not delay looks.
final class AdapterSession: Sendable {
    /// The result of a look.
    struct Sight: Sendable {
        var output: Result<AdapterOutput, BrokerCommandFailure>
        /// How many replicas the broker holds that the adapter cannot see.
        var hidden = 0
        /// The beginning of the program's standard error.
        var errors: [UInt8]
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

    /// After a longer answer, the memory that reading it has taken goes back to the system.
    private static let longAnswer = 1 << 20

    /// How long a cancelled request may go on if a throttle must be removed afterwards. A program that is killed has to start
    /// again for that, which can take seconds.
    private static let cancellationGrace = Duration.seconds(2)
    /// How long the program may take to remove its throttles. One that has to start first gets half as much again.
    private static let unthrottleTimeout = Duration.seconds(5)

    private let node: @Sendable (AdapterInput) async -> AdapterOutput?
    /// The expected name of the broker; nil if `node.broker` is not set.
    private let expectedName: String?
    private let memory: AdapterMemoryKeeper
    private let looker: Mutex<Looker>
    private let changer: Mutex<AdapterProgram>
    /// Whether the program takes several changes in one request.
    private let takesBatches = Atomic(false)
    /// Whether the broker could slow its copies down.
    private let throttles = Atomic(false)
    /// Whether the broker may have a throttle that this agent has set or inherited, and is allowed to remove.
    private let mayBeThrottled = Atomic(false)
    /// Whether the program remembers its last look, so that it can be asked about some groups.
    private let remembers = Atomic(false)
    /// Whether the next poll has to start the program after a reload.
    private let isRestarting = Atomic(false)
    /// How long the next poll may take until the node is told that it is overdue.
    private let patience = Mutex<Nanoseconds?>(nil)
    /// Whether the next look has to be about all groups, and soon.
    let isWholeLookDue = Atomic(true)
    private let lookQueue = DispatchQueue(label: "muster.adapter.looks")
    private let changeQueue = DispatchQueue(label: "muster.adapter.changes")

    /// Creates a session. The programs are started by the first request.
    init(
        node: @escaping @Sendable (AdapterInput) async -> AdapterOutput?, expectedName: String?, looks: BrokerCommand,
        changes: BrokerCommand, memory: AdapterMemoryKeeper
    ) {
        self.node = node
        self.expectedName = expectedName
        self.memory = memory
        let shared = SharedAdapter()
        looker = Mutex(Looker(program: AdapterProgram(command: looks, role: .polls(shared))))
        changer = Mutex(AdapterProgram(command: changes, role: .changes(shared)))
    }

    /// Saves the state, has the throttles removed, and ends both programs.
    ///
    /// - Returns: why a throttle may remain; nil if the program has responded, or was not asked.
    @discardableResult
    func stop() async -> BrokerCommandFailure? {
        await lookQueue.waiting { _ in
            self.changer.withLock { $0.stop() }
            try? self.memory.save()
            return self.looker.withLock { looker in
                let failure = self.unthrottle(&looker.program)
                looker.program.stop()
                return failure
            }
        }
    }

    /// Ends both programs after their present requests. The next requests start them again, so that they read their
    /// credentials again. Throttles are removed first, because the new credentials may not allow that.
    func restart(with environment: [String: String]) {
        isRestarting.store(true, ordering: .relaxed)
        lookQueue.async {
            self.looker.withLock { looker in
                _ = self.unthrottle(&looker.program)
                looker.program.renew(environment)
            }
        }
        changeQueue.async { self.changer.withLock { $0.renew(environment) } }
    }

    /// Sends the last poll, which removes all throttles. Nobody would end a pause or raise a low rate afterwards.
    private func unthrottle(_ program: inout AdapterProgram) -> BrokerCommandFailure? {
        guard mayBeThrottled.load(ordering: .relaxed) else { return nil }
        let deadline = ContinuousClock.now + Self.unthrottleTimeout * (program.isRunning ? 2 : 3) / 2
        let line = AdapterRequest.lastLook.line(throttle: nil, unthrottles: true)
        switch program.ask(line, isCancelled: { .now >= deadline }).output {
        case .success(let response):
            let answer = try? ContractMessage.read(BrokerChangeAnswer.self, from: Data(response))
            return answer?.failure.map { .reported(Self.printable($0)) }
        case .failure(let failure): return failure == .cancelled ? .timedOut : failure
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
        if output.throttle != nil { mayBeThrottled.store(true, ordering: .relaxed) }
        return output
    }

    /// Sends a request, which gets ``cancellationGrace``.
    private func send(_ line: [UInt8], to program: inout AdapterProgram, _ isCancelled: () -> Bool) -> BrokerCommand.Run
    {
        var deadline: ContinuousClock.Instant?
        return program.ask(line) {
            guard isCancelled() else { return false }
            guard mayBeThrottled.load(ordering: .relaxed) else { return true }
            let end = deadline ?? .now + Self.cancellationGrace
            deadline = end
            return .now >= end
        }
    }

    // MARK: - Looking

    /// Looks at the broker, and tells the node. Unless ``isWholeLookDue``, it asks only about the groups that move.
    ///
    /// - Parameter isFresh: whether a question waits for this look, so that the adapter must use nothing that it has
    ///   kept.
    func look(isFresh: Bool) async -> Sight {
        let isWhole = isWholeLookDue.exchange(false, ordering: .relaxed) || isFresh
        let focus = isWhole || !remembers.load(ordering: .relaxed) ? nil : await tell(.focus).focus
        let pace = throttles.load(ordering: .relaxed) ? await tell(.throttle) : AdapterOutput()
        let beganAt = Instant.now()
        async let _ = reportOverduePoll(beganAt: beganAt)
        let (result, errors) = await lookQueue.waiting {
            self.read(isFresh ? .freshLook : .look, pace, about: focus, $0)
        }
        // The agent is stopping, and has ended the program. The broker has not failed.
        guard !Task.isCancelled else { return Sight(output: result.map { _ in AdapterOutput() }, errors: errors) }
        let clock = UInt64(max(1, Date().timeIntervalSince1970 * 1000))
        let reading = try? result.get()
        let output = await tell(
            reading?.input(beganAt: beganAt, clock: clock) ?? .look(nil, beganAt: beganAt, clock: clock))
        patience.withLock { $0 = output.patience }
        // A running copy may still have the throttle of an agent that was killed.
        if output.isPaced, pace.removesThrottles { mayBeThrottled.store(true, ordering: .relaxed) }
        if !output.isLookTaken {
            remembers.store(false, ordering: .relaxed)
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
        return Sight(output: checked, hidden: reading?.heading.hidden ?? 0, errors: errors)
    }

    /// Tells the node once a poll takes too long. The end of the poll cancels this.
    private func reportOverduePoll(beganAt: Instant) async {
        // The program gets as much time to start as the broker gets to respond.
        let factor: Nanoseconds = isRestarting.exchange(false, ordering: .relaxed) ? 2 : 1
        guard let limit = patience.withLock({ $0 }), (try? await Task.sleep(for: .nanoseconds(limit * factor))) != nil
        else {
            return
        }
        _ = await node(.overdue(beganAt: beganAt))
    }

    private func read(
        _ request: AdapterRequest, _ pace: AdapterOutput, about focus: [Look.Group]?, _ isCancelled: () -> Bool
    ) -> (Result<LookReader.Reading, BrokerCommandFailure>, [UInt8]) {
        var size = 0
        defer { if size > Self.longAnswer { Heap.trim() } }
        return looker.withLock { looker in
            let line = request.line(
                throttle: pace.throttle.map(BrokerThrottle.init), unthrottles: pace.removesThrottles,
                since: looker.reader.mark, about: focus?.map(\.name), known: memory.brokers)
            let run = send(line, to: &looker.program, isCancelled)
            do throws(BrokerCommandFailure) {
                let text = try run.output.get()
                do throws(ContractViolation) {
                    let reading: LookReader.Reading
                    switch try looker.reader.read(text, isNarrow: focus != nil) {
                    case .failure(let reason): return (.failure(.reported(reason.text)), run.errors)
                    case .success(let read): reading = read
                    }
                    try note(reading.heading)
                    remembers.store(looker.reader.mark != nil, ordering: .relaxed)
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

    private func note(_ heading: Look.Heading) throws(ContractViolation) {
        if let expectedName, heading.node != expectedName {
            throw ContractViolation(
                "node", "the broker's name is \"\(heading.node)\", but \"node.broker\" is \"\(expectedName)\"")
        }
        takesBatches.store(heading.batch > 1, ordering: .relaxed)
        throttles.store(heading.throttles != nil, ordering: .relaxed)
    }

    // MARK: - Changing

    private typealias Wish = (step: ReplicaStep, change: RequestedChange)

    /// Carries out the next steps that the node allows, as many as the program takes at once. Returns nothing if there
    /// are no more until the next look.
    func change() async -> [Change] {
        var (outcomes, wishes): ([Change], [Wish]) = ([], [])
        let output = await tell(.ready)
        // The next looks show whether it has worked, and the answer to `ok-to-stop` names what has not.
        if !output.handOvers.isEmpty { _ = await handOver(output.handOvers) }
        if !output.takeOvers.isEmpty { _ = await transfer(output.takeOvers, by: AdapterRequest.takeOver) }
        if !output.leftovers.isEmpty { await deleteLeftovers(of: output.leftovers) }
        for turn in output.turns {
            switch turn.outcome {
            case .change(let change): wishes.append((turn.step, change))
            case .refused(let reason): outcomes.append(Change(step: turn.step, answer: .refused(reason)))
            case .done: outcomes.append(Change(step: turn.step))
            }
        }
        guard !wishes.isEmpty else { return outcomes }
        let answered = await changeQueue.waiting { [wishes] in self.begin(wishes, throttle: output.throttle, $0) }
        _ = await tell(.answers(answered.map(\.step), answered.map { $0.answer ?? .unasked }))
        return outcomes + answered
    }

    /// Asks the program to begin changes. Returns the result of each.
    private func begin(_ wishes: [Wish], throttle: Throttle?, _ isCancelled: () -> Bool) -> [Change] {
        do throws(FileError) {
            // So steps of lower epochs are refused even after a crash of this process.
            try memory.save(epoch: wishes.map(\.step.epoch).max() ?? 0)
        } catch {
            return wishes.map { Self.refused($0.step, "not-durable", "the epoch cannot be saved: \(error)") }
        }
        let changes = wishes.map { BrokerChange($0.change) }
        let isBatch = changes.count > 1 || takesBatches.load(ordering: .relaxed)
        let request: AdapterRequest = isBatch ? .changes(changes) : .change(changes[0])
        let (result, errors) = ask(request, count: wishes.count, throttle: throttle, isCancelled)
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
        _ request: AdapterRequest, count: Int, throttle: Throttle? = nil, _ isCancelled: () -> Bool
    ) -> (Result<[BrokerChangeAnswer], BrokerCommandFailure>, [UInt8]) {
        changer.withLock { program in
            let run = send(request.line(throttle: throttle.map(BrokerThrottle.init)), to: &program, isCancelled)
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
        var printable = ""
        for scalar in text.unicodeScalars {
            let character = String(scalar.isControl ? " " : scalar)
            guard printable.utf8.count + character.utf8.count <= BrokerContract.longestText else { break }
            printable += character
        }
        return printable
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
