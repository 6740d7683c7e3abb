import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct WireTests {
    private func read(_ bytes: [UInt8]) throws -> ClusterNode.Message {
        try bytes.withUnsafeBytes { try ClusterNode.Message($0.bytes) { _, _ in false } }
    }

    @Test(arguments: Entries.all) func aValueSurvivesItsEncoding(entry: StateEntry) throws {
        #expect(try StatePayload(entry.key.kind, from: entry.value) == entry.payload)
        #expect(entry.value.count <= StateEntry.largestValue)
    }

    @Test func theProtocolVersionIsALabel() throws {
        var attributes = NodeAttributes(domain: ["r1"], tags: [.init(key: "disk", value: "ssd")])
        #expect(attributes.protocolVersion == nil)
        let first = attributes.encoded()
        attributes.protocolVersion = 2
        var label = ValueWriter()
        label.write("muster.protocol")
        label.write("2")
        let placement = first.dropLast("disk".utf8.count + "ssd".utf8.count + 2)
        #expect(attributes.encoded() == placement + label.bytes + first.suffix(from: placement.endIndex))
        for (bytes, version) in [(first, nil), (attributes.encoded(), 2)] {
            var reader = PacketReader(bytes.span.bytes)
            let read = try NodeAttributes(from: &reader)
            #expect(read == attributes && read.protocolVersion == version)
        }
    }

    /// The name of its broker is a label, too. It fits even after the longest domain, and comes before the other
    /// labels.
    @Test func theBrokersNameIsALabel() throws {
        let longest = String(repeating: "x", count: 300)
        var attributes = NodeAttributes(domain: Array(repeating: longest, count: 9))
        attributes.protocolVersion = 2
        attributes.brokerName = String(repeating: "b", count: 255)
        attributes.tags = [.init(key: "k", value: String(longest.prefix(200)))]
        #expect(attributes.encoded().count <= StateEntry.largestValue)
        let bytes = attributes.encoded()
        var reader = PacketReader(bytes.span.bytes)
        let read = try NodeAttributes(from: &reader)
        #expect(read.brokerName == attributes.brokerName && read.tags == [])
        var other = attributes
        other.brokerName = nil
        #expect(other != attributes)
        var label = ValueWriter()
        label.write("muster.broker")
        label.write(attributes.brokerName!)
        #expect(bytes.suffix(label.bytes.count) == label.bytes[...])
    }

    /// The next coordinator has to know the cause.
    @Test(arguments: Move.Cause.allCases)
    func whatAMoveIsForIsPublished(_ cause: Move.Cause) throws {
        var move = Move(
            partition: PartitionID(topic: "t", index: 0), class: .recover, add: ["n1"], remove: [], leaderBefore: nil,
            leaderAfter: nil, bytes: 1, reasons: [Reason(rule: "rollback", text: "says something else")])
        move.cause = cause
        for ordinal in [0, 1, 9_999] {
            let bytes = PlannedMove(ordinal: ordinal, move: move, state: .waiting).encoded()
            var reader = PacketReader(bytes.span.bytes)
            let read = try PlannedMove(from: &reader)
            #expect(read.move.cause == cause && read.ordinal == ordinal)
        }
        #expect(PublishedPlace.rawValue(9_999, cause) <= Int(Int32.max))
    }

    @Test func whyABrokerRefusesIsReplicated() throws {
        var report = ReplicaReport(
            partition: PartitionID(topic: "t", index: 0), group: GroupConfiguration(index: 1, epoch: 0, voters: []),
            bytes: 0, totalBytes: 0, isCaughtUp: true)
        report.refusal = "no " + String(repeating: "é", count: 300)
        var page = ReplicaPage()
        let cost = page.cost(of: report)
        page.append(report)
        let bytes = page.encoded()
        #expect(bytes.count <= 4 + cost)
        var reader = PacketReader(bytes.span.bytes)
        let read = try #require(try ReplicaPage.read(from: &reader).first)
        #expect(read.refusal?.hasPrefix("no é") == true)
    }

    @Test(arguments: [0, 300, UInt64.max], [nil, 2])
    func positionsAreReplicated(value: UInt64, minInSync: Int?) throws {
        var report = ReplicaReport.fixture(0, voters: [1, 2])
        (report.position, report.minInSync) = (
            .init(value: value, isStill: value == 300, isRising: value > 0), minInSync
        )
        var page = ReplicaPage()
        let cost = page.cost(of: report)
        page.append(report)
        let bytes = page.encoded()
        #expect(bytes.count <= 4 + cost)
        var reader = PacketReader(bytes.span.bytes)
        #expect(try ReplicaPage.read(from: &reader) == [report])
        #expect(report.readable(inVersion: ProtocolVersion.oldest, of: .fixture(1)).position == report.position)
    }

    /// A step's goal is encoded at its end.
    @Test func stepsSayWhereTheyLead() throws {
        var step = ReplicaStep(
            partition: PartitionID(topic: "orders", index: 3), epoch: 7, generation: 9,
            action: .addLearner(.fixture(4)),
            expectedIndex: 4, expectedVoters: [1, 2, 3].map { .fixture($0) }, leader: .fixture(1))
        func encoded() -> [UInt8] {
            var writer = ValueWriter()
            step.write(to: &writer)
            return writer.bytes
        }
        let plain = encoded()
        let goals: [ReplicaStep.Goal?] = [
            nil, .init(voters: [1, 2, 4].map { .fixture($0) }, leader: .fixture(4)), .init(voters: [.fixture(2)]),
            .init(voters: [5, 6].map { .fixture($0) }, leader: .fixture(5)),
        ]
        for goal in goals {
            step.goal = goal
            let bytes = encoded()
            #expect(bytes.count == step.encodedSize && (bytes == plain) == (goal == nil))
            var reader = PacketReader(bytes.span.bytes)
            #expect(try ReplicaStep(from: &reader) == step && reader.remaining == 0)
        }
        // More voters stay than there are; no voters at all; a leader without a vote.
        for wrong in [[8, 0, 0], [0, 0, 0], [3, 0, 3]] as [[UInt8]] {
            var bytes = plain
            bytes[plain.count - 17] |= 0x80
            bytes += wrong
            #expect(throws: WireError.self) {
                var reader = PacketReader(bytes.span.bytes)
                _ = try ReplicaStep(from: &reader)
            }
        }
    }

    @Test func entriesSurviveTheirPacket() throws {
        for kind in [ClusterMessageKind.news, .entries] {
            let bytes = packet { EntriesMessage.write(kind, Array(Entries.all[..<6]), to: &$0) }
            let message = try read(bytes)
            var entries: [StateEntry] = []
            switch message {
            case .news(let some), .entries(let some): entries = some.entries
            default: break
            }
            #expect(message.kind == kind)
            #expect(entries.map(\.reference) == Entries.all[..<6].map(\.reference))
            #expect(entries.map(\.version) == Entries.all[..<6].map(\.version))
            #expect(entries.map(\.payload) == Entries.all[..<6].map(\.payload))
            #expect(entries.map(\.value) == Entries.all[..<6].map(\.value))
        }
    }

    @Test func promisesSurviveTheirPacket() throws {
        let request = PromiseRequest(epoch: 1 << 40, round: 77)
        guard case .promiseRequest(let readRequest) = try read(packet { request.write(to: &$0) }) else {
            Issue.record("another kind")
            return
        }
        #expect(readRequest == request)
        for isGranted in [true, false] {
            let reply = PromiseReply(
                epoch: 3, round: .max, isGranted: isGranted, promisedEpoch: EpochVoter.largestEpoch)
            guard case .promiseReply(let readReply) = try read(packet { reply.write(to: &$0) }) else {
                Issue.record("another kind")
                return
            }
            #expect(readReply == reply)
        }
    }

    @Test func comparisonsSurviveTheirPacket() throws {
        let digest = DigestMessage(start: .max - 1, hashes: (0..<64).map { RandomGenerator.mix(UInt64($0)) })
        guard case .digest(let readDigest) = try read(packet { digest.write(to: &$0) }) else {
            Issue.record("another kind")
            return
        }
        #expect(readDigest == digest)
        let items = (0..<VersionsMessage.largestCount).map { number in
            VersionsMessage.Item(
                reference: .init(owner: .fixture(UInt64(number)), key: StateKey(.replicas, page: UInt16(number))),
                version: UInt64(number) << 24)
        }
        let versions = VersionsMessage(buckets: .max, first: 1, last: .max, items: items)
        let bytes = packet { versions.write(to: &$0) }
        #expect(bytes.count <= PacketWriter.limit)
        guard case .versions(let readVersions) = try read(bytes) else {
            Issue.record("another kind")
            return
        }
        #expect(readVersions == versions)
        let request = RequestMessage(references: items.map(\.reference))
        guard case .request(let readRequest) = try read(packet { request.write(to: &$0) }) else {
            Issue.record("another kind")
            return
        }
        #expect(readRequest == request)
    }

    @Test func numbersTakeAsManyBytesAsTheyNeed() throws {
        for number in [0, 1, 127, 128, 16_383, 16_384, 1 << 56, .max - 1, .max] as [UInt64] {
            var writer = ValueWriter()
            writer.write(number: number)
            #expect(writer.bytes.count == ValueWriter.size(of: number))
            var reader = PacketReader(writer.bytes.span.bytes)
            #expect(try reader.readNumber() == number)
        }
        for bytes in [[0x80], [UInt8](repeating: 0xFF, count: 10), [UInt8](repeating: 0x80, count: 11)] as [[UInt8]] {
            #expect(throws: WireError.self) {
                var reader = PacketReader(bytes.span.bytes)
                _ = try reader.readNumber()
            }
        }
    }

    /// Texts of members are printed in terminals, so control characters are refused.
    @Test(arguments: ["\u{1B}[2J", "a\nb", "\u{7F}", "x\u{9B}31m", "\0"]) func controlCharactersAreNotRead(text: String)
        throws
    {
        let bytes = [UInt8(text.utf8.count)] + Array(text.utf8)
        #expect(throws: WireError.badText) {
            var reader = PacketReader(bytes.span.bytes)
            _ = try reader.readText()
        }
        // This node's own texts are readable nevertheless.
        var attributes = NodeAttributes(domain: ["r" + text])
        attributes.tags = [.init(key: "k", value: text)]
        guard case .attributes(let read) = try StatePayload(.attributes, from: attributes.encoded()) else {
            Issue.record("another kind")
            return
        }
        #expect(read.domain.count == 1 && read.domain[0].hasPrefix("r") && read.domain[0].contains("?"))
        #expect(!PartitionID(topic: "t" + text, index: 0).isReplicable)
    }

    @Test func whatIsTooLongIsCut() throws {
        var attributes = NodeAttributes(domain: (0..<20).map { "\($0)-" + String(repeating: "ä", count: 100) })
        attributes.tags = (0..<100).map {
            NodeAttributes.Tag(key: "key\($0)", value: String(repeating: "v", count: 50))
        }
        let value = attributes.encoded()
        #expect(value.count <= StateEntry.largestValue)
        guard case .attributes(let read) = try StatePayload(.attributes, from: value) else {
            Issue.record("another kind")
            return
        }
        #expect(read.domain.count == 8 && read.domain[0].utf8.count <= 63 && read.domain[0].hasPrefix("0-ä"))
        #expect(read.tags.count > 1)

        let long = String(repeating: "n", count: 63) + "~12345678"
        let move = Move(
            partition: PartitionID(topic: String(repeating: "t", count: 255), index: 1 << 30), class: .balance,
            add: Array(repeating: long, count: 40), remove: Array(repeating: long, count: 40), leaderBefore: long,
            leaderAfter: long, bytes: .max,
            reasons: (0..<9).map { Reason(rule: "rule-\($0)", text: String(repeating: "x", count: 400)) })
        var planned = PlannedMove(ordinal: 99_999, move: move, state: .waiting)
        planned.bytesPerSecond = .max
        planned.idle = .max
        planned.wait = Reason(rule: String(repeating: "w", count: 90), text: String(repeating: "ü", count: 300))
        #expect(Pager(empty: MovePage(epoch: EpochVoter.largestEpoch, generation: .max)).accepts(planned))
        let entry = Entries.make(1, StateKey(.moves), 1, .moves(.init(epoch: 1, generation: 1, elements: [planned])))
        guard case .moves(let page) = try StatePayload(.moves, from: entry.value) else {
            Issue.record("another kind")
            return
        }
        #expect(page.elements[0].move.leaderAfter == long && page.elements[0].partition == move.partition)
        #expect(page.elements[0].wait?.text == String(repeating: "ü", count: 50) && page.elements[0].idle > 0)
    }

    @Test func noReplicaHasTwoRoles() {
        var report = ReplicaReport.fixture(1)
        report.group.learners = [report.group.voters[0]]
        #expect(!report.isWellFormed)
        let entry = Entries.replicas(1, page: 0, 1, [report])
        #expect(throws: WireError.badValue) { try StatePayload(.replicas, from: entry.value) }
        let twice = Entries.replicas(1, page: 0, 1, [.fixture(1), .fixture(1)])
        #expect(throws: WireError.badValue) { try StatePayload(.replicas, from: twice.value) }
    }
}
