import Placement
import SWIM

/// A published move of the plan, with its place in the order and its progress.
struct PlannedMove: Hashable, Codable, Sendable {
    /// The move's place in the plan.
    var ordinal: Int
    var move: Move
    var state: PlanView.MoveState
    /// How fast it copies, in bytes per second.
    var bytesPerSecond: UInt64 = 0
    /// The time without progress, in seconds.
    var idle = 0
    /// Why it waits.
    var wait: Reason?
}

extension PlannedMove: PageElement {
    var partition: PartitionID { move.partition }

    /// The most nodes that a published move names on each side. A longer list is cut.
    private static let longestList = 16
    /// The bytes that a move may take; reasons that do not fit any more are left out.
    private static let largestSize = 680

    /// The bytes that the reason to wait may take.
    private static let longestWait = 100

    /// place · partition · class · state · rate · idle time · reason to wait · bytes · added · removed · leaders ·
    /// reasons
    func encoded() -> [UInt8] {
        var writer = ValueWriter()
        writer.write(number: PublishedPlace.rawValue(ordinal, move.cause))
        writer.write(partition)
        writer.write(UInt8(Move.Class.allCases.firstIndex(of: move.class)!))
        writer.write(UInt8(PlanView.MoveState.allCases.firstIndex(of: state)!))
        writer.write(number: bytesPerSecond)
        writer.write(number: min(max(0, idle), Int(Int32.max)))
        // An empty rule means that the move does not wait.
        writer.write(wait?.rule ?? "", atMost: 32)
        if let wait, !wait.rule.isEmpty { writer.write(wait.text, atMost: PlannedMove.longestWait) }
        writer.write(number: move.bytes)
        // A name takes 64 bytes at the most. Names that do not fit are left out.
        var room = PlannedMove.largestSize - writer.bytes.count - 4 * 64
        for names in [move.add, move.remove] {
            var listed: [String] = []
            for name in names.prefix(PlannedMove.longestList) where ValueWriter.size(of: name) <= room {
                room -= ValueWriter.size(of: name)
                listed.append(name)
            }
            writer.write(number: listed.count)
            for name in listed { writer.write(name, atMost: 255) }
        }
        writer.write(move.leaderBefore ?? "", atMost: 80)
        writer.write(move.leaderAfter ?? "", atMost: 80)
        for reason in move.reasons where !reason.rule.isEmpty {
            let room = PlannedMove.largestSize - writer.bytes.count - 2
            guard room >= reason.rule.utf8.count + 16 else { break }
            writer.write(reason.rule, atMost: 64)
            writer.write(reason.text, atMost: min(200, room - reason.rule.utf8.count))
        }
        // An empty rule ends the list.
        writer.write("")
        return writer.bytes
    }

    init(from reader: inout PacketReader) throws(WireError) {
        guard let place = PublishedPlace(rawValue: try reader.readNumber(upTo: Int(Int32.max))) else { throw .badValue }
        ordinal = place.ordinal
        let partition = try reader.readPartition()
        let classes = Move.Class.allCases
        let states = PlanView.MoveState.allCases
        let `class` = classes[try reader.readNumber(upTo: classes.count - 1)]
        state = states[try reader.readNumber(upTo: states.count - 1)]
        bytesPerSecond = try reader.readNumber()
        idle = try reader.readNumber(upTo: Int(Int32.max))
        let rule = try reader.readText()
        wait = rule.isEmpty ? nil : Reason(rule: rule, text: try reader.readText())
        let bytes = try reader.readNumber()
        let add = try reader.readTexts(upTo: PlannedMove.longestList)
        let remove = try reader.readTexts(upTo: PlannedMove.longestList)
        let before = try reader.readText()
        let after = try reader.readText()
        var reasons: [Reason] = []
        while true {
            let rule = try reader.readText()
            if rule.isEmpty { break }
            reasons.append(Reason(rule: rule, text: try reader.readText()))
        }
        move = Move(
            partition: partition, class: `class`, add: add, remove: remove, leaderBefore: before.isEmpty ? nil : before,
            leaderAfter: after.isEmpty ? nil : after, bytes: bytes, reasons: reasons)
        if let cause = place.cause { move.cause = cause }
    }
}

/// A published element of a plan, with its encoding.
protocol PlanElement: PageElement {
    func encoded() -> [UInt8]
}

extension PlannedMove: PlanElement {}
extension Refusal: PlanElement {}

/// A page of moves.
typealias MovePage = PlanPage<PlannedMove>

/// A page of published elements of a plan:
///
///     epoch · generation · elements, until the end
struct PlanPage<Element: PlanElement>: StatePage, Codable {
    /// The coordinator's epoch.
    let epoch: UInt64
    /// The plan's number in this epoch.
    let generation: UInt64
    private(set) var elements: [Element] = []
    private(set) var size = 20

    func cost(of element: Element) -> Int { element.encoded().count }

    mutating func append(_ element: Element) {
        size += cost(of: element)
        elements.append(element)
    }

    func encoded() -> [UInt8] {
        var writer = ValueWriter()
        writer.write(number: epoch)
        writer.write(number: generation)
        var bytes = writer.bytes
        for element in elements { bytes += element.encoded() }
        return bytes
    }
}

extension Refusal {
    init(from reader: inout PacketReader) throws(WireError) {
        self.init(
            partition: try reader.readPartition(),
            reason: Reason(rule: try reader.readText(), text: try reader.readText()))
    }

    /// partition · rule · text
    func encoded() -> [UInt8] {
        var writer = ValueWriter()
        writer.write(partition)
        writer.write(reason.rule, atMost: 64)
        writer.write(reason.text, atMost: 200)
        return writer.bytes
    }
}
