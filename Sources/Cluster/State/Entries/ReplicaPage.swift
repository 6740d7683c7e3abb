import Placement
import SWIM

/// A page of hosted replicas.
///
/// Identities and topics are listed once at the front, because a page names the same few again and again:
///
///     identities: number, 16 bytes each · topics: number, text each · replicas, until the end:
///     topic number · index · configuration index · epoch · voters · learners · leader + 1 (0: none) · bytes · total · flags
///
/// The flags: 1: the replica is caught up; 2: a new member votes at once; 4: the number of replicas that the broker
/// wants follows; 8: the reason why the broker refuses a step follows; 16, only with 2: there are no votes; 32: the
/// preferred leader follows; 64: the upcoming voters follow; 128: more flags follow, and what they announce. These are:
/// 8: the report says what the leader says of the other voters, and lists of those follow that are 1: behind; 2:
/// unreached; 4: omitted; 16: the traffic follows; 32: the minimum in sync follows; 64: a copy stops writes; 128: the
/// surplus voters follow. A 0 in place of these flags announces the replica's position: a byte with 1: it stands
/// still; 2: it has risen lately; 8: there is none; and its value. With 4 the sole copies follow, with 16 the
/// replica's disk, and with 32 the members that do not vote yet. The flags come after that.
///
/// What follows the position needs protocol 11.
struct ReplicaPage: StatePage, Codable {
    private(set) var elements: [ReplicaReport] = []
    private(set) var size = 4
    private var members: [MemberID] = []
    private var topics: [String] = []

    /// The most voters or learners of one group.
    static let largestGroup = 64
    /// The most bytes of the reason why a broker refuses a step.
    static let longestRefusal = 120

    func cost(of report: ReplicaReport) -> Int {
        let joiners = joiners(in: report)
        let topic = report.partition.topic
        // References take a byte each: a page has room for fewer than 128 identities and topics.
        let references = 1 + 1 + report.group.voters.count + 1 + report.group.learners.count + 1
        let numbers =
            ValueWriter.size(of: UInt64(report.partition.index)) + ValueWriter.size(of: report.group.index)
            + ValueWriter.size(of: report.group.epoch) + ValueWriter.size(of: report.bytes)
            + ValueWriter.size(of: report.totalBytes)
            + (report.wantedReplicas.map { ValueWriter.size(of: UInt64($0)) } ?? 0)
            + (report.refusal.map {
                ValueWriter.size(of: ValueWriter.prefix(of: $0, bytes: ReplicaPage.longestRefusal))
            } ?? 0) + (report.preferredLeader == nil ? 0 : 1)
            + (report.upcomingVoters.isEmpty ? 0 : 1 + report.upcomingVoters.count)
        let peers = report.peers?.filledLists.reduce(0) { $0 + 1 + $1.count } ?? 0
        let position =
            (report.hasPreamble ? 2 : 0) + (report.position.map { ValueWriter.size(of: $0.value) } ?? 0)
            + (report.disk.map { ValueWriter.size(of: UInt64($0)) } ?? 0)
            + (report.soleCopies.map { 1 + $0.holders.count + $0.namesSize } ?? 0)
        let preamble = position + (report.nonVoters.map { 1 + $0.count } ?? 0)
        let rest = (report.hasMore ? 1 : 0) + preamble + peers + (report.traffic.map { ValueWriter.size(of: $0) } ?? 0)
        return joiners.count * 16 + (topics.last == topic || topics.contains(topic) ? 0 : ValueWriter.size(of: topic))
            + references + numbers
            + rest + (report.minInSync == nil ? 0 : 1) + (report.surplusVoters.map { 1 + $0.count } ?? 0) + 1
    }

    mutating func append(_ report: ReplicaReport) {
        size += cost(of: report)
        members += joiners(in: report)
        if !topics.contains(report.partition.topic) { topics.append(report.partition.topic) }
        elements.append(report)
    }

