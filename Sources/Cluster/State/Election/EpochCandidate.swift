import SWIM

/// Gets an epoch from a majority of the voters, and keeps it.
///
/// The first present voter by name becomes a candidate at once, and the others later, in the order of their names, so
/// that there is usually one candidate. No voter becomes a candidate while it hears from a coordinator. A candidate
/// gives its own promise last. So if it fails, for example because it was cut off for a while, it leaves no higher
/// epoch behind, which would end the tenure of a healthy coordinator.
///
/// Members may have different voter lists, for example while that setting is being changed. Two lists can have
/// majorities without a common voter. So a candidate needs a majority of each list by which a node could be elected. If
/// two candidates had that, one voter would have promised to both, but a voter promises an epoch only once.
struct EpochCandidate: Codable {
    /// This node's present role.
    enum Role: Equatable, Codable {
        /// It neither stands nor coordinates.
        case follower
        /// It asks for an epoch.
        case candidate(epoch: UInt64)
        /// It has an epoch.
        case coordinator(epoch: UInt64)
    }

    /// A node says that it has or had an epoch.
    struct AnnouncedEpoch: Codable {
        var epoch: UInt64
        var owner: MemberID
    }

    /// What the node has to do now.
    enum Action: Equatable {
        case none
        /// Ask these voters, by number, for a promise.
        case ask([Int], PromiseRequest)
    }

    /// The voters' names, sorted.
    private(set) var voters: [String]
    /// This node's place among them; nil if it is not a voter.
    private(set) var own: Int?
    private let local: String
    /// The lists by which other nodes may be elected.
    private(set) var otherLists: [[String]] = []
    /// All nodes that are asked: the voters, then those that are only in other lists.
    private(set) var names: [String]
    private let renewInterval: Nanoseconds
    private(set) var role = Role.follower
    /// The highest epoch that was promised to a node, as far as is known. An epoch for which this node only stands is
    /// not included: after a failed candidacy it has to follow a coordinator with a lower epoch.
    private(set) var highestEpoch: UInt64
    /// The highest epoch that a node claims to have or to have had, by any voter list. Nodes do not follow it because
    /// of that. But no epoch is given twice, and a new voter remembers no promises of its own.
    private(set) var announced: AnnouncedEpoch?
    /// When another node that coordinates in the highest epoch was last heard of.
    private(set) var heardAt: Instant?

    private var round: UInt32 = 0
    private var roundBegan = Instant(nanoseconds: 0)
    private var granted: [Bool]
    private var standAt: Instant?
    private var nextAsk: Instant?
    private var roundEnds: Instant?
    /// The start of the last round in which a majority promised.
    private(set) var majorityAt: Instant?
    /// When this node last considered standing.
    private var checkedAt: Instant?
    /// Whether a voter has promised the present epoch to another candidate, so that it will never promise it to this
    /// node.
    private var isEpochDivided = false

    init(voters: [String], local: String, renewInterval: Nanoseconds, promised: UInt64) {
        let names = VoterList(voters).voters
        self.voters = names
        self.names = names
        self.local = local
        own = names.firstIndex(of: local)
        self.renewInterval = max(renewInterval, .milliseconds(1))
        granted = Array(repeating: false, count: names.count)
        highestEpoch = promised
    }

    /// The smallest majority of the voters.
    var majority: Int { voters.count.majority }

    /// Whether this node is a voter, by its own list or by another one.
    var isAsked: Bool { own != nil || names.contains(local) }

    /// Takes other voters. The last majority still counts, because each list shares its majority with the one before.
    mutating func elect(by list: VoterList) {
        (voters, own) = (list.voters, list.voters.firstIndex(of: local))
        rename(otherLists: Array(list.electorates.dropFirst()))
        if own == nil { becomeFollower() }
    }

    private mutating func rename(otherLists lists: [[String]]) {
        let (former, promises) = (names, granted)
        otherLists = lists
        names = voters
        for name in lists.joined() where !names.contains(name) { names.append(name) }
        granted = names.map { name in former.firstIndex(of: name).map { promises[$0] } ?? false }
    }

    /// From now on an epoch also needs a majority of each of these lists, because other nodes are elected by them.
    mutating func requireMajorities(of lists: [[String]], at now: Instant) {
        let areMore = lists.contains { !otherLists.contains($0) }
        rename(otherLists: lists)
        guard areMore, epoch != nil, !isMajority(granted) else { return }
        // Another node may have the same epoch by those lists.
        majorityAt = nil
        nextAsk = now
    }

