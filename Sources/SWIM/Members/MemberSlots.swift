/// The member list. Each member has a slot; slot 0 is this member.
///
/// An identity is looked up once, when a packet is read. All other code works with slots. Present members (alive or
/// suspect) are also in a list of their own, so that a random one is drawn in O(1).
///
/// Not copyable, so that passing it to the parts of the protocol never copies it by mistake.
struct MemberSlots: ~Copyable {
    private let inPlace = InPlace()

    /// The fields that are used when a packet is handled. Names are stored apart, since they are rarely used.
    struct Record: Codable {
        var id: MemberID
        var endpoint: Endpoint
        var incarnation: Incarnation
        /// When the member took on its present state.
        var stateSince: Instant
        /// Raised with every accepted change: timers of earlier changes are void.
        var revision: UInt32
        /// For how many seconds a dead or left member had been so at others when this one heard of it.
        var priorAge: UInt32 = 0
        var state: MemberState
        var isOccupied: Bool
        /// Whether the member was ever present here. If not, ``Effects/events`` has neither its death nor its end.
        var wasPresent = true
        /// Whether the member was declared dead without a witness, and has not been checked since.
        var isDoubtful = false
        /// Whether the member is a suspect only because another member has declared it dead.
        var isQuestioned = false
        /// Whether an operator has removed the member for good.
        var isRemoved: Bool { state == .left && priorAge == Update.endlessAge }
    }

    fileprivate struct Suspect: Codable {
        var slot: Int32
        var suspicion: Suspicion
    }

    /// The positions of a slot in other lists; −1 where it is not in the list.
    private struct Positions {
        /// In ``MemberSlots/peers``.
        var peer: Int32 = -1
        /// In `suspicions`.
        var suspicion: Int32 = -1
        /// In ``MemberSlots/dead``.
        var death: Int32 = -1
    }

    // The fields that every packet reads come first.

    /// Finds the slots of the other members.
    private var index: MemberIndex
    private let local: MemberID
    /// The slots of present members other than this one, in no particular order.
    private(set) var peers = PagedArray<Int32>()
    private var freeSlots: [Int32] = []
    /// How many slots stay empty for ever: the one that this member has in the list that it was seated with.
    private var vacantCount = 0
    /// ⌈ln(n+1)⌉ for *n* present members. How often an update is sent is a multiple of it.
    private(set) var reach = 1
    /// How many members are marked as doubtful.
    private(set) var doubtfulCount = 0
    /// The slots of dead members, in no particular order. Those that left are not among them.
    private(set) var dead: [Int32] = []
    /// A digest of the present members and their incarnations. Lists that agree in these have the same digest, and
    /// others almost certainly have another one. Updated with every change.
    var digest: UInt64 { ranges.total }
    /// The same by ranges of the identities.
    private(set) var ranges = ViewDigest()
    private(set) var records: RecordList

    // The rest.

    /// Raised by every change of the list. A result that was computed from the list stays valid while this stays the
    /// same.
    private(set) var changeCount: UInt64 = 0
    private(set) var names = PagedArray<String>()
    /// Finds present members other than this one by their names.
    private var holders = SlotTable()
    /// The suspicions of all suspects, in no particular order.
    private var suspicions: [Suspect] = []
    private var positions = PagedArray<Positions>()
    /// The member that this one watches.
    private(set) var neighbour: Neighbour

    /// The list of a member that knows only itself.
    ///
    /// - Parameter secret: a number that no peer knows, so that none can choose identities that slow the index down.
    init(local: Member, at now: Instant, secret: UInt64) {
        self.local = local.id
        index = MemberIndex(secret: secret)
        neighbour = Neighbour(of: local.id)
        records = RecordList(MemberSlots.record(of: local, at: now, priorAge: 0))
        appendColumns(name: local.name)
        if local.state.isPresent { ranges.add(local.id, local.incarnation) }
        countReach()
    }

