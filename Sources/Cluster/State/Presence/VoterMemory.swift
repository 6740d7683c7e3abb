import SWIM

/// What a voter remembers over restarts: the members that groups name, and the partitions that exist or once existed.
/// When they are needed, perhaps no other node knows them.
///
/// A node's data is exchanged only while the node is present. So a coordinator that starts while some nodes are away
/// finds groups with members that it has never heard of, and partitions that no broker reports. Without a memory it
/// would place replicas beside absent ones, ignore operators' orders for absent nodes, and create partitions again that
/// exist.
///
/// The memory changes when a node gets its first replica, and before and after partitions are created. It is written
/// only then.
struct VoterMemory: Codable {
    /// A member that groups name and that is not in the member list.
    struct Stranger: Codable {
        var id: MemberID
        var since: Instant
    }

    /// The most members. If there are more, those that no group has named for the longest time are forgotten.
    static let largestCount = 1_024
    /// The most bytes about partitions. That is enough for 100,000 of them, even if each has a topic of its own. Any
    /// more are not remembered.
    static let largestExistence = 3 << 20
    /// Stands before each creator in the saved bytes.
    private static let creatorMark = MemberID(high: 0, low: 0)

    /// The members that groups name now come first.
    private(set) var members: [RememberedMember] = []
    /// Members that groups name and that are not in the member list, and since when.
    private(set) var strangers: [Stranger] = []
    /// What this voter saw before its restart. Kept until the first call, which brings the current time.
    var former: [Observation] = []
    /// The members that it missed then, and since when. Members that have returned since are removed.
    private var missed: [Stranger] = []
    /// Brokers that groups name and whose agents are missing, with their names.
    private(set) var agentless: [AgentlessBroker] = []
    /// The members that may have created partitions which are not known to exist, sorted.
    private(set) var creators: [MemberID] = []
    /// Whether some of them are not on disk yet. Until they are, the coordinator must not count on this voter.
    private(set) var hasUnsavedCreators = false
    /// Those that were published last.
    private var toldCreators: [MemberID] = []
    /// When to check next what there is to remember; nil while nothing has changed.
    private(set) var lookAt: Instant?
    private var existence: [PartitionRange] = []
    /// How many partitions ``existence`` has.
    private(set) var existedCount = 0
    private var pages = IndexedPages(.existencePages)
    /// Whether the partitions are not published yet, and whether anything is not saved yet.
    private var isUntold = false
    private var isUnwritten = false
    /// For the members that are neither listed nor named by a group.
    private var unused = RetentionTimers()

    init() {}

    // MARK: - Changes

    /// Something has changed. The check follows soon, but not at each change, because its time grows with the number of
    /// partitions.
    ///
    /// - Parameter isOfMembers: false if only groups have changed, which they do all the time during a drain.
    mutating func noteChange(isOfMembers: Bool, partitions count: Int, at now: Instant) {
        let pause = Nanoseconds.microseconds(isOfMembers ? 50 : 200) * UInt64(count)
        lookAt = Instant.earlier(lookAt, now + max(.seconds(1), pause))
    }

    /// Updates the members that groups name now, and the partitions that are known to exist. Returns whether that has
    /// to be saved.
    ///
    /// - Parameters:
    ///   - isListed: whether a member is in the member list.
    ///   - retention: how long a member is remembered that is not listed, and that no group names.
    mutating func update(
        _ counted: [RememberedMember], isListed: (MemberID) -> Bool, partitions: ReplicaTable,
        retention: Nanoseconds = .max, at now: Instant
    ) -> Bool {
        lookAt = nil
        let isCounted = Set(counted.map(\.id))
        let others = members.filter { !isCounted.contains($0.id) }
        let expired = Set(unused.expired(among: others.map(\.id).filter { !isListed($0) }, after: retention, at: now))
        let everybody = counted + others.filter { !expired.contains($0.id) }
        // A member without a known name may be forged, so it displaces no member with a name.
        let order = everybody.filter { !$0.name.isEmpty } + everybody.filter { $0.name.isEmpty }
        let remembered = Array(order.prefix(VoterMemory.largestCount))
        if remembered != members {
            members = remembered
            isUnwritten = true
        }
        let known = strangers
        strangers = members.filter { isCounted.contains($0.id) && !isListed($0.id) }.map { member in
            Stranger(id: member.id, since: known.first { $0.id == member.id }?.since ?? now)
        }
        if partitions.existedCount != existedCount {
            existedCount = partitions.existedCount
            existence = VoterMemory.affordable(partitions.existence)
            isUntold = true
            isUnwritten = true
        }
        defer { isUnwritten = false }
        return isUnwritten
    }

    /// Notes which of the members that groups name are not present. A node that joins now has never heard the names of
    /// their brokers.
    mutating func noteMissing(_ missing: [RememberedMember]) {
        agentless = missing.map { AgentlessBroker($0.id, node: $0.name, name: $0.attributes?.brokerName ?? "") }
    }

    /// The members that groups name and that are not present.
    var absentees: [RememberedMember] {
        let absentIDs = Set(agentless.map(\.member))
        return members.filter { absentIDs.contains($0.id) }
    }

    /// Whether this voter has never heard the attributes of an absent member.
    var lacksDescriptions: Bool { !agentless.isEmpty && absentees.contains { $0.attributes == nil } }

    private static func affordable(_ ranges: [PartitionRange]) -> [PartitionRange] {
        var size = 0
        return Array(
            ranges.prefix { range in
                size += range.bytes.count
                return size <= largestExistence
            })
    }

    /// Makes the next check due at once.
    mutating func lookNow(at now: Instant) { lookAt = now }

    // MARK: - Creators

