import CPrefetch
import Placement
import SWIM

/// Every member's entries, as far as this node knows them.
///
/// Each entry has one owner, and only the owner makes versions of it; the newest version wins. So two copies that have
/// received the same entries are equal, whatever the order, and need no agreement. Obsolete pages are dropped because
/// of another entry: the owner's inventory and its tenure say how many pages there are and which versions are void.
struct ReplicatedState: Codable {
    /// One member's entries.
    struct Owner: Codable {
        var entries: OwnerEntries
        /// Whether the member is alive or suspect in the local member list. Only then its entries are in the digest.
        var isPresent: Bool

        var id: MemberID { entries.owner }
    }

    /// The result of an entry that another member has sent.
    enum Outcome: Equatable {
        /// It is newer than the stored version, and has replaced it.
        case accepted
        /// It is not new.
        case known
        /// It names this node as its owner. Only this node makes versions of the entry, and has made a newer one or
        /// will.
        case own
        /// A limit forbids it.
        case refused
    }

    /// The most entries of one owner.
    static let largestOwner = 16_384
    /// The most entries at all.
    static let largestCount = 262_144

    /// The owners by their numbers. A member without a number has no entries.
    private(set) var owners: [Owner] = []
    /// Finds the owners by their identities.
    private var numbers = SlotTable()
    /// Keeps peers from choosing identities that slow down ``numbers``.
    private var secret: UInt64 = 1
    /// The unused numbers.
    private var free: [Int32] = []
    /// The members that have ever coordinated, in the order of their identities.
    private(set) var tenured: [MemberID] = []
    /// The members that have published anything about brokers without agents, in the order of their identities.
    private(set) var sightingOwners: [MemberID] = []
    let local: MemberID
    /// The highest version made so far.
    private(set) var lastVersion: UInt64
    /// Whether this run of the process has published what its broker holds.
    private var hasPublishedInventory = false
    /// The number of entries.
    private(set) var count = 0
    /// The partitions, as the entries describe them.
    private(set) var partitions: ReplicaTable
    /// The highest plausible epoch from which a group has accepted a step, as far as brokers have reported.
    private(set) var highestGroupEpoch: UInt64 = 0
    /// Epochs of groups above this are not plausible.
    private var groupEpochLimit: UInt64 = 0
    /// Whether such epochs were reported.
    private var hasExcessiveEpochs = false
    // The fields that every packet needs come last, side by side.

    /// The entries in the order in which they are compared with others'.
    private(set) var index = StateIndex()
    /// What changed since the last ``takeChanges()``.
    private var changes: StateChanges = []

    /// What a checkpoint has. The rest follows from it, see ``reindex()``.
    private enum CodingKeys: CodingKey {
        case owners, free, tenured, sightingOwners, local, lastVersion, hasPublishedInventory, count, partitions
        case highestGroupEpoch, groupEpochLimit, hasExcessiveEpochs, changes
    }

    /// Creates the state of a node that knows nothing yet.
    init(
        local: MemberID, bootEpoch: UInt64, topics: [TopicDeclaration], managing patterns: [String] = [],
        followsBrokers: Bool = false, secret: UInt64 = 1
    ) {
        self.local = local
        self.secret = secret | 1
        lastVersion = ReplicatedState.firstVersion(bootEpoch: bootEpoch)
        partitions = ReplicaTable(topics: topics, managing: patterns, followsBrokers: followsBrokers)
        setPresence(of: local, true)
    }

    /// Takes reports that come from a poll instead of an entry. Returns what has changed.
    mutating func update(of owner: MemberID, with reports: [ReplicaReport], removing removed: [PartitionID])
        -> StateChanges
    {
        partitions.update(of: owner, with: reports, removing: removed)
    }

    /// The version above which a run of a process numbers its entries.
    static func firstVersion(bootEpoch: UInt64) -> UInt64 {
        min(Incarnation(bootEpoch: bootEpoch).rawValue, StateEntry.largestVersion)
    }

    // MARK: - Reading

    /// A digest of the entries of present owners. Nodes with the same entries have the same digest.
    var digest: UInt64 { index.digest }

    func owner(_ id: MemberID) -> Owner? {
        number(of: id).map { owners[$0] }
    }

