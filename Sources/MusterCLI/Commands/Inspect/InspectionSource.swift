import ArgumentParser
import Cluster
import Foundation
import Muster
import Sidecar
import SidecarConfiguration

/// The broker that `muster inspect` asks, from its options and from what runs on this host.
struct InspectionSource {
    /// Nil for an adapter that does not come with Muster.
    let kind: BrokerKind?
    let configuration: AgentConfiguration
    /// What is asked in the place of the adapter.
    let management: ManagementInquiry?
    private let environment: [String: String]
    /// Whether the user has said where the broker is.
    private let isNamed: Bool

    /// The name of the settings in errors.
    private static let file = "the options"
    /// The settings that have an effect besides the driver's.
    private static let otherSettings = ["node.broker", "placement.manage"]
    /// One answer describes the whole cluster, so an agent's limits are too tight.
    private static let (patience, largestAnswer) = (Duration.seconds(120), 1 << 30)

    /// - Parameter settings: options of `muster agent`.
    init(settings: [String], on host: HostView) throws {
        var draft = try ConfigurationDraft(
            arguments: InitCommand.absolute(settings, in: FileManager.default.currentDirectoryPath))
        let idle = ConfigurationKey.all.first {
            draft.has($0.path) && !$0.path.hasPrefix("driver.") && !Self.otherSettings.contains($0.path)
        }
        if let idle {
            throw ValidationError("\(idle.option) has no effect here; for other plans, use --output cluster")
        }
        if draft.has("driver.adapter.command") { draft.propose("driver.kind", "adapter", "") }
        let login = Self.login(for: draft, on: host)
        if let login { draft.propose("driver.kind", login.kind.rawValue, "") }
        isNamed = login != nil || BrokerKind.allCases.contains { draft.hasSection("driver.\($0)") }
        let broker = try login.map { LocalBroker(kind: $0.kind) } ?? Self.addBroker(to: &draft, on: host)
        let needs = try broker.map { try InitCommand.addNeeds(beside: $0, to: &draft, on: host, file: Self.file) }
        // Without agents nothing runs, so the report shows all moves, whether they would need an approval or not.
        draft.propose("placement.act", "always", "")
        var configuration = try InitCommand.parse(completing: draft, file: Self.file)
        guard var adapter = configuration.adapter else {
            throw ValidationError(
                "'muster inspect' supports \(BrokerKind.titles), or the adapter given with --driver-adapter-command")
        }
        adapter.variables.merge(needs?.variables ?? [:]) { given, _ in given }
        adapter.variables.merge(broker?.kind.profile.inspectionVariables ?? [:]) { given, _ in given }
        if let login {
            adapter.command = Array(adapter.command.prefix(1))
            adapter.variables[login.variable] = host.environment[login.variable]
        }
        adapter.lookTimeout = max(adapter.lookTimeout, Self.patience)
        adapter.outputLimit = Self.largestAnswer
        configuration.adapter = adapter
        management = try login.flatMap {
            try ManagementInquiry(
                $0.kind.profile, environment: host.environment, timeout: Self.patience, outputLimit: Self.largestAnswer)
        }
        (kind, self.configuration, environment) = (broker?.kind, configuration, host.environment)
    }

    /// Nil if the adapter's command is empty.
    var inquiry: BrokerInquiry? { BrokerInquiry(configuration, environment: environment) }

    /// Asks the broker.
    func read() async throws -> InspectedCluster {
        InspectedCluster(
            try await survey(), kind: kind, managed: TopicPatterns(configuration.node.cluster.managedPatterns))
    }

    private func survey() async throws -> ClusterSurvey {
        if let management { return try management.survey() }
        let title = kind?.title ?? "the broker"
        switch await inquiry?.survey() {
        case .success(let survey)?: return survey
        case .failure(let failure)?:
            let example = isNamed || failure.isMissingProgram ? nil : kind?.profile.remoteInspection
            throw CommandFailure(
                "cannot query \(title): \(failure)" + (example.map { "\n  to specify it: \($0)" } ?? ""))
        case nil: throw CommandFailure("cannot query \(title): the adapter's command is empty")
        }
    }

    /// The broker for which a variable has a login, unless an option names a broker or a login.
    private static func login(for draft: ConfigurationDraft, on host: HostView) -> (kind: BrokerKind, variable: String)?
    {
        guard !BrokerKind.allCases.contains(where: { draft.hasSection("driver.\($0)") }) else { return nil }
        for kind in BrokerKind.allCases where draft.value("driver.kind") ?? kind.rawValue == kind.rawValue {
            if let name = kind.profile.loginVariable, host.environment[name]?.isEmpty == false { return (kind, name) }
        }
        return nil
    }

    /// The address says which cluster is meant. A broker on this host only lends its Java, and its client unless the user names one.
    private static func addKafka(to draft: inout ConfigurationDraft, on host: HostView) -> LocalBroker {
        draft.propose("driver.kind", BrokerKind.kafka.rawValue, "")
        let local: LocalBroker = LocalBroker.find(on: host).first { $0.kind == .kafka } ?? LocalBroker(kind: .kafka)
        if host.environment["KAFKA_HOME", default: ""].isEmpty,
            let home = local.settings.first(where: { $0.path == "driver.kafka.home" })
        {
            draft.propose(home.path, home.text, home.comment)
        }
        return local
    }

    private static func addBroker(to draft: inout ConfigurationDraft, on host: HostView) throws -> LocalBroker? {
        if draft.has("driver.kafka.bootstrap"), draft.value("driver.kind") ?? "kafka" == "kafka" {
            return addKafka(to: &draft, on: host)
        }
        do {
            return try InitCommand.addBroker(to: &draft, on: host)
        } catch let failure as CommandFailure where failure.status == Exit.notFound {
            let examples = BrokerKind.allCases.map { "\n  " + $0.profile.remoteInspection }.joined()
            throw CommandFailure(
                "no \(BrokerKind.titles) is running on this host; specify a remote one:" + examples,
                status: Exit.notFound
            )
        }
    }
}
