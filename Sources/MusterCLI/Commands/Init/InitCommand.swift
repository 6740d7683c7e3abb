import ArgumentParser
import Foundation
import Glibc
import Muster
import PacketSecurity
import Sidecar
import SidecarConfiguration
import SystemCalls

/// `muster init`.
struct InitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Configure the agent for this host's \(BrokerKind.titles).",
        discussion: """
            Queries the broker for its name, its rack and the other hosts, and writes /etc/muster/muster.yaml. If the service \
            needs environment variables or directories from this shell, it also writes adapter.env and a systemd drop-in. It does \
            not modify the broker, and overwrites files only with --force.

            All hosts need the same key. The first host in name order generates it, and prints the command for the other \
            hosts, which also copies the API tokens. The second example copies only the key from that host, mq1.

            EXAMPLES
              muster init
              ssh root@mq1 cat /etc/muster/keyring.json | muster init --key -
              muster init --output -                only print the configuration
              muster init --node-domain eu-a,r1     with any setting of 'muster agent'

            EXIT STATUS
              0 the configuration is written
              1 it cannot be completed or written
              2 invalid option or setting
              3 no broker was found
            """)

    @Option(
        name: [.short, .long],
        help: ArgumentHelp("The file to write, or '-' to print it and write nothing.", valueName: "file"),
        completion: .file(extensions: ["yaml", "yml"]))
    var output = AgentSockets.configuration

    @Option(
        help: ArgumentHelp(
            "The cluster key: a copy of another host's keyring.json, or '-' for standard input.",
            valueName: "file"), completion: .file())
    var key: String?

    @Flag(help: "Generate the cluster's first key on this host.")
    var newKey = false

    @Flag(help: "Overwrite existing files.")
    var force = false

    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp("Any setting of 'muster agent', as an option.", valueName: "setting"))
    var settings: [String] = []

    private static let environmentFile = "driver.adapter.environment_file"

    private var isShown: Bool { output == "-" }
    /// The name of the configuration in errors.
    private var file: String { isShown ? "muster.yaml" : output }

    func validate() throws {
        if newKey, key != nil { throw ValidationError("--key and --new-key cannot be combined") }
    }

    func run() async throws {
        var draft = try ConfigurationDraft(
            arguments: InitCommand.absolute(settings, in: FileManager.default.currentDirectoryPath))
        let given = draft
        guard isShown || force || !Files.exists(output) else {
            throw CommandFailure("\(output) exists; replace it with --force, or print the new one with --output -")
        }
        let host = HostView.current()
        let broker = try InitCommand.addBroker(to: &draft, on: host)
        let kind = broker?.kind
        let needs = try broker.map { try Self.addNeeds(beside: $0, to: &draft, on: host, file: file) } ?? AdapterNeeds()
        for warning in needs.warnings { Terminal.say("warning: \(warning)") }
        let description = try await describe(kind, draft, variables: needs.variables)
        let ownHost = description.flatMap { kind?.profile.hostOfNode($0.node) }
        let plan = InitPlan(
            hosts: description?.hosts ?? [], racks: description?.racks ?? [:], name: draft.value("node.name")
        ) { host in
            ownHost.map { $0 == host } ?? InitCommand.isHere(host)
        }
        let files = InitFiles(configuration: isShown ? AgentSockets.configuration : output, isReplacing: force)
        try plan.fill(
            &draft, broker: description?.broker ?? kind?.title, rack: description?.rack,
            host: ProcessInfo.processInfo.hostName, address: HostPlace.address)
        // Printing the configuration needs no permission to read the tokens.
        if !isShown { files.addTokens(to: &draft) }
        let configuration = try Self.parse(draft, file: file)
        let names = needs.variables.keys.sorted()
        guard !isShown else {
            files.addTokens(to: &draft)
            if !names.isEmpty {
                draft.suggest(Self.environmentFile, "adapter.env", "write it, with \(names.joined(separator: ", "))")
            }
            return Terminal.write(draft.text, to: STDOUT_FILENO, isEssential: true)
        }

        try files.checkRoom(for: needs.variables)
        let path = configuration.node.keyringPath
        let source: InitFiles.Key =
            if let key { .copy(key == "-" ? "/dev/stdin" : key) } else if newKey || plan.makesKey { .new } else {
                .expected(on: plan.members.first?.host ?? "the first host")
            }
        let isNew = key != nil || newKey || !Files.exists(path)
        let keyring = try files.putKey(source, at: path, isAsked: key != nil || newKey)
        let others = configuration.node.seeds.map { seed in
            String(seed[..<(seed.lastIndex(of: ":") ?? seed.endIndex)])
        }
        var advice = InitAdvice(
            configuration: output, keyring: path, fingerprint: keyring.entries.first.map { "\($0.fingerprint)" } ?? "",
            name: configuration.name, broker: description?.broker ?? kind?.title ?? "its broker",
            host: plan.own?.host ?? ProcessInfo.processInfo.hostName,
            others: others, sharedOptions: InitPlan.sharedOptions(of: draft, given: given),
            ownOptions: InitPlan.ownOptions(in: given), tokens: files.tokenPaths(in: draft))
        let user = ServiceUser()
        if isNew { user.own(path) }
        var ownFiles = [path] + ((kind?.profile.ownFiles ?? []) + [Self.environmentFile]).compactMap(draft.value)
        ownFiles += advice.tokens
        if !names.isEmpty {
            try files.write(variables: needs.variables)
            user.own(files.environment)
            ownFiles.append(files.environment)
            draft.propose(Self.environmentFile, "adapter.env", "variables that the service would not have")
            advice.additions.append((files.environment, names))
        }
        let shared = needs.files + needs.folders + ["api.tls_cert_file", "api.tls_key_file"].compactMap(draft.value)
        if let kind, files.isForService {
            let unit = ServiceUnit(
                kind: kind, paths: ownFiles + shared,
                credential: kind.profile.credential.map { ($0, draft.value($0.setting) ?? $0.usualPath) },
                adapters: host.environment["MUSTER_ADAPTERS"].flatMap(host.resolve), resolve: host.resolve)
            if let file = try files.write(unit, for: kind) { advice.additions.append((file, unit.gifts)) }
        }
        // It comes last, so that a run which has failed can be repeated.
        try files.write(draft.text)
        advice.act = configuration.node.cluster.act
        advice.prepare(for: user, files: ownFiles, shared: shared) { files.isForService && ServiceUnit.isHidden($0) }
        Terminal.say(advice.text)
    }

    /// Makes relative paths in settings absolute: in the file they would start at the file's own directory.
    static func absolute(_ settings: [String], in directory: String) -> [String] {
        let options = ConfigurationKey.all.filter { $0.valueHint == "PATH" }.map(\.option)
        func absolute(_ path: some StringProtocol) -> String {
            path.hasPrefix("/") ? String(path) : "\(directory)/\(path)"
        }
        var isPath = false
        return settings.map { word in
            defer { isPath = options.contains(word) }
            if isPath { return absolute(word) }
            guard let option = options.first(where: { word.hasPrefix($0 + "=") }) else { return word }
            return "\(option)=" + absolute(word.dropFirst(option.count + 1))
        }
    }

    static func parse(_ draft: ConfigurationDraft, file: String) throws -> AgentConfiguration {
        try AgentConfiguration(
            parsing: draft.text, file: file,
            environment: ProcessInfo.processInfo.environment.filter { $0.key == "MUSTER_ADAPTERS" })
    }

    /// Reads a draft in which only the broker's settings are certain.
    static func parse(completing draft: ConfigurationDraft, file: String) throws -> AgentConfiguration {
        var draft = draft
        for (path, text) in [
            ("cluster.name", "x"), ("node.name", "x"), ("node.advertise", "127.0.0.1:7946"), ("security.keyring", "x"),
            ("node.state_directory", "x"),
        ] {
            draft.propose(path, text, "")
        }
        return try parse(draft, file: file)
    }

    // MARK: - The broker

    /// Adds the broker on this host to the draft, with the settings that its agent needs. Options override what is found.
    static func addBroker(to draft: inout ConfigurationDraft, on host: HostView) throws -> LocalBroker? {
        var host = host
        host.given = { [draft] in draft.value($0) }
        // A setting of one kind of broker names the kind.
        let given =
            draft.value("driver.kind") ?? BrokerKind.allCases.first { draft.hasSection("driver.\($0)") }?.rawValue
        if let given, BrokerKind(rawValue: given) == nil { return nil }
        let found = LocalBroker.find(on: host).filter { given == nil || $0.kind.rawValue == given }
        let kinds = Set(found.map(\.kind))
        guard kinds.count < 2 else {
            let names = kinds.map(\.title).sorted().joined(separator: ", ")
            throw CommandFailure(
                "several brokers are running on this host: \(names); choose one, for example with --driver-kind \(found[0].kind)"
            )
        }
        guard let kind = given.flatMap(BrokerKind.init) ?? kinds.first else {
            throw CommandFailure(
                "no \(BrokerKind.titles) is running on this host; start the broker, or specify it, for example with --driver-kind \(BrokerKind.allCases[0])",
                status: Exit.notFound)
        }
        draft.propose("driver.kind", kind.rawValue, "the type of broker")
        // The first setting tells several brokers of a kind apart, unless they all share it.
        if found.count > 1, let setting = found[0].settings.first, !draft.has(setting.path),
            !found.allSatisfy({ $0.settings.contains(setting) })
        {
            let texts = found.compactMap(\.settings.first?.text).joined(separator: ", ")
            let option = "--" + setting.path.replacing(".", with: "-").replacing("_", with: "-")
            throw CommandFailure(
                "\(found.count) nodes of \(kind.title) are running on this host; choose one with \(option): \(texts)")
        }
        // The broker that an option names, or the only one. Settings of other brokers do not apply.
        let named = found.first { broker in broker.settings.first.map { draft.value($0.path) == $0.text } ?? false }
        let unnamed = found.first { broker in broker.settings.first.map { !draft.has($0.path) } ?? true }
        guard let meant = named ?? unnamed else { return LocalBroker(kind: kind) }
        // Options that name a listener may mean a broker that was not found.
        let isChosen = meant == named || found.count == 1 && !draft.has("driver.kafka.bootstrap")
        if let demand = meant.demand, !draft.has(demand.path) { throw CommandFailure(demand.message) }
        for setting in meant.settings { draft.propose(setting.path, setting.text, setting.comment) }
        if let name = meant.name, isChosen { draft.propose("node.broker", name, "the broker's own name") }
        return meant
    }

    /// Finds what the broker's adapter needs on this host, and adds the settings for that to the draft.
    static func addNeeds(
        beside broker: LocalBroker, to draft: inout ConfigurationDraft, on host: HostView, file: String
    ) throws -> AdapterNeeds {
        var host = host
        host.given = { [draft] in draft.value($0) }
        let names = try parse(completing: draft, file: file).adapter?.environment ?? []
        var needs = AdapterNeeds(beside: broker, variables: names, on: host)
        if draft.has(Self.environmentFile) { needs.variables = [:] }
        for setting in needs.settings { draft.propose(setting.path, setting.text, setting.comment) }
        return needs
    }

    /// Asks the broker for its name, its rack and its hosts. The broker may be down if options give all of these.
    ///
    /// The adapter gets only the variables that it will have as a service.
    private func describe(_ kind: BrokerKind?, _ draft: ConfigurationDraft, variables: [String: String]) async throws
        -> BrokerDescription?
    {
        guard let kind else { return nil }
        let isKnown = ["node.name", "node.seeds", "cluster.voters"].allSatisfy(draft.has)
        var configuration = try Self.parse(completing: draft, file: file)
        configuration.adapter?.variables.merge(variables) { given, _ in given }
        guard let inquiry = BrokerInquiry(configuration, environment: ["PATH": HostView.servicePath]) else {
            return nil
        }
        switch await inquiry.describe() {
        case .success(let description): return description
        case .failure(let failure):
            guard isKnown else {
                throw CommandFailure(
                    "\(kind.title) did not list its nodes: \(failure)\n"
                        + "  start it and try again, or specify them: --node-name n1 --node-seeds n2:7946,n3:7946 "
                        + "--cluster-voters n1,n2,n3"
                )
            }
            Terminal.say("warning: \(kind.title) is not responding: \(failure)")
            return nil
        }
    }

    /// Whether a host that the broker lists is this one.
    private static func isHere(_ host: String) -> Bool {
        let name = ProcessInfo.processInfo.hostName
        return host.lowercased() == name.lowercased() || HostPlace.isHere(host)
    }
}
