import ArgumentParser
import Cluster
import Glibc
import LocalCluster
import MusterAPI
import MusterClient

/// Sends a directive to the agent, and waits until it is carried out.
struct Directing: Sendable {
    /// How often the agent is asked whether the directive is done.
    static let interval = Duration.milliseconds(300)
    /// How long a wait goes on while the agent does not answer, or does not show the directive.
    static let patience = Duration.seconds(30)

    let client: MusterClient
    let request: DirectiveRequest
    /// The risks that the operator accepts.
    var flags: [String] = []
    /// The directives that are sent in one order with this one.
    var companions: [DirectiveRequest] = []
    /// When it was sent as the companion of another one.
    var sentAt: ContinuousClock.Instant?

    /// Sends directives for several nodes as one order, and then does for each what ``run(_:_:next:)`` does.
    static func run(
        _ requests: [DirectiveRequest], _ client: MusterClient, _ options: DirectiveOptions,
        _ waiting: WaitOptions? = nil, flags: [String] = [],
        next: (_ node: String) -> String
    ) async throws {
        let start = ContinuousClock.now
        for (place, request) in requests.enumerated() {
            var directing = Directing(client: client, request: request, flags: flags)
            if place == 0 { directing.companions = Array(requests.dropFirst()) } else { directing.sentAt = start }
            try await directing.run(options, waiting, next: next(request.node ?? ""))
        }
    }

    /// Sends the directive, waits if `waiting` says so, and prints the result.
    ///
    /// - Parameter next: what to print without a wait: what happens now, and which command follows.
    func run(_ options: DirectiveOptions, _ waiting: WaitOptions? = nil, next: String) async throws {
        let before = (try? await client.directives()) ?? []
        var aftermath: Aftermath?
        if let node = request.node, [.drain, .replace].contains(request.action) {
            aftermath = await Aftermath(of: node, client, namesArrivals: waiting?.wait ?? false)
        }
        // The rollback itself makes the agents forget these.
        let omissions = request.action == .rollback ? try await RollbackResult.omissions(client) : []
        let start = sentAt ?? .now
        if sentAt == nil { try await ask() }
        for earlier in before {
            if request.replaces(earlier) {
                let verb = earlier.request.action == request.action ? "replaces" : "ends"
                Terminal.say("this \(verb) \(DirectiveText.line(earlier))")
            } else if request.putsOff(earlier) {
                Terminal.say("this delays \(DirectiveText.line(earlier)), which continues afterwards")
            }
        }
        guard let waiting, waiting.wait else {
            await aftermath?.tell(client)
            for omission in omissions { Terminal.say("warning: \(omission)") }
            if options.isJSON {
                Terminal.print(try OutputFormat.json(try await record(), isPretty: false))
            }
            // Without a coordinator nothing happens yet.
            let coordination = try? await client.status().coordination
            if let coordination, coordination.coordinator == nil {
                let name = request.text
                Terminal.say(
                    "\(name) is accepted; it starts once there is a coordinator\(coordination.vacancy)")
            } else if !options.isJSON {
                let hold = coordination?.holds.first { request.isHeldUp(by: $0) }
                Terminal.say(next + (hold.map { "; currently blocked: \(HoldText.plain($0))" } ?? ""))
            }
            return
        }
        let (record, failure) = try await wait(since: start, limit: waiting.limit)
        await aftermath?.tell(client)
        if options.isJSON { Terminal.print(try OutputFormat.json(record, isPretty: false)) }
        if let failure { throw failure }
        if let remainder = try await remainder(besides: omissions) {
            throw CommandFailure(remainder, status: Exit.refused)
        }
        if !options.isJSON {
            Terminal.say("\(request.text): done after \(Units.duration(record.ageSeconds))")
        }
    }

    /// What is missing of the directive's purpose, although its moves have ended; nil if nothing is.
    private func remainder(besides omissions: [String]) async throws -> String? {
        if request.action == .rollback {
            return RollbackResult.text(refused: try await client.plan()?.refusedByReason ?? [], omissions: omissions)
        }
        guard let node = request.node, [.drain, .replace].contains(request.action),
            !flags.contains(RiskFlag.acceptDataLoss.rawValue)
        else { return nil }
        // A group that moves with its partition may follow a moment later.
        let deadline = ContinuousClock.now + DirectiveOutlook.patience
        while let copies = try await client.members().first(where: { $0.name == node && $0.state == .alive })?
            .onlyCopies
        {
            guard .now < deadline else {
                return "\(node) is not empty: it has the only copy of \(copies), which Muster does not move; "
                    + "--accept-data-loss proceeds anyway"
            }
            try await Task.sleep(for: Directing.interval)
        }
        return nil
    }