    func number(of id: MemberID) -> Int? {
        numbers.slot(hash: id.hash(secret: secret)) { owners[$0].id == id }
    }

    /// Fetches the data that every call needs into the processor's cache.
    ///
    /// This changes nothing, but is mutating like all functions that prefetch.
    mutating func fetch() { withUnsafeMutablePointer(to: &index) { muster_prefetch($0) } }

    /// Prefetches the data that a lookup of these entries and their owners needs.
    mutating func fetch(_ references: [StateEntry.Reference]) {
        for reference in references {
            numbers.fetch(hash: reference.owner.hash(secret: secret))
            index.fetch(reference.place)
        }
        owners.withUnsafeBufferPointer { known in
            for reference in references {
                let number = numbers.firstSlot(hash: reference.owner.hash(secret: secret))
                if number >= 0 { muster_prefetch(known.baseAddress! + number) }
            }
        }
    }

    func entry(_ reference: StateEntry.Reference) -> StateEntry? {
        guard let number = number(of: reference.owner) else { return nil }
        return owners[number].entries[reference.key]
    }

    /// Whether a member's attributes are known.
    func hasAttributes(of id: MemberID) -> Bool { number(of: id).map { owners[$0].entries.hasAttributes } ?? false }

    /// Whether a member's attributes are known, and were published since its last start.
    func hasCurrentAttributes(of member: Member) -> Bool {
        let version = version(of: StateEntry.Reference(owner: member.id, key: StateKey(.attributes)))
        return version.map { $0 >= ReplicatedState.firstVersion(bootEpoch: member.incarnation.bootEpoch) } ?? false
    }

    /// The stored version of an entry; nil if there is none.
    func version(of reference: StateEntry.Reference) -> UInt64? { index.version(of: reference) }

    func attributes(of id: MemberID) -> NodeAttributes? {
        guard case .attributes(let attributes)? = owner(id)?.entry(StateKey(.attributes))?.payload else { return nil }
        return attributes
    }

    /// How many pages of replicas a node publishes; nil if its broker has not reported yet.
    func inventory(of id: MemberID) -> StatePayload.Inventory? {
        owner(id)?.inventory
    }

    /// Whether the complete report of a node's broker has arrived.
    func hasFullReport(of id: MemberID) -> Bool {
        guard let owner = owner(id), let inventory = owner.inventory else { return false }
        // A later page may arrive before an earlier one. The numbers rise, so the last page tells whether any is
        // missing.
        let pages = owner.pages(.replicas).prefix(inventory.pages)
        guard pages.count == inventory.pages else { return false }
        return pages.last.map { Int($0.key.page) == inventory.pages - 1 && $0.version >= inventory.floor } ?? true
    }

    /// The version with which a node has announced the pages of its report; nil if it has not.
    func inventoryVersion(of id: MemberID) -> UInt64? { owner(id)?.entry(StateKey(.inventory))?.version }

    /// Whether a node's last report is from an earlier run of its agent.
    func isReportFormer(of member: Member) -> Bool {
        inventoryVersion(of: member.id).map { $0 < Self.firstVersion(bootEpoch: member.incarnation.bootEpoch) } ?? false
    }

    /// Whether a node has published that its broker is gone: it announces one page more than there is, see
    /// ``HostedReplicas/noteBrokerAbsent(at:)``. While a long report is still arriving, other pages are missing, too.
    func isBrokerAbsent(_ id: MemberID) -> Bool {
        guard let owner = owner(id), let inventory = owner.inventory else { return false }
        let pages = owner.pages(.replicas).prefix(inventory.pages)
        // Releases before 0.6.0 publish that when they stop, even without a broker, and their next process inherits it.
        guard pages.count == inventory.pages - 1, attributes(of: id)?.isBrokerless != true else { return false }
        return pages.last.map { Int($0.key.page) == pages.count - 1 } ?? true
    }

    /// Whether all pages have arrived in which a node lists the partitions that exist or once existed. Only voters have
    /// such pages.
    func hasFullExistence(of id: MemberID) -> Bool {
        guard let owner = owner(id), case .existence(let index)? = owner.entry(StateKey(.existence))?.payload else {
            return true
        }
        return owner.pages(.existencePages).count >= index.pages
    }

