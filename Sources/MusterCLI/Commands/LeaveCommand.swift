import ArgumentParser
import MusterAPI
import MusterClient

/// `muster leave`.
struct LeaveCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "leave",
        abstract: "Take this host's node out of the cluster for good.",
        discussion: """
            The node's replicas and leaders move to other nodes first. Then the agent leaves the cluster and stops. Replicas that could \
            not move in time are rebuilt on other nodes afterwards. If some replicas have no other place, nothing moves and the node \
            stays. The command names the groups that Muster does not move, such as classic queues.

            To stop an agent for a while, end its process instead: then the node keeps its replicas.

            EXAMPLES
              muster leave
              muster leave --within 1h
              muster leave --now              without moving its replicas first

            EXIT STATUS
              0 the node has left
              4 the agent still runs
              7 replicas have no other place: the node stays
            """)

    @OptionGroup
    var agent: SocketOptions

    @Option(
        help: ArgumentHelp("How long moving the replicas may take, for example 1h. (default: 10m)", valueName: "time"),
        transform: PlainNumber.read)
    var within: Span?

    @Flag(help: "Leave at once, without moving the replicas first.")
    var now = false

    @Option(
        help: ArgumentHelp(
            "How long the agent may then take to stop, in seconds: more than 'membership.leave_duration'. (default: 15)",
            valueName: "seconds"),
        transform: PlainNumber.read)
    var wait: Double = 15

    func run() async throws {
        guard wait >= 0, wait <= 3600 else { throw ValidationError("--wait must be from 0 to 3600") }
        try await agent.withClient { client in
            let status = try await client.status()
            let aftermath = await Aftermath(of: status.name, client, namesArrivals: !now)
            let isEmpty = now ? false : try await empty(status, client)
            await aftermath?.tell(client)
            let deadline = ContinuousClock().now + .milliseconds(Int64(wait * 1000))
            try await client.leave()
            while ContinuousClock().now < deadline {
                do throws(MusterClientError) {
                    _ = try await client.readiness()
                } catch {
                    if case .noAgent = error {
                        Terminal.say("the agent has left" + (aftermath == nil ? "" : Self.advice(isEmpty: isEmpty)))
                        return
                    }
                }
                try await Task.sleep(for: .milliseconds(100))
            }
            throw CommandFailure("the agent was asked to leave, but still runs", status: Exit.timedOut)
        }
    }

    /// What to do with a broker that goes on running.
    static func advice(isEmpty: Bool) -> String {
        isEmpty
            ? "; stop its broker, and 'muster status' on another node tells how to remove it"
            : "; its broker may still hold replicas, so stop it only after 'muster plan wait' on another node has succeeded"
    }

    /// Moves the node's replicas to other nodes. Returns whether none is left.
    private func empty(_ status: Status, _ client: MusterClient) async throws -> Bool {
        let members = try await client.members()
        // A broker that has not reported yet may hold anything.
        guard let own = members.first(where: { $0.name == status.name }),
            own.replicas > 0 || status.broker?.state == .waiting
        else { return true }
        guard status.coordination.coordinator != nil else {
            Terminal.say(
                "there is no coordinator to move replicas: \(own.name) leaves with \(Units.count(own.replicas, "replica"))"
            )
            return false
        }
        let drain = Directing(client: client, request: DirectiveRequest(.drain, node: own.name))
        let (failure, isTaken) = try await drain.carryOut(within: within ?? LeaveCommand.patience)
        // Ends the drain, so that the node gets replicas if it ever joins again.
        if isTaken { try? await client.direct(DirectiveRequest(.uncordon, node: own.name)) }
        guard let failure else { return true }
        guard failure.status == Exit.refused else {
            Terminal.say("\(own.name) leaves: \(failure.message)")
            return false
        }
        // No other node can hold them. If the node left anyway, partitions would lack replicas for good.
        throw CommandFailure(
            "\(own.name) stays: \(failure.message); to leave anyway, run 'muster leave --now'",
            status: Exit.refused)
    }

    private static let patience = Span(argument: "10m")!
}