    /// A list for ``seat(_:neighbour:)``, in which slot 0 is empty.
    init(of members: [Member], secret: UInt64) {
        let nobody = Member(
            id: MemberID(high: 0, low: 0), name: "", endpoint: Endpoint(ipv4: 0, port: 0),
            incarnation: Incarnation(rawValue: 0), state: .left)
        self.init(local: nobody, at: Instant(nanoseconds: 0), secret: secret)
        records[0].isOccupied = false
        for member in members {
            precondition(member.state.isPresent, "only present members are seated")
            insert(member, at: Instant(nanoseconds: 0))
        }
    }

    /// Adopts a whole list, except for this member, in O(1) per page. Both lists share the memory of what neither
    /// changes.
    ///
    /// - Parameter neighbour: the slot in it that follows this member on the ring of identities.
    mutating func seat(_ list: borrowing MemberSlots, neighbour: Int?) {
        changeCount &+= 1
        precondition(records.count == 1, "the list already has other members")
        let name = names[0]
        let id = local
        let ownSlot = list.index.slot(of: id, in: list.records)
        if let ownSlot {
            let isPresent = list.records[ownSlot].incarnation == records[0].incarnation
            precondition(isPresent, "the list has another incarnation of this member")
        }
        // Its slot stays in the shared index, but searches for this member do not use the index.
        records.share(list.records, vacating: ownSlot)
        names = list.names
        peers = list.peers
        positions = list.positions
        index = list.index
        holders = list.holders
        ranges = list.ranges
        names[0] = name
        if let ownSlot {
            vacantCount = 1
            removePeer(ownSlot)
        } else {
            ranges.add(id, records[0].incarnation)
        }
        if let neighbour { self.neighbour.include(neighbour, records[neighbour].id) }
        countReach()
    }

    /// The members in the list, dead ones included.
    var count: Int { records.count - freeSlots.count - vacantCount }

    @inline(__always)
    func slot(of id: MemberID) -> Int? {
        id == local ? 0 : index.slot(of: id, in: records)
    }

    /// The slot that a search for an identity looks at first; −1 if there is none.
    @inline(__always)
    func firstSlot(of id: MemberID) -> Int { index.firstSlot(of: id) }

    /// Prefetches the place where the search for an identity begins.
    @inline(__always)
    func fetchPlace(of id: MemberID) { index.fetch(id) }

    /// The present member that holds a name.
    func holder(of name: String) -> Int? {
        if name == names[0] { return records[0].state.isPresent ? 0 : nil }
        return holders.slot(hash: index.hash(of: name)) { names[$0] == name }
    }

    private mutating func addHolder(_ slot: Int) {
        let (index, names) = (index, names)
        holders.insert(slot) { index.hash(of: names[$0]) }
    }

    private mutating func removeHolder(_ slot: Int) {
        let (index, names) = (index, names)
        holders.remove(slot) { index.hash(of: names[$0]) }
    }

    func member(at slot: Int) -> Member {
        let record = records[slot]
        return Member(
            id: record.id, name: names[slot], endpoint: record.endpoint, incarnation: record.incarnation,
            state: record.state)
    }

    /// Adds a member that is not in the list. Its name must be free if it is present.
    @discardableResult
    mutating func insert(_ member: Member, at now: Instant, priorAge: UInt32 = 0) -> Int {
        changeCount &+= 1
        precondition(slot(of: member.id) == nil, "the member is already in the list")
        let record = MemberSlots.record(of: member, at: now, priorAge: priorAge)
        let slot: Int
        if let free = freeSlots.popLast() {
            slot = Int(free)
            let revision = records[slot].revision &+ 1
            records[slot] = record
            records[slot].revision = revision
            names[slot] = member.name
        } else {
            slot = records.count
            records.append(record)
            appendColumns(name: member.name)
        }
        index.insert(slot, in: records)
        if member.state.isPresent {
            makePresent(slot)
            ranges.add(member.id, member.incarnation)
        }
        if member.state == .dead { addToDead(slot) }
        return slot
    }

    private static func record(of member: Member, at now: Instant, priorAge: UInt32) -> Record {
        Record(
            id: member.id, endpoint: member.endpoint, incarnation: member.incarnation, stateSince: now, revision: 0,
            priorAge: priorAge, state: member.state, isOccupied: true, wasPresent: member.state.isPresent)
    }

    /// Adds the other columns for a new slot.
    private mutating func appendColumns(name: String) {
        names.append(name)
        positions.append(Positions())
    }

