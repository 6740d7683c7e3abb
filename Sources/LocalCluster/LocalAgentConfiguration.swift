/// The configuration of one agent on loopback. File names are relative to the cluster's directory.
package struct LocalAgentConfiguration: Sendable {
    package var cluster: String
    package var name: String
    package var rack: String
    package var port: UInt16
    /// The ports of the agents through which this one joins.
    package var seeds: [UInt16] = []
    /// The names of the voters.
    package var voters: [String] = []
    /// How many agents the cluster should have.
    package var expectedMembers = 1
    package var keyring = LocalCluster.keyring
    /// The agent's state directory; nil for one with the agent's name.
    package var stateDirectory: String?
    /// The address of the API over TCP; nil for none.
    package var listen: String?
    /// The file with the token for that address.
    package var tokenFile: String?
    package var timings = LocalTimings.standard
    /// Further sections, for instance `topics` and `driver`.
    package var more = ""

    package init(cluster: String, name: String, rack: String, port: UInt16) {
        self.cluster = cluster
        self.name = name
        self.rack = rack
        self.port = port
    }

    /// The configuration file.
    var text: String {
        """
        cluster:
          name: \(cluster)
          voters: [\(voters.joined(separator: ", "))]
          expected_members: \(expectedMembers)
        \(timings.cluster)node:
          name: \(name)
          bind: 127.0.0.1:\(port)
          seeds: [\(seeds.map { "\"127.0.0.1:\($0)\"" }.joined(separator: ", "))]
          domain: [\(rack)]
          state_directory: \(stateDirectory ?? "\(name).state")
        security: {keyring: \(keyring)}
        api: {socket: \(name).sock\(listen.map { ", listen: \"\($0)\"" } ?? "")\(tokenFile.map { ", token_file: \($0)" } ?? "")}
        \(timings.sections)\(more)
        """
    }
}
