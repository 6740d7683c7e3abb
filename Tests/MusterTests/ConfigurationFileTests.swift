import Muster
import TestSupport
import Testing

/// Nodes made from an agent's configuration file.
@Suite(.realTime) struct ConfigurationFileTests {
    private let fixture: NodeFixture

    init() throws {
        fixture = try NodeFixture()
    }

    private func file(_ text: String) -> String {
        let path = fixture.temporary("muster.yaml")
        TemporaryDirectory.write(Array(text.utf8), to: path)
        return path
    }

    @Test func pathsStartAtTheFileAndVariablesCountBeforeIt() throws {
        let path = file(
            """
            cluster: {name: test}
            node: {name: n1, bind: "127.0.0.1:7946", state_directory: state}
            security: {keyring: keyring}
            driver: {directory: {root: replicas}}
            """)
        let node = try MusterNode(configurationFile: path, environment: ["MUSTER_NODE_NAME": "n2"])
        #expect(node.localMember.name == "n2" && "\(node.localMember.endpoint)" == "127.0.0.1:7946")
        #expect(TemporaryDirectory.names(in: fixture.temporary.path) == ["keyring", "muster.yaml", "state"])
    }

    @Test func whatIsWrongIsSaidWithItsPlace() {
        let path = file("cluster: {nam: test}\n")
        let errors = [path, "/nowhere/m.yaml"].map { path in
            do {
                _ = try MusterNode(configurationFile: path)
                return "accepted"
            } catch {
                return "\(error)"
            }
        }
        #expect(errors[0].hasPrefix("\(path):1:11: unknown key \"nam\""))
        #expect(errors[1] == "option configurationFile: cannot open /nowhere/m.yaml: No such file or directory")
    }
}
