import Placement
import SWIM

/// Holds as they are published to other nodes.
///
/// Nodes have no common clock, so a published hold contains the time that is left. A node that reads it gets instants
/// relative to ``publication``, and asks for its view at that instant plus the time since it heard the hold.
extension Hold {
    /// The instant to which the times of a received hold are relative.
    static let publication = Instant(nanoseconds: 1 << 62)

    /// The longest time in milliseconds, almost nine years. Longer ones are cut.
    private static let longestTime: UInt64 = 1 << 38
    /// The most bytes of a name, and of a text.
    private static let longestName = 64
    private static let longestText = 200

    /// Its kind · names and numbers in the order of the case · times in milliseconds.
    func encoded(at now: Instant) -> [UInt8] {
        write { min(($0 - now) / 1_000_000, Hold.longestTime) }
    }

    /// Changes only when there is something new to publish. Times are instants of this node's clock, in units of 2^30
    /// nanoseconds, about a second.
    var meaning: [UInt8] { write { $0.nanoseconds >> 30 } }

    private func write(remaining: (Instant) -> UInt64) -> [UInt8] {
        var writer = ValueWriter()
        let (tag, parts) = parts
        writer.write(tag.rawValue)
        for part in parts {
            switch part {
            case .count(let count): writer.write(number: count)
            case .members(let names): names.write(to: &writer)
            case .name(let name): writer.write(name, atMost: Hold.longestName)
            case .text(let text): writer.write(text, atMost: Hold.longestText)
            case .partition(let partition): writer.write(partition)
            case .until(let until): writer.write(number: remaining(until))
            case .perhapsUntil(let until):
                writer.write(until == nil ? 0 : 1 as UInt8)
                if let until { writer.write(number: remaining(until)) }
            }
        }
        return writer.bytes
    }

    /// Reads a hold. Its instants are relative to ``publication``.
    init(from reader: inout PacketReader) throws(WireError) {
        guard let tag = Tag(rawValue: try reader.read()) else { throw .badValue }
        switch tag {
        case .noQuorum:
            self = .noQuorum(missing: try NameList(from: &reader), voters: try reader.readCount())
        case .uncoordinated: self = .uncoordinated(voters: try reader.readCount())
        case .waitingForMembers:
            self = .waitingForMembers(
                present: try reader.readCount(), expected: try reader.readCount(), silent: try NameList(from: &reader),
                until: try reader.readFlag() ? try reader.readFuture() : nil)
        case .uncertain:
            self = .uncertain(partitions: try reader.readCount(), expected: try reader.readCount())
        case .invalidInput: self = .invalidInput(try reader.readText())
        case .paused: self = .paused
        case .rolledBack: self = .rolledBack
        case .rollingBack: self = .rollingBack
        case .stabilizing: self = .stabilizing(until: try reader.readFuture())
        case .recoverDelay:
            self = .recoverDelay(name: try reader.readText(), until: try reader.readFuture())
        case .massFailure:
            self = .massFailure(
                missing: try NameList(from: &reader), known: try reader.readCount(), limit: try reader.readCount())
        case .minority:
            self = .minority(
                missing: try NameList(from: &reader), known: try reader.readCount(), percent: try reader.readCount())
        case .unconfirmed:
            self = .unconfirmed(
                name: try reader.readText(), deathVotes: try reader.readCount(), needed: try reader.readCount())
        case .maintenance: self = .maintenance(name: try reader.readText(), until: try reader.readFuture())
        case .flapping: self = .flapping(name: try reader.readText(), until: try reader.readFuture())
        case .drainLate:
            self = .drainLate(name: try reader.readText(), left: try reader.readCount())
        case .successorMissing:
            self = .successorMissing(name: try reader.readText(), successor: try reader.readText())
        case .cancelled: self = .cancelled(try reader.readPartition())
        case .allCancelled: self = .cancelled(nil)
        case .brokerSilent: self = .brokerSilent(name: try reader.readText())
        case .unreported:
            self = .unreported(
                name: try reader.readText(), replicas: try reader.readCount(), until: try reader.readFuture())
        case .avoided:
            self = .avoided(
                name: try reader.readText(), try reader.readPartition(), until: try reader.readFuture())
        case .agentMissing: self = .agentMissing(name: try reader.readText())
        case .refused:
            self = .refused(
                name: try reader.readText(), try reader.readPartition(), try reader.readText(),
                until: try reader.readFuture())
        case .stalled:
            self = .stalled(
                name: try reader.readText(), partitions: try NameList(from: &reader),
                until: try reader.readFlag() ? try reader.readFuture() : nil)
        case .stalledLink:
            self = .stalledLink(
                name: try reader.readText(), leader: try reader.readText(), partitions: try NameList(from: &reader))
        case .starving: self = .starving(name: try reader.readText(), partitions: try NameList(from: &reader))
        case .unmeasured: self = .unmeasured(name: try reader.readText(), partitions: try NameList(from: &reader))
        case .arriving: self = .arriving(name: try reader.readText(), example: try reader.readText())
        }
    }
}

extension PacketReader {
    @_lifetime(self: copy self)
    fileprivate mutating func readCount() throws(WireError) -> Int { try readNumber(upTo: Int(Int32.max)) }

    @_lifetime(self: copy self)
    fileprivate mutating func readFuture() throws(WireError) -> Instant {
        Hold.publication + .milliseconds(UInt64(try readNumber(upTo: 1 << 38)))
    }
}
