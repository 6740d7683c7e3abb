/// A decoder that gets arbitrary bytes: from libFuzzer (`make fuzz`), and from a test that uses the committed corpus.
package enum FuzzTarget: String, CaseIterable, Sendable {
    /// Packets of the membership protocol.
    case membership
    /// Packets of the replicated state and of the coordinator's election.
    case cluster
    /// Datagrams from the network.
    case datagrams
    /// Packets that are sealed with the right key, so that mutations reach the code after the tag's check.
    case sealed
    /// Keyring files.
    case keyring
    /// Scenario files.
    case scenario
    /// Configuration files of agents.
    case configuration
    /// Files with topics.
    case topics
    /// Addresses and identities in the form that people write.
    case text
    /// Messages of brokers.
    case broker
    /// Files with clusters and plans.
    case clusters
    /// What a NATS server sends to its adapter, and the adapter's file of users.
    case nats

    /// Passes the input to the decoder, and checks what must hold for every input. Two runs with the same input do the
    /// same.
    package func run(_ input: UnsafeRawBufferPointer) throws(FuzzFinding) {
        switch self {
        case .membership: try NodeTarget.run(input, kinds: .membership)
        case .cluster: try NodeTarget.run(input, kinds: .cluster)
        case .datagrams: try ChannelTarget.runDatagrams(input)
        case .sealed: try ChannelTarget.runSealed(input)
        case .keyring: try KeyringTarget.run(input)
        case .scenario: try ScenarioTarget.run(input)
        case .configuration: try ConfigurationTarget.runConfiguration(input)
        case .topics: try ConfigurationTarget.runTopics(input)
        case .text: try TextTarget.run(input)
        case .broker: try BrokerTarget.run(input)
        case .clusters: try ClusterFileTarget.run(input)
        case .nats: try NATSTarget.run(input)
        }
    }

    /// Passes the bytes of an array to the decoder.
    package func run(_ input: [UInt8]) throws(FuzzFinding) {
        var finding: FuzzFinding?
        input.withUnsafeBytes { bytes in
            do throws(FuzzFinding) { try run(bytes) } catch { finding = error }
        }
        if let finding { throw finding }
    }

    /// Valid inputs with which a corpus begins.
    package var seeds: [[UInt8]] {
        switch self {
        case .membership: NodeTarget.seeds(.membership)
        case .cluster: NodeTarget.seeds(.cluster)
        case .datagrams: ChannelTarget.datagramSeeds()
        case .sealed: ChannelTarget.sealedSeeds()
        case .keyring: KeyringTarget.seeds
        case .scenario: ScenarioTarget.seeds
        case .configuration: ConfigurationTarget.configurationSeeds
        case .topics: ConfigurationTarget.topicSeeds
        case .text: TextTarget.seeds
        case .broker: BrokerTarget.seeds
        case .clusters: ClusterFileTarget.seeds
        case .nats: NATSTarget.seeds
        }
    }
}

/// A condition that must hold and did not.
package struct FuzzFinding: Error, CustomStringConvertible {
    package let description: String

    /// Throws unless a condition holds.
    static func require(
        _ condition: Bool, _ description: @autoclosure () -> String
    ) throws(FuzzFinding) {
        guard condition else { throw FuzzFinding(description: description()) }
    }
}
