import Foundation
import MusterText
import SWIM
import Testing

@testable import Muster
@testable import PacketSecurity

/// The keys, admissions and tokens of earlier releases stay valid.
@Suite struct ReleaseIdentityTests {
    /// A copy of a release's identities, with the permissions of secrets, which git does not keep.
    private final class Identities {
        let copy: RecordedCopy
        let operatorKey: String
        /// When they were recorded, in seconds since 1970.
        let time: UInt64

        init(_ release: Release) throws {
            copy = try RecordedCopy(release.file("identities"))
            operatorKey = try release.rows("identities/operator.txt")[0][0]
            time = try #require(UInt64(try release.rows("identities/time.txt")[0][0]))
            for name in ["operator.key", "used.token", "unused.token", "s1/node.key", "s2/node.key"] {
                try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: "\(copy.path)/\(name)")
            }
        }

        deinit { copy.remove() }

        func configuration(_ name: String) -> NodeConfiguration {
            var configuration = NodeConfiguration(
                clusterName: Release.clusterName, name: name, bind: Endpoint(ipv4: 1, port: 1), keyringPath: "",
                stateDirectory: "\(copy.path)/\(name)")
            configuration.identities = IdentityConfiguration(
                operators: [operatorKey], operatorKeyPath: "\(copy.path)/operator.key")
            return configuration
        }
    }

    /// An operator admitted s1, and s1 admitted s2 for a token.
    @Test(arguments: Release.all, ["s1", "s2"])
    func anAdmittedNodeStaysAdmitted(release: Release, name: String) throws {
        let identities = try Identities(release)
        let standing = try IdentityFiles(identities.configuration(name)).standing(at: identities.time)
        #expect(standing.fault == nil && standing.admission.name == name)
    }

    @Test(arguments: Release.all)
    func aUsedTokenStaysUsedAndAnotherStillAdmits(release: Release) throws {
        let identities = try Identities(release)
        let register = try #require(try TokenRegister(identities.configuration("s1")))
        let key = try SigningKey.generate(at: "\(identities.copy.path)/s3.key", for: .node)
        let stranger = Admission(member: PeerID(high: 3, low: 3), key: key.publicKey, name: "s3")
        func decision(_ name: String) throws -> TokenRegister.Decision {
            let token = try AdmissionToken(contentsOf: "\(identities.copy.path)/\(name)")
            let request = token.request(stranger, to: ClusterID(name: Release.clusterName))
            return register.decide(on: request, isTaken: false, at: identities.time)
        }
        let refused = try decision("used.token").answer
        guard case .refused(.used, _) = refused else {
            Issue.record("the used token got \(refused)")
            return
        }
        #expect(try decision("unused.token").isNew)
    }

    /// A new process of s1 gets the packets of s2: its token, its introduction, and what it sealed for s1 alone.
    @Test(arguments: Release.supported)
    func packetsOfAnAdmittedNodeOpen(release: Release) throws {
        let identities = try Identities(release)
        let files = try IdentityFiles(identities.configuration("s1"))
        let own = files.standing(at: identities.time).admission
        let other = try IdentityFiles(identities.configuration("s2")).standing(at: identities.time).admission
        var channel = SecureChannel(
            local: own.member, incarnation: 1 << 62, cluster: ClusterID(name: Release.clusterName),
            keyring: try release.keyring("keyring"), nonces: .seeded(1),
            identity: files.identity(showing: own, isRequired: true))
        channel.setTime(identities.time)
        let packets = try release.rows("identities/packets.txt").map { try #require(Hexadecimal.bytes($0[0])) }
        var hasToken = false
        // Introductions come first. Before them a private packet is only held, and not yet decrypted.
        for packet in packets where PacketFlags(rawValue: packet[3]) == .introduction {
            let outcome = channel.outcome(of: packet)
            #expect(["reply", "unsolicited"].contains(outcome))
            if case .request? = channel.tokenMessage { hasToken = true }
        }
        let isKnown = channel.hasShown(other.key, for: other.member)
        #expect(hasToken && isKnown)
        let outcomes = packets.filter { PacketFlags(rawValue: $0[3]) == [.signed, .receiverBound] }.map {
            channel.outcome(of: $0)
        }
        #expect(Set(outcomes) == ["reply"])
    }
}