    /// Notes a change of something else that views show.
    mutating func note(_ change: StateChanges) { changes.formUnion(change) }

    mutating func takeChanges() -> StateChanges {
        let taken = changes
        changes = []
        return taken
    }

    // MARK: - Own entries

    /// Makes a new version of one of this node's entries.
    @discardableResult
    mutating func publish(_ key: StateKey, _ payload: StatePayload, value: [UInt8]) -> StateEntry {
        precondition(value.count <= StateEntry.largestValue, "the value does not fit a packet")
        if lastVersion < .max { lastVersion += 1 }
        if key.kind == .inventory { hasPublishedInventory = true }
        let entry = StateEntry(owner: local, key: key, version: lastVersion, value: value, payload: payload)
        store(entry, of: number(of: local) ?? makeOwner(local, isPresent: true))
        return entry
    }

    /// Another member holds a version of this node's entries that this process has not made. The next versions must be
    /// higher.
    ///
    /// The caller must check that the version is plausible; see ``StateEntry/largestRelayedLead``.
    mutating func outrank(_ version: UInt64) {
        lastVersion = max(lastVersion, min(version, StateEntry.largestVersion))
    }

    // MARK: - Others' entries

    /// Stores an entry if it is newer than the stored version.
    ///
    /// - Parameter isPresent: whether its owner, who must be in the local member list, is alive or suspect.
    mutating func merge(_ entry: StateEntry, isPresent: Bool) -> Outcome {
        guard entry.owner != local || adopts(entry.key, version: entry.version) else { return .own }
        let number = number(of: entry.owner) ?? makeOwner(entry.owner, isPresent: isPresent)
        let held = owners[number].entries[entry.key]?.version
        if let held, held >= entry.version { return .known }
        if owners[number].voids(entry.key, version: entry.version) { return .known }
        if held == nil {
            guard count < ReplicatedState.largestCount, owners[number].entries.count < ReplicatedState.largestOwner
            else { return .refused }
        }
        store(entry, of: number)
        return .accepted
    }

    /// Whether an entry of an earlier run of this process is adopted from other members. What its broker held is valid
    /// until the broker reports again, and what it planned until there is a new plan.
    func adopts(_ key: StateKey, version: UInt64) -> Bool {
        guard version <= lastVersion else { return false }
        switch key.kind {
        case .inventory, .replicas: return !hasPublishedInventory
        case .moves: return owner(local).map { !$0.voids(key, version: version) } ?? true
        default: return false
        }
    }

    /// Sets whether an owner is alive or suspect in the local member list.
    mutating func setPresence(of id: MemberID, _ isPresent: Bool) {
        guard let number = number(of: id) else {
            makeOwner(id, isPresent: isPresent)
            return
        }
        guard owners[number].isPresent != isPresent else { return }
        owners[number].isPresent = isPresent
        for entry in owners[number].entries { index.count(item(for: entry, of: number), isPresent) }
        changes.insert(.presence)
    }

    /// Drops everything of a member that is no longer in the member list.
    mutating func forget(_ id: MemberID) {
        guard id != local, let number = number(of: id) else { return }
        for entry in owners[number].entries { remove(entry.key, of: number) }
        removeNumber(number)
        owners[number].isPresent = false
        free.append(Int32(number))
        changes.formUnion([.presence, .groups])
    }

    // MARK: - Storing

    @discardableResult
    private mutating func makeOwner(_ id: MemberID, isPresent: Bool) -> Int {
        let owner = Owner(entries: OwnerEntries(of: id), isPresent: isPresent)
        let number: Int
        if let unused = free.popLast() {
            number = Int(unused)
            owners[number] = owner
        } else {
            number = owners.count
            owners.append(owner)
        }
        addNumber(number)
        changes.insert(.presence)
        return number
    }

    private mutating func addNumber(_ number: Int) {
        let (owners, secret) = (owners, secret)
        numbers.insert(number) { owners[$0].id.hash(secret: secret) }
    }

    private mutating func removeNumber(_ number: Int) {
        let (owners, secret) = (owners, secret)
        numbers.remove(number) { owners[$0].id.hash(secret: secret) }
    }

