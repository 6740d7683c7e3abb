import Placement
import SWIM

/// The decoded value of an entry.
///
/// Large payloads are stored indirectly, so that equal ones of a large cluster share their memory.
enum StatePayload: Hashable, Codable, Sendable {
    indirect case attributes(NodeAttributes)
    case inventory(Inventory)
    case replicas([ReplicaReport])
    indirect case tenure(TenureAnnouncement)
    case steps([ReplicaStep])
    /// Of a plan, or of a proposal, whose identity stands in the place of the generation.
    case moves(PlanPage<PlannedMove>)
    case refusals(PlanPage<Refusal>)
    case directives(Inventory)
    case directivePages([DirectiveEntry])
    case observations(Inventory)
    case observationPages([Observation])
    /// With instants relative to ``Hold/publication``.
    case holds([Hold])
    case existence(Inventory)
    /// The ranges are in order, without overlaps. The members that may be creating partitions follow, in order.
    case existencePages([PartitionRange], creators: [MemberID] = [])
    case agentless(Inventory)
    case agentlessPages([AgentlessBroker])

    /// How many pages of one kind a node publishes.
    struct Inventory: Hashable, Codable, Sendable {
        /// The number of pages.
        var pages: Int
        /// Pages with versions below this are of an earlier run of the process and void.
        var floor: UInt64

        /// Whether a page with this number and version is void.
        func voids(page: UInt16, version: UInt64, own: UInt64) -> Bool {
            version < floor || Int(page) >= pages && version < own
        }
    }

    /// Elements of one plan. Pages of different plans must not be combined.
    struct PlanPage<Element: Hashable & Codable & Sendable>: Hashable, Codable, Sendable {
        var epoch: UInt64
        var generation: UInt64
        var elements: [Element]
    }

    /// Reads a value. The whole value must be readable.
    init(_ kind: StateKey.Kind, from value: [UInt8]) throws(WireError) {
        var reader = PacketReader(value.span.bytes)
        switch kind {
        case .attributes:
            self = .attributes(try NodeAttributes(from: &reader))
        case .inventory:
            self = .inventory(try Inventory(from: &reader))
        case .replicas:
            self = .replicas(try ReplicaPage.read(from: &reader))
        case .tenure:
            self = .tenure(try TenureAnnouncement(from: &reader))
        case .steps:
            var steps: [ReplicaStep] = []
            while reader.remaining > 0 { steps.append(try ReplicaStep(from: &reader)) }
            self = .steps(steps)
        case .moves, .proposal:
            var page = PlanPage<PlannedMove>(
                epoch: try reader.readEpoch(), generation: try reader.readNumber(), elements: [])
            while reader.remaining > 0 { page.elements.append(try PlannedMove(from: &reader)) }
            self = .moves(page)
        case .refusals:
            var page = PlanPage<Refusal>(
                epoch: try reader.readEpoch(), generation: try reader.readNumber(), elements: [])
            while reader.remaining > 0 { page.elements.append(try Refusal(from: &reader)) }
            self = .refusals(page)
        case .directives:
            self = .directives(try Inventory(from: &reader))
        case .directivePages:
            var records: [DirectiveEntry] = []
            while reader.remaining > 0 { records.append(try DirectiveEntry(from: &reader)) }
            self = .directivePages(records)
        case .observations:
            self = .observations(try Inventory(from: &reader))
        case .observationPages:
            var observations: [Observation] = []
            while reader.remaining > 0 { observations.append(try Observation(from: &reader)) }
            self = .observationPages(observations)
        case .holds:
            var holds: [Hold] = []
            while reader.remaining > 0 { holds.append(try Hold(from: &reader)) }
            self = .holds(holds)
        case .existence:
            self = .existence(try Inventory(from: &reader))
        case .existencePages:
            var (ranges, creators): ([PartitionRange], [MemberID]) = ([], [])
            // No range begins with a zero.
            while reader.remaining > 0, value[value.count - reader.remaining] != 0 {
                let range = try PartitionRange(from: &reader)
                guard ranges.last?.precedes(range) ?? true else { throw .badValue }
                ranges.append(range)
            }
            while reader.remaining > 0 {
                guard try reader.readText().isEmpty else { throw .badValue }
                let id = try reader.readMemberID()
                guard creators.last.map({ $0 < id }) ?? true else { throw .badValue }
                creators.append(id)
            }
            self = .existencePages(ranges, creators: creators)
        case .agentless:
            self = .agentless(try Inventory(from: &reader))
        case .agentlessPages:
            var brokers: [AgentlessBroker] = []
            while reader.remaining > 0 { brokers.append(try AgentlessBroker(from: &reader)) }
            self = .agentlessPages(brokers)
        }
        try reader.end()
    }
}

extension StatePayload.Inventory {
    init(from reader: inout PacketReader) throws(WireError) {
        self.init(pages: try reader.readNumber(upTo: Int(UInt16.max)), floor: try reader.readNumber())
    }

    func encoded() -> [UInt8] {
        var writer = ValueWriter()
        writer.write(number: pages)
        writer.write(number: floor)
        return writer.bytes
    }
}
