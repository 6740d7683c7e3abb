import Placement
import SWIM

/// Every partition that is declared or reported, with the replicas that the brokers report.
///
/// Rows are numbered; a partition is looked up once, when a report arrives.
struct ReplicaTable: Codable {
    /// A replica as its node reports it.
    struct Holder: Codable {
        /// The node that reports it.
        var owner: MemberID
        var report: ReplicaReport
        /// The page that the report is in, and its version.
        var page: UInt16
        var version: UInt64
    }

    /// One partition.
    struct Row: Codable {
        var id: PartitionID
        /// How many replicas it should have; 0 if it is not managed.
        var replicationFactor: Int
        /// Whether a topic declares it. If not, it is listed for as long as brokers report it.
        var isDeclared: Bool
        /// The nodes that report it, in the order of their identities.
        var holders: [Holder]
        /// The group as a node saw it that has deleted its replica since, while all other reports are older. Without it,
        /// views would return to former members.
        @Indirect fileprivate var withdrawn: GroupConfiguration?
        /// Whether it exists or once existed, as far as any member remembers. Only noted for declared partitions.
        fileprivate(set) var hasExisted = false
        /// The table's revision at which any other field last changed.
        fileprivate(set) var revision: UInt64 = 0

        init(id: PartitionID, replicationFactor: Int, isDeclared: Bool = true, holders: [Holder] = []) {
            (self.id, self.replicationFactor) = (id, replicationFactor)
            (self.isDeclared, self.holders) = (isDeclared, holders)
        }

        func holder(_ id: MemberID) -> Holder? { place(of: id).map { holders[$0] } }

        /// A node's place in ``holders``. Reports are large, so what runs for every row reads their fields by place.
        func place(of id: MemberID) -> Int? { holders.indices.first { holders[$0].owner == id } }
    }

    private struct PageID: Hashable, Codable {
        var owner: MemberID
        var page: UInt16
    }

    private(set) var rows: [Row] = []
    /// The row of each partition.
    private(set) var numbers: [PartitionID: Int32] = [:]
    /// The rows that each page of reports names. Never iterated.
    private var listed: [PageID: [Int32]] = [:]
    private var free: [Int32] = []
    /// The rows in the order of their partitions.
    private(set) var order: [Int32] = []
    /// Counts the changes, so that a reader of the table can find what has changed since it last read it.
    private(set) var revision: UInt64 = 0
    /// The revision at which a partition came or went last.
    private(set) var orderRevision: UInt64 = 0
    /// How many replicas each node reports.
    private(set) var held: [MemberID: Int] = [:]
    private(set) var contacts = ContactTally()
    /// How many partitions are known to exist or to have existed.
    private(set) var existedCount = 0
    /// Patterns for the names of topics that are managed without a declaration.
    private let patterns: [String]
    /// The declared topics, if only their brokers say which partitions they have, and how many replicas. Never iterated.
    private var brokersTopics: Set<String>?

    /// See ``BrokerTopics/ownsReplicas``.
    var followsBrokers: Bool { brokersTopics != nil }

    /// Creates a table with the partitions that should exist. A topic that is declared twice counts once.
    ///
    /// - Parameters:
    ///   - patterns: see ``ClusterConfiguration/managedPatterns``.
    ///   - followsBrokers: see ``BrokerTopics/ownsReplicas``.
    init(topics: [TopicDeclaration], managing patterns: [String] = [], followsBrokers: Bool = false) {
        self.patterns = patterns
        if followsBrokers { brokersTopics = [] }
        declare(topics)
    }

    /// Sets which partitions should exist. A partition that is not declared any more is listed for as long as brokers
    /// report it.
    ///
    /// - Parameter removed: members that will not return. If a topic comes or goes, their replicas of it are dropped.
    /// - Complexity: O(*n* log *n*) in the partitions
    mutating func declare(_ topics: [TopicDeclaration], without removed: Set<MemberID> = []) {
        var isWanted = [Bool](repeating: false, count: rows.count)
        if brokersTopics != nil {
            brokersTopics = Set(topics.lazy.filter { !$0.isPattern }.map(\.name))
            for row in rows.indices where !rows[row].holders.isEmpty { withdraw(row) }
        }
        for topic in topics where brokersTopics == nil {
            for index in 0..<max(0, topic.partitions) {
                let id = PartitionID(topic: topic.name, index: index)
                guard id.isReplicable else { continue }
                let row = numbers[id].map { Int($0) } ?? makeRow(id)
                while isWanted.count < rows.count { isWanted.append(false) }
                guard !isWanted[row] else { continue }
                isWanted[row] = true
                if !rows[row].isDeclared { drop(removed, from: row) }
                rows[row].isDeclared = true
                rows[row].replicationFactor = max(0, topic.replicationFactor)
                if rows[row].holders.contains(where: { !$0.report.group.voters.isEmpty }) { noteExistence(of: row) }
            }
        }
        for row in rows.indices where rows[row].isDeclared && !isWanted[row] {
            drop(removed, from: row)
            withdraw(row)
        }
        order = rows.indices.filter { numbers[rows[$0].id] == Int32($0) }.map { Int32($0) }
        order.sort { rows[Int($0)].id < rows[Int($1)].id }
        revision += 1
        orderRevision = revision
        for row in rows.indices { rows[row].revision = revision }
    }

