import Foundation
import MusterAPI
import PacketSecurity
import Placement
import SWIM
import Testing

@testable import Cluster
@testable import Muster
@testable import Sidecar

/// An upgraded agent reads from its files what it answered before the upgrade.
@Suite struct ReleaseStateTests {
    private func open(_ name: String, of release: Release) throws -> StateDirectory {
        let copy = try RecordedCopy(release.file("state/\(name)"))
        defer { copy.remove() }
        return try StateDirectory(path: copy.path, unixMilliseconds: 0)
    }

    @Test(arguments: Release.all, ["n1", "n4"])
    func aMemberKeepsItsIdentityAndItsPeers(release: Release, name: String) throws {
        let state = try open(name, of: release)
        let members = try release.answer("/v1/members", as: [MemberRecord].self)
        let member = try #require(members.first { $0.name == name })
        #expect(state.warnings == [] && state.memberID == MemberID(member.id))
        #expect(member.incarnation.hasPrefix("\(state.bootEpoch - 1)."))
        let others = members.filter { $0.name != name }.map(\.address)
        #expect(!state.rememberedPeers.isEmpty && state.rememberedPeers.allSatisfy { others.contains("\($0)") })
    }

    @Test(arguments: Release.all)
    func aVoterKeepsItsPromiseItsDirectivesAndItsMemory(release: Release) throws {
        let (restored, identities) = (try open("n1", of: release).restored, try release.identities())
        let coordination = try release.answer("/v1/status", as: Status.self).coordination
        #expect(restored.promisedEpoch == coordination.epoch)
        #expect(restored.promisedTo == identities[try #require(coordination.coordinator)])

        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.voters = ["n1", "n2", "n3"]
        let local = LocalMember(
            id: try #require(identities["n1"]), name: "n1", endpoint: Endpoint(ipv4: 1, port: 1), bootEpoch: 1 << 32)
        let node = ClusterNode(local: local, configuration: configuration, seed: 1, restored: restored)
        let view = node.view(at: Instant(nanoseconds: 0))
        #expect(Set(view.directives.map(\.directive)) == Release.directives)
        #expect(view.topics.filter(\.isAgreed).map(\.declaration) == [Release.topic])

        var state = ReplicatedState(local: local.id, bootEpoch: 1, topics: [])
        let members = VoterMemory(restored: restored.memory, into: &state).members.sorted { $0.name < $1.name }
        #expect(Dictionary(uniqueKeysWithValues: members.map { ($0.name, $0.id) }) == identities)
        #expect(members.map(\.attributes?.domain) == (1...4).map { ["eu", "rack-\($0)"] })
    }

    /// The saved epoch fences off the steps of former coordinators.
    @Test(arguments: Release.all)
    func anAgentBesideAnAdapterKeepsItsEpochAndItsGroups(release: Release) throws {
        let memory = try #require(
            try AdapterMemoryFile(path: Recorded.path(release.file("state/n1/adapter.json"))).read())
        let orders = try release.answer("/v1/partitions/orders/0", as: PartitionRecord.self)
        #expect(memory.epoch > 0 && memory.epoch == orders.epoch)
        let saved = try #require(memory.configurations[PartitionID(topic: "orders", index: 0)])
        #expect(saved.index == orders.configIndex && saved.epoch == orders.epoch)
        #expect(Set(saved.members) == Set(orders.replicas.map { $0.member.replacing("n", with: "r") }))
        for (name, id) in try release.identities() { #expect(memory.identities[name.replacing("n", with: "r")] == id) }
    }

    @Test(arguments: Release.all)
    func aKeyringThatAnAgentWroteHoldsTheNewKey(release: Release) throws {
        let key = try release.answer("/v1/keys", as: KeyExchangeRecord.self).key
        #expect("\(try release.keyring("rotated"))" == "keyring [\(key) primary]")
    }
}

extension Release {
    /// The directives that were given to the recorded cluster.
    static let directives: Set<Directive> = [
        .drain(node: "n2", within: nil), .maintenance(node: "n3", duration: .seconds(1800)), .pause,
    ]
    /// The topic that `muster topics set` declared.
    static let topic = TopicDeclaration(name: "orders", partitions: 1, replicationFactor: 2)
}