    /// Whether these promises are a majority of the voters and of each other list.
    ///
    /// - Parameter promises: one for each of ``names``.
    private func isMajority(_ promises: [Bool]) -> Bool {
        guard promises[..<voters.count].count(where: { $0 }) >= majority else { return false }
        return otherLists.allSatisfy { list in
            let count = list.count { name in names.firstIndex(of: name).map { promises[$0] } ?? false }
            return count > list.count / 2
        }
    }

    /// The epoch that this node has, if it coordinates.
    var epoch: UInt64? {
        if case .coordinator(let epoch) = role { epoch } else { nil }
    }

    /// The epoch for which this node asks for promises, as a candidate or as the coordinator.
    private var askedEpoch: UInt64? { if case .candidate(let asked) = role { asked } else { epoch } }

    /// Whether a majority has promised recently enough for new steps.
    func hasQuorum(at now: Instant) -> Bool {
        guard epoch != nil, let majorityAt else { return false }
        return names.count == 1 || now - majorityAt < lapse
    }

    /// How long no coordinator with the highest epoch has been heard of; nil if there never was one.
    func silence(at now: Instant) -> Nanoseconds? { heardAt.map { now - $0 } }

    /// Whether that is so long that there may be none.
    func isUncoordinated(at now: Instant) -> Bool { silence(at: now).map { $0 >= lapse } ?? true }

    /// After how long without a message a coordinator or its majority counts as lost.
    private var lapse: Nanoseconds { renewInterval.multipliedSaturating(by: 3) }

    /// When ``advance(to:present:isCoordinatorPresent:random:)`` has something to do.
    var deadline: Instant? {
        guard own != nil else { return nil }
        switch role {
        case .follower:
            guard let checkedAt else { return Instant(nanoseconds: 0) }
            if let standAt { return standAt }
            let missedAt = heardAt.map { $0 + lapse }
            return missedAt.flatMap { $0 > checkedAt ? $0 : nil }
        case .candidate, .coordinator:
            return [nextAsk, roundEnds].compactMap { $0 }.min()
        }
    }

    // MARK: - Messages

    /// The highest epoch that is plausible at present.
    var epochLimit: UInt64 { EpochVoter.limit(above: highestEpoch) }

    /// An epoch was heard of. Returns whether that ends this node's tenure. An implausible one is ignored.
    mutating func noticeEpoch(_ epoch: UInt64) -> Bool {
        guard epoch > highestEpoch, epoch <= epochLimit else { return false }
        highestEpoch = epoch
        heardAt = nil
        guard let askedEpoch, epoch > askedEpoch else { return false }
        return giveUp(askedEpoch)
    }

    /// Groups have taken steps in an epoch, but this node has made none. If that is this node's epoch, another
    /// coordinator had it before, and the voters have forgotten their promises. So this node needs a higher epoch.
    /// Returns whether that ends its tenure.
    mutating func giveUp(_ epoch: UInt64) -> Bool {
        guard epoch == askedEpoch else { return false }
        let wasCoordinator = self.epoch != nil
        highestEpoch = max(highestEpoch, epoch)
        becomeFollower()
        heardAt = nil
        return wasCoordinator
    }

    /// A node says that it has or had an epoch. An implausible one is ignored.
    mutating func noteAnnouncement(of epoch: UInt64, by owner: MemberID) {
        if epoch <= epochLimit, epoch > announced?.epoch ?? 0 { announced = AnnouncedEpoch(epoch: epoch, owner: owner) }
    }

    /// Whether another node says that it has or had this epoch, or that a later one exists.
    func isTaken(_ epoch: UInt64, except owner: MemberID) -> Bool {
        announced.map { epoch < $0.epoch || epoch == $0.epoch && owner != $0.owner } ?? false
    }

    /// The coordinator of an epoch was heard of.
    mutating func noticeCoordinator(of epoch: UInt64, at now: Instant) {
        guard epoch == highestEpoch, self.epoch == nil else { return }
        // This node need not stand any more.
        becomeFollower()
        heardAt = now
    }

    /// A voter has answered. Returns whether this node coordinates from now on.
    mutating func record(_ reply: PromiseReply, from voter: Int, at now: Instant) -> Bool {
        guard reply.round == round, reply.epoch == askedEpoch else { return false }
        guard reply.isGranted else {
            if reply.promisedEpoch == reply.epoch { isEpochDivided = true }
            return false
        }
        granted[voter] = true
        guard isMajority(granted) else { return false }
        majorityAt = max(majorityAt ?? roundBegan, roundBegan)
        guard case .candidate(let epoch) = role else { return false }
        role = .coordinator(epoch: epoch)
        highestEpoch = max(highestEpoch, epoch)
        nextAsk = roundBegan + renewInterval
        roundEnds = nil
        heardAt = nil
        return true
    }