    private mutating func drop(_ removed: Set<MemberID>, from row: Int) {
        guard !removed.isEmpty else { return }
        for holder in rows[row].holders where removed.contains(holder.owner) {
            held[holder.owner] = held[holder.owner].flatMap { $0 > 1 ? $0 - 1 : nil }
        }
        changeHolders(of: row) { $0.removeAll { removed.contains($0.owner) } }
    }

    private mutating func changeHolders(of row: Int, _ change: (inout [Holder]) -> Void) {
        contacts.count(rows[row], -1)
        change(&rows[row].holders)
        contacts.count(rows[row], 1)
        rows[row].revision = revision
    }

    /// A partition is not declared any more.
    private mutating func withdraw(_ row: Int) {
        if rows[row].hasExisted { existedCount -= 1 }
        let holders = rows[row].holders
        rows[row] = Row(id: rows[row].id, replicationFactor: 0, isDeclared: false, holders: holders)
        for holder in holders { _ = noteDemand(of: holder.report, by: holder.owner, in: row) }
        guard holders.isEmpty else { return }
        numbers[rows[row].id] = nil
        free.append(Int32(row))
    }

    /// Creates a row that is not in ``order`` yet.
    private mutating func makeRow(_ id: PartitionID) -> Int {
        let row = Row(id: id, replicationFactor: 0, isDeclared: false)
        let number = free.popLast().map { Int($0) } ?? rows.count
        if number < rows.count { rows[number] = row } else { rows.append(row) }
        numbers[id] = Int32(number)
        return number
    }

    /// How the groups decide. All brokers of a cluster are of one kind.
    var voting: ReplicaReport.Voting { order.first.map { rows[Int($0)].voting } ?? .promoted }

    /// The row of a partition.
    func row(of id: PartitionID) -> Row? {
        numbers[id].map { rows[Int($0)] }
    }

    func report(on id: PartitionID, by owner: MemberID) -> ReplicaReport? {
        row(of: id).flatMap { row in row.place(of: owner).map { row.holders[$0].report } }
    }

    /// The numbers of the rows that have changed after a revision.
    func rowsChanged(since earlier: UInt64) -> [Int] {
        earlier == revision ? [] : rows.indices.filter { rows[$0].revision > earlier }
    }

    /// Replaces a page of a node by a newer version. Returns what has changed.
    ///
    /// - Complexity: O(reports)
    mutating func replace(
        page: UInt16, of owner: MemberID, with reports: [ReplicaReport], version: UInt64
    ) -> StateChanges {
        revision += 1
        var changes: StateChanges = []
        var named: [Int32] = []
        named.reserveCapacity(reports.count)
        let id = PageID(owner: owner, page: page)
        let former = listed[id] ?? []
        for report in reports {
            // Most reports keep their places in the page, and need no lookup.
            let kept = former.dropFirst(named.count).prefix(2).first {
                rows[Int($0)].id == report.partition && !rows[Int($0)].holders.isEmpty
            }
            let row = kept.map { Int($0) } ?? number(of: report.partition)
            named.append(Int32(row))
            changes.formUnion(insert(report, from: id, version: version, into: row))
        }
        for row in former where !named.contains(row) { changes.formUnion(remove(id, from: Int(row))) }
        listed[id] = named.isEmpty ? nil : named
        return changes
    }

    /// Adds, replaces and removes single reports of a node that has no pages. Returns what has changed.
    mutating func update(of owner: MemberID, with reports: [ReplicaReport], removing gone: [PartitionID])
        -> StateChanges
    {
        revision += 1
        let id: PageID = PageID(owner: owner, page: 0)
        var changes: StateChanges = []
        for partition in gone {
            if let row = numbers[partition] { changes.formUnion(remove(id, from: Int(row))) }
        }
        for report in reports {
            changes.formUnion(insert(report, from: id, version: 0, into: number(of: report.partition)))
        }
        return changes
    }

