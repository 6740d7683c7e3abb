import ArgumentParser
import Cluster
import MusterAPI
import MusterClient
import Sidecar

/// `muster uncordon`.
struct UncordonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uncordon",
        abstract: "End a node's drain, cordon, maintenance or replacement.",
        discussion: """
            The node becomes eligible for leaders and replicas again, and is rebalanced to its share. This also ends the wait of a node \
            that is flapping or has failed to copy a replica, and lifts Kafka's cordon of a whole broker.

            With --bootstrap-server, this command clears cordoned.log.dirs of Kafka brokers, and moves nothing.

            EXAMPLES
              muster uncordon n3
              muster uncordon --rack eu-c
              muster uncordon n3 --disk /data2
              muster uncordon 3 --bootstrap-server k1:9092

            EXIT STATUS
              0 accepted
              1 no agent is listening
              3 there is no such node or rack; with --bootstrap-server: no such running broker
              4 Kafka still has its cordon
              7 refused
            """)

    @OptionGroup
    var choice: NodeChoice

    @OptionGroup
    var disks: DiskOption

    @OptionGroup
    var options: DirectiveOptions

    @OptionGroup
    var answer: AnswerTimeout

    @OptionGroup(title: "Kafka without agents")
    var kafka: BootstrapOptions

    func validate() throws {
        try choice.require(at: options.place)
        try disks.validate(with: choice)
        try kafka.validate(options.place, forAgents: ["--self": choice.isSelf, "--timeout": answer.timeout != nil])
    }

    func run() async throws {
        guard !kafka.isGiven else { return try runWithoutAgents() }
        try await options.place.withClient(timeout: answer.duration()) { client in
            if !disks.paths.isEmpty {
                let name = try await choice.names(client)[0]
                try await disks.order(.uncordon, on: name, client)
                let state = try await disks.areOpenSoon(on: name, client) ? "is" : "will be"
                return Terminal.say(
                    "\(disks.paths.joined(separator: ", ")) on \(name) \(state) eligible for replicas again")
            }
            let ordered =
                choice.rack.isEmpty ? [] : try await client.directives().filter { $0.state != .void }.map(\.request)
            let names = try await choice.names(client, includingStopped: true) { member in
                member.brokerCordoned == true || ordered.contains { $0.node == member.name && $0.action != .uncordon }
            }
            if names.isEmpty { Terminal.say("none of these nodes is drained, cordoned or in maintenance") }
            let members = try await client.members()
            let cordoned = members.filter { $0.brokerCordoned == true }.map(\.name).filter(
                names.contains)
            let others = names.filter { !cordoned.contains($0) }
            try await Directing.run(others.map { DirectiveRequest(.uncordon, node: $0) }, client, options) { name in
                "\(name) is eligible for leaders and replicas again"
            }
            // Muster's own operations and waits end even if Kafka keeps its cordon.
            let held = cordoned.isEmpty ? [] : try await client.status().coordination.holds.compactMap(\.subject)
            for member in members where cordoned.contains(member.name) {
                guard member.scheduling != "up" || held.contains(member.name) else { continue }
                _ = try? await client.direct(DirectiveRequest(.uncordon, node: member.name))
            }
            for name in cordoned { try await liftBrokerCordon(of: name, client) }
        }
    }

    /// Whether a node's broker is known to have no cordon. An agent that has gone, or has not polled yet, shows none either.
    static func isOpen(_ name: String, among members: [MemberRecord]) -> Bool {
        members.contains { $0.name == name && $0.state == .alive && $0.broker != nil && $0.brokerCordoned != true }
    }

    /// Returns once the broker reports that.
    private func liftBrokerCordon(of name: String, _ client: MusterClient) async throws {
        let request = DiskRequest(.uncordon, node: name, disk: DiskName.all)
        try await MusterClient.ordering { try await client.directDisk(request, flags: []) }
        Terminal.say("waiting for the broker on \(name) to clear its cordoned.log.dirs")
        let deadline = ContinuousClock.now + .seconds(40)
        while !Self.isOpen(name, among: try await client.members()) {
            guard .now < deadline else {
                throw CommandFailure(
                    "the broker on \(name) has not confirmed that. Its agent tries for two minutes; for the cause, "
                        + "run this command with the broker's ID and --bootstrap-server", status: Exit.timedOut)
            }
            try await Task.sleep(for: .milliseconds(200))
        }
        if options.isJSON { return Terminal.print(try OutputFormat.json(request, isPretty: false)) }
        Terminal.say("the broker on \(name) is no longer cordoned, and is eligible for leaders and replicas again")
    }

    private func runWithoutAgents() throws {
        let report: StandaloneReport = StandaloneReport(isJSON: options.isJSON)
        try report.endingAtFailure {
            let (driver, _): (StandaloneDriver, ClusterConfiguration) = try kafka.connect(note: report.note)
            defer { driver.stop() }
            let running: [ClusterPoll.Broker] = try driver.poll().brokers.filter { $0.rules != nil }
            let names: [String] = try choice.names(among: running)
            // Kafka changes the configs of a broker only through that broker.
            if let absent = names.first(where: { name in !running.contains { $0.name == name } }) {
                let known: String = running.map(\.name).joined(separator: ", ")
                throw CommandFailure("broker \(absent) is not running, only \(known)", status: Exit.notFound)
            }
            if !disks.paths.isEmpty, let broker = running.first(where: { $0.name == names[0] }) {
                try disks.uncordon(broker, driver, report)
            } else {
                try driver.uncordon(names)
            }
            if options.isJSON { report.end("done", nil) }
        }
    }
}