    func isCreator(_ id: MemberID) -> Bool {
        let place = creators.partitioningIndex { $0 >= id }
        return place < creators.count && creators[place] == id
    }

    /// Replaces the members that may have created partitions.
    mutating func note(creators all: [MemberID]) {
        var seen: Set<MemberID> = []
        let sorted = all.filter { seen.insert($0).inserted }.sorted()
        guard sorted != creators else { return }
        if !sorted.allSatisfy(isCreator) { hasUnsavedCreators = true }
        (creators, isUnwritten) = (sorted, true)
    }

    /// All of the memory is on disk.
    mutating func noteSaved() { hasUnsavedCreators = false }

    // MARK: - Missed members

    /// Continues with the observations from before the start. Returns the members on probation, with the remaining
    /// time.
    mutating func resume(at now: Instant) -> [(member: MemberID, left: Nanoseconds)] {
        defer { former = [] }
        missed = former.compactMap { seen in
            seen.absence.map { Stranger(id: seen.member, since: now.earlier(by: $0)) }
        }
        return former.compactMap { $0.probation > 0 ? ($0.member, $0.probation) : nil }
    }

    /// Since when a member has been missed, if that began before the start.
    func missedSince(_ id: MemberID) -> Instant? { missed.first { $0.id == id }?.since }

    /// A member is present.
    mutating func noteReturn(of id: MemberID) {
        if !missed.isEmpty { missed.removeAll { $0.id == id } }
    }

    // MARK: - Publishing

    /// The pages with the partitions that exist or once existed, if anything in them is new.
    ///
    /// - Parameters:
    ///   - lastVersion: the highest version that this node has made.
    ///   - force: all pages, because other members hold versions that this process has not made.
    mutating func takePages(lastVersion: UInt64, force: Bool) -> [Publication] {
        let saved = hasUnsavedCreators && !creators.isEmpty ? toldCreators : creators
        guard isUntold || force || saved != toldCreators else { return [] }
        (isUntold, toldCreators) = (false, saved)
        let values = existence.map(\.bytes) + saved.map(VoterMemory.bytes(ofCreator:))
        let elements = values.map { PackedPages.Element(bytes: $0, meaning: $0) }
        return pages.update(elements, lastVersion: lastVersion, force: force)
    }

    /// a zero · the member
    private static func bytes(ofCreator id: MemberID) -> [UInt8] {
        var writer = ValueWriter()
        writer.write("")
        writer.write(id)
        return writer.bytes
    }

    /// Other members hold pages of an earlier run. An index has to declare them void, even if there are no pages now.
    mutating func expectIndex() { pages.expectIndex() }

    // MARK: - Saving

    /// Reads what was saved. What cannot be read is left out, because the other voters know it too.
    ///
    /// - Parameter state: learns which partitions exist or once existed. Partitions that no topic declares any more are
    ///   forgotten.
    init(restored: [UInt8], into state: inout ReplicatedState) {
        var reader = PacketReader(restored.span.bytes)
        guard !restored.isEmpty else { return }
        let isComplete: Bool
        (members, isComplete) = VoterMemory.members(from: &reader)
        var ranges: [PartitionRange] = []
        while isComplete, reader.remaining > 0, restored[restored.count - reader.remaining] != 0,
            let range = try? PartitionRange(from: &reader), ranges.last?.precedes(range) ?? true
        {
            ranges.append(range)
        }
        if isComplete { readBrokerNames(from: &reader) }
        state.noteExistence(of: ranges)
        existedCount = state.partitions.existedCount
        existence = state.partitions.existence
        isUntold = !existence.isEmpty
        isUnwritten = existence != ranges
    }

    /// Reads the members with which the saved bytes begin, as far as they are intact.
    @_lifetime(reader: copy reader)
    static func members(from reader: inout PacketReader) -> (members: [RememberedMember], isComplete: Bool) {
        guard let count = try? reader.readNumber(upTo: VoterMemory.largestCount) else { return ([], false) }
        var members: [RememberedMember] = []
        while members.count < count, let member = try? RememberedMember(from: &reader) { members.append(member) }
        return (members, members.count == count)
    }

    /// Reads the names of the members' brokers and the creators, if they follow.
    @_lifetime(reader: copy reader)
    private mutating func readBrokerNames(from reader: inout PacketReader) {
        guard (try? reader.readText())?.isEmpty ?? false else { return }
        while reader.remaining > 0, let id = try? reader.readMemberID(), let name = try? reader.readText() {
            if id == VoterMemory.creatorMark, let creator = MemberID(name), creators.last.map({ $0 < creator }) ?? true
            {
                creators.append(creator)
            } else if let place = members.firstIndex(where: { $0.id == id }) {
                members[place].attributes?.brokerName = name
            }
        }
    }

    /// number of members · members · ranges of partitions · a zero and the names of the members' brokers, if any are
    /// known. Empty if there are neither members nor partitions. No range begins with a zero. Each creator follows
    /// like a name, of a member that does not exist.
    var bytes: [UInt8] {
        guard !members.isEmpty || !existence.isEmpty || !creators.isEmpty else { return [] }
        var writer = ValueWriter()
        writer.write(number: members.count)
        for member in members { member.write(to: &writer) }
        var bytes = existence.reduce(into: writer.bytes) { $0 += $1.bytes }
        let named = members.filter { $0.attributes?.brokerName != nil }
        guard !named.isEmpty || !creators.isEmpty else { return bytes }
        var names = ValueWriter()
        names.write("")
        for member in named {
            names.write(member.id)
            names.write(member.attributes?.brokerName ?? "", atMost: 255)
        }
        for id in creators {
            names.write(VoterMemory.creatorMark)
            names.write(id.description)
        }
        bytes += names.bytes
        return bytes
    }
}