    /// The members that a report names, and the page does not yet.
    private func joiners(in report: ReplicaReport) -> [MemberID] {
        var joiners: [MemberID] = []
        func note(_ id: MemberID) { if !members.contains(id), !joiners.contains(id) { joiners.append(id) } }
        report.group.voters.forEach(note)
        report.group.learners.forEach(note)
        if let leader = report.group.leader { note(leader) }
        if let leader = report.preferredLeader { note(leader) }
        report.upcomingVoters.forEach(note)
        return joiners
    }

    func encoded() -> [UInt8] {
        var writer = ValueWriter()
        writer.write(members)
        writer.write(number: topics.count)
        for topic in topics { writer.write(topic) }
        for report in elements {
            writer.write(number: topics.firstIndex(of: report.partition.topic)!)
            writer.write(number: report.partition.index)
            writer.write(number: report.group.index)
            writer.write(number: report.group.epoch)
            write(report.group.voters, to: &writer)
            write(report.group.learners, to: &writer)
            writer.write(number: report.group.leader.map { members.firstIndex(of: $0)! + 1 } ?? 0)
            writer.write(number: report.bytes)
            writer.write(number: report.totalBytes)
            writer.write(report.flags)
            if let wanted = report.wantedReplicas { writer.write(number: wanted) }
            if let refusal = report.refusal { writer.write(refusal, atMost: ReplicaPage.longestRefusal) }
            if let leader = report.preferredLeader { writer.write(number: members.firstIndex(of: leader)!) }
            if !report.upcomingVoters.isEmpty { write(report.upcomingVoters, to: &writer) }
            guard report.hasMore else { continue }
            if report.hasPreamble {
                writer.write(0 as UInt8)
                writer.write(report.preambleFlags)
            }
            if let position = report.position { writer.write(number: position.value) }
            if let copies = report.soleCopies {
                write(copies.holders, to: &writer)
                copies.writeNames(to: &writer)
            }
            if let disk = report.disk { writer.write(number: Int(disk)) }
            if let nonVoters = report.nonVoters { write(nonVoters, to: &writer) }
            writer.write(report.moreFlags)
            for list in report.peers?.filledLists ?? [] { write(list, to: &writer) }
            if let traffic = report.traffic { writer.write(number: traffic) }
            if let minimum = report.minInSync { writer.write(number: minimum) }
            if let surplus = report.surplusVoters { write(surplus, to: &writer) }
        }
        return writer.bytes
    }

    private func write(_ ids: [MemberID], to writer: inout ValueWriter) {
        writer.write(number: ids.count)
        for id in ids { writer.write(number: members.firstIndex(of: id)!) }
    }