    private mutating func store(_ entry: StateEntry, of number: Int) {
        var stored = entry
        // The table has the reports.
        if entry.key.kind == .replicas { stored.payload = .replicas([]) }
        let old = owners[number].entries.update(stored)
        if old == nil { count += 1 }
        index.insert(item(for: entry, of: number), isCounted: owners[number].isPresent)
        apply(entry, old: old)
        collect(after: entry, of: number)
    }

    private func item(for entry: StateEntry, of number: Int) -> StateIndex.Item {
        StateIndex.Item(
            place: entry.reference.place, reference: entry.reference, owner: Int32(number), version: entry.version)
    }

    private mutating func apply(_ entry: StateEntry, old: StateEntry?) {
        switch entry.payload {
        case .attributes:
            changes.insert(.attributes)
        case .inventory:
            // The inventory tells which pages make up the full report.
            if old?.payload != entry.payload { changes.insert(.attributes) }
        case .replicas(let new):
            if old == nil, Int(entry.key.page) < inventory(of: entry.owner)?.pages ?? .max {
                changes.insert(.attributes)
            }
            for report in new { noteEpoch(of: report) }
            changes.formUnion(
                partitions.replace(page: entry.key.page, of: entry.owner, with: new, version: entry.version))
        case .tenure:
            if old == nil {
                tenured.insert(entry.owner, at: tenured.firstIndex { entry.owner < $0 } ?? tenured.count)
            }
            changes.insert(.plan)
        case .steps, .moves, .refusals, .holds:
            changes.insert(.plan)
        case .directives, .directivePages:
            changes.insert(.directives)
        case .observations, .observationPages:
            changes.insert(.observations)
        case .agentless, .agentlessPages:
            let place = sightingOwners.partitioningIndex { $0 >= entry.owner }
            if place == sightingOwners.count || sightingOwners[place] != entry.owner {
                sightingOwners.insert(entry.owner, at: place)
            }
            changes.insert(.observations)
        case .existence:
            break
        case .existencePages(let ranges, let creators):
            noteExistence(of: ranges)
            if !creators.isEmpty { changes.insert(.observations) }
        }
    }

    /// Sets which partitions should exist, and notes which of them exist or once existed.
    ///
    /// - Parameter removed: members that will not return.
    mutating func declare(_ topics: [TopicDeclaration], without removed: Set<MemberID> = []) {
        partitions.declare(topics, without: removed)
        for owner in owners where !removed.contains(owner.id) {
            for entry in owner.pages(.existencePages) {
                if case .existencePages(let ranges, _) = entry.payload { noteExistence(of: ranges) }
            }
        }
        changes.insert(.groups)
    }

    /// Notes that partitions exist or once existed, whichever member says so. This is never undone.
    mutating func noteExistence(of ranges: [PartitionRange]) {
        for range in ranges where partitions.noteExistence(of: range) { changes.insert(.observations) }
    }

    private mutating func noteEpoch(of report: ReplicaReport) {
        if report.group.epoch <= groupEpochLimit {
            highestGroupEpoch = max(highestGroupEpoch, report.group.epoch)
        } else {
            hasExcessiveEpochs = true
        }
    }

    /// Raises the highest epoch that is accepted in reports of groups.
    ///
    /// - Complexity: O(1), but O(replicas) if higher epochs were reported before.
    mutating func raiseGroupEpochLimit(to limit: UInt64) {
        guard limit > groupEpochLimit else { return }
        groupEpochLimit = limit
        guard hasExcessiveEpochs else { return }
        hasExcessiveEpochs = false
        for row in partitions.rows {
            for holder in row.holders { noteEpoch(of: holder.report) }
        }
    }

    /// Drops the pages that an inventory or a tenure declares void.
    private mutating func collect(after entry: StateEntry, of number: Int) {
        switch entry.key.kind {
        case .inventory, .tenure, .directives, .observations, .existence, .agentless: break
        case .attributes, .replicas, .steps, .moves, .refusals, .directivePages, .observationPages, .holds,
            .existencePages, .agentlessPages, .proposal:
            return
        }
        let owner = owners[number]
        for held in owner.entries
        where held.key.kind.index == entry.key.kind && owner.voids(held.key, version: held.version) {
            remove(held.key, of: number)
        }
    }