    private mutating func insert(_ report: ReplicaReport, from id: PageID, version: UInt64, into row: Int)
        -> StateChanges
    {
        let hasDemandChanged = noteDemand(of: report, by: id.owner, in: row)
        if hasDemandChanged { rows[row].revision = revision }
        if !report.group.voters.isEmpty { noteExistence(of: row) }
        if rows[row].withdrawn?.index ?? .max <= report.group.index { rows[row].withdrawn = nil }
        guard let position = rows[row].place(of: id.owner) else {
            let holder = Holder(
                owner: id.owner, report: rows[row].sharingMemory(report), page: id.page, version: version)
            let count = rows[row].holders.count
            let position = (0..<count).first { id.owner < rows[row].holders[$0].owner } ?? count
            rows[row].holders.reserveCapacity(max(count + 1, min(report.group.voters.count, 5)))
            changeHolders(of: row) { $0.insert(holder, at: position) }
            held[id.owner, default: 0] += 1
            return .groups
        }
        let former = rows[row].holders[position].version
        // A replica that moves from one page to another may be in both for a while.
        guard rows[row].holders[position].page == id.page || version > former else { return [] }
        rows[row].holders[position].page = id.page
        rows[row].holders[position].version = version
        // The same report counts again once a restarted agent has repeated it.
        let isRenewed = Incarnation(rawValue: former).bootEpoch != Incarnation(rawValue: version).bootEpoch
        let before = rows[row].holders[position].report
        guard isRenewed || before != report else { return hasDemandChanged ? .groups : [] }
        let shared = rows[row].sharingMemory(report)
        changeHolders(of: row) { $0[position].report = shared }
        let hasReachChanged =
            before.peers?.unreached != report.peers?.unreached
            || before.isCaughtUp != report.isCaughtUp
                && rows[row].holders.contains { $0.report.peers?.unreached.contains(id.owner) == true }
        return before.group != report.group || hasDemandChanged || hasReachChanged ? .groups : .progress
    }

    private mutating func remove(_ page: PageID, from number: Int) -> StateChanges {
        guard let position = rows[number].place(of: page.owner), rows[number].holders[position].page == page.page else {
            return []
        }
        let last = rows[number].holders[position].report
        changeHolders(of: number) { $0.remove(at: position) }
        // Only brokers that were written for Muster number every configuration of a group.
        if rows[number].isDeclared, last.voting == .promoted, !last.group.voters.contains(page.owner),
            last.group.index > rows[number].newestGroup(isPresent: { _ in true })?.index ?? 0
        {
            rows[number].withdrawn = last.group
        }
        held[page.owner] = held[page.owner].flatMap { $0 > 1 ? $0 - 1 : nil }
        if rows[number].holders.isEmpty, !rows[number].isDeclared {
            numbers[rows[number].id] = nil
            free.append(Int32(number))
            order.remove(at: place(of: rows[number].id))
            orderRevision = revision
        }
        return .groups
    }

    /// The row of a partition, which is created if it is new.
    private mutating func number(of id: PartitionID) -> Int {
        if let number = numbers[id] { return Int(number) }
        let number = makeRow(id)
        order.insert(Int32(number), at: place(of: id))
        orderRevision = revision
        return number
    }

    /// Notes how many replicas an undeclared partition should have: as many as its broker says, otherwise as many as it
    /// had in its first report. Returns whether that number has changed.
    private mutating func noteDemand(of report: ReplicaReport, by owner: MemberID, in row: Int) -> Bool {
        let former = rows[row].replicationFactor
        guard !rows[row].isDeclared, former == 0 || report.wantedReplicas != former,
            TopicPatterns(patterns).select(report.partition.topic)
                || brokersTopics?.contains(report.partition.topic) == true
        else { return false }
        // The number changes with the members, so it is taken from the report that they are taken from.
        let isOutranked = rows[row].holders.contains { other in
            other.owner != owner && other.report.group.index > report.group.index
                && other.report.wantedReplicas != nil
        }
        guard former == 0 || !isOutranked else { return false }
        let wanted = report.wantedReplicas ?? (former > 0 ? former : report.group.voters.count)
        rows[row].replicationFactor = min(max(1, wanted), ReplicaPage.largestGroup)
        return rows[row].replicationFactor != former
    }

    /// The position of a partition in ``order``, or where it would be.
    private func place(of id: PartitionID) -> Int {
        order.partitioningIndex { rows[Int($0)].id >= id }
    }
}

extension ReplicaTable {
    /// Whether a declared partition has never existed.
    ///
    /// - Complexity: O(partitions)
    var hasUncreated: Bool { rows.contains { $0.isDeclared && $0.replicationFactor > 0 && !$0.hasExisted } }

    /// The declared partitions that exist or once existed, in order.
    ///
    /// - Complexity: O(partitions)
    var existence: [PartitionRange] {
        var ranges: [PartitionRange] = []
        for number in order where rows[Int(number)].hasExisted {
            let id = rows[Int(number)].id
            if let last = ranges.last, last.topic == id.topic, last.indices.upperBound + 1 == id.index {
                ranges[ranges.count - 1].indices = last.indices.lowerBound...id.index
            } else {
                ranges.append(PartitionRange(topic: id.topic, indices: id.index...id.index))
            }
        }
        return ranges
    }

