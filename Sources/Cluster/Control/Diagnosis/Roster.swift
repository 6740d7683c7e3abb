import Placement
import SWIM

/// The members as the coordinator sees them, with the names that the planner knows them by.
struct Roster {
    /// One member, or an identity that a group names and that is not in the member list.
    struct Entry: Hashable, Codable {
        var id: MemberID
        /// Unique among the entries.
        var name: String
        /// Nil: not in the member list.
        var state: MemberState?
        /// Since when it has this state.
        var since: Instant
        /// Whether an operator has removed it for good.
        var isRemoved = false
        var attributes: NodeAttributes?
        /// Whether these attributes come from the member itself, not from a voter's memory.
        var isSelfDescribed = true
        /// Whether its broker has reported all that it holds.
        var hasReported: Bool
        /// Whether that report is from an earlier run of its agent.
        var isReportFormer = false
        /// Whether its agent reports that the broker is gone.
        var isBrokerAbsent = false
        /// Whether its agent is missing, but other brokers see that its broker is healthy.
        var isBrokerSeen = false
        /// Whether other brokers reach its broker.
        var contact = NodeStanding.Contact.untold
        /// Since when its broker has been gone beside its living agent.
        var brokerGoneSince: Instant?
        /// Since when its broker has been gone, if its agent went later.
        var brokerGoneFirstAt: Instant?
        /// Reports with a lower version are from an earlier run of its agent.
        var firstVersion: UInt64 = 0
        /// When its broker was last seen, if it stayed longer than its agent.
        var brokerLostAt: Instant?
        /// Whether it is known from more than a single member's reports.
        var isCorroborated = true
        /// How many voters see it as dead.
        var deathVotes = 0
        /// Whether enough voters see it as dead to place its replicas elsewhere. If so, they agree on the time in
        /// ``since``.
        var isConfirmed = true
        /// It may have ended.
        var probation: Probation?

        /// Whether the member has published its place itself, and its broker has reported what it holds.
        var hasSaidAll: Bool { attributes != nil && isSelfDescribed && hasReported }
        /// Whether it has not said all yet, and will.
        var owesReport: Bool { isPresent && !hasSaidAll && (attributes?.willReport ?? true) }
        var isPresent: Bool { state?.isPresent ?? false }
        var standing: NodeStanding {
            var standing = NodeStanding(agent: state, answersAgent: !isBrokerAbsent, isSeen: isBrokerSeen)
            standing.note(contact)
            (standing.firstVersion, standing.hasReportedAll) = (firstVersion, hasReported && !isReportFormer)
            let troubles = attributes?.troubles
            (standing.isDeaf, standing.isAlarmed) = (troubles?.isDeaf ?? false, troubles?.isAlarmed ?? false)
            standing.isSlow = isPresent && troubles?.isSlow == true
            standing.isStopped = isPresent && troubles?.isStopped == true
            return standing
        }
        /// Whether its broker takes no new replicas, and still leads. That means the same as an operator's cordon.
        var isCordonedInBroker: Bool { attributes?.isBrokerCordoned ?? false }
        /// Whether its broker says that it leads nothing and takes no replicas now.
        var isBrokerDrained: Bool {
            isPresent && !isCordonedInBroker && attributes?.isBrokerDrained ?? false
        }
        /// Whether a broker that takes whole lists of replicas refuses each new one that has this node.
        var isUnlistable: Bool { isBrokerDrained || isPresent && isCordonedInBroker }
        var hasFailedDisk: Bool { attributes?.troubles.complaints.contains { $0.kind == .failedDisk } ?? false }
        /// Whether its disk has no room for any replica.
        var isFull: Bool { attributes?.facts.room == 0 }
        /// Whether it is to lead nothing and to take no replicas: its broker says so, or it is about to stop.
        var isSteppingAside: Bool { isBrokerDrained || stopTurn != nil }
        /// Its turn among the nodes that are about to stop; nil if it is not about to stop.
        var stopTurn: StopTurn? {
            guard isPresent, let stage = attributes?.stopping, stage != .scheduled else { return nil }
            return StopTurn(stage, of: id)
        }
        /// Since when both its agent and its broker have been gone.
        var goneSince: Instant { brokerLostAt.map { max($0, since) } ?? since }
    }

