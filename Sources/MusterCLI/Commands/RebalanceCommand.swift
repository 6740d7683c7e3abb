import ArgumentParser
import Cluster
import Glibc
import MusterAPI
import MusterClient

/// `muster rebalance`.
struct RebalanceCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "rebalance",
        abstract: "Spread replicas and leaders evenly over the nodes.",
        discussion: """
            With agents, this shows their proposal, asks, and approves it. With --bootstrap-server, it plans and rebalances a \
            Kafka cluster by itself, and runs until Kafka reports the result. The disks of each Kafka broker are balanced, too.

            EXAMPLES
              muster rebalance
              muster rebalance --yes && muster plan wait
              muster rebalance --bootstrap-server k1:9092 --max-bytes 500GB --max-rate 50MB/s

            EXIT STATUS
              0 approved, or already balanced; with --bootstrap-server: done
              7 refused, or impossible
            """)

    /// Longer than `placement.stabilize` and the deletion of old copies take by default.
    private static let patience: Duration = .seconds(120)

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var consent: ConsentOption

    @OptionGroup
    var agent: SocketOptions

    @OptionGroup
    var output: OutputOptions

    @OptionGroup(title: "Kafka without agents")
    var standalone: StandaloneOptions

    @Option(
        help:
            "With --bootstrap-server: balance replica and leader counts, or disk usage and leader counts. (default: load)"
    )
    var balance: PlanChoice.Balance?

    @Flag(help: "With --bootstrap-server: move replicas between disks even if Kafka's version is not safe for that.")
    var force: Bool = false

    func validate() throws {
        try standalone.validate(agent.place, forAgents: ["--timeout": agent.answer.timeout != nil])
        if balance != nil, !standalone.isGiven { throw ValidationError("--balance needs --bootstrap-server") }
        if force, !standalone.isGiven { throw ValidationError("--force needs --bootstrap-server") }
    }

    func run() async throws {
        guard !standalone.isGiven else {
            return try StandaloneCommand(
                options: standalone, isDryRun: preflight.dryRun, isJSON: output.isJSON,
                hasConsent: consent.yes, overrides: force ? [.force] : [],
                balance: balance == .counts ? .counts : .load
            ).run { _ in .rebalance }
        }
        try await agent.withClient { client in
            let (status, plan) = try await Self.decision(client)
            guard let plan, let proposal = plan.proposal else {
                guard status.isBusy else {
                    let later = status.act == "always" && status.proposedDiskMoves > 0
                    return Terminal.say(
                        "the agents propose no move"
                            + (later ? "; they balance the disks after placement.balance_after" : ""))
                }
                throw CommandFailure(
                    "there is no proposal while replicas move or a node is away: see 'muster status'",
                    status: Exit.refused)
            }
            if !output.isJSON {
                let isColoured: Bool = Terminal.hasColour(STDOUT_FILENO)
                Terminal.print(
                    PlanTable.report(plan, isColoured: isColoured, most: 20, act: status.act, status: status))
            } else if preflight.dryRun {
                Terminal.print(try OutputFormat.json(proposal, isPretty: false))
            }
            guard !preflight.dryRun else { return }
            if !consent.yes { try Consent.ask() }
            try await PlanCommand.Approve.approve(proposal.id, proposal, client, isJSON: output.isJSON)
        }
    }

    /// Waits until the agents have made a proposal, or have found that there is none.
    private static func decision(_ client: MusterClient) async throws -> (Status, PlanRecord?) {
        let start = ContinuousClock.now
        var watch = Watch(STDERR_FILENO)
        var isDecided: Bool?
        while true {
            let (status, plan) = (try await client.status(), try await client.plan())
            guard plan?.proposal == nil else { return (status, plan) }
            if let delay = status.proposalDelay {
                guard .now - start < patience else {
                    throw CommandFailure(
                        "there is no proposal yet, because \(delay): try again later", status: Exit.refused)
                }
                let line = WatchedLine("waiting for a proposal: \(delay)")
                watch.show({ line.text }, lines: { [line] })
                isDecided = false
                try await Task.sleep(for: Directing.interval)
            } else if status.isBusy || isDecided ?? (status.proposedDiskMoves == 0) {
                return (status, plan)
            } else {
                // The proposal takes a moment to compute, and to reach this agent.
                isDecided = true
                try await Task.sleep(for: .seconds(3))
            }
        }
    }
}

extension Status {
    /// Whether replicas move or a node is away, so that the agents propose nothing.
    fileprivate var isBusy: Bool {
        knownFaults.contains { $0.needsOperator != true } || hasDiskWork
            || moves.map { $0.waiting + $0.running > 0 } ?? false
    }

    /// Why a proposal may be about to come; nil if the agents have had the time for it.
    var proposalDelay: String? {
        guard !hasDiskWork else { return nil }
        if let moves, moves.waiting + moves.running > 0 {
            // A broker that has restarted gets its leaders back first.
            return moves.bytesDone >= moves.bytesTotal && PlanVerdict(self) == .movesToMake ? "leaders are moving" : nil
        }
        if coordination.holds.contains(where: { $0.rule == "stabilizing" }) {
            return "members or replicas have just changed"
        }
        let settling = (disks ?? [:]).filter { $0.value.work == "settling" }.keys.min()
        return settling.map { "the broker on \($0) may be about to delete old copies" }
    }
}
