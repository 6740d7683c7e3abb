import Placement
import SWIM

extension DirectiveEntry {
    /// A new rack is sent and stored as a rivalry for this partition.
    private static let newRackMark = PartitionID(topic: "muster.new-rack", index: 0)

    /// The kind of a record on the wire and on disk.
    private enum Kind: UInt8 {
        case drain = 0
        case cordon = 1
        case uncordon = 2
        case maintenance = 3
        case replace = 4
        case pause = 5
        case resume = 6
        case cancel = 7
        case rollback = 8
        case confirm = 9
        case topic = 10
        case backfill = 11
        case approval = 12
        case voters = 13
        case roll = 14
        case failback = 15
        case resize = 16
        case rivalry = 17
        case restart = 18
        case rebootingRoll = 19
        case reboot = 20
        case disk = 21
        /// Only for members that speak version 11.
        case acceptedLoss = 22
        /// The same.
        case round = 23
    }

    /// The longest rule and text of an ending, in bytes.
    private static let longestRule = 32
    private static let longestText = 120
    private static let millisecond: Nanoseconds = .milliseconds(1)

    /// kind · stamp · author · age in milliseconds · whether it is over, and why · what the kind needs
    func encoded(at now: Instant?) -> [UInt8] {
        var writer = ValueWriter()
        writer.write(kind.rawValue)
        writer.write(number: stamp)
        writer.write(author)
        writer.write(number: (now.map { age(at: $0) } ?? elapsed) / DirectiveEntry.millisecond)
        writer.write(ending == nil ? 0 : 1 as UInt8)
        if let ending {
            writer.write(ending.rule, atMost: DirectiveEntry.longestRule)
            writer.write(ending.text, atMost: DirectiveEntry.longestText)
        }
        switch content {
        case .directive(let directive): DirectiveEntry.write(directive, to: &writer)
        case .loss(let member), .acceptedLoss(let member): writer.write(member)
        case .topic(let topic): topic.write(to: &writer)
        case .backfill(let backfill): backfill.write(to: &writer)
        case .approval(let approval): approval.write(to: &writer)
        case .voters(let names): VoterList.write(names, to: &writer)
        case .roll(let roll): roll.write(to: &writer)
        case .failback(let failback): failback.write(to: &writer, isOver: !isActive)
        case .resize(let resize): resize.write(to: &writer)
        case .rivalry(let partition): writer.write(partition)
        case .newRack: writer.write(Self.newRackMark)
        case .restart(let record): record.write(to: &writer)
        case .disk(let order): order.write(to: &writer)
        }
        return writer.bytes
    }

    private static func write(_ directive: Directive, to writer: inout ValueWriter) {
        switch directive {
        case .drain(let node, let within):
            writer.write(node)
            // 0 means no deadline. A deadline of 0 is refused before.
            writer.write(number: within.map { max(1, $0 / DirectiveEntry.millisecond) } ?? 0)
        case .cordon(let node), .uncordon(let node):
            writer.write(node)
        case .maintenance(let node, let duration):
            writer.write(node)
            writer.write(number: max(1, duration / DirectiveEntry.millisecond))
        case .replace(let node, let successor):
            writer.write(node)
            writer.write(successor)
        case .cancel(let partition):
            writer.write(partition == nil ? 0 : 1 as UInt8)
            if let partition { writer.write(partition) }
        case .confirm:
            writer.write(MemberID(high: 0, low: 0))
        case .pause, .resume, .rollback:
            break
        }
    }

    private var kind: Kind {
        switch content {
        case .directive(.drain): .drain
        case .directive(.cordon): .cordon
        case .directive(.uncordon): .uncordon
        case .directive(.maintenance): .maintenance
        case .directive(.replace): .replace
        case .directive(.pause): .pause
        case .directive(.resume): .resume
        case .directive(.cancel): .cancel
        case .directive(.rollback): .rollback
        case .directive(.confirm), .loss: .confirm
        case .topic: .topic
        case .backfill: .backfill
        case .approval: .approval
        case .voters: .voters
        case .roll(let roll) where roll.nodes.count > 1: .round
        case .roll(let roll): roll.needsReboot ? .rebootingRoll : .roll
        case .failback: .failback
        case .resize: .resize
        case .rivalry, .newRack: .rivalry
        case .restart(let record): record.hostBoot == nil ? .restart : .reboot
        case .disk: .disk
        case .acceptedLoss: .acceptedLoss
        }
    }

    init(from reader: inout PacketReader) throws(WireError) {
        guard let kind = Kind(rawValue: try reader.read()) else { throw .badValue }
        let stamp = try reader.readNumber()
        guard stamp <= DirectiveRegister.largestStamp else { throw .badValue }
        let author = try reader.readMemberID()
        let elapsed = try DirectiveEntry.readTime(from: &reader)
        var ending: Reason?
        if try reader.readFlag() {
            ending = Reason(rule: try reader.readText(), text: try reader.readText())
        }
        let content = try DirectiveEntry.readContent(kind, from: &reader)
        self.init(content, stamp: stamp, author: author, elapsed: elapsed, asOf: nil)
        self.ending = ending
    }

    @_lifetime(reader: copy reader)
    private static func readContent(_ kind: Kind, from reader: inout PacketReader) throws(WireError) -> Content {
        switch kind {
        case .drain:
            let node = try reader.readName()
            let within = try readTime(from: &reader)
            return .directive(.drain(node: node, within: within == 0 ? nil : within))
        case .cordon:
            return .directive(.cordon(node: try reader.readName()))
        case .uncordon:
            return .directive(.uncordon(node: try reader.readName()))
        case .maintenance:
            return .directive(.maintenance(node: try reader.readName(), duration: try readTime(from: &reader)))
        case .replace:
            return .directive(.replace(node: try reader.readName(), successor: try reader.readName()))
        case .pause:
            return .directive(.pause)
        case .resume:
            return .directive(.resume)
        case .cancel:
            return .directive(.cancel(partition: try reader.readFlag() ? try reader.readPartition() : nil))
        case .rollback:
            return .directive(.rollback)
        case .confirm:
            return .loss(of: try reader.readMemberID())
        case .topic:
            return .topic(try TopicDeclaration(from: &reader))
        case .backfill:
            return .backfill(try Backfill(from: &reader))
        case .approval:
            return .approval(try Approval(from: &reader))
        case .voters:
            let names = try VoterList.readNames(from: &reader)
            guard !names.isEmpty else { throw .badValue }
            return .voters(names)
        case .roll, .rebootingRoll:
            return .roll(try Roll(from: &reader, needsReboot: kind == .rebootingRoll))
        case .round:
            return .roll(try Roll(roundFrom: &reader))
        case .failback:
            return .failback(try Failback(from: &reader))
        case .resize:
            return .resize(try Resize(from: &reader))
        case .rivalry:
            let partition = try reader.readPartition()
            return partition == newRackMark ? .newRack : .rivalry(partition)
        case .restart, .reboot:
            return .restart(try RestartRecord(from: &reader, isOfReboot: kind == .reboot))
        case .disk:
            return .disk(try DiskOrder(from: &reader))
        case .acceptedLoss:
            return .acceptedLoss(of: try reader.readMemberID())
        }
    }

    /// Milliseconds, as nanoseconds. At most the longest time.
    @_lifetime(reader: copy reader)
    private static func readTime(from reader: inout PacketReader) throws(WireError) -> Nanoseconds {
        try reader.readNumber().multipliedSaturating(by: millisecond)
    }
}
