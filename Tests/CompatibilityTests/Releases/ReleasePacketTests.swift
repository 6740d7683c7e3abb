import MusterAPI
import MusterText
import Placement
import Testing

@testable import Cluster
@testable import Muster
@testable import PacketSecurity
@testable import SWIM

/// Today's code understands the packets that agents of earlier releases sent to each other.
@Suite struct ReleasePacketTests {
    /// A new node that hears every packet of the recorded cluster knows what n1 knew.
    @Test(arguments: Release.supported)
    func aListenerLearnsTheCluster(release: Release) throws {
        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.voters = ["n1", "n2", "n3"]
        configuration.managedPatterns = ["*"]
        let local = LocalMember(
            id: MemberID(high: 1, low: 1), name: "listener", endpoint: Endpoint(ipv4: 0x7F00_0001, port: 1),
            bootEpoch: 1)
        var node = ClusterNode(local: local, configuration: configuration, seed: 1, restored: PersistedState())
        var now = Instant(nanoseconds: 1)
        var joining = ClusterEffects()
        node.command(.join(seeds: [Endpoint(ipv4: 0x7F00_0001, port: 27_811)]), at: now, into: &joining)
        let join = try #require(joining.network.datagrams.first)
        let sequence = joining.network.withBytes(of: join) { span in span.withUnsafeBytes { Array($0[2..<6]) } }
        var peerKinds: Set<UInt8> = []
        for row in try release.rows("packets/plain.txt") {
            var packet = try #require(Hexadecimal.bytes(row[3]))
            // A page counts only as the answer to the listener's own join.
            if packet[0] == MessageKind.page.rawValue { packet.replaceSubrange(2..<6, with: sequence) }
            guard packet[0] != PeerMessage.first else {
                #expect(throws: Never.self) { try PeerMessage(from: packet.span.bytes) }
                peerKinds.insert(packet[1])
                continue
            }
            let sender = Sender(
                id: try #require(MemberID(row[1])),
                incarnation: Incarnation(rawValue: try #require(UInt64(row[2], radix: 16))),
                endpoint: Endpoint(ipv4: 0x7F00_0001, port: try #require(UInt16(row[0]))))
            var effects = ClusterEffects()
            now = Instant(nanoseconds: now.nanoseconds + 10_000_000)
            node.receive(packet.span.bytes, from: sender, at: now, into: &effects)
        }
        // The messages of `muster doctor` and `muster keys rotate`.
        #expect(peerKinds == Set(1...7))
        #expect(node.membership.statistics.malformedTotal == 0)
        #expect(node.statistics.malformedTotal == 0 && node.statistics.unreadableEntries == 0)

        let view = node.view(at: now)
        for told in try release.answer("/v1/members", as: [MemberRecord].self) {
            let member = try #require(view.members.first { $0.member.name == told.name })
            #expect(member.member.id == MemberID(told.id) && "\(member.member.endpoint)" == told.address)
            #expect((member.member.state == .alive) == (told.state == .alive))
            #expect(member.protocolVersion == release.protocolVersion)
            let attributes = try #require(member.attributes)
            #expect(attributes.domain == told.domain && attributes.weight == 1_500 && attributes.capacity == 1 << 30)
            #expect(attributes.tags == [.init(key: "disk", value: "ssd")])
            #expect(attributes.brokerName == told.name.replacing("n", with: "r"))
        }
        #expect(Set(view.directives.map(\.directive)) == Release.directives)
        #expect(view.topics.filter(\.isAgreed).map(\.declaration) == [Release.topic])

        let identities = try release.identities()
        let partitions = try release.answer("/v1/partitions", as: [PartitionRecord].self)
        #expect(partitions.count == 2 && view.partitions.count == 2)
        for (told, partition) in zip(partitions, view.partitions) {
            let group = try #require(partition.group)
            #expect("\(partition.id)" == told.name && group.index == told.configIndex)
            #expect(Set(group.voters) == Set(told.replicas.compactMap { identities[$0.member] }))
            #expect(partition.replicationFactor == told.replicationFactor)
        }
    }

    /// Each packet that n1 received is authentic for a new process of n1, and decrypts to what libsodium alone made of it.
    @Test(arguments: Release.supported)
    func sealedPacketsOpen(release: Release) throws {
        let n1 = PeerID(try #require(try release.identities()["n1"]))
        let keyrings = [try release.keyring("keyring"), try release.keyring("rotated")]
        var versions: Set<UInt8> = []
        for row in try release.rows("packets/sealed.txt") {
            let (datagram, plain) = (try #require(Hexadecimal.bytes(row[0])), try #require(Hexadecimal.bytes(row[1])))
            let header = try datagram.withUnsafeBytes { try PacketHeader($0, upTo: .compact) }
            let keyring = try #require(keyrings.first { $0.index(of: header.keyID) != nil })
            var channel = SecureChannel(
                local: n1, incarnation: 1 << 62, cluster: ClusterID(name: Release.clusterName), keyring: keyring,
                nonces: .seeded(1), version: .compact)
            var output = [UInt8](repeating: 0, count: PacketFormat.maximumAccepted)
            let receiver = header.flags.contains(.receiverBound) ? n1 : nil
            let count = datagram.withUnsafeBytes { bytes in
                output.withUnsafeMutableBytes {
                    channel.decrypt(bytes, header: header, for: receiver, key: keyring.keys[0], into: $0)
                }
            }
            #expect(count != nil && output.starts(with: plain + [0x80]))
            // A first packet is challenged. A part of another process's handshake answers no question of this one.
            let outcome = channel.outcome(of: datagram)
            #expect(outcome == (header.flags == .handshake ? "unsolicited" : "reply"))
            versions.insert(datagram[2])
        }
        #expect(versions == [1, 2])
    }
}

extension SecureChannel {
    /// Opens a datagram. Returns `packet`, `reply`, or the reason why it was dropped.
    mutating func outcome(of datagram: [UInt8]) -> String {
        var output = [UInt8](repeating: 0, count: PacketFormat.maximumAccepted)
        let source = PeerAddress(high: 0, low: 1, port: 1)
        switch output.withUnsafeMutableBytes({ open(datagram.span.bytes, from: source, at: 0, into: $0) }) {
        case .packet: return "packet"
        case .reply: return "reply"
        case .dropped(let reason): return reason.name
        }
    }
}