    /// Drops a member from the list. Its slot is reused.
    mutating func remove(at slot: Int) {
        changeCount &+= 1
        precondition(slot != 0 && records[slot].isOccupied, "there is no member in the slot")
        if records[slot].state.isPresent { ranges.subtract(records[slot].id, records[slot].incarnation) }
        makeAbsent(slot)
        removeFromDead(slot)
        endSuspicion(of: slot)
        index.remove(slot, in: records)
        records[slot].isOccupied = false
        records[slot].revision &+= 1
        names[slot] = ""
        freeSlots.append(Int32(slot))
    }

    /// Gives a member another state or incarnation. Timers of its earlier states become void.
    mutating func update(_ slot: Int, state: MemberState, incarnation: Incarnation, at now: Instant) {
        changeCount &+= 1
        let wasPresent = records[slot].state.isPresent
        if wasPresent { ranges.subtract(records[slot].id, records[slot].incarnation) }
        if state != .suspect || records[slot].incarnation != incarnation { endSuspicion(of: slot) }
        if records[slot].state != state { records[slot].stateSince = now }
        records[slot].state = state
        records[slot].incarnation = incarnation
        records[slot].revision &+= 1
        records[slot].priorAge = 0
        records[slot].isQuestioned = false
        removeFromDead(slot)
        if state == .dead { addToDead(slot) }
        if state.isPresent {
            ranges.add(records[slot].id, incarnation)
            records[slot].wasPresent = true
        }
        if state.isPresent, !wasPresent { makePresent(slot) }
        if !state.isPresent, wasPresent { makeAbsent(slot) }
    }

    /// Dates this member's own state from its first join. Before that, no time is known.
    mutating func begin(at now: Instant) {
        changeCount &+= 1
        if records[0].stateSince.nanoseconds == 0 { records[0].stateSince = now }
    }

    /// Gives a member another address.
    mutating func move(_ slot: Int, to endpoint: Endpoint) {
        changeCount &+= 1
        records[slot].endpoint = endpoint
    }

    /// Gives a member another name, which must be free if the member is present.
    mutating func rename(_ slot: Int, to name: String) {
        changeCount &+= 1
        precondition(slot != 0, "this member cannot be renamed")
        let isPresent = records[slot].state.isPresent
        if isPresent { removeHolder(slot) }
        names[slot] = name
        if isPresent { addHolder(slot) }
    }

    // MARK: - Suspicions

    /// The suspicion of a member, if it is a suspect.
    func suspicion(of slot: Int) -> Suspicion? {
        let position = Int(positions[slot].suspicion)
        return position < 0 ? nil : suspicions[position].suspicion
    }

    /// The number of suspects.
    var suspectCount: Int { suspicions.count }

    /// How many accusers of a member are known.
    func accuserCount(of slot: Int) -> Int {
        let position = Int(positions[slot].suspicion)
        return position < 0 ? 0 : suspicions[position].suspicion.accusers.count
    }

    /// One of a suspect's accusers.
    func accuser(_ index: Int, of slot: Int) -> MemberID {
        suspicions[Int(positions[slot].suspicion)].suspicion.accusers[index]
    }

    /// Whether a certain member is known to accuse another one.
    func hasAccuser(_ accuser: MemberID, of slot: Int) -> Bool {
        let position = Int(positions[slot].suspicion)
        return position >= 0 && suspicions[position].suspicion.accusers.contains(accuser)
    }

    /// Records the suspicion of a member that has just become a suspect.
    mutating func beginSuspicion(of slot: Int, _ suspicion: Suspicion) {
        changeCount &+= 1
        precondition(records[slot].state == .suspect, "the member is not a suspect")
        endSuspicion(of: slot)
        positions[slot].suspicion = Int32(suspicions.count)
        suspicions.append(Suspect(slot: Int32(slot), suspicion: suspicion))
    }

    /// Adds an accuser to a suspicion. Returns whether it is a new one and there was room.
    mutating func addAccuser(_ accuser: MemberID, of slot: Int) -> Bool {
        changeCount &+= 1
        let position = Int(positions[slot].suspicion)
        guard position >= 0, suspicions[position].suspicion.accusers.count < Suspicion.accuserLimit,
            !suspicions[position].suspicion.accusers.contains(accuser)
        else { return false }
        suspicions[position].suspicion.accusers.append(accuser)
        return true
    }