    /// Notes that partitions exist or once existed. Undeclared partitions are skipped. Returns whether any of this is
    /// new.
    ///
    /// - Complexity: O(log partitions), and those of them that are in the range
    mutating func noteExistence(of range: PartitionRange) -> Bool {
        let before = existedCount
        let first = place(of: PartitionID(topic: range.topic, index: range.indices.lowerBound))
        for number in order[first...] {
            let id = rows[Int(number)].id
            guard id.topic == range.topic, id.index <= range.indices.upperBound else { break }
            noteExistence(of: Int(number))
        }
        return existedCount > before
    }

    private mutating func noteExistence(of row: Int) {
        guard rows[row].isDeclared, rows[row].replicationFactor > 0, !rows[row].hasExisted else { return }
        rows[row].hasExisted = true
        existedCount += 1
    }
}

extension ReplicaTable.Row {
    /// The group's membership, by the report with the highest index. Reports of present members override the last
    /// reports of absent ones, because no node can act on those.
    func newestGroup(isPresent: (MemberID) -> Bool) -> GroupConfiguration? {
        var best: (place: Int, isPresent: Bool)?
        for place in holders.indices {
            let isPresent = isPresent(holders[place].owner)
            if let best {
                guard isPresent || !best.isPresent else { continue }
                let isNewer = holders[place].report.group.index > holders[best.place].report.group.index
                guard isPresent != best.isPresent || isNewer else { continue }
            }
            best = (place, isPresent)
        }
        let reported = best.map { holders[$0.place].report.group }
        return withdrawn?.index ?? 0 > reported?.index ?? 0 ? withdrawn : reported
    }

    /// The first report with this configuration of the group.
    func report(on group: GroupConfiguration) -> ReplicaReport? {
        holders.indices.first { holders[$0].report.group == group }.map { holders[$0].report }
    }

    /// What a report says of the followers; nil if it says nothing, or is about other voters or another leader.
    func peers(at place: Int, on group: GroupConfiguration) -> ReplicaReport.Peers? {
        guard let peers = holders[place].report.peers, holders[place].report.group.leader == group.leader else {
            return nil
        }
        return holders[place].report.group.voters == group.voters ? peers : nil
    }

    /// The voters that a move of Muster still has to remove.
    func surplusVoters(of group: GroupConfiguration) -> [MemberID] {
        let place = holders.indices.first { place in
            holders[place].report.surplusVoters != nil && holders[place].report.group.voters == group.voters
        }
        return place.flatMap { holders[$0].report.surplusVoters } ?? []
    }

    /// How the group decides on its members.
    var voting: ReplicaReport.Voting {
        holders.indices.lazy.map { holders[$0].report.voting }.first { $0 != .promoted } ?? .promoted
    }

    /// How many replicas must be in sync for writes, by the broker; nil if it does not tell.
    func minInSync(of group: GroupConfiguration) -> Int? {
        let place = holders.indices.first { holders[$0].report.minInSync != nil && holders[$0].report.group == group }
        return place.flatMap { holders[$0].report.minInSync }
    }

    /// ``ReplicaReport/nonVoters``
    func nonVoters(of group: GroupConfiguration) -> [MemberID]? {
        holders.indices.first { holders[$0].report.group == group }.flatMap { holders[$0].report.nonVoters }
    }

    /// Whether the group takes no writes while a further replica catches up.
    func copyStopsWrites(of group: GroupConfiguration) -> Bool {
        holders.indices.contains { holders[$0].report.copyStopsWrites == true && holders[$0].report.group == group }
    }

    /// The same report, with this row's copy of the topic's name and of the voters.
    fileprivate func sharingMemory(_ report: ReplicaReport) -> ReplicaReport {
        var shared = report
        shared.partition = id
        if let twin = holders.indices.first(where: { holders[$0].report.group.voters == report.group.voters }) {
            shared.group.voters = holders[twin].report.group.voters
        }
        return shared
    }

    /// Replicas count as no larger than this, whatever is reported: 256 TiB.
    static let largestSize: UInt64 = 1 << 48

    /// The bytes that are written to it per second: the median of what its nodes report, so that the old figure of a
    /// dead one does not count. Nil if none reports it.
    var traffic: UInt64? {
        let figures = holders.indices.compactMap { holders[$0].report.traffic }.sorted()
        return figures.isEmpty ? nil : figures[figures.count / 2]
    }

    /// The size of one replica: the largest that any node reports.
    var bytes: UInt64 {
        let largest = holders.indices.reduce(0) { max($0, holders[$1].report.totalBytes, holders[$1].report.bytes) }
        return min(largest, Self.largestSize)
    }
}
