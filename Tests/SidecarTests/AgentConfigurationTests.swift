import Cluster
import DirectoryBroker
import Muster
import SidecarConfiguration
import TestSupport
import Testing

@testable import Sidecar

/// The agent's configuration, made from settings and the files that they name.
@Suite(.realTime) struct AgentConfigurationTests {
    /// The documented example is valid.
    @Test func exampleIsRight() throws {
        let root = #filePath.split(separator: "/").dropLast(3).joined(separator: "/")
        let path = "/\(root)/config/muster.example.yaml"
        let configuration = try AgentConfiguration(contentsOf: path)
        #expect(configuration.node.cluster.topics.map(\.partitions).reduce(0, +) == 24)
        #expect(configuration.node.cluster.topics.allSatisfy { $0.replicationFactor == 3 })
    }

    @Test(arguments: [("none", APIAccess.development), ("watch", .loopback)])
    func aDevelopmentAgentNeedsATokenOnlyWithARealBroker(kind: String, access: APIAccess) throws {
        var configuration = try AgentConfiguration(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:7946", state_directory: s}
                security: {keyring: k.json}
                api: {listen: "127.0.0.1:7947"}
                driver: {kind: \(kind)}

                """, file: "/etc/m.yaml")
        configuration.openForDevelopment()
        #expect(configuration.listener?.access == access)
    }

    /// Without a token, every user of the host can read the cluster's state.
    @Test(arguments: [("127.0.0.1:7947", true), ("[::1]:7947", true), ("0.0.0.0:7947", false)])
    func loopbackWithoutATokenIsForEveryUser(address: String, isOpen: Bool) throws {
        let configuration = try AgentConfiguration(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:7946", state_directory: s}
                security: {keyring: k.json}
                api: {listen: "\(address)"}

                """, file: "/etc/m.yaml")
        #expect(
            configuration.warnings.count { $0.hasPrefix("api.listen: every user of this host can") } == (isOpen ? 1 : 0)
        )
    }

    @Test func everySettingReachesTheAgent() throws {
        let configuration = try AgentConfiguration(
            parsing: """
                cluster: {name: c, voters: [n1]}
                node: {name: n1, bind: "127.0.0.1:7946", advertise: "192.0.2.1:1", seeds: ["a:1"], state_directory: s}
                security: {keyring: k.json}
                api: {socket: /run/x.sock}
                driver: {directory: {root: d, segment_bytes: 2MiB, partition_bytes: 4MiB, copy_rate: 1MiB/s}}
                log: {level: debug}

                """, file: "/etc/m.yaml")
        let node = configuration.node
        #expect(node.clusterName == "c" && node.name == "n1" && node.cluster.voters == ["n1"])
        #expect("\(node.bind)" == "127.0.0.1:7946" && node.advertise.map { "\($0)" } == "192.0.2.1:1")
        #expect(node.seeds == ["a:1"] && node.stateDirectory == "/etc/s" && node.keyringPath == "/etc/k.json")
        #expect(configuration.socketPath == "/run/x.sock" && configuration.logLevel == "debug")
        #expect(
            configuration.driver
                == .directory(.init(root: "/etc/d", segmentBytes: 2 << 20, partitionBytes: 4 << 20, copyRate: 1 << 20)))
    }

    @Test func anAdapterHasAConfigurationOfItsOwn() throws {
        let configuration = try AgentConfiguration(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:7946", state_directory: s, broker: r1@host}
                security: {keyring: k.json}
                driver: {kind: adapter, adapter: {command: [/nowhere/x, a], interval: 3s, expire_after: 20s}}

                """, file: "m.yaml")
        #expect(
            configuration.adapter
                == AdapterConfiguration(command: ["/nowhere/x", "a"], interval: .seconds(3), expireAfter: .seconds(20)))
        #expect(configuration.driver == nil && configuration.node.cluster.managedPatterns == ["*"])
        #expect(
            configuration.warnings == ["driver.adapter.command: /nowhere/x cannot be run: No such file or directory"])
    }

    @Test func aFileThatIsNotThere() {
        do throws(ConfigurationError) {
            _ = try AgentConfiguration(contentsOf: "/nowhere/m.yaml")
            Issue.record("accepted")
        } catch {
            #expect(
                error.description == "option --config: cannot open /nowhere/m.yaml: No such file or directory")
        }
    }

    @Test func aTopicsFileThatIsNotThere() {
        do throws(ConfigurationError) {
            _ = try AgentConfiguration(
                parsing: """
                    cluster: {name: c}
                    node: {name: n1, bind: "127.0.0.1:7946", state_directory: s}
                    security: {keyring: k.json}
                    topics: /nowhere/topics.yaml
                    """, file: "m.yaml")
            Issue.record("accepted")
        } catch {
            #expect(
                error.description == "m.yaml:4:9: cannot open /nowhere/topics.yaml: No such file or directory")
        }
    }
}