    /// Records that another member has declared a suspect dead. Returns whether that is new.
    mutating func declare(_ slot: Int) -> Bool {
        changeCount &+= 1
        let position = Int(positions[slot].suspicion)
        guard position >= 0, !suspicions[position].suspicion.isDeclared else { return false }
        suspicions[position].suspicion.isDeclared = true
        return true
    }

    private mutating func endSuspicion(of slot: Int) {
        let position = Int(positions[slot].suspicion)
        guard position >= 0 else { return }
        positions[slot].suspicion = -1
        let last = suspicions.removeLast()
        if Int(last.slot) != slot {
            suspicions[position] = last
            positions[Int(last.slot)].suspicion = Int32(position)
        }
    }

    // MARK: - The dead

    /// How many members in the list are dead or left.
    var tombstoneCount: Int { count - 1 - peers.count }

    /// Records for how long others have considered a member dead.
    mutating func age(_ slot: Int, by seconds: UInt32) {
        changeCount &+= 1
        records[slot].priorAge = seconds
    }

    /// Marks a member as removed for good, and keeps the time since which it is away.
    mutating func markRemoved(_ slot: Int, since: Instant) {
        precondition(records[slot].state == .left, "only a member that has left can be marked as removed")
        records[slot].priorAge = Update.endlessAge
        records[slot].stateSince = since
    }

    /// Marks a death that was declared without a witness.
    mutating func markDoubtful(_ slot: Int) {
        changeCount &+= 1
        guard records[slot].state == .dead, !records[slot].isDoubtful else { return }
        records[slot].isDoubtful = true
        doubtfulCount += 1
    }

    /// Marks such a death as certain.
    mutating func clearDoubt(_ slot: Int) {
        guard records[slot].isDoubtful else { return }
        changeCount &+= 1
        records[slot].isDoubtful = false
        doubtfulCount -= 1
    }

    /// Marks a suspicion that comes from a claim of death.
    mutating func markQuestioned(_ slot: Int) {
        changeCount &+= 1
        records[slot].isQuestioned = records[slot].state == .suspect
    }

    private mutating func addToDead(_ slot: Int) {
        positions[slot].death = Int32(dead.count)
        dead.append(Int32(slot))
    }

    private mutating func removeFromDead(_ slot: Int) {
        clearDoubt(slot)
        let position = Int(positions[slot].death)
        guard position >= 0 else { return }
        positions[slot].death = -1
        let last = dead.removeLast()
        if Int(last) != slot {
            dead[position] = last
            positions[Int(last)].death = Int32(position)
        }
    }

    private mutating func makePresent(_ slot: Int) {
        guard slot != 0, positions[slot].peer < 0 else { return }
        addHolder(slot)
        positions[slot].peer = Int32(peers.count)
        peers.append(Int32(slot))
        neighbour.include(slot, records[slot].id)
        countReach()
    }

    private mutating func makeAbsent(_ slot: Int) {
        guard slot != 0, positions[slot].peer >= 0 else { return }
        removeHolder(slot)
        removePeer(slot)
        neighbour.exclude(slot)
        countReach()
    }

    /// The neighbour. If the former one has gone, the next one is searched for.
    ///
    /// - Complexity: O(members), and O(1) if it is known.
    mutating func findNeighbour() -> Int? {
        guard neighbour.isLost else { return neighbour.slot }
        neighbour.seek()
        for slot in peers { neighbour.include(Int(slot), records[Int(slot)].id) }
        return neighbour.slot
    }

    private mutating func removePeer(_ slot: Int) {
        let position = Int(positions[slot].peer)
        guard position >= 0 else { return }
        let last = peers.removeLast()
        if Int(last) != slot {
            peers[position] = last
            positions[Int(last)].peer = Int32(position)
        }
        positions[slot].peer = -1
    }

    private mutating func countReach() {
        reach = Logarithm.ceilingLn(UInt64(peers.count) + 2)
    }

