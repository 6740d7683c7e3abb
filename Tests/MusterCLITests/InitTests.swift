import Cluster
import Foundation
import PacketSecurity
import Testing

@testable import MusterCLI
@testable import SidecarConfiguration

/// The brokers that `muster init` finds, and the files that it writes.
@Suite struct InitTests {
    private typealias Program = HostView.Program

    private func find(_ programs: [HostView.Program], files: [String: String] = [:]) -> [LocalBroker] {
        LocalBroker.find(on: HostView(programs: programs) { files[$0] })
    }

    private func settings(_ brokers: [LocalBroker]) -> [String] {
        brokers.flatMap(\.settings).map { "\($0.path)=\($0.text)" }
    }

    // MARK: - Brokers

    private static let erlang = [
        "/usr/lib/erlang/erts-13.1.5/bin/beam.smp", "-W", "w", "--", "-home", "/var/lib/rabbitmq", "--", "-noinput",
        "-s",
        "rabbit", "boot",
    ]

    @Test func rabbitMQIsFoundByItsProcess() {
        let usual = find([Program(arguments: ["/sbin/init"]), Program(arguments: Self.erlang)])
        #expect(usual == [LocalBroker(kind: .rabbitmq)])
        var arguments = Self.erlang
        arguments[5] = "/srv/mq"
        let other = find([Program(arguments: arguments, environment: ["RABBITMQ_NODENAME": "mq@a.example"])])
        #expect(
            settings(other) == ["driver.rabbitmq.node=mq@a.example", "driver.rabbitmq.cookie=/srv/mq/.erlang.cookie"])
        // Other Erlang programs are no brokers.
        #expect(find([Program(arguments: ["/usr/bin/beam.smp", "-s", "couch"])]).isEmpty)
    }

    @Test func whatDoesNotRunIsFoundByItsFiles() {
        let file = "#NODENAME=x\nNODENAME=\"mq@b\"\n"
        #expect(settings(find([], files: ["/etc/rabbitmq/rabbitmq-env.conf": file])) == ["driver.rabbitmq.node=mq@b"])
        #expect(find([], files: ["/etc/nats-server.conf": ""]).map(\.kind) == [.nats])
        #expect(find([], files: ["/opt/kafka/config/server.properties": "node.id=1"]).map(\.kind) == [.kafka])
        #expect(find([]).isEmpty)
    }

    private func kafka(_ properties: String, home: String = "/opt/kafka") -> [LocalBroker] {
        find(
            [
                Program(
                    arguments: [
                        "/usr/bin/java", "-Xmx1G", "-cp", "\(home)/bin/../libs/a.jar:\(home)/bin/../libs/b.jar",
                        "kafka.Kafka", "config/server.properties",
                    ], directory: "/srv/")
            ], files: ["/srv/config/server.properties": properties])
    }

    @Test func kafkaIsFoundByItsProcess() {
        #expect(kafka("listeners=PLAINTEXT://:9092") == [LocalBroker(kind: .kafka)])
        #expect(settings(kafka("", home: "/srv/kafka_2.13-3.8.0")) == ["driver.kafka.home=/srv/kafka_2.13-3.8.0"])
        // A controller alone is no broker.
        #expect(kafka("process.roles=controller\nlisteners=CONTROLLER://:9093").isEmpty)
    }

    @Test(arguments: [
        (
            "process.roles=broker,controller\ncontroller.listener.names=C\nlisteners = C://:9093, PLAINTEXT://10.0.0.1:9094",
            "10.0.0.1:9094", false
        ),
        ("# listeners=SSL://:1\n", "localhost:9092", false),
        (
            "listeners=OUT://:9093,IN://:9092\nlistener.security.protocol.map=OUT:SASL_SSL,IN:PLAINTEXT",
            "localhost:9092",
            false
        ),
        (
            "listeners=OUT://:9093\nadvertised.listeners=OUT://k1.example:9093\nlistener.security.protocol.map=OUT:SSL",
            "k1.example:9093", true
        ),
        ("listeners=PLAINTEXT://[::]:9092", "localhost:9092", false),
        ("listeners: \\\n  PLAINTEXT\\://k1\\:19092", "k1:19092", false),
        ("listeners=nonsense", "localhost:9092", false),
    ])
    func theListenerToAsk(properties: String, address: String, isGuarded: Bool) {
        let found = kafka(properties)
        #expect(settings(found) == (address == "localhost:9092" ? [] : ["driver.kafka.bootstrap=" + address]))
        #expect(found.map { $0.demand != nil } == [isGuarded])
    }

    @Test func whoIsMeantHasToBeClear() throws {
        let host = HostView(programs: [
            Program(arguments: ["nats-server", "-js"]), Program(arguments: Self.erlang),
            Program(arguments: Self.erlang, environment: ["RABBITMQ_NODENAME": "b@x"]),
        ]) { _ in nil }
        func kind(_ arguments: String...) throws -> BrokerKind? {
            var draft = try ConfigurationDraft(arguments: arguments)
            return try InitCommand.addBroker(to: &draft, on: host)?.kind
        }
        #expect(throws: CommandFailure.self) { try kind() }
        #expect(try kind("--driver-kind", "nats") == .nats)
        #expect(try kind("--driver-rabbitmq-node", "b@x") == .rabbitmq)
        #expect(try kind("--driver-kind", "watch") == nil)
        #expect(try kind("--driver-kind", "kafka") == .kafka)
    }

    @Test func aGuardedKafkaNeedsItsClientSettings() throws {
        let host = HostView(programs: []) { $0 == "/etc/kafka/server.properties" ? "listeners=SSL://:9093" : nil }
        var draft = ConfigurationDraft()
        let failure = #expect(throws: CommandFailure.self) { try InitCommand.addBroker(to: &draft, on: host) }
        #expect(failure?.message.hasSuffix("--driver-kafka-command-config FILE") == true)
        draft = try ConfigurationDraft(arguments: ["--driver-kafka-command-config", "/c"])
        #expect(try InitCommand.addBroker(to: &draft, on: host)?.kind == .kafka)
    }

    /// A node that does not run yet may have another cookie.
    @Test func whatIsSaidOfAnotherNodeDoesNotCount() throws {
        var arguments = Self.erlang
        arguments[5] = "/srv/mq"
        let program = Program(arguments: arguments, environment: ["RABBITMQ_NODENAME": "b@x"])
        let host = HostView(programs: [Program(arguments: Self.erlang), program]) { _ in nil }
        func cookie(_ node: String) throws -> String? {
            var draft = try ConfigurationDraft(arguments: ["--driver-rabbitmq-node", node])
            _ = try InitCommand.addBroker(to: &draft, on: host)
            return draft.value("driver.rabbitmq.cookie")
        }
        #expect(try cookie("b@x") == "/srv/mq/.erlang.cookie")
        #expect(try cookie("c@x") == nil)
    }

    // MARK: - Members

    /// Each host chooses the same voters, whatever the order in which its broker lists the hosts.
    @Test func allHostsAgree() {
        let hosts = ["mq10.example", "mq2.example", "mq1.example", "mq3.example"]
        let first = InitPlan(hosts: hosts) { $0 == "mq1.example" }
        let last = InitPlan(hosts: hosts.reversed()) { $0 == "mq10.example" }
        #expect(first.members == last.members && first.voters.map(\.name) == ["mq1", "mq2", "mq3"])
        #expect(first.own?.name == "mq1" && last.own?.name == "mq10")
        #expect(first.others.map(\.host) == ["mq2.example", "mq3.example", "mq10.example"])
        // Only one host makes the key.
        #expect(first.makesKey && !last.makesKey)
    }

    @Test func theVotersAreInAsManyRacksAsPossible() {
        func voters(_ racks: [String?]) -> [String] {
            let hosts = racks.indices.map { "k\($0 + 1)" }
            let known = Dictionary(uniqueKeysWithValues: zip(hosts, racks)).compactMapValues(\.self)
            let plans = [hosts, hosts.reversed()].map { hosts in InitPlan(hosts: hosts, racks: known) { $0 == hosts[0] }
            }
            #expect(plans[0].voters == plans[1].voters)
            return plans[0].voters.map(\.name)
        }
        #expect(voters(["a", "a", "b", "b", "c", "c"]) == ["k1", "k3", "k5"])
        #expect(voters(["a", "a", "a", "b"]) == ["k1", "k2", "k4"])
        #expect(voters([nil, nil, nil, nil]) == ["k1", "k2", "k3"])
    }

    @Test func namesAreUnique() {
        #expect(InitPlan(hosts: ["a.eu", "a.us"]) { _ in false }.members.map(\.name) == ["a.eu", "a.us"])
        let addresses = InitPlan(hosts: ["10.0.0.2", "10.0.0.10", "2001:db8::1"]) { _ in false }
        #expect(addresses.members.map(\.name) == ["10.0.0.2", "10.0.0.10", "2001-db8--1"])
        #expect(InitPlan(hosts: ["a", "b"]) { _ in false }.voters.count == 1)
    }

    private func file(_ plan: InitPlan, _ arguments: [String] = [], rack: String? = nil) throws -> String {
        var draft = try ConfigurationDraft(arguments: arguments)
        draft.propose("driver.kind", "kafka", "the broker")
        try plan.fill(&draft, broker: "Kafka 3.8.0", rack: rack, host: "k1.example") { others, port in
            "192.0.2.\(others.count):\(port)"
        }
        return draft.text
    }

    @Test func theFileIsRight() throws {
        let plan = InitPlan(hosts: ["k1.example", "k2.example", "fd00::3"]) { $0 == "k1.example" }
        let text = try file(plan, rack: "eu a")
        let settings = try AgentSettings(parsing: text, file: "m.yaml") { _, _ in "" }
        #expect(settings.name == "k1" && settings.cluster.voters.count == 3 && settings.cluster.expectedMembers == 3)
        #expect(settings.seeds == ["[fd00::3]:7946", "k2.example:7946"])
        #expect(settings.cluster.act == .onEvents && settings.cluster.balance == .load)
        #expect(settings.cluster.attributes.domain == ["eu a"] && settings.broker == .kafka && settings.warnings == [])
        #expect("\(try #require(settings.advertise))" == "192.0.2.2:7946")
        #expect(!text.contains { $0 == "\t" } && text.split(separator: "\n").allSatisfy { $0.count <= 140 })
    }

    @Test(arguments: ["北京", "/eu/a", "a, b: #1", "no"]) func aRackKeepsItsName(rack: String) throws {
        let text = try file(InitPlan(hosts: ["k1"]) { _ in true }, rack: rack)
        #expect(try AgentSettings(parsing: text, file: "m.yaml") { _, _ in "" }.cluster.attributes.domain == [rack])
    }

    @Test func hostsWithDifferentNamesGetDifferentAgents() {
        let long = "k." + String(repeating: "x", count: 63)
        for hosts in [["北京", "上海"], ["münchen", "mänchen", "m-nchen"], [long + ".eu", long + ".us"]] {
            let names = InitPlan(hosts: hosts) { _ in false }.members.map(\.name)
            #expect(Set(names).count == hosts.count && names.allSatisfy(ConfigurationKind.isName), "\(names)")
        }
    }

    @Test func theEndOfAnAddressIsNoPort() throws {
        let text = try file(InitPlan(hosts: ["k1", "k2"]) { $0 == "k1" }, ["--node-advertise", "fd00::3"])
        #expect(try AgentSettings(parsing: text, file: "m.yaml") { _, _ in "" }.seeds == ["k2:7946"])
    }

    /// Options override what was found, and other settings follow from the options.
    @Test func optionsOverrideWhatWasFound() throws {
        let plan = InitPlan(hosts: ["k1", "k2", "k3"]) { $0 == "k1" }
        let text = try file(
            plan,
            [
                "--node-name", "one", "--node-bind=10.0.0.1:8000", "--node-domain", "1,r1", "--placement-maximum-moves",
                "7",
            ])
        let settings = try AgentSettings(parsing: text, file: "m.yaml") { _, _ in "" }
        #expect(settings.name == "one" && settings.cluster.voters == ["one", "k2", "k3"])
        #expect(settings.seeds == ["k2:8000", "k3:8000"] && settings.advertise == nil)
        #expect(settings.cluster.attributes.domain == ["1", "r1"] && settings.cluster.maximumMoves == 7)
    }

    /// In the file, relative paths would start at the file's own directory.
    @Test func pathsDoNotDependOnTheWorkingDirectory() {
        let settings = [
            "--driver-kafka-command-config", "c.properties", "--node-state-directory=s", "--api-socket", "/a",
            "--node-name", "n",
        ]
        #expect(
            InitCommand.absolute(settings, in: "/home/x") == [
                "--driver-kafka-command-config", "/home/x/c.properties", "--node-state-directory=/home/x/s",
                "--api-socket",
                "/a", "--node-name", "n",
            ])
    }

    @Test func aHostThatIsNotListedIsAskedFor() {
        let plan = InitPlan(hosts: ["k1", "k2", "k3"]) { _ in false }
        let failure = #expect(throws: CommandFailure.self) { try file(plan) }
        #expect(
            failure?.message == "the broker's hosts are k1, k2, k3; specify this one, for example with --node-name k1")
    }

    // MARK: - Files

    /// Existing keys are not lost, and no second key is made by accident.
    @Test func keysAreKept() throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "init-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let path = folder + "/keyring.json"
        var files = InitFiles(configuration: folder + "/muster.yaml")
        #expect(throws: CommandFailure.self) { try files.putKey(.expected(on: "k1"), at: path, isAsked: false) }
        #expect(!FileManager.default.fileExists(atPath: path))
        let first = try files.putKey(.new, at: path, isAsked: false)
        #expect(try files.putKey(.new, at: path, isAsked: false).entries == first.entries)
        #expect(try files.putKey(.expected(on: "k1"), at: path, isAsked: false).entries == first.entries)
        #expect(throws: CommandFailure.self) { try files.putKey(.new, at: path, isAsked: true) }
        let copy = folder + "/other.json"
        #expect(try files.putKey(.copy(path), at: copy, isAsked: true).entries == first.entries)
        #expect(try files.putKey(.copy(path), at: copy, isAsked: true).entries == first.entries)
        files.isReplacing = true
        let second = try files.putKey(.new, at: copy, isAsked: true)
        files.isReplacing = false
        #expect(throws: CommandFailure.self) { try files.putKey(.copy(copy), at: path, isAsked: true) }
        files.isReplacing = true
        #expect(try files.putKey(.copy(copy), at: path, isAsked: true).entries == second.entries)
    }

    @Test func whatComesNextIsSaid() {
        var advice = InitAdvice(
            configuration: "/etc/muster/muster.yaml", keyring: "/etc/muster/keyring.json", fingerprint: "ab",
            name: "mq1",
            broker: "RabbitMQ 4.2", host: "mq1", others: ["mq2", "mq3"])
        #expect(
            advice.text.contains(
                "\non mq2, mq3, each with Muster installed:\n  ssh root@mq1 cat /etc/muster/keyring.json |"))
        advice.prepare(for: ServiceUser(), files: ["/a b"], shared: [])
        #expect(advice.text.contains("\n  chown muster '/a b'\n  systemctl enable --now muster\n"))
        advice.others = []
        #expect(advice.text.contains("No other host is known yet"))
    }
}
