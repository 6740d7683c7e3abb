import HeapModule

/// Combines one observer's reports about members into a few large changes, each reported once it is certain.
///
/// A member list reports every suspicion and every return. A consumer that moves data for each of them often moves it
/// needlessly. The detector waits until no member is *between* reported and certain, and then emits one
/// ``MembershipChange``. Ten crashes make one change, and a link that comes and goes makes none. A member that half of
/// the cluster cannot reach is removed once, even if it refutes every suspicion.
///
/// The detector keeps a set of members of its own, which follows the list with a delay. The two watermarks over
/// distinct accusers come from Rapid (Suresh et al., ATC'18, §4.2). Unlike in Rapid there is no agreement: every
/// observer decides alone.
///
/// ```swift
/// detector.observe(accusation, at: now)     // everything that one call of the core reported
/// detector.observe(event, at: now)
/// detector.advance(to: now)                 // then decide; and again at nextDeadline
/// for change in detector.takeChanges() { … }
/// ```
///
/// - Complexity: O(1) amortised per input, with at most *H* + 33 entries per member.
public struct CutDetector: Sendable {
    let configuration: CutDetectorConfiguration
    /// Freed places are reused. Place 0 is the observer itself.
    var subjects: [CutSubject?] = []
    private var freePlaces: [Int] = []
    private var places: [MemberID: Int] = [:]
    private var wakes = Heap<CutWake>()
    private var wakeLimit = 64
    private var lastWakeNumber: UInt64 = 0
    /// The members that became certain since the last change. Some may no longer be certain.
    var listed: [Int] = []
    var certainCount = 0
    var unstableCount = 0
    /// How many members were never in the set yet, and when the last of them joined.
    var arrivalCount = 0
    var lastArrival = Instant(nanoseconds: 0)
    /// How many members are present by SWIM although they have *L* accusers.
    var reportedAliveCount = 0
    /// Since when at least one member is certain.
    var certainSince: Instant?
    var changes: [MembershipChange] = []
    /// The latest time that was passed in. Time never runs backwards in here.
    var clock: Instant

    /// The number of the last change.
    public internal(set) var revision: UInt64 = 0
    /// The number of members in the set, the observer included.
    public internal(set) var memberCount = 1

    /// Creates a detector.
    ///
    /// - Parameters:
    ///   - configuration: the limits.
    ///   - local: the observer itself. It is in the set from the start and never removed.
    ///   - members: the present member list, for an observer that has already joined. Members that are present in it
    ///     are in the set from the start, and no change reports them.
    ///   - now: the present time.
    public init(
        configuration: CutDetectorConfiguration = CutDetectorConfiguration(), local: Member, members: [Member] = [],
        at now: Instant = Instant(nanoseconds: 0)
    ) {
        self.configuration = configuration
        clock = now
        insert(CutSubject(local, isCounted: true, at: now))
        for member in members where places[member.id] == nil {
            let place = insert(CutSubject(member, isCounted: member.state.isPresent, at: now))
            if member.state.isPresent { memberCount += 1 }
            evaluate(place)
        }
    }

    // MARK: - Input

    /// Handles a change of the member list.
    public mutating func observe(_ event: MembershipEvent, at now: Instant) {
        clock = max(clock, now)
        guard event.kind != .nameConflict else { return }
        guard let place = places[event.member.id] else {
            // A member that was dead before this observer heard of it was never in the set.
            guard event.kind != .forgotten, event.member.state.isPresent else { return }
            evaluate(insert(CutSubject(event.member, isCounted: false, at: clock)))
            return
        }
        guard place != 0, let before = subjects[place]?.member else { return }
        let member = event.member
        if event.kind == .forgotten {
            subjects[place]?.isForgotten = true
        } else {
            subjects[place]?.isForgotten = false
            subjects[place]?.member = member
            if member.state != before.state { subjects[place]?.stateSince = clock }
            // Accusations against a former process say nothing about the new one.
            if member.incarnation.bootEpoch > before.incarnation.bootEpoch { subjects[place]?.accusers.removeAll() }
        }
        evaluate(place)
        release(place)
    }

