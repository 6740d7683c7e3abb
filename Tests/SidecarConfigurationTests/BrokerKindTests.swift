import Cluster
import Foundation
import SWIM
import Testing

@testable import SidecarConfiguration

/// Brokers whose adapters come with Muster.
@Suite struct BrokerKindTests {
    private func settings(_ more: String, broker: String = "") throws -> AgentSettings {
        try AgentSettings(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:7946", state_directory: s\(broker)}
                security: {keyring: k.json}
                \(more)
                """, file: "/etc/muster/m.yaml", reading: readNothing)
    }

    private func adapter(_ more: String, broker: String = "") throws -> AgentSettings.Adapter {
        guard case .adapter(let adapter)? = try settings(more, broker: broker).driver else {
            throw ConfigurationError(.fallback, "no adapter")
        }
        return adapter
    }

    @Test(arguments: [
        ("driver: {kind: kafka}", BrokerKind.kafka, ["--bootstrap", "localhost:9092"]),
        (
            "driver: {kind: kafka, kafka: {bootstrap: [\"k1:9093\", \"k2:9093\"], command_config: c.properties, home: /opt/k}}",
            .kafka,
            ["--bootstrap", "k1:9093,k2:9093", "--command-config", "/etc/muster/c.properties", "--home", "/opt/k"]
        ),
        ("driver: {kind: rabbitmq}", .rabbitmq, []),
        ("driver: {kind: rabbitmq, rabbitmq: {node: rabbit@mq1}}", .rabbitmq, ["rabbit@mq1"]),
        ("driver: {kind: rabbitmq, rabbitmq: {cookie: /srv/cookie}}", .rabbitmq, ["", "/srv/cookie"]),
        ("driver: {kind: nats}", .nats, ["/etc/muster/nats-users"]),
        ("driver: {kind: nats, nats: {users: users}}", .nats, ["/etc/muster/users"]),
    ])
    func theProgramIsToldWhatCannotBeFound(file: String, broker: BrokerKind, arguments: [String]) throws {
        let adapter = try adapter(file)
        #expect(adapter.broker == broker && adapter.command == arguments)
    }

    /// `node.broker` is passed to the adapter, and need not be given twice.
    @Test func theBrokersOwnNameIsOnItsWay() throws {
        #expect(try adapter("driver: {kind: rabbitmq}", broker: ", broker: rabbit@x").command == ["rabbit@x"])
        #expect(try adapter("driver: {kind: kafka}", broker: ", broker: '2'").command.suffix(2) == ["--broker", "2"])
    }

    @Test func defaultsFitTheBroker() throws {
        let kafka = try settings("driver: {kind: kafka}")
        #expect(kafka.cluster.maximumMoves == 2_000 && kafka.cluster.maximumMovesIn == 500)
        #expect(kafka.cluster.maximumMovesOut == 500 && kafka.cluster.managedPatterns == ["*"])
        #expect(kafka.brokerDefaults.contains { $0 == ("placement.maximum_moves", "2000") })
        #expect(kafka.brokerDefaults.contains { $0 == ("driver.adapter.interval", "5s") })
        let own = try settings(
            "placement: {maximum_moves: 10}\ndriver: {kind: kafka, adapter: {interval: 1s, expire_after: 40s}}")
        #expect(own.cluster.maximumMoves == 10)
        #expect(!own.brokerDefaults.contains { $0.path == "placement.maximum_moves" })
        guard case .adapter(let adapter)? = own.driver else { return #expect(Bool(false)) }
        #expect(adapter.interval == .seconds(1) && adapter.expireAfter == .seconds(40))
        #expect(adapter.lookTimeout == .seconds(30))
        let other = try settings("driver: {kind: adapter, adapter: {command: [/bin/x]}}")
        #expect(other.cluster.maximumMoves == 50 && other.brokerDefaults.isEmpty && other.broker == nil)
    }

    /// The help prints these defaults, so they must be valid.
    @Test func allDefaultsCanBeRead() throws {
        for kind in BrokerKind.allCases {
            for (path, value) in kind.defaults {
                let key = try #require(ConfigurationKey.named(path))
                #expect(key.kind.parse(value) != nil && key.fallback != value, "\(kind.rawValue): \(path)")
            }
            _ = try settings("driver: {kind: \(kind.rawValue)}")
        }
        #expect(
            ConfigurationKey.named("placement.maximum_moves")?.fallbackText
                == "50, 2000 with kafka, 800 with rabbitmq/nats")
    }

    @Test(arguments: [
        (
            "driver: {kind: kafka, nats: {users: u}}",
            "/etc/muster/m.yaml:4:37: \"driver.nats.users\" is set, but \"driver.kind\" is \"kafka\"; expected "
                + "\"driver.kind\" to be \"nats\", or no section \"driver.nats\""
        ),
        (
            "driver: {kind: rabbitmq, adapter: {command: [/bin/x]}}",
            "/etc/muster/m.yaml:4:45: \"driver.adapter.command\" is set, but \"driver.kind\" is \"rabbitmq\"; expected "
                + "\"driver.kind\" to be \"adapter\", or no such key"
        ),
        (
            "driver: {kind: kafka, kafka: {bootstrap: [\"dns+srv://_k._tcp.x\"]}}",
            "/etc/muster/m.yaml:4:43: \"driver.kafka.bootstrap\" holds the string \"dns+srv://_k._tcp.x\"; expected a list of "
                + "hosts like localhost or localhost:9092"
        ),
    ])
    func whatIsPassedOverOtherwiseIsRefused(file: String, message: String) throws {
        let error = #expect(throws: ConfigurationError.self) { try settings(file) }
        #expect(error?.description == message)
    }

    /// The example files in `config`.
    @Test(arguments: BrokerKind.allCases)
    func theExamplesAreRight(broker: BrokerKind) throws {
        let path = URL(filePath: #filePath).deletingLastPathComponent()
            .appending(path: "../../config/\(broker.rawValue)/muster.yaml").standardized.path
        let settings = try AgentSettings(contentsOf: path, namedBy: .option("--config"))
        #expect(settings.broker == broker && settings.warnings == [])
        #expect(settings.cluster.act == .onEvents && settings.cluster.balance == .load)
    }

    /// An agent keeps the limits of the driver that it was started with.
    @Test func budgetsOfAnotherKindComeWithTheRestart() throws {
        let running = try settings("driver: {kind: adapter, adapter: {command: [/bin/x]}}")
        let reload = try running.reloaded(with: settings("driver: {kind: kafka}"))
        #expect(reload.applied.isEmpty && reload.postponed.contains("placement.maximum_moves"))
        #expect(reload.settings.cluster.maximumMoves == 50)
    }
}
