import ArgumentParser
import MusterAPI
import MusterClient

/// `muster leave`.
struct LeaveCommand: AsyncParsableCommand, WaitingCommand {
    static let waitSyntax = WaitSyntax.limit
    /// How long the steps after the drain may take by default.
    private static let patience: Duration = .seconds(15)
    static let configuration = CommandConfiguration(
        commandName: "leave",
        abstract: "Decommission the local node.",
        discussion: """
            The node's replicas and leaders move to other nodes first, however long that takes. Then the agent leaves the cluster and \
            stops. If some replicas cannot be placed elsewhere, nothing moves and the node stays. The same holds if the node \
            has the only copy of data that Muster does not move, such as classic queues, unless you add --accept-data-loss.

            --now skips the drain. If partitions would then be unavailable or lost, it also needs --accept-stalls or --accept-data-loss.

            To stop an agent temporarily, stop its process instead. The node then keeps its replicas.

            EXAMPLES
              muster leave
              muster leave --within 1h        exit after an hour, while the moves continue
              muster leave --now              without moving its replicas first

            EXIT STATUS
              0 the node has left
              4 not done within --wait
              7 refused: replicas have nowhere to go, data would be lost, writes would stop, or the voters need the node
            """)

    @OptionGroup
    var agent: SocketOptions

    @Option(
        help: ArgumentHelp(
            "Stop the agent after this time, for example 1h, unless the node has an only copy. The moves continue. (default: no limit)",
            valueName: "time"),
        transform: PlainNumber.read)
    var within: Span?

    @OptionGroup
    var preflight: PreflightOptions

    @Flag(help: "Leave immediately, without moving the replicas first.")
    var now = false

    @Flag(help: "Leave even if Muster's voters would lose quorum.")
    var force = false

    @OptionGroup
    var risks: RiskOptions

    @Option(
        help: ArgumentHelp(
            "How long to wait for the drain, and again for the agent to exit. (default: no limit, and 15s)",
            valueName: "time"),
        transform: PlainNumber.read)
    var wait: Span?

    @OptionGroup
    var output: OutputOptions

    func validate() throws {
        try preflight.requireDryRun(for: output)
        try agent.place.requireExplicitAgent()
    }

    func run() async throws {
        try await agent.withClient { client in
            try client.requireOneAgent()
            let status = try await client.status()
            let flags = risks.flags(force: force, now: now)
            try await preflight.check(
                PreflightRequest(leave: now ? .immediately : .drained, flags: flags), client, isJSON: output.isJSON
            ) {
                Self.failure(of: status.name, $0)
            }
            let aftermath = await Aftermath(of: status.name, client, namesArrivals: !now)
            let load: Load = now ? .remaining : try await empty(status, client)
            do {
                if let refusal = try await lastRefusal(client, flags: flags, mayPass: load == .drained) {
                    throw Self.failure(of: status.name, refusal)
                }
                await aftermath?.tell(client)
                // The drain ends only with the leave, because replicas would move back. The node gets some if it joins again.
                try await MusterClient.ordering {
                    try await client.leave(flags: flags + (load == .drained ? ["uncordon"] : []))
                }
            } catch let failure as CommandFailure where load == .drained {
                // The node stays.
                try? await client.direct(DirectiveRequest(.uncordon, node: status.name))
                throw failure
            }
            let deadline = ContinuousClock().now + (wait?.duration ?? Self.patience)
            while ContinuousClock().now < deadline {
                do throws(MusterClientError) {
                    _ = try await client.readiness()
                } catch {
                    if case .noAgent = error {
                        Terminal.say(
                            "the agent has left" + (aftermath == nil ? "" : Self.advice(isEmpty: load != .remaining)))
                        return
                    }
                }
                try await Task.sleep(for: .milliseconds(100))
            }
            throw CommandFailure("the agent was asked to leave, but is still running", status: Exit.timedOut)
        }
    }

    /// The drain may be unfinished, and another voter may have gone meanwhile.
    ///
    /// - Parameter mayPass: whether to ask again for a while, because one late poll must not undo a whole drain.
    private func lastRefusal(_ client: MusterClient, flags: [String], mayPass: Bool) async throws -> PreflightRecord
        .Finding?
    {
        let deadline = ContinuousClock.now + (mayPass ? min(wait?.duration ?? Self.patience, Self.patience) : .zero)
        while true {
            let request = PreflightRequest(leave: .immediately, flags: flags)
            let refusal = try await client.preflight(request).findings.first(where: \.refuses)
            guard refusal != nil, .now < deadline else { return refusal }
            try await Task.sleep(for: StopQuestion.interval)
        }
    }

    /// What to do with a broker that goes on running.
    static func advice(isEmpty: Bool) -> String {
        isEmpty
            ? "; stop its broker, then run 'muster status' on another node to see how to remove it"
            : "; its broker may still hold replicas, so stop it only after 'muster plan wait' on another node has succeeded"
    }

    /// What has become of the node's replicas.
    private enum Load {
        case neverHeld
        case drained
        case remaining
    }

    /// Moves the node's replicas to other nodes.
    private func empty(_ status: Status, _ client: MusterClient) async throws -> Load {
        let own = try await client.member(status.name)
        // A broker that has not reported yet may hold anything.
        guard own.replicas > 0 || status.broker?.state == .waiting else { return .neverHeld }
        let drain = Directing(client: client, request: DirectiveRequest(.drain, node: own.name), flags: risks.flags())
        let limit = [within, wait].compactMap(\.self).min { $0.duration < $1.duration }
        let leavesAtLimit = within != nil && limit == within
        let (failure, isTaken) = try await drain.carryOut(within: limit)
        if failure?.status == Exit.refused, isTaken {
            // Ends the drain, because the node stays.
            try? await client.direct(DirectiveRequest(.uncordon, node: own.name))
        }
        if let failure, failure.status != Exit.timedOut || !leavesAtLimit {
            throw Self.stay(of: own.name, because: failure.message, status: failure.status)
        }
        guard let failure else { return .drained }
        Terminal.say(failure.message)
        return .remaining
    }

    private static func failure(of node: String, _ refusal: PreflightRecord.Finding) -> CommandFailure {
        if refusal.flag == "now" {
            return stay(of: node, because: refusal.text.noting(refusal.rule), status: Exit.refused)
        }
        guard ["only-copy", "not-seen"].contains(refusal.rule) else { return CommandFailure(refusal) }
        return CommandFailure("\(node) stays: \(PreflightText.line(refusal))", status: Exit.refused)
    }

    private static func stay(of node: String, because reason: String, status: Int32) -> CommandFailure {
        CommandFailure("\(node) stays: \(reason); to leave without a drain, run 'muster leave --now'", status: status)
    }
}