    /// In the order of their identities.
    private(set) var entries: [Entry] = []
    /// Those of the entries. They are asked for with every replica.
    private var standings: [NodeStanding] = []
    private var numbers: [MemberID: Int32] = [:]
    private var names: [String: Int32] = [:]

    init() {}

    /// Gives the members unique names. A present member keeps its name. An absent member keeps it, too, unless a
    /// present member has the same name. Of several absent members with one name, the last to go keeps it, because
    /// operators mean that member.
    init(_ members: [Entry]) {
        entries = members.sorted { $0.id < $1.id }
        standings = entries.map(\.standing)
        numbers.reserveCapacity(entries.count)
        for (number, entry) in entries.enumerated() {
            numbers[entry.id] = Int32(number)
            if entry.isPresent { names[entry.name] = Int32(number) }
        }
        let absent = entries.indices.filter { !entries[$0].isPresent }
        for number in absent.sorted(by: { entries[$0].since > entries[$1].since }) {
            if names[entries[number].name] != nil {
                entries[number].name += "~" + Roster.shortForm(of: entries[number].id)
            }
            // The planner needs unique names, and two unknown identities may begin alike.
            if names[entries[number].name] != nil { entries[number].name += "~" + entries[number].id.description }
            while names[entries[number].name] != nil { entries[number].name += "~" }
            names[entries[number].name] = Int32(number)
        }
    }

    /// The entry with an identity.
    subscript(id: MemberID) -> Entry? { numbers[id].map { entries[Int($0)] } }

    func isPresent(_ id: MemberID) -> Bool { standing(of: id).isPresent }

    /// A member's failure domains; nil if it has none. Entries are large, and this copies none.
    func rack(of id: MemberID) -> [String]? {
        numbers[id].flatMap { entries[Int($0)].attributes?.domain }.flatMap { $0.isEmpty ? nil : $0 }
    }

    /// Notes a failed copy at once. The voter's record follows after the tick.
    mutating func noteFailedCopy(of partition: PartitionID, by id: MemberID, pause: Nanoseconds, at now: Instant) {
        guard let number = numbers[id].map(Int.init) else { return }
        var probation = entries[number].probation.flatMap { $0.until > now ? $0 : nil } ?? Probation(until: now)
        (probation.until, probation.failedCopy) = (max(probation.until, now + pause), partition)
        entries[number].probation = probation
    }

    /// The identity of the member with a name.
    func id(named name: String) -> MemberID? { names[name].map { entries[Int($0)].id } }

    /// The name of an identity, known or not.
    func name(of id: MemberID) -> String { numbers[id].map { entries[Int($0)].name } ?? Roster.nameOfUnknown(id) }

    static func shortForm(of id: MemberID) -> String { String(id.description.prefix(8)) }
    static func nameOfUnknown(_ id: MemberID) -> String { "unknown~" + shortForm(of: id) }
}

extension Roster: BrokerEvidence {
    func standing(of id: MemberID) -> NodeStanding {
        numbers[id].map { standings[Int($0)] } ?? NodeStanding(agent: nil)
    }

    /// Notes which brokers the others reach, and since when brokers have been gone.
    mutating func noteBrokers(_ contacts: ContactTally, after former: Roster, at now: Instant) {
        for index in entries.indices {
            let id = entries[index].id
            entries[index].contact = contacts.contact(of: id, by: self)
            entries[index].brokerGoneSince =
                entries[index].standing.isBrokerGone ? former[id]?.brokerGoneSince ?? now : nil
            guard !entries[index].isPresent, !entries[index].isBrokerSeen else { continue }
            entries[index].brokerGoneFirstAt = former[id].flatMap { $0.brokerGoneSince ?? $0.brokerGoneFirstAt }
        }
        standings = entries.map(\.standing)
    }
}

/// Only the entries are encoded: they contain the unique names.
extension Roster: Codable {
    init(from decoder: any Decoder) throws {
        entries = try [Entry](from: decoder)
        standings = entries.map(\.standing)
        for (number, entry) in entries.enumerated() {
            numbers[entry.id] = Int32(number)
            names[entry.name] = Int32(number)
        }
    }

    func encode(to encoder: any Encoder) throws { try entries.encode(to: encoder) }
}

extension Roster {
    /// Those of the present members that have several disks.
    var diskFacts: [(name: String, disks: DiskFacts)] {
        entries.compactMap { entry in entry.isPresent ? entry.attributes?.facts.disks.map { (entry.name, $0) } : nil }
    }
}