    static func read(from reader: inout PacketReader) throws(WireError) -> [ReplicaReport] {
        let members = try reader.readMemberIDs(upTo: StateEntry.largestValue / 16)
        let topics = try reader.readTexts(upTo: 255)
        var reports: [ReplicaReport] = []
        reports.reserveCapacity(32)
        while reader.remaining > 0 {
            let topic = try reader.readNumber(upTo: 255)
            guard topic < topics.count, !topics[topic].isEmpty else { throw .badValue }
            let partition = PartitionID(
                topic: topics[topic], index: try reader.readNumber(upTo: PartitionID.largestIndex))
            var group = GroupConfiguration(index: try reader.readNumber(), epoch: try reader.readEpoch(), voters: [])
            group.voters = try readReferences(to: members, from: &reader)
            group.learners = try readReferences(to: members, from: &reader)
            let leader = try reader.readNumber(upTo: members.count)
            group.leader = leader == 0 ? nil : members[leader - 1]
            var report = ReplicaReport(
                partition: partition, group: group, bytes: try reader.readNumber(), totalBytes: try reader.readNumber(),
                isCaughtUp: false)
            let flags: UInt8 = try reader.read()
            guard flags & 18 != 16 else { throw .badValue }
            report.isCaughtUp = flags & 1 != 0
            if flags & 2 != 0 { report.voting = flags & 16 == 0 ? .atOnce : .none }
            if flags & 4 != 0 { report.wantedReplicas = try reader.readNumber(upTo: largestGroup) }
            if flags & 8 != 0 { report.refusal = try reader.readText() }
            if flags & 32 != 0 {
                let leader = try reader.readNumber(upTo: 255)
                guard leader < members.count else { throw .badValue }
                report.preferredLeader = members[leader]
            }
            if flags & 64 != 0 { report.upcomingVoters = try readReferences(to: members, from: &reader) }
            var more: UInt8 = flags & 128 == 0 ? 0 : try reader.read()
            if flags & 128 != 0, more == 0 {
                let trend: UInt8 = try reader.read()
                guard trend < 64, trend & 8 == 0 || trend & 3 == 0 && trend != 8 else { throw .badValue }
                if trend & 8 == 0 {
                    report.position = ReplicaReport.Position(
                        value: try reader.readNumber(), isStill: trend & 1 != 0, isRising: trend & 2 != 0)
                }
                if trend & 4 != 0 {
                    let holders = try readReferences(to: members, from: &reader)
                    report.soleCopies = try SoleCopies(holders: holders, from: &reader)
                }
                if trend & 16 != 0 { report.disk = UInt8(try reader.readNumber(upTo: 254)) }
                if trend & 32 != 0 { report.nonVoters = try readReferences(to: members, from: &reader) }
                more = try reader.read()
            }
            if more & 8 != 0 { report.peers = try readPeers(more, among: members, from: &reader) }
            if more & 16 != 0 { report.traffic = UInt64(try reader.readNumber(upTo: Int(WriteAverage.largestRate))) }
            if more & 32 != 0 { report.minInSync = try reader.readNumber(upTo: largestGroup) }
            if more & 64 != 0 { report.copyStopsWrites = true }
            if more & 128 != 0 { report.surplusVoters = try readReferences(to: members, from: &reader) }
            guard more == report.moreFlags else { throw .badValue }
            let isRepeated = reports.indices.contains {
                reports[$0].partition.index == partition.index && reports[$0].partition.topic == partition.topic
            }
            guard report.isWellFormed, !isRepeated else { throw .badValue }
            reports.append(report)
        }
        return reports
    }

    @_lifetime(reader: copy reader)
    private static func readPeers(
        _ lists: UInt8, among members: [MemberID], from reader: inout PacketReader
    ) throws(WireError) -> ReplicaReport.Peers {
        var peers = ReplicaReport.Peers()
        if lists & 1 != 0 { peers.behind = try readReferences(to: members, from: &reader) }
        if lists & 2 != 0 { peers.unreached = try readReferences(to: members, from: &reader) }
        if lists & 4 != 0 { peers.omitted = try readReferences(to: members, from: &reader) }
        return peers
    }

    @_lifetime(reader: copy reader)
    private static func readReferences(
        to members: [MemberID], from reader: inout PacketReader
    ) throws(WireError) -> [MemberID] {
        var ids: [MemberID] = []
        for _ in 0..<(try reader.readNumber(upTo: largestGroup)) {
            if ids.isEmpty { ids.reserveCapacity(3) }
            let reference = try reader.readNumber(upTo: 255)
            guard reference < members.count else { throw .badValue }
            ids.append(members[reference])
        }
        return ids
    }
}

extension ReplicaReport: PageElement {
    func urgency(since earlier: ReplicaReport) -> Urgency {
        guard group == earlier.group, isCaughtUp == earlier.isCaughtUp, refusal == earlier.refusal,
            preferredLeader == earlier.preferredLeader, upcomingVoters == earlier.upcomingVoters,
            peers == earlier.peers, surplusVoters == earlier.surplusVoters, nonVoters == earlier.nonVoters,
            minInSync == earlier.minInSync, copyStopsWrites == earlier.copyStopsWrites, soleCopies == earlier.soleCopies
        else { return .news }
        let isGrowth =
            isCaughtUp && wantedReplicas == earlier.wantedReplicas && (traffic == nil) == (earlier.traffic == nil)
            && (bytes == 0) == (earlier.bytes == 0) && disk == earlier.disk
        return isGrowth ? .growth : .progress
    }

