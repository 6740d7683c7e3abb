import Cluster
import Logging
import MusterText
import PacketSecurity
import SWIM
import TestSupport
import Testing

@testable import Muster

/// Nodes with identities, on loopback.
@Suite(.realTime) struct SignedMembersTests {
    let fixture: NodeFixture
    let `operator`: SigningKey

    init() throws {
        fixture = try NodeFixture()
        `operator` = try SigningKey.generate(at: fixture.temporary("operator.key"), for: .operator)
    }

    func configuration(_ name: String, seeds: [String] = [], isRequired: Bool = true) -> NodeConfiguration {
        var configuration = NodeConfiguration(
            clusterName: "test", name: name, bind: Endpoint(ipv4: 0x7F00_0001, port: 0), seeds: seeds,
            keyringPath: fixture.keyring, stateDirectory: fixture.temporary(name))
        configuration.cluster.membership.probeInterval = .milliseconds(200)
        configuration.cluster.membership.probeTimeout = .milliseconds(60)
        configuration.cluster.membership.joinInterval = .milliseconds(50)
        configuration.cluster.membership.joinBackoffLimit = .milliseconds(200)
        configuration.identities = IdentityConfiguration(
            operators: [Hexadecimal.text(`operator`.publicKey)], isRequired: isRequired)
        return configuration
    }

    func node(_ configuration: NodeConfiguration) throws -> MusterNode {
        try MusterNode(
            configuration: configuration, logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    }

    /// Writes the output of `muster identity admit` to the node's admission file.
    func admit(
        _ configuration: NodeConfiguration, as name: String? = nil, issued: UInt64 = 1, until end: UInt64 = .max
    ) throws {
        let files = try IdentityFiles(configuration)
        let unsigned = try #require(
            Admission(holder: files.holder, name: name ?? configuration.name, issued: issued, end: end))
        let admission = unsigned.signed(by: `operator`, for: ClusterID(name: "test"))
        TemporaryDirectory.write(Array(admission.text.utf8), to: files.admissionPath)
    }

    /// A node without an admission is alone, and reports why. Once it is admitted, it joins without a restart.
    @Test func whoIsAdmittedComesIn() async throws {
        let first = configuration("n1")
        let member = try node(first)
        try admit(first)
        try await fixture.running(member) {
            let second = configuration("n2", seeds: ["\(member.localMember.endpoint)"])
            let joiner = try node(second)
            try await fixture.running(joiner) {
                let alone = try await joiner.statistics { $0.identityFault != nil }
                #expect(alone.identityFault?.contains("muster identity admit n2 ") == true)
                _ = try await member.statistics { $0.dropped("identity") > 0 }
                #expect(member.view.members.count == 1)
                #expect(
                    await joiner.currentStatistics().unansweredJoins == 0, "the node knows that it is not admitted")
                try admit(second)
                _ = try await member.members { $0.count == 2 }
                _ = try await joiner.members { $0.count == 2 }
                #expect(await joiner.currentStatistics().identityFault == nil)
            }
        }
    }

    /// The cluster's key alone is not enough to join. A member that does not require identities accepts both kinds of
    /// node.
    @Test func aNodeWithTheKeyAloneStaysOut() async throws {
        let first = configuration("n1")
        let member = try node(first)
        try admit(first)
        try await fixture.running(member) {
            let thief = try fixture.node("thief", seeds: ["\(member.localMember.endpoint)"])
            try await fixture.running(thief) {
                _ = try await member.statistics { $0.dropped("identity") > 5 }
                #expect(member.view.members.count == 1 && thief.view.members.count == 1)
            }
        }
        let tolerant = configuration("n3", isRequired: false)
        let other = try node(tolerant)
        try await fixture.running(other) {
            let plain = try fixture.node("n4", seeds: ["\(other.localMember.endpoint)"])
            try await fixture.running(plain) { _ = try await plain.members { $0.count == 2 } }
        }
    }

    @Test func whatIsWrongWithAnAdmissionIsSaid() throws {
        let configuration = configuration("n1")
        #expect(throws: (any Error).self) { try IdentityFiles(configuration) }
        _ = try node(configuration)
        let files = try IdentityFiles(configuration)
        func fault(at now: UInt64 = 1) -> String { files.standing(at: now).fault ?? "" }
        #expect(fault().hasPrefix("no operator has admitted this node"))
        try admit(configuration, as: "n2")
        #expect(fault().contains("admits n2, but this node is named n1"))
        try admit(configuration, until: 100)
        #expect(fault().isEmpty && files.standing(at: 1).warning?.contains("expires in 0 days") == true)
        #expect(fault(at: 100).hasPrefix("the admission of this node has expired"))
        var other = configuration
        other.clusterName = "other"
        #expect(
            try IdentityFiles(other).standing(at: 1).fault?.contains("for the cluster other") == true)
        other.identities?.operators = ["n1"]
        #expect(throws: NodeError.self) { try IdentityFiles(other) }
    }
}
