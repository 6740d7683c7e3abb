import Placement
import SWIM

/// The ``NodeRecord`` of each member, as one voter keeps them.
struct NodeRecords: Codable {
    /// The shortest time between two samples of the members.
    private static let samplingPause: Nanoseconds = .milliseconds(250)
    /// The most records of members that are no longer listed.
    private static let mostFormerMembers: Int = 4_096

    var limits: NodeRecord.Limits
    /// In the order of their members.
    private var records: [NodeRecord] = []
    private var sampledAt: Instant?
    /// When the members have to be sampled; nil if nothing has changed.
    private(set) var deadline: Instant?
    /// The stamp of the newest operation that has cleared a record.
    var clearingStamp: UInt64 = 0

    init(_ limits: NodeRecord.Limits) { self.limits = limits }

    /// Nil if the member is not on probation.
    func probation(of member: MemberID, at now: Instant) -> Probation? {
        records.element(member, sortedBy: \.member)?.probation(limits, at: now)
    }

    /// The flapping members, with the remaining time.
    func flapping(at now: Instant) -> [(member: MemberID, left: Nanoseconds)] {
        records.compactMap { record in
            record.probation(limits, at: now).flatMap { $0.isFlapping ? (record.member, $0.until - now) : nil }
        }
    }

    /// Changes a member's record. Returns whether that has changed its probation.
    @discardableResult
    mutating func update(_ member: MemberID, at now: Instant, _ change: (inout NodeRecord, NodeRecord.Limits) -> Void)
        -> Bool
    {
        let place: Int = records.partitioningIndex { $0.member >= member }
        if place == records.count || records[place].member != member {
            records.insert(NodeRecord(of: member), at: place)
        }
        let former: Probation? = records[place].probation(limits, at: now)
        change(&records[place], limits)
        return records[place].probation(limits, at: now) != former
    }

    /// The state of some member may have changed.
    mutating func sampleSoon(at now: Instant) {
        deadline = Instant.earlier(deadline, max(now, sampledAt.map { $0 + Self.samplingPause } ?? now))
    }

    /// Notes how all listed members are. Returns whether that has changed any probation.
    ///
    /// - Complexity: O(members × log members)
    mutating func note(_ samples: [(member: MemberID, sample: NodeRecord.Sample)], at now: Instant) -> Bool {
        var hasChanged: Bool = false
        for (member, sample) in samples where update(member, at: now, { $0.note(sample, $1, at: now) }) {
            hasChanged = true
        }
        let missed: [MemberID] = samples.map(\.member).filter {
            records.element($0, sortedBy: \.member)?.isNewlyMissed(limits, at: now) == true
        }
        if missed.count > max(1, samples.count { $0.sample.standing.agent != .left } / 2) {
            for member in missed where update(member, at: now, { record, _ in record.excuseOutage(at: now) }) {
                hasChanged = true
            }
        }
        if records.count > samples.count {
            let listed: Set<MemberID> = Set(samples.map(\.member))
            let isFull: Bool = records.count - samples.count > Self.mostFormerMembers
            records.removeAll { !listed.contains($0.member) && (isFull || $0.isClean(at: now)) }
        }
        sampledAt = now
        deadline = records.compactMap { $0.deadline(limits, after: now) }.min()
        return hasChanged
    }
}