    /// Handles all accusations and events of one call. A member that was dead only because this one was cut off was not at
    /// fault, so it returns as quickly as a new one.
    package mutating func observe(_ effects: borrowing Effects, at now: Instant) {
        for accusation in effects.accusations { observe(accusation, at: now) }
        for id in effects.acquitted {
            if let place = places[id] { subjects[place]?.wasRemoved = false }
        }
        for event in effects.events { observe(event, at: now) }
    }

    /// Handles an accusation. It counts even if the suspicion is refuted later.
    public mutating func observe(_ accusation: Accusation, at now: Instant) {
        clock = max(clock, now)
        guard accusation.subject != accusation.accuser, let subject = places[accusation.subject],
            let accuser = places[accusation.accuser], subjects[accuser]?.member.state.isPresent ?? false
        else { return }
        weigh(accusation, subject: subject, accuser: accuser)
    }

    // MARK: - Time

    /// When ``advance(to:)`` must be called next; nil if no timer is set.
    public var nextDeadline: Instant? {
        guard let certainSince, certainCount > 0 else { return wakes.min?.deadline }
        guard unstableCount > 0 || isForming else { return clock }
        let patience = certainSince + configuration.patience
        let limit = unstableCount > 0 ? patience : min(patience, lastArrival + configuration.formingTime)
        return wakes.min.map { min($0.deadline, limit) } ?? limit
    }

    /// Decides what is due. First pass everything that is known by then to `observe`.
    public mutating func advance(to now: Instant) {
        clock = max(clock, now)
        while let wake = wakes.min, wake.deadline <= clock {
            wakes.removeMin()
            let place = Int(wake.index)
            guard subjects[place]?.wakeNumber == wake.number else { continue }
            subjects[place]?.wakeAt = nil
            evaluate(place)
        }
        emitIfReady()
    }

    /// The changes since the last call, in order.
    public mutating func takeChanges() -> [MembershipChange] {
        defer { changes.removeAll() }
        return changes
    }

    // MARK: - Members

    /// Whether a member is in the set that results from all changes so far.
    public func contains(_ id: MemberID) -> Bool {
        places[id].flatMap { subjects[$0]?.isCounted } ?? false
    }

    func place(of id: MemberID) -> Int? { places[id] }

    @discardableResult
    private mutating func insert(_ subject: CutSubject) -> Int {
        if subject.isArrival {
            arrivalCount += 1
            lastArrival = clock
        }
        let place: Int
        if let free = freePlaces.popLast() {
            place = free
            subjects[place] = subject
        } else {
            place = subjects.count
            subjects.append(subject)
        }
        places[subject.member.id] = place
        return place
    }

    /// Drops a member that is neither in SWIM's list nor in the set.
    mutating func release(_ place: Int) {
        guard let subject = subjects[place], subject.isForgotten, !subject.isCounted, !subject.isListed else { return }
        if subject.isArrival { arrivalCount -= 1 }
        places[subject.member.id] = nil
        subjects[place] = nil
        freePlaces.append(place)
    }

    /// Schedules a member's next evaluation, in place of an earlier one.
    mutating func wake(_ place: Int, at deadline: Instant?) {
        guard subjects[place]?.wakeAt != deadline else { return }
        lastWakeNumber += 1
        subjects[place]?.wakeAt = deadline
        subjects[place]?.wakeNumber = lastWakeNumber
        guard let deadline else { return }
        if wakes.count >= wakeLimit {
            let valid = wakes.unordered.filter { subjects[Int($0.index)]?.wakeNumber == $0.number }
            wakes = Heap(valid)
            wakeLimit = max(64, valid.count * 2)
        }
        wakes.insert(CutWake(deadline: deadline, number: lastWakeNumber, index: Int32(place)))
    }
}