    /// Whether the lists agree with each other. Checked in debug builds.
    func checkInvariants() -> Bool {
        guard records.count == names.count, records.count == positions.count else { return false }
        guard index.count == count - 1 + vacantCount else { return false }
        var present = 0
        var expected = ViewDigest()
        var deadCount = 0
        for slot in records.indices where records[slot].isOccupied {
            guard self.slot(of: records[slot].id) == slot else { return false }
            if records[slot].state.isPresent { expected.add(records[slot].id, records[slot].incarnation) }
            guard (records[slot].state == .dead) == (positions[slot].death >= 0) else { return false }
            if positions[slot].death >= 0 {
                guard dead[Int(positions[slot].death)] == Int32(slot) else { return false }
                deadCount += 1
            }
            guard positions[slot].suspicion < 0 || records[slot].state == .suspect else { return false }
            guard slot != 0, records[slot].state.isPresent else {
                guard positions[slot].peer < 0 else { return false }
                continue
            }
            present += 1
            let position = Int(positions[slot].peer)
            guard position >= 0, position < peers.count, peers[position] == Int32(slot) else { return false }
            guard holder(of: names[slot]) == slot else { return false }
        }
        guard present == peers.count, deadCount == dead.count else { return false }
        var next = neighbour
        next.seek()
        for slot in peers { next.include(Int(slot), records[Int(slot)].id) }
        guard neighbour.isLost || neighbour.slot == next.slot else { return false }
        return expected.ranges == ranges.ranges && expected.total == digest
    }
}

// MARK: - Checkpoints

extension MemberSlots {
    /// The fields from which the others can be computed.
    struct Contents: Codable {
        fileprivate var records: RecordList
        fileprivate var names: PagedArray<String>
        fileprivate var peers: PagedArray<Int32>
        fileprivate var dead: [Int32]
        fileprivate var freeSlots: [Int32]
        fileprivate var vacantCount: Int
        fileprivate var doubtfulCount: Int
        fileprivate var suspicions: [Suspect]
        fileprivate var changeCount: UInt64
    }

    var contents: Contents {
        Contents(
            records: records, names: names, peers: peers, dead: dead, freeSlots: freeSlots, vacantCount: vacantCount,
            doubtfulCount: doubtfulCount, suspicions: suspicions, changeCount: changeCount)
    }

    /// Adopts the contents of another list of this member. This one must be new.
    mutating func restore(_ contents: Contents) throws(CheckpointError) {
        let fault = CheckpointError("the member list contradicts itself")
        (records, names, peers) = (contents.records, contents.names, contents.peers)
        (dead, freeSlots, suspicions) = (contents.dead, contents.freeSlots, contents.suspicions)
        (vacantCount, doubtfulCount, changeCount) = (contents.vacantCount, contents.doubtfulCount, contents.changeCount)
        let slots = 1..<Int32(clamping: max(1, records.count))
        guard records.count == names.count, records.first?.id == local,
            names.allSatisfy({ $0.isEmpty || Member.isValidName(Array($0.utf8)) }),
            freeSlots.allSatisfy(slots.contains),
            (0...1).contains(vacantCount)
        else { throw fault }

        positions = PagedArray(repeatElement(Positions(), count: records.count))
        for (position, slot) in peers.enumerated() {
            guard slots.contains(slot), positions[Int(slot)].peer < 0 else { throw fault }
            positions[Int(slot)].peer = Int32(position)
            addHolder(Int(slot))
        }
        for (position, slot) in dead.enumerated() {
            guard slots.contains(slot), positions[Int(slot)].death < 0 else { throw fault }
            positions[Int(slot)].death = Int32(position)
        }
        for (position, suspect) in suspicions.enumerated() {
            guard slots.contains(suspect.slot), positions[Int(suspect.slot)].suspicion < 0 else { throw fault }
            positions[Int(suspect.slot)].suspicion = Int32(position)
        }
        neighbour.lose()
        ranges = ViewDigest()
        for slot in records.indices where records[slot].isOccupied || records.isVacant(slot) {
            if slot != 0 { index.insert(slot, in: records) }
            if records[slot].isOccupied, records[slot].state.isPresent {
                ranges.add(records[slot].id, records[slot].incarnation)
            }
        }
        countReach()
        guard checkInvariants() else { throw fault }
    }
}