    /// Sends the directive, and waits until it is done.
    ///
    /// - Returns: why the directive is not done, or nil if it is; and whether the agent has accepted it, or may have.
    func carryOut(within limit: Span?) async throws -> (failure: CommandFailure?, isTaken: Bool) {
        let start = ContinuousClock.now
        do {
            try await ask()
        } catch let failure as CommandFailure {
            return (failure, ![Exit.refused, Exit.notFound].contains(failure.status))
        }
        return (try await wait(since: start, limit: limit).1, true)
    }

    /// Sends the directive to the agent.
    private func ask() async throws {
        do throws(MusterClientError) {
            try await client.direct([request] + companions, flags: flags)
        } catch {
            throw await refusal(error)
        }
    }

    /// The error for a request that was not accepted.
    private func refusal(_ error: MusterClientError) async -> any Error {
        if case .timedOut = error {
            return CommandFailure("\(error); the request may still take effect", status: Exit.timedOut)
        }
        guard case .refused(let problem) = error, problem.status == 409 else { return error }
        var text = problem.description
        var status = Exit.refusal(by: problem.type)
        if let unknown = await client.unknownNode(in: [request] + companions, refusedBy: problem.type) {
            text += unknown.meant.map { "; did you mean '\($0)'?" } ?? ""
            status = Exit.notFound
        }
        return CommandFailure(text.noting(problem.type) + problem.advice, status: status)
    }

    /// The agent's record of the directive; until the agent has one, a record of the request.
    private func record() async throws -> DirectiveRecord {
        if let known = newest(try await client.directives()) { return known }
        return try await unknown()
    }

    private func unknown() async throws -> DirectiveRecord {
        let author = try await client.status().name
        return DirectiveRecord(request: request, author: author, ageSeconds: 0, state: .active)
    }

    private func newest(_ records: [DirectiveRecord]) -> DirectiveRecord? {
        records.filter { isOwn($0) }.min { $0.ageSeconds < $1.ageSeconds }
    }

    private func isOwn(_ record: DirectiveRecord) -> Bool {
        record.request.action == request.action && record.request.node == request.node
            && record.request.successor == request.successor && record.request.partition == request.partition
    }

    // MARK: - Waiting

    /// Waits. On Ctrl-C it prints that the directive continues.
    private func wait(
        since start: ContinuousClock.Instant, limit: Span?
    ) async throws -> (DirectiveRecord, CommandFailure?) {
        do {
            return try await Interruption.ending { try await follow(since: start, limit: limit) }
        } catch let interruption as Interruption {
            Terminal.say("\(request.text) continues; run the same command to wait for it again")
            throw ExitCode(interruption.exitStatus)
        }
    }

    /// Waits until the directive is done or impossible, and shows the progress on standard error.
    ///
    /// - Returns: the last record of the directive, and why it is not done; nil if it is.
    private func follow(
        since start: ContinuousClock.Instant, limit: Span?
    ) async throws -> (DirectiveRecord, CommandFailure?) {
        var lastSeen = start
        var last: DirectiveRecord?
        var outlook = DirectiveOutlook(request)
        var watch = Watch(STDERR_FILENO)
        while !Task.isCancelled {
            if let status = try await status() {
                // Older records belong to earlier directives.
                let age = Double(start.duration(to: .now).components.seconds) + 1
                let records = status.directives.filter { $0.ageSeconds <= age }
                let record = newest(records)
                if record == nil || record?.state == .void, let last = record ?? last,
                    let other = successor(of: record, among: records)
                {
                    let text = "\(request.text) was cancelled by '\(other.request.text)'"
                    return (last, CommandFailure("\(text), which \(other.author) accepted", status: Exit.refused))
                }
                if let record {
                    (last, lastSeen) = (record, .now)
                    switch outlook.look(at: record, status, now: .now) {
                    case .open: Directing.show(record, status, in: &watch)
                    case .done: return (record, nil)
                    case .ended(let text): return (record, CommandFailure(text, status: Exit.refused))
                    }
                }
            }
            if let limit, .now - start >= limit.duration {
                let failure = CommandFailure(
                    outlook.obstacle ?? "\(request.text) is not done after \(limit); it continues",
                    status: outlook.obstacle == nil ? Exit.timedOut : Exit.refused)
                if let last { return (last, failure) }
                return (try await unknown(), failure)
            }
            guard .now - lastSeen <= Directing.patience else {
                throw CommandFailure(
                    "the agent has not reported \(request.text) for 30 seconds; see 'muster status'",
                    status: Exit.failure)
            }
            try await Task.sleep(for: Directing.interval)
        }
        throw CancellationError()
    }