    private mutating func remove(_ key: StateKey, of number: Int) {
        let entry = owners[number].entries.remove(key)
        count -= 1
        index.remove(item(for: entry, of: number), isCounted: owners[number].isPresent)
        switch entry.payload {
        case .replicas:
            changes.formUnion(partitions.replace(page: key.page, of: entry.owner, with: [], version: entry.version))
        case .attributes, .inventory:
            changes.insert(.attributes)
        case .tenure:
            tenured.removeAll { $0 == entry.owner }
            changes.insert(.plan)
        case .steps, .moves, .refusals, .holds:
            changes.insert(.plan)
        case .directives, .directivePages:
            changes.insert(.directives)
        case .observations, .observationPages:
            changes.insert(.observations)
        case .agentless:
            sightingOwners.removeAll { $0 == entry.owner }
            changes.insert(.observations)
        case .agentlessPages:
            changes.insert(.observations)
        case .existence, .existencePages:
            break
        }
    }

    /// Rebuilds the indices of owners and entries that were read from a checkpoint.
    mutating func reindex() throws(CheckpointError) {
        let fault = CheckpointError("the replicated state contradicts itself")
        var isUsed = [Bool](repeating: true, count: owners.count)
        for number in free {
            guard isUsed.indices.contains(Int(number)), isUsed[Int(number)], owners[Int(number)].entries.isEmpty else {
                throw fault
            }
            isUsed[Int(number)] = false
        }
        for number in owners.indices where isUsed[number] {
            addNumber(number)
            for entry in owners[number].entries {
                index.insert(item(for: entry, of: number), isCounted: owners[number].isPresent)
            }
        }
        guard checkInvariants() else { throw fault }
    }

    /// Whether the index agrees with the entries. Checked in debug builds. O(entries).
    func checkInvariants() -> Bool {
        var hashes = [UInt64](repeating: 0, count: DigestMessage.buckets)
        var count = 0
        for owner in owners {
            guard owner.pages(.attributes).isEmpty else { return false }
            var last: StateKey?
            // By position, because an entry is large.
            for position in owner.entries.indices {
                let reference = owner.entries[position].reference
                if let last, last >= reference.key { return false }
                last = reference.key
                let version = owner.entries[position].version
                guard reference.owner == owner.id, self.version(of: reference) == version else { return false }
                guard owner.isPresent else { continue }
                let place = reference.place
                hashes[DigestMessage.bucket(of: place)] &+= StateEntry.hash(place: place, version: version)
            }
            count += owner.entries.count
        }
        return count == self.count && count == index.count && hashes == index.hashes
            && hashes.reduce(0, &+) == digest
    }
}

extension ReplicatedState.Owner {
    func entry(_ key: StateKey) -> StateEntry? { entries[key] }

    var inventory: StatePayload.Inventory? {
        guard case .inventory(let inventory)? = entry(StateKey(.inventory))?.payload else { return nil }
        return inventory
    }

    var tenure: TenureAnnouncement? {
        guard case .tenure(let tenure)? = entry(StateKey(.tenure))?.payload else { return nil }
        return tenure
    }

    /// The pages of a kind, in order.
    func pages(_ kind: StateKey.Kind) -> ArraySlice<StateEntry> { entries.pages(kind) }

    /// Whether the owner's inventory or tenure says that a page is obsolete.
    func voids(_ key: StateKey, version: UInt64) -> Bool {
        guard let kind = key.kind.index, let index = entry(StateKey(kind)) else { return false }
        switch index.payload {
        case .inventory(let inventory), .directives(let inventory), .observations(let inventory),
            .existence(let inventory), .agentless(let inventory):
            return inventory.voids(page: key.page, version: version, own: index.version)
        case .tenure(let tenure):
            return tenure.voids(key.kind, page: key.page, version: version, own: index.version)
        case .attributes, .replicas, .steps, .moves, .refusals, .directivePages, .observationPages, .holds,
            .existencePages, .agentlessPages:
            return false
        }
    }
}
