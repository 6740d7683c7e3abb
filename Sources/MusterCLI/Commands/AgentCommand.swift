import ArgumentParser
import Foundation
import Logging
import Muster
import MusterAPI
import MusterClient
import PacketSecurity
import SWIM
import Sidecar
import SidecarConfiguration
import SystemCalls

/// `muster agent`.
struct AgentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "agent",
        abstract: "Run the agent for a broker.",
        discussion: """
            EXAMPLES
              muster agent --dev                  run it in several terminals
              muster agent --config /etc/muster/muster.yaml
              muster agent --config muster.yaml --check
              muster agent --cluster-name shop --node-name n2 --node-bind 10.0.0.2:7946 \\
                --node-seeds 10.0.0.1 --node-state-directory state \\
                --security-keyring keyring.json --api-socket n2.sock

            SIGTERM or SIGINT stops the agent; a second signal stops it immediately. The node keeps its replicas for \
            'placement.recover_after'. To move them away first, use 'muster leave'.

            SIGHUP reloads the configuration. 'muster reload' does the same, and prints what changed.

            EXIT STATUS
              2 invalid configuration, or the state of another cluster or node
              5 with --check: it is valid, but \(BrokerKind.titles) is not responding,
                or a move would fail
              6 another process has taken over the agent's identity: find that process
                before you start this agent again

            SETTINGS
            'muster agent --settings' lists every setting. Each is an option, an environment variable and a configuration key: \
            --node-name, MUSTER_NODE_NAME, node.name. Options override variables, which override the file.
            """)

    @Option(
        help: ArgumentHelp("The configuration file.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml"]))
    var config: String?

    @Flag(help: "Try Muster: listen on loopback only, with a throwaway key, and join your other --dev agents.")
    var dev = false

    @Flag(help: "Like --dev, with a broker: one agent of 'muster playground'.")
    var playground = false

    @Flag(name: .customLong("settings"), help: "List every setting with its default, then exit.")
    var listsSettings = false

    @Flag(
        help:
            "Validate the configuration, seeds, keyring and broker permissions, then exit."
    )
    var check = false

    @Flag(help: .hidden)
    var stopWithInput = false

    @Argument(
        parsing: .allUnrecognized, help: ArgumentHelp("Any settings, as options.", valueName: "setting"))
    var settings: [String] = []

    mutating func validate() throws {
        if playground { dev = true }
        if dev, config != nil || check { throw ValidationError("--dev cannot be combined with --config or --check") }
    }

    /// All settings with their options, environment variables and places in the file.
    private static var settings: String {
        ConfigurationKey.all.map { key in
            let note = key.isRequired ? "required" : key.fallbackText.map { "default \($0)" } ?? "optional"
            let texts = ["\(key.summary) (\(note))", "\(key.environmentName), \(key.path)"]
            return "  \(key.option) \(key.valueHint)"
                + texts.flatMap { Table.broken($0, to: 73) }.map { "\n      \($0)" }.joined()
        }.joined(separator: "\n")
    }

    /// Checks everything that can be checked without joining the cluster.
    ///
    /// Fatal address faults are errors here. An agent with such a file starts anyway, because the operator may know
    /// better.
    private static func check(_ configuration: AgentConfiguration, file: String) async throws {
        let faults: [AddressFault]
        do {
            faults = try await configuration.node.addressFaults()
        } catch {
            throw CommandFailure("\(file): \(error)", status: Exit.usage)
        }
        let isRight = !faults.contains(where: \.isFatal)
        Terminal.say(isRight ? "\(file) is valid" : "\(file) has errors")
        for fault in faults where fault.isFatal { Terminal.say("error: \(fault.text)") }
        for fault in faults where !fault.isFatal { Terminal.say("warning: \(fault.text)") }
        for warning in configuration.warnings { Terminal.say("warning: \(warning)") }
        if let broker = configuration.broker {
            for section in ["placement", "driver.adapter"] {
                let defaults = configuration.brokerDefaults.filter { $0.path.hasPrefix(section + ".") }
                guard !defaults.isEmpty else { continue }
                let texts = defaults.map { "\($0.path.dropFirst(section.count + 1)) \($0.value)" }
                Terminal.say("defaults for \(broker.title) in '\(section)': \(texts.joined(separator: ", "))")
            }
        }
        do throws(KeyringError) {
            let keyring = try Keyring(contentsOf: configuration.node.keyringPath)
            let keys = keyring.entries.map { "\($0.fingerprint) (\($0.state.rawValue))" }.joined(separator: ", ")
            Terminal.say("\(configuration.node.keyringPath) is valid: \(keys)")
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
        if let identities = configuration.node.identities {
            if let path = identities.operatorKeyPath {
                do {
                    _ = try SigningKey(contentsOf: path, of: .operator)
                } catch {
                    throw CommandFailure("security.operator_key: \(error)", status: Exit.usage)
                }
            }
            do {
                let standing = try IdentityFiles(configuration.node).standing(at: UInt64(Date().timeIntervalSince1970))
                Terminal.say(
                    (standing.fault ?? standing.warning).map { "warning: \($0)" }
                        ?? "an operator has admitted this node")
            } catch {
                Terminal.say("warning: \(error)")
            }
        }
        let isReached = await checkBroker(configuration)
        guard isRight else { throw ExitCode(Exit.usage) }
        guard isReached else { throw ExitCode(Exit.unhealthy) }
    }

    /// Prints which broker answers its adapter, or what is wrong. Returns false if the adapter finds a problem, or if one that comes
    /// with Muster gets no answer: former releases did not run other adapters for a check.
    private static func checkBroker(_ configuration: AgentConfiguration) async -> Bool {
        guard let inquiry = BrokerInquiry(configuration, environment: ProcessInfo.processInfo.environment) else {
            return true
        }
        switch await inquiry.look() {
        case .success(let answer):
            let groups = Units.count(answer.sight.groups, configuration.broker?.group ?? "group")
            Terminal.say(
                "\(answer.description?.broker ?? "the broker") is reachable: node \(answer.sight.node), \(groups)"
                    + (answer.sight.isDrained ? "; it is drained, and gets no new replicas" : ""))
            let title = configuration.broker?.title ?? "the broker"
            for warning in answer.sight.warnings { Terminal.say("warning: \(title): \(warning)") }
            guard let problems = answer.sight.problems else { return true }
            for problem in problems { Terminal.say("error: \(title): \(problem)") }
            if problems.isEmpty, answer.sight.movesSafely {
                Terminal.say(
                    answer.sight.warnings.isEmpty
                        ? "the adapter has everything it needs to move replicas"
                        : "the adapter can move replicas, but see the warnings above")
            }
            return problems.isEmpty
        case .failure(let failure):
            // A missing program has its own warning already.
            if !failure.isMissingProgram {
                Terminal.say("warning: \(configuration.broker?.title ?? "the broker"): \(failure)")
            }
            return configuration.broker == nil
        }
    }

    /// As the first process of a container, the agent inherits orphaned processes, and has to reap them.
    static func reapInherited() async {
        while !Task.isCancelled {
            Children.reapInherited()
            try? await Task.sleep(for: .seconds(1))
        }
    }

    func run() async throws {
        guard !listsSettings else { return Terminal.print(AgentCommand.settings) }
        guard !dev else { return try await runForDevelopment() }
        let environment = ProcessInfo.processInfo.environment
        guard let config else {
            try MissingSettings.check(environment: environment, arguments: settings)
            return try await run(named: "the configuration") { [settings] in
                try AgentConfiguration(
                    parsing: "{}", file: "the options", environment: environment, arguments: settings)
            }
        }
        // A variable, so that one manifest also runs the images of releases without `muster sidecar`.
        if let directory = environment["MUSTER_SIDECAR"], !check, !stopWithInput {
            return await Supervisor(file: config, settings: settings).run(
                copyingTo: directory.isEmpty ? nil : directory)
        }
        try await run(named: config) { [settings] in
            try AgentConfiguration(contentsOf: config, environment: environment, arguments: settings)
        }
    }

    private func runForDevelopment() async throws {
        try DevelopmentSeat.check(settings)
        let seat = try DevelopmentSeat(in: DevelopmentFolder(), wantsPlayground: playground)
        defer { seat.leave() }
        let configuration = try seat.configuration(settings: settings)
        let command: String = seat.playground == nil ? "muster agent --dev" : Playground.agentCommand
        Terminal.say(
            "\(configuration.name) is running in development mode, listening at \(configuration.socketPath)\n"
                + "in another terminal: '\(command)' adds a member, and 'muster members' lists them")
        if let url = configuration.pageURL { Terminal.say("status page: \(url)") }
        Terminal.say(
            seat.playground == nil ? "for a broker and topics, use '\(Playground.command)'" : Playground.advice)
        try await run(named: "the configuration") { configuration }
    }

    /// - Parameter read: reads the configuration, at the start and for each reload.
    private func run(named name: String, read: @escaping @Sendable () throws -> AgentConfiguration) async throws {
        let configuration = try read()
        if check { return try await AgentCommand.check(configuration, file: name) }
        let log = AgentLog(level: configuration.leastSevereLevel, isJSON: configuration.logsJSON)
        LoggingSystem.bootstrap { log.makeHandler(label: $0) }
        var logger = Logger(label: "muster")
        logger[metadataKey: "node"] = "\(configuration.name)"
        let reaping = Children.areInherited ? Task { await Self.reapInherited() } : nil
        defer { reaping?.cancel() }
        var isLogRead = true
        do {
            defer { isLogRead = log.flush() }
            var agent = Agent(configuration: configuration, logger: logger)
            agent.log = log
            if config.map(Keyring.isPipe) != true { agent.reread = read }
            try await agent.run(stoppingAfter: stopWithInput ? InputEnd.wait : nil)
        } catch is CancellationError {
            throw ExitCode(Exit.failure)
        } catch {
            var status = Exit.failure
            if case NodeError.superseded = error { status = Exit.superseded }
            // Only an operator can resolve it, so a service manager must not restart the agent.
            if case NodeError.contradiction = error { status = Exit.usage }
            // If nothing reads the log, writing the message would block the process's end.
            guard isLogRead else { throw ExitCode(status) }
            throw CommandFailure("\(error)", status: status)
        }
    }
}
