import Cluster
import Foundation
import SWIM
import Testing

@testable import SidecarConfiguration

/// Options override the environment, the environment overrides the file, and the file overrides the defaults.
@Suite struct ConfigurationPrecedenceTests {
    let file = """
        cluster: {name: c}
        node: {name: from-file, bind: "127.0.0.1:7946", state_directory: state}
        security: {keyring: /keys/k.json}
        membership: {probe_interval: 2s}

        """

    func load(_ environment: [String: String] = [:], _ arguments: [String] = []) throws -> AgentSettings {
        try AgentSettings(
            parsing: file, file: "/etc/muster/m.yaml", environment: environment, arguments: arguments,
            reading: readNothing)
    }

    @Test func defaults() throws {
        let configuration = try load()
        #expect(configuration.cluster.membership.probeTimeout == .milliseconds(300))
        #expect(configuration.cluster.recoverAfter == .seconds(900))
        #expect(configuration.socketPath == "/run/muster/api.sock")
        #expect(configuration.driver == nil)
        #expect(configuration.logLevel == "info")
        #expect(configuration.cluster.attributes.weight == 1000)
    }

    @Test func drivers() throws {
        let watch = try load(["MUSTER_DRIVER_KIND": "watch"], ["--driver-watch-expire-after", "9s"]).driver
        #expect(
            watch
                == .watch(
                    .init(expireAfter: .seconds(9), bookmarkInterval: .seconds(5), resyncInterval: .seconds(300))))
        let exec = try load(
            ["MUSTER_DRIVER_KIND": "exec", "MUSTER_DRIVER_EXEC_COMMAND": "/bin/x  --a b"],
            ["--driver-exec-environment", "PATH,LANG"]
        ).driver
        #expect(
            exec
                == .exec(
                    .init(
                        command: ["/bin/x", "--a", "b"], environment: ["PATH", "LANG"], interval: .seconds(2),
                        timeout: .seconds(10), outputLimit: 1 << 20, expireAfter: .seconds(30))))
        let directory = try load([:], ["--driver-directory-root", "/d"]).driver
        guard case .directory(let settings) = directory else {
            Issue.record("a root means a directory driver")
            return
        }
        #expect(settings.root == "/d")
        #expect(try load(["MUSTER_DRIVER_KIND": "none"]).driver == nil)
    }

    /// Adapters are for brokers that do not know Muster, whose topics are not declared.
    @Test func whatIsManaged() throws {
        let adapter = ["MUSTER_DRIVER_KIND": "adapter", "MUSTER_DRIVER_ADAPTER_COMMAND": "/bin/x"]
        let settings = try load(adapter, ["--node-broker", "rabbit@n1"])
        #expect(
            settings.driver
                == .adapter(
                    .init(
                        command: ["/bin/x"], environment: ["PATH"], interval: .seconds(2), lookTimeout: .seconds(10),
                        changeTimeout: .seconds(30), outputLimit: 16 << 20, expireAfter: .seconds(30))))
        #expect(settings.cluster.attributes.brokerName == "rabbit@n1")
        #expect(try settings.cluster.managedPatterns == ["*"] && load().cluster.managedPatterns == [])
        let managed = { (word: String) in try load(adapter, ["--placement-manage", word]).cluster.managedPatterns }
        #expect(try managed("declared") == [] && managed("reported") == ["*"])
        #expect(try managed("audit.*") == ["audit.*"] && managed("a,b") == ["a", "b"])
        let listed = try AgentSettings(
            parsing: ConfigurationStrictnessTests.with("placement: {manage: [mail, 'Aufträge*']}"), file: "m.yaml",
            reading: readNothing)
        #expect(listed.cluster.managedPatterns == ["mail", "Aufträge*"])
        let warns = { (word: String) in
            try load(adapter, ["--placement-manage", word]).warnings.contains { $0.contains("only exclusions") }
        }
        #expect(try warns("!tmp.*") && !warns("*,!tmp.*") && !warns("declared"))
    }

    /// The defaults in the table of settings equal those of the library.
    @Test func defaultsAreTheLibrarys() throws {
        let membership = try AgentSettings(
            parsing: file.replacing("membership: {probe_interval: 2s}", with: ""), file: "m.yaml",
            reading: readNothing
        ).cluster.membership
        #expect(membership == MembershipConfiguration())
        let cluster = try load().cluster
        let library = ClusterConfiguration()
        #expect(cluster.act == .onEvents && library.act == .onEvents)
        #expect(cluster.stabilize == library.stabilize)
        #expect(cluster.maximumMoves == library.maximumMoves)
        #expect(cluster.maximumMovesIn == library.maximumMovesIn)
        #expect(cluster.maximumMovesOut == library.maximumMovesOut)
        #expect(cluster.maximumRackMovesIn == library.maximumRackMovesIn)
        #expect(cluster.maximumRackMovesOut == library.maximumRackMovesOut)
        #expect(cluster.maximumBytesPerSecond == library.maximumBytesPerSecond)
        #expect(cluster.recoveryShare == library.recoveryShare)
        #expect(cluster.stallAfter == library.stallAfter)
        #expect(cluster.renewInterval == library.renewInterval)
        #expect(cluster.gossipInterval == library.gossipInterval)
        #expect(cluster.recoverAfter == library.recoverAfter)
        #expect(cluster.recoverConfirmations == library.recoverConfirmations)
        #expect(cluster.massFailurePercent == library.massFailurePercent)
        #expect(cluster.massFailureRacks == library.massFailureRacks)
        #expect(cluster.minimumPresentPercent == library.minimumPresentPercent)
        #expect(cluster.flapDepartures == library.flapDepartures)
        #expect(cluster.flapWindow == library.flapWindow)
        #expect(cluster.flapQuiet == library.flapQuiet)
        #expect(cluster.reportPatience == library.reportPatience)
    }

    @Test func everyThresholdOfTheLadderIsRead() throws {
        let placement = [
            "recover-after": "61s", "stabilize": "62s", "recover-confirmations": "4", "mass-failure-percent": "11",
            "mass-failure-racks": "12", "minimum-present-percent": "13", "flap-departures": "14", "flap-window": "63s",
            "flap-quiet": "64s", "report-patience": "65s",
        ]
        let arguments = placement.map { "--placement-\($0.key)=\($0.value)" }
        let cluster = try load([:], arguments).cluster
        #expect(cluster.recoverAfter == .seconds(61) && cluster.stabilize == .seconds(62))
        #expect(cluster.recoverConfirmations == 4 && cluster.massFailurePercent == 11)
        #expect(cluster.massFailureRacks == 12 && cluster.minimumPresentPercent == 13)
        #expect(cluster.flapDepartures == 14 && cluster.flapWindow == .seconds(63))
        #expect(cluster.flapQuiet == .seconds(64) && cluster.reportPatience == .seconds(65))
    }

    @Test func fileOverDefault() throws {
        #expect(try load().cluster.membership.probeInterval == .seconds(2))
        #expect(try load().name == "from-file")
    }

    @Test func environmentOverFile() throws {
        let configuration = try load(["MUSTER_NODE_NAME": "from-env", "MUSTER_MEMBERSHIP_PROBE_INTERVAL": "3s"])
        #expect(configuration.name == "from-env")
        #expect(configuration.cluster.membership.probeInterval == .seconds(3))
    }

    @Test func optionOverEnvironment() throws {
        let configuration = try load(
            ["MUSTER_NODE_NAME": "from-env"], ["--node-name", "from-option", "--membership-probe-interval=4s"])
        #expect(configuration.name == "from-option")
        #expect(configuration.cluster.membership.probeInterval == .seconds(4))
    }

    @Test func listsAndLabelsInOneText() throws {
        let configuration = try load(
            ["MUSTER_CLUSTER_VOTERS": "a,b,c", "MUSTER_NODE_TAGS": "disk=ssd,shelf=3"],
            ["--node-seeds", "a:1,[::1]:2", "--node-domain=eu,r1", "--node-weight", "1.5", "--node-capacity", "2GiB"])
        #expect(configuration.cluster.voters == ["a", "b", "c"])
        #expect(configuration.seeds == ["a:1", "[::1]:2"])
        #expect(
            configuration.cluster.attributes
                == NodeAttributes(
                    domain: ["eu", "r1"], weight: 1500, capacity: 2 << 30,
                    tags: [.init(key: "disk", value: "ssd"), .init(key: "shelf", value: "3")]))
    }

    @Test func relativePathsStartAtTheFile() throws {
        let configuration = try load(["MUSTER_API_SOCKET": "here.sock"])
        #expect(configuration.stateDirectory == "/etc/muster/state")
        #expect(configuration.keyringPath == "/keys/k.json")
        #expect(configuration.socketPath == "here.sock")
    }

    @Test(arguments: [
        (
            "MUSTER_NODE_NAME", "",
            "environment variable MUSTER_NODE_NAME: the value is empty; expected "
                + ConfigurationStrictnessTests.names
        ),
        (
            "MUSTER_PLACEMENT_STABILIZE", "soon",
            "environment variable MUSTER_PLACEMENT_STABILIZE: the value cannot be "
                + "\"soon\"; expected " + ConfigurationStrictnessTests.duration
        ),
    ])
    func badEnvironment(name: String, value: String, message: String) {
        do throws(ConfigurationError) {
            _ = try AgentSettings(parsing: file, file: "m.yaml", environment: [name: value], reading: readNothing)
            Issue.record("accepted")
        } catch {
            #expect(error.description == message)
        }
    }

    @Test(arguments: [
        (["--nod-name", "x"], "option --nod-name: unknown option; did you mean \"--node-name\"?"),
        (["--node-name"], "option --node-name: the value is missing; expected " + ConfigurationStrictnessTests.names),
        (["--node-name", "a", "--node-name=b"], "option --node-name: given twice"),
        (["n1"], "option n1: unexpected argument"),
        (
            ["--membership-probe-timeout=5s"],
            "option --membership-probe-timeout: \"membership.probe_timeout\" is 5s and \"membership.probe_interval\" is "
                + "2s; expected \"membership.probe_timeout\" to be less than \"membership.probe_interval\""
        ),
    ])
    func badOption(arguments: [String], message: String) {
        do throws(ConfigurationError) {
            _ = try AgentSettings(parsing: file, file: "m.yaml", arguments: arguments, reading: readNothing)
            Issue.record("accepted")
        } catch {
            #expect(error.description == message)
        }
    }

    @Test func misspeltEnvironmentIsMentioned() throws {
        let configuration = try load([
            "MUSTER_NODE_NAMME": "x", "MUSTER_SOCKET": "s", "MUSTER_SERVICE_HOST": "10.0.0.1",
        ])
        #expect(
            configuration.warnings == [
                "environment variable MUSTER_NODE_NAMME is not a setting; did you mean \"MUSTER_NODE_NAME\"?"
            ])
    }

    @Test func whatMayBeMeantIsMentioned() throws {
        let settings = try AgentSettings(
            parsing: """
                cluster: {name: c}
                node: {name: n, bind: "0.0.0.0:1", advertise: "169.254.3.4:1", seeds: ["[fe80::2]:1", "a:1"], state_directory: s}
                security: {keyring: k}
                api: {socket: "@muster"}
                """, file: "m.yaml", reading: readNothing)
        #expect(
            settings.warnings.map { $0.split(separator: ":")[0] } == [
                "this node advertises 169.254.3.4", "node.seeds", "api.socket",
            ])
    }

    @Test func namesOfAllKeysAreDistinct() {
        #expect(Set(ConfigurationKey.all.map(\.option)).count == ConfigurationKey.all.count)
        #expect(Set(ConfigurationKey.all.map(\.environmentName)).count == ConfigurationKey.all.count)
        for key in ConfigurationKey.all {
            if let fallback = key.fallback { #expect(key.kind.parse(fallback) != nil, "\(key.path)") }
        }
    }

    /// The label becomes a seed, because the name servers know the Service that it names.
    @Test func podsAreFoundByTheirService() throws {
        let settings = try AgentSettings(
            parsing: ConfigurationStrictnessTests.with(
                "discovery: {method: kubernetes, label_selector: app.kubernetes.io/name=muster}"),
            file: "m.yaml", arguments: ["--node-seeds", "a:1"], reading: readNothing)
        #expect(settings.seeds == ["a:1", "dns+srv://_gossip._udp.muster"])
    }

    /// The example file shows every setting.
    @Test func theExampleIsComplete() throws {
        // The example chooses one driver. The settings of the others are comments, and so are limits without a default.
        let others = ["kafka", "rabbitmq", "nats", "watch", "exec", "adapter"].flatMap { kind in
            ["# \(kind):"]
                + ConfigurationKey.all.filter { $0.path.hasPrefix("driver.\(kind).") }.map {
                    "#   \($0.path.split(separator: ".").last ?? ""):"
                }
        }
        let limits = ConfigurationKey.all.filter { $0.fallback == nil && !$0.isRequired }.map {
            "  # \($0.path.split(separator: ".").last ?? ""):"
        }
        let path = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../config/muster.example.yaml").standardized.path
        let text = try String(contentsOfFile: path, encoding: .utf8)
        let lines = text.split(separator: "\n").map { line in
            if others.contains(where: { line.hasPrefix($0) }) { return "  " + line.dropFirst(2) }
            if line.hasPrefix("# discovery: {") { return String(line.dropFirst(2)) }
            return limits.contains { line.hasPrefix($0) } ? "  " + line.dropFirst(4) : String(line)
        }
        let document = try ConfigurationDocument(parsing: lines.joined(separator: "\n"), file: path)
        #expect(ConfigurationKey.all.map(\.path).filter { document.entries[$0] == nil } == [])
    }
}