    // MARK: - Time

    /// Stands, asks again, renews or gives up, whichever is due. This may end this node's tenure.
    ///
    /// - Parameters:
    ///   - present: for each voter: whether it is in the member list, and alive or suspect.
    ///   - isCoordinatorPresent: the same for the coordinator with the highest epoch; nil if none is known.
    mutating func advance(
        to now: Instant, present: [Bool], isCoordinatorPresent: Bool?, random: inout RandomGenerator
    ) -> Action {
        guard let own else { return .none }
        checkedAt = now
        switch role {
        case .follower:
            return considerStanding(
                own, at: now, present: present, isCoordinatorPresent: isCoordinatorPresent, random: &random)
        case .candidate(let epoch):
            if let roundEnds, roundEnds <= now {
                // Another candidate may be standing. A random pause keeps both from trying again at the same time.
                becomeFollower()
                standAt = now + renewInterval / 2 + random.below(renewInterval)
                return .none
            }
            guard let nextAsk, nextAsk <= now else { return .none }
            self.nextAsk = now + renewInterval / 4
            return .ask(missing, PromiseRequest(epoch: epoch, round: round))
        case .coordinator(let epoch):
            if isEpochDivided, !hasQuorum(at: now), present.count(where: { $0 }) >= majority {
                // The other voters will never promise this epoch to this node, but they will promise the next one.
                becomeFollower()
                return considerStanding(
                    own, at: now, present: present, isCoordinatorPresent: isCoordinatorPresent, random: &random)
            }
            guard let nextAsk, nextAsk <= now else { return .none }
            let roundEnd = roundBegan + renewInterval
            if roundEnd <= now {
                beginRound(at: now)
            } else if missing.isEmpty {
                self.nextAsk = roundEnd
                return .none
            }
            // Those that did not answer are asked again within the round.
            self.nextAsk = min(now + renewInterval / 4, roundBegan + renewInterval)
            return .ask(missing, PromiseRequest(epoch: epoch, round: round))
        }
    }

    /// Stops renewing for long enough that the other voters can elect a successor. If their disks are full, too, they
    /// cannot. Then this tenure continues, because a cluster with full disks needs its coordinator.
    mutating func suspendRenewals(at now: Instant) {
        beginRound(at: now)
        majorityAt = nil
        nextAsk = now + lapse.multipliedSaturating(by: 3)
    }

    /// Gives up this node's candidacy or tenure.
    mutating func becomeFollower() {
        role = .follower
        standAt = nil
        nextAsk = nil
        roundEnds = nil
        majorityAt = nil
        isEpochDivided = false
    }

    /// The other nodes that have not promised in this round.
    private var missing: [Int] { granted.indices.filter { !granted[$0] && $0 != own } }

    /// The request of its own on which this node should now decide as a voter; nil if it is too early.
    var ownRequest: PromiseRequest? {
        guard let own, !granted[own] else { return nil }
        var promises = granted
        promises[own] = true
        guard isMajority(promises) else { return nil }
        return askedEpoch.map { PromiseRequest(epoch: $0, round: round) }
    }

    private mutating func considerStanding(
        _ own: Int, at now: Instant, present: [Bool], isCoordinatorPresent: Bool?,
        random: inout RandomGenerator
    ) -> Action {
        let isCoordinated = isCoordinatorPresent != false && heardAt.map { now - $0 < lapse } ?? false
        guard !isCoordinated, present.count(where: { $0 }) >= majority, highestEpoch < EpochVoter.largestEpoch else {
            standAt = nil
            return .none
        }
        if standAt == nil {
            let rank = UInt64(present[..<own].count { $0 })
            let isSole = names.count == 1
            standAt =
                isSole
                ? now
                : now + (renewInterval / 2).multipliedSaturating(by: rank) + random.below(renewInterval / 4 + 1)
        }
        guard let standAt, standAt <= now else { return .none }
        self.standAt = nil
        let epoch = min(max(highestEpoch, announced?.epoch ?? 0), EpochVoter.largestEpoch - 1) + 1
        role = .candidate(epoch: epoch)
        beginRound(at: now)
        nextAsk = now + renewInterval / 4
        roundEnds = now + renewInterval
        return .ask(missing, PromiseRequest(epoch: epoch, round: round))
    }

    private mutating func beginRound(at now: Instant) {
        round &+= 1
        roundBegan = now
        for voter in granted.indices { granted[voter] = false }
    }
}