    fileprivate var hasMore: Bool { moreFlags != 0 || hasPreamble }

    fileprivate var hasPreamble: Bool { position != nil || soleCopies != nil || disk != nil || nonVoters != nil }

    fileprivate var preambleFlags: UInt8 {
        let parts: UInt8 = (soleCopies == nil ? 0 : 4) | (disk == nil ? 0 : 16) | (nonVoters == nil ? 0 : 32)
        guard let position else { return parts | 8 }
        return parts | (position.isStill ? 1 : 0) | (position.isRising ? 2 : 0)
    }

    fileprivate var moreFlags: UInt8 {
        var flags: UInt8 = (traffic == nil ? 0 : 16) | (minInSync == nil ? 0 : 32)
        if copyStopsWrites == true { flags |= 64 }
        if surplusVoters != nil { flags |= 128 }
        guard let peers else { return flags }
        flags |= 8 | (peers.behind.isEmpty ? 0 : 1)
        return flags | (peers.unreached.isEmpty ? 0 : 2) | (peers.omitted.isEmpty ? 0 : 4)
    }

    fileprivate var flags: UInt8 {
        let voting: UInt8 =
            switch voting {
            case .promoted: 0
            case .atOnce: 2
            case .none: 2 | 16
            }
        return (isCaughtUp ? 1 : 0) | voting | (wantedReplicas == nil ? 0 : 4) | (refusal == nil ? 0 : 8)
            | (preferredLeader == nil ? 0 : 32) | (upcomingVoters.isEmpty ? 0 : 64) | (hasMore ? 128 : 0)
    }

    /// The same report, without what members with this protocol version cannot read. In place of the members that the
    /// broker sees, a leader's report has the voters that it does not name.
    func readable(inVersion version: Int, of local: MemberID) -> ReplicaReport {
        var report = self
        if peers == nil, group.leader == local, tellsInSync {
            report.peers = Peers()
            report.peers?.omitted = group.voters.filter { $0 != local && !inSync.contains($0) }
        }
        (report.inSync, report.hasNoneInSync) = ([], nil)
        guard version < ProtocolVersion.acceptance else { return report }
        report.soleCopies = nil
        report.disk = nil
        report.nonVoters = nil
        return report
    }

    /// Whether the report is valid and can be replicated: no member has two roles, and the numbers are in range.
    var isWellFormed: Bool {
        guard group.voters.areDistinct, group.learners.areDistinct, upcomingVoters.areDistinct,
            !group.learners.contains(where: group.voters.contains)
        else { return false }
        if let surplusVoters, !surplusVoters.allSatisfy(group.voters.contains) { return false }
        if let nonVoters, !nonVoters.allSatisfy(group.voters.contains) { return false }
        if let holders = soleCopies?.holders, holders.isEmpty || !holders.allSatisfy(group.voters.contains) {
            return false
        }
        if let peers, !peers.filledLists.allSatisfy({ $0.allSatisfy(group.voters.contains) }) { return false }
        return partition.isReplicable && upcomingVoters.count <= ReplicaPage.largestGroup
            && group.epoch <= EpochVoter.largestEpoch
            && (0...ReplicaPage.largestGroup).contains(wantedReplicas ?? 0)
            && (0...ReplicaPage.largestGroup).contains(minInSync ?? 0)
            && group.voters.count <= ReplicaPage.largestGroup && group.learners.count <= ReplicaPage.largestGroup
    }
}

extension ReplicaReport.Peers {
    /// The lists that are not empty, in the order in which they are published.
    fileprivate var filledLists: [[MemberID]] { isEmpty ? [] : [behind, unreached, omitted].filter { !$0.isEmpty } }
}

extension [MemberID] {
    fileprivate var areDistinct: Bool { indices.allSatisfy { firstIndex(of: self[$0]) == $0 } }
}