    /// A later directive that has ended this one; nil if there is none.
    private func successor(of record: DirectiveRecord?, among records: [DirectiveRecord]) -> DirectiveRecord? {
        records.last { other in
            !isOwn(other) && other.request.isAboutTheSame(as: request)
                && record.map { other.ageSeconds < $0.ageSeconds } ?? true
        }
    }

    /// The agent's status; nil while the agent does not answer, for example during a restart.
    private func status() async throws(MusterClientError) -> Status? {
        do throws(MusterClientError) {
            return try await client.status()
        } catch {
            guard error.isTemporary else { throw error }
            return nil
        }
    }

    /// Shows the progress.
    private static func show(_ record: DirectiveRecord, _ status: Status, in watch: inout Watch) {
        let holds = status.coordination.holds
        let moves = status.moves.flatMap { MoveText.areOfEarlierPlan($0, left: record.left) ? nil : $0 }
        watch.show(
            {
                var rows: [[Table.Cell]] = [["directive", .init(DirectiveText.line(record))]]
                if let moves { rows += MoveText.rows(moves, holds: holds) }
                rows += status.copyWarnings.map { [.init("warning", .yellow), .init($0.text)] }
                return Notes.render(
                    rows + Notes.rows(refused: status.refused, holds: holds, directives: []),
                    isColoured: Terminal.hasColour(STDERR_FILENO), width: Terminal.size(STDERR_FILENO).columns)
            },
            lines: {
                [DirectiveText.watched(record)] + (moves.map { MoveText.lines($0, holds: holds) } ?? [])
                    + Notes.lines(refused: status.refused, holds: holds, directives: [])
                    + Notes.lines(status.copyWarnings)
            })
    }
}

extension DirectiveRequest {
    /// Whether both are about the same node, or both about whether plans are carried out. Then the later one overrides the earlier.
    func isAboutTheSame(as other: DirectiveRequest) -> Bool {
        let flow: [Action] = [.pause, .resume, .rollback]
        return node.map { $0 == other.node } ?? (flow.contains(action) && flow.contains(other.action))
    }

    /// Whether a hold keeps the accepted request from having its effect.
    func isHeldUp(by hold: HoldRecord) -> Bool {
        switch action {
        case .uncordon: hold.subject == node && hold.rule == "broker-silent"
        case .resume: hold.subject == nil && ["mass-failure", "waiting-for-members"].contains(hold.rule)
        case .confirm: hold.isOrdered
        default: false
        }
    }

    /// Whether the request delays an active directive.
    func putsOff(_ record: DirectiveRecord) -> Bool {
        action == .maintenance && record.state == .active && record.request.node == node
            && [.drain, .replace].contains(record.request.action)
    }

    /// Whether the request ends an earlier directive without naming it. Maintenance ends none.
    func replaces(_ record: DirectiveRecord) -> Bool {
        switch action {
        case .drain, .cordon, .replace, .rollback: break
        // A pause stops a rollback; moves that are not undone yet stay.
        case .pause: return record.state == .active && record.request.action == .rollback
        case .maintenance, .uncordon, .resume, .cancel, .confirm: return false
        }
        guard record.state != .void, isAboutTheSame(as: record.request), record.request != self else { return false }
        // Repeating a directive ends at most its time limit.
        return record.request.action != action || record.request.successor != successor
            || record.state == .active && record.request.seconds != nil
    }
}
