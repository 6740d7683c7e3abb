import PacketSecurity
import SWIM
import TestSupport
import Testing

@testable import Muster

/// `muster doctor` finds out how members are reached.
@Suite(.realTime) struct ExaminationTests {
    private let a = MemberID(high: 0, low: 1)
    private let b = MemberID(high: 0, low: 2)
    private let place = Endpoint(ipv4: 0x0A00_0002, port: 7946)
    private let start = Instant(nanoseconds: 5_000_000_000)

    private func bytes(_ message: PeerMessage) -> [UInt8] {
        var bytes = [UInt8](repeating: 0, count: PacketWriter.limit)
        let count = bytes.withUnsafeMutableBytes { buffer in
            var writer = PacketWriter(buffer)
            message.write(to: &writer)
            return writer.count
        }
        return Array(bytes[..<count])
    }

    private func read(_ packet: [UInt8]) throws(WireError) -> PeerMessage { try PeerMessage(from: packet.span.bytes) }

    @Test func messagesAreReadAsTheyWereWritten() throws {
        let answer = PeerMessage.answer(.init(number: 9, clock: 1_700_000_000_000, size: 1087, source: place))
        let key = KeyFingerprint(rawValue: 5)
        let aboutKeys: [PeerMessage] = [
            .keyOffer(key), .keyWanted(key, publicKey: Array(0..<32)), .keyGranted(key, sealed: Array(0..<80)),
            .keyInUse(key),
            .keyRetired(key), .keyRefused(key, reason: "no room"),
        ]
        let aboutSaving: [PeerMessage] = [
            .roomWanted(3), .saveWanted(3, digest: .max), .written(3, failure: nil), .written(3, failure: "no space"),
        ]
        for message in [.question(7), answer] + aboutKeys + aboutSaving {
            let packet = bytes(message)
            #expect(try read(packet) == message)
            // Padding does not change the message.
            #expect(try read(packet + [UInt8](repeating: 0, count: 500)) == message)
            for count in 0..<packet.count {
                #expect(throws: WireError.self) { try read(Array(packet[..<count])) }
            }
        }
    }

    @Test func whateverArrivesIsReadOrRefused() {
        var random = RandomGenerator(seed: 3)
        var readable = 0
        for _ in 0..<20_000 {
            var packet = (0..<Int(random.below(60))).map { _ in UInt8(truncatingIfNeeded: random.next()) }
            if packet.count > 2 { (packet[0], packet[1]) = (PeerMessage.first, UInt8(random.below(10))) }
            if (try? read(packet)) != nil { readable += 1 }
        }
        #expect(readable > 1000 && readable < 19_000)
    }

    @Test func answersAreCountedOnceAndOnlyFromWhoWasAsked() throws {
        var examination = Examination(of: [a, b], id: 5)
        let questions = examination.ask(round: 0, at: start, clock: 100_000)
        #expect(questions.map(\.member) == [a, a, b, b] && questions.map(\.isLarge) == [false, true, false, true])
        func answer(_ index: Int, from id: MemberID, clock: UInt64 = 103_050) throws {
            guard case .question(let number) = questions[index].message else { throw WireError.badValue }
            examination.note(
                .init(number: number, clock: clock, size: 10, source: place),
                from: Sender(id: id, incarnation: Incarnation(bootEpoch: 1), endpoint: place),
                at: start + .milliseconds(100))
        }
        try answer(0, from: b)
        #expect(examination.findings[0].small == .init(sent: 1, answered: 0))
        for _ in 0..<2 { try answer(0, from: a) }
        let found = examination.findings[0]
        #expect(found.small == .init(sent: 1, answered: 1) && found.large == .init(sent: 1, answered: 0))
        #expect(found.roundTrip == .milliseconds(100) && found.clockLead == 3_000)
        #expect(found.seenAt == place && found.seesThisAt == place)
        // The other clock may have any value.
        try answer(2, from: b, clock: .max)
        #expect(examination.findings[1].small.answered == 1 && examination.findings[0].small.answered == 1)
    }

    @Test func nodesAnswerEachOther() async throws {
        let fixture = try NodeFixture()
        let first = try fixture.node("first")
        try await fixture.running(first) {
            let second = try fixture.node("second", seeds: ["\(first.localMember.endpoint)"])
            try await fixture.running(second) {
                _ = try await first.members { $0.count == 2 }
                // Until the member has reported its protocol version.
                while first.view.members.count < 2 || first.view.members[1].protocolVersion == nil {
                    try await Task.sleep(for: .milliseconds(10))
                }
                let findings = await first.examine()
                let found = try #require(findings.first)
                #expect(findings.count == 1 && found.member == second.localMember.id)
                #expect(found.small.answered > 0 && found.large.answered > 0)
                #expect(found.seenAt == second.localMember.endpoint && found.seesThisAt == first.localMember.endpoint)
                let lead = try #require(found.clockLead)
                #expect(abs(lead) < 60_000)
                #expect(await first.currentStatistics().membership.malformedTotal == 0)
            }
        }
    }
}
