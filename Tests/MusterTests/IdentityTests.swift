import Cluster
import SWIM
import TestSupport
import Testing

@testable import Muster

/// Two processes with one identity, two nodes with one name, and lost start numbers: over real sockets, with encrypted
/// packets.
@Suite(.realTime) struct IdentityTests {
    private let fixture: NodeFixture

    init() throws {
        fixture = try NodeFixture()
    }

    private func copyState(_ name: String, to copy: String) throws {
        let identity = try #require(TemporaryDirectory.read(fixture.temporary("\(name)/identity")))
        let directory = try StateDirectory(path: fixture.temporary(copy))
        directory.unlock()
        TemporaryDirectory.write(identity, to: fixture.temporary("\(copy)/identity"))
    }

    @Test func aNodeThatWasSucceededEndsAndSaysSo() async throws {
        let observer = try fixture.node("observer")
        try await fixture.running(observer) {
            let seed = "\(observer.localMember.endpoint)"
            let old = try fixture.node("broker", seeds: [seed])
            let life = Task { try await old.run() }
            _ = try await observer.members { $0[old.localMember.id]?.state == .alive }
            try copyState("broker", to: "copy")
            let new = try fixture.node("broker", seeds: [seed], state: "copy")
            #expect(new.localMember.id == old.localMember.id && new.localMember.bootEpoch > old.localMember.bootEpoch)
            try await fixture.running(new) {
                let error = await #expect(throws: NodeError.self) { try await life.value }
                #expect(
                    error == .superseded(name: "broker", stateDirectory: fixture.temporary("broker")),
                    "\(String(describing: error))")
                // The later process is the member, and it was never declared dead.
                let members = try await observer.members { members in
                    members[new.localMember.id]?.endpoint == new.localMember.endpoint
                }
                #expect(members[new.localMember.id]?.state == .alive)
                let statistics = try await new.statistics { $0.membership.ownIdentityPackets > 0 }
                #expect(statistics.nameWinner == nil)
                // The published view follows a little later.
                _ = try await observer.statistics { _ in observer.view.members.count == 2 }
            }
        }
    }

    @Test func aCopyWithANameOfItsOwnIsRefused() async throws {
        let observer = try fixture.node("observer")
        try await fixture.running(observer) {
            let seed = "\(observer.localMember.endpoint)"
            let original = try fixture.node("broker", seeds: [seed])
            try await fixture.running(original) {
                _ = try await observer.members { $0[original.localMember.id]?.state == .alive }
                try copyState("broker", to: "copy")
                let copy = try fixture.node("clone", seeds: [seed], state: "copy")
                #expect(copy.localMember.id == original.localMember.id)
                let error = await #expect(throws: NodeError.self) { try await copy.run() }
                let text = error?.description ?? ""
                #expect(text.hasPrefix("broker runs at \(original.localMember.endpoint) with the identity"), "\(text)")
                #expect(text.contains("delete \(fixture.temporary("copy"))/identity"))
                // For a moment it may have the copy's name.
                _ = try await observer.members {
                    let member = $0[original.localMember.id]
                    return member?.name == "broker" && member?.endpoint == original.localMember.endpoint
                }
            }
        }
    }

    /// Packets for the former node of a reinstalled host arrive at the new node. They are not forged.
    @Test func aHostThatWasInstalledAnewIsToldOfNoForgeries() async throws {
        let observer = try fixture.node("observer")
        try await fixture.running(observer) {
            let seed = "\(observer.localMember.endpoint)"
            let former = try fixture.node("broker", seeds: [seed], state: "former")
            let place = try await fixture.running(former) {
                _ = try await observer.members { $0[former.localMember.id]?.state == .alive }
                return former.localMember.endpoint
            }
            // The new node has another name, so the others probe the former one until they find it dead.
            let new = try fixture.node("anew", seeds: [seed], bind: place)
            try await fixture.running(new) {
                // Before the new node knows the former one, it cannot tell.
                _ = try await new.members { $0[observer.localMember.id] != nil }
                let before = try await new.statistics { _ in true }
                // Under load the former node may be dead by now. Then no more packets for it arrive.
                _ = try await observer.members {
                    $0[new.localMember.id]?.state == .alive && $0[former.localMember.id]?.state.isPresent != true
                }
                let statistics = try await new.statistics { _ in true }
                #expect(statistics.dropped("auth") == before.dropped("auth"))
            }
        }
    }

    /// The clock was ahead at an earlier start, and the state directory is an old copy. So the others know a later
    /// start.
    @Test func aLostNumberIsOutrankedAndTheNewOneKept() async throws {
        let observer = try fixture.node("observer")
        try await fixture.running(observer) {
            let seed = "\(observer.localMember.endpoint)"
            let ahead = try StateDirectory(path: fixture.temporary("broker"))
            let low = ahead.bootEpoch
            let high = low + 1_000_000_000
            try ahead.save(bootEpoch: high)
            ahead.unlock()
            let first = try fixture.node("broker", seeds: [seed])
            #expect(first.localMember.bootEpoch == high + 1)
            try await fixture.running(first) {
                _ = try await observer.members { $0[first.localMember.id]?.state == .alive }
            }
            let backup = try StateDirectory(path: fixture.temporary("broker"))
            try backup.save(bootEpoch: low)
            backup.unlock()

            let second = try fixture.node("broker", seeds: [seed])
            #expect(second.localMember.bootEpoch < high)
            try await fixture.running(second) {
                let members = try await observer.members { members in
                    guard let member = members[second.localMember.id] else { return false }
                    return member.state == .alive && member.endpoint == second.localMember.endpoint
                }
                #expect(try #require(members[second.localMember.id]).incarnation.bootEpoch > high + 1)
                #expect(second.localMember.bootEpoch > high + 1)
                _ = try await second.members { $0.count == 2 }
            }
            // The next start has a higher number.
            let raised = second.localMember.bootEpoch
            #expect(try StateDirectory(path: fixture.temporary("broker")).bootEpoch == raised + 1)
        }
    }

    @Test func aNumberThatCannotBeKeptIsNotUsed() async throws {
        let observer = try fixture.node("observer")
        try await fixture.running(observer) {
            let seed = "\(observer.localMember.endpoint)"
            let ahead = try StateDirectory(path: fixture.temporary("broker"))
            let low = ahead.bootEpoch
            try ahead.save(bootEpoch: low + 1_000_000_000)
            ahead.unlock()
            let first = try fixture.node("broker", seeds: [seed])
            try await fixture.running(first) {
                _ = try await observer.members { $0[first.localMember.id]?.state == .alive }
            }
            let backup = try StateDirectory(path: fixture.temporary("broker"))
            try backup.save(bootEpoch: low)
            backup.unlock()
            let second = try fixture.node("broker", seeds: [seed])
            // Blocks the temporary file. This comes after the start was counted.
            let obstacle = fixture.temporary("broker/identity.new")
            TemporaryDirectory.makeDirectory(obstacle)
            try await fixture.running(second) {
                _ = try await second.statistics { $0.dropped("send_withheld") > 0 }
                let known = try await observer.members { $0[second.localMember.id] != nil }
                #expect(
                    known[second.localMember.id]?.endpoint == first.localMember.endpoint,
                    "the number was sent before it was on disk")
                TemporaryDirectory.removeDirectory(obstacle)
                _ = try await observer.members { $0[second.localMember.id]?.endpoint == second.localMember.endpoint }
            }
        }
    }

    @Test func whoLosesItsNameIsToldByWhom() async throws {
        let observer = try fixture.node("observer")
        try await fixture.running(observer) {
            let seed = "\(observer.localMember.endpoint)"
            let one = try fixture.node("broker", seeds: [seed], state: "one")
            let two = try fixture.node("broker", seeds: [seed], state: "two")
            try await fixture.running(one) {
                try await fixture.running(two) {
                    let (older, younger) =
                        (one.localMember.bootEpoch, one.localMember.id) < (
                            two.localMember.bootEpoch, two.localMember.id
                        )
                        ? (one, two) : (two, one)
                    let statistics = try await younger.statistics { $0.nameWinner != nil }
                    #expect(statistics.nameWinner?.id == older.localMember.id)
                    #expect(statistics.nameWinner?.endpoint == older.localMember.endpoint)
                    #expect(await older.currentStatistics().nameWinner == nil)
                    await older.leave()
                    // The name is free now.
                    _ = try await younger.statistics { $0.nameWinner == nil }
                }
            }
        }
    }
}
