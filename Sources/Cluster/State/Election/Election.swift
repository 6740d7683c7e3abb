import CPrefetch
import SWIM

/// Which node coordinates: this node's promise as a voter, its own candidacy, and the coordinator that it follows.
struct Election: ~Copyable {
    /// The last coordinator that this node has heard of.
    struct KnownCoordinator: Codable {
        var id: MemberID
        var epoch: UInt64
    }

    /// The results of an input.
    struct Outcome {
        /// This node has made a new promise: it has to be durable before any datagram is sent.
        var isPromiseNew = false
        /// If this node's tenure has ended: the highest epoch that it knew of then.
        var endedTenure: UInt64?
        /// This node coordinates from now on.
        var isElected = false
        /// The voters that have to be asked.
        var asked: [MemberID] = []
        var request: PromiseRequest?
        /// How many epochs were refused because they are too far above the highest known one.
        var implausibleEpochs: UInt64 = 0
    }

    private let inPlace = InPlace()
    private let local: MemberID
    /// Whether this node has a voter's name.
    private(set) var isVoter: Bool
    /// The voters in force.
    private(set) var list: VoterList
    /// Whether the other members' voter lists have to be checked again, see ``updateOtherLists(_:at:)``.
    private(set) var areOtherListsStale = false
    /// After how long without a renewal a promise may go to another node, although its holder is present.
    private let patience: Nanoseconds
    private var voter: EpochVoter
    private(set) var candidate: EpochCandidate
    /// For each name in ``EpochCandidate/names``: the present member with that name; nil if there is none.
    private(set) var electorate: [MemberID?]
    /// The settings of other members that differ from this node's, although all should be equal.
    private(set) var settings: DifferingSettings
    private(set) var knownCoordinator: KnownCoordinator?
    private var heardHolds = HeardHolds()
    private var random: RandomGenerator

    /// - Parameter list: nil: the voters of the configuration.
    init(
        local: LocalMember, _ configuration: ClusterConfiguration, list: VoterList? = nil, restored: PersistedState,
        random: RandomGenerator
    ) {
        let list = list ?? VoterList(configuration.voters)
        (self.local, self.list) = (local.id, list)
        self.random = random
        patience = configuration.renewInterval.multipliedSaturating(by: 2)
        voter = EpochVoter(
            restored: PersistedState(promisedEpoch: restored.promisedEpoch, promisedTo: restored.promisedTo))
        var candidate = EpochCandidate(
            voters: list.voters, local: local.name, renewInterval: configuration.renewInterval,
            promised: max(restored.promisedEpoch, list.stamp.epoch))
        candidate.elect(by: list)
        self.candidate = candidate
        isVoter = candidate.own != nil
        electorate = candidate.names.map { $0 == local.name ? local.id : nil }
        settings = DifferingSettings(own: SharedSettings(list, isVoter: list.isKeeper(local.name), configuration))
    }

    /// When this node next has to stand for election, ask or renew; nil if it has not.
    var deadline: Instant? { isVoter ? candidate.deadline : nil }

    /// This node's promise. It must be durable before a reply that depends on it is sent.
    var promise: PersistedState { voter.promise }

    /// Fetches the data that every call needs into the processor's cache.
    mutating func fetch() { withUnsafeMutablePointer(to: &areOtherListsStale) { muster_prefetch($0) } }

    /// Reads or writes the first parts of a checkpoint.
    mutating func exchangePromise(with parts: inout CheckpointParts) throws {
        try parts.exchange(&voter)
        try parts.exchange(&candidate)
    }

    /// Reads or writes the rest.
    mutating func exchange(with parts: inout CheckpointParts) throws {
        try parts.exchange(&heardHolds)
        try parts.exchange(&random)
        try parts.exchange(&electorate)
        try parts.exchange(&settings)
        try parts.exchange(&areOtherListsStale)
        try parts.exchange(&knownCoordinator)
        try parts.exchange(&list)
        try parts.exchange(&isVoter)
    }

    // MARK: - Members

    /// A member came, went, or was dropped from the list.
    mutating func note(_ event: MembershipEvent, _ membership: borrowing Membership) {
        let id = event.member.id
        if event.kind == .forgotten, membership.standing(of: id) == nil { settings.forget(id) }
        for index in electorate.indices where electorate[index] == id { electorate[index] = nil }
        if !settings.entries.isEmpty || !candidate.otherLists.isEmpty { areOtherListsStale = true }
        guard let current = membership.member(id), current.state.isPresent,
            let index = candidate.names.firstIndex(of: current.name)
        else { return }
        electorate[index] = current.id
    }

    /// A member has published its settings.
    mutating func note(_ shared: SharedSettings, of id: MemberID) {
        if settings.note(shared, of: id) { areOtherListsStale = true }
    }

    /// This node's shared settings have changed.
    mutating func replaceSettings(_ own: SharedSettings, comparingWith state: ReplicatedState) {
        settings = DifferingSettings(own: own)
        for owner in state.owners where owner.id != local {
            if let attributes = state.attributes(of: owner.id) { _ = settings.note(attributes.shared, of: owner.id) }
        }
        areOtherListsStale = true
    }

    /// The voters change. This ends the tenure of a coordinator that is not one of them.
    mutating func adopt(_ list: VoterList, _ membership: borrowing Membership) -> Outcome {
        var outcome = Outcome()
        notice(list.stamp.epoch, &outcome)
        let epoch = candidate.epoch
        self.list = list
        candidate.elect(by: list)
        if let epoch, candidate.epoch == nil { outcome.endedTenure = epoch }
        (isVoter, areOtherListsStale) = (candidate.own != nil, true)
        // No coordinator asks this node again, so a candidate that it has heard last would stay its coordinator.
        if !candidate.isAsked { knownCoordinator = nil }
        findElectorate(membership)
        return outcome
    }

    private mutating func findElectorate(_ membership: borrowing Membership) {
        electorate = []
        for name in candidate.names { electorate.append(membership.presentMember(named: name)) }
    }

    /// The most lists of other members that are considered.
    private static let mostLists = 8

    /// Members may have another voter list than this node, for example while that setting is being changed. Determines
    /// from which of these lists a majority has to promise, besides this node's own voters.
    mutating func updateOtherLists(_ membership: borrowing Membership, at now: Instant) {
        guard areOtherListsStale else { return }
        areOtherListsStale = false
        let lists = list.electorates.dropFirst() + otherLists(membership)
        guard !lists.elementsEqual(candidate.otherLists) else { return }
        candidate.requireMajorities(of: Array(lists), at: now)
        findElectorate(membership)
    }

    /// The lists by which other nodes may be elected: a present member that has the list is named in it, and a majority
    /// of it is present. By other lists no node can be elected.
    private func otherLists(_ membership: borrowing Membership) -> [[String]] {
        var lists: [[String]] = []
        for entry in settings.entries
        where settings.haveOtherVoters(entry.settings) && lists.count < Election.mostLists {
            let voters = entry.settings.voters
            guard let member = membership.member(entry.member), member.state.isPresent, voters.contains(member.name),
                !lists.contains(voters)
            else { continue }
            var present = 0
            for name in voters where membership.presentMember(named: name) != nil { present += 1 }
            if present > voters.count / 2 { lists.append(voters) }
        }
        return lists
    }

    /// For each voter of this node's own list: the present member with that name.
    var ownElectorate: ArraySlice<MemberID?> { electorate[..<candidate.voters.count] }

    /// Whether a member has the name of a voter, in this node's list or in another one by which a node may be elected.
    /// If no voters are configured, no names are known, and any member may coordinate.
    func mayCoordinate(_ id: MemberID, _ membership: borrowing Membership) -> Bool {
        guard !candidate.voters.isEmpty else { return true }
        guard let member = membership.member(id) else { return false }
        return candidate.names.contains(member.name) || list.others.contains(member.name)
    }

    /// Whether a node that has had an epoch is present, and has not ceased to be a voter.
    private func mayRenew(_ id: MemberID, _ membership: borrowing Membership) -> Bool {
        guard let member = membership.member(id), member.state.isPresent else { return false }
        return !list.isWritten || candidate.names.contains(member.name)
    }

    // MARK: - Promises

    /// Stands for election, asks or renews, if that is due.
    ///
    /// - Parameter abstains: whether this node must not stand now.
    mutating func advance(to now: Instant, _ membership: borrowing Membership, abstains: Bool = false) -> Outcome {
        var outcome = Outcome()
        guard isVoter else { return outcome }
        // A follower checks at every opportunity whether the coordinator is still there.
        if candidate.role != .follower {
            guard let deadline = candidate.deadline, deadline <= now else { return outcome }
        }
        var isCoordinatorPresent: Bool?
        if let knownCoordinator, knownCoordinator.epoch == candidate.highestEpoch {
            isCoordinatorPresent = mayRenew(knownCoordinator.id, membership)
        }
        let epoch = candidate.epoch
        // No node stands without a majority in sight.
        let present = ownElectorate.map { $0 != nil && !abstains }
        let action = candidate.advance(
            to: now, present: present, isCoordinatorPresent: isCoordinatorPresent,
            random: &random)
        if candidate.epoch == nil { outcome.endedTenure = epoch }
        guard case .ask(let voters, let request) = action else { return outcome }
        outcome.asked = voters.compactMap { [electorate] in electorate[$0] }
        outcome.request = request
        promiseToSelf(membership, at: now, &outcome)
        return outcome
    }

    /// A candidate asks, or a coordinator renews. Returns the answer, if there is one.
    ///
    /// - Parameter abstains: whether this node answers only renewals.
    mutating func receive(
        _ request: PromiseRequest, from id: MemberID, _ membership: borrowing Membership, abstains: Bool = false,
        at now: Instant,
        _ outcome: inout Outcome
    ) -> PromiseReply? {
        // A node that is in no voter list has nothing to promise, and only voters may stand.
        guard candidate.isAsked, electorate.contains(id) else { return nil }
        // An epoch that is too high is refused with an answer, so that the candidate hears of the highest epoch here.
        if request.epoch > candidate.epochLimit { outcome.implausibleEpochs += 1 }
        let answers = !abstains || isRenewal(request, for: id)
        let isGranted = answers && decide(request, for: id, membership, at: now, &outcome)
        if isGranted || request.epoch == candidate.highestEpoch {
            notice(request.epoch, &outcome)
            knownCoordinator = KnownCoordinator(id: id, epoch: request.epoch)
            candidate.noticeCoordinator(of: request.epoch, at: now)
        }
        return answers ? reply(to: request, isGranted: isGranted) : nil
    }

    /// A voter answers.
    mutating func receive(
        _ reply: PromiseReply, from id: MemberID, _ membership: borrowing Membership, at now: Instant
    ) -> Outcome {
        var outcome = Outcome()
        guard let index = electorate.firstIndex(of: id) else { return outcome }
        if reply.promisedEpoch > candidate.epochLimit { outcome.implausibleEpochs += 1 }
        notice(reply.promisedEpoch, &outcome)
        record(reply, from: index, at: now, &outcome)
        promiseToSelf(membership, at: now, &outcome)
        return outcome
    }

    /// A node promises to itself last: only when that completes the majority.
    private mutating func promiseToSelf(_ membership: borrowing Membership, at now: Instant, _ outcome: inout Outcome) {
        guard let own = candidate.own, let request = candidate.ownRequest else { return }
        let isGranted = decide(request, for: local, membership, at: now, &outcome)
        record(reply(to: request, isGranted: isGranted), from: own, at: now, &outcome)
    }

    private mutating func record(_ reply: PromiseReply, from voter: Int, at now: Instant, _ outcome: inout Outcome) {
        guard candidate.record(reply, from: voter, at: now), let epoch = candidate.epoch else { return }
        knownCoordinator = KnownCoordinator(id: local, epoch: epoch)
        outcome.isElected = true
    }

    /// A refusal contains the highest epoch that was promised here, or that a node claims to have had.
    private func reply(to request: PromiseRequest, isGranted: Bool) -> PromiseReply {
        let promised = voter.promise.promisedEpoch
        return PromiseReply(
            epoch: request.epoch, round: request.round, isGranted: isGranted,
            promisedEpoch: isGranted ? promised : max(promised, candidate.announced?.epoch ?? 0))
    }

    private func isRenewal(_ request: PromiseRequest, for id: MemberID) -> Bool {
        request.epoch == voter.promise.promisedEpoch && id == voter.promise.promisedTo
    }

    private mutating func decide(
        _ request: PromiseRequest, for id: MemberID, _ membership: borrowing Membership, at now: Instant,
        _ outcome: inout Outcome
    ) -> Bool {
        guard isRenewal(request, for: id) || !candidate.isTaken(request.epoch, except: id) else { return false }
        var isHolderPresent = false
        if let holder = voter.promise.promisedTo { isHolderPresent = mayRenew(holder, membership) }
        let decision = voter.decide(
            epoch: request.epoch, candidate: id, highestEpoch: candidate.highestEpoch,
            isHolderPresent: isHolderPresent, patience: patience, at: now)
        if decision.mustPersist { outcome.isPromiseNew = true }
        return decision.isGranted
    }

    // MARK: - Epochs

    /// An epoch was heard of. If it is higher than this node's, it ends this node's tenure. An implausible one is
    /// ignored.
    private mutating func notice(_ epoch: UInt64, _ outcome: inout Outcome) {
        if candidate.noticeEpoch(epoch) { outcome.endedTenure = epoch }
    }

    /// The replicated state has changed as to coordinators, or as to groups with epochs.
    ///
    /// - Parameter hasMadeSteps: whether this node has made steps in its present tenure.
    mutating func listen(
        to state: ReplicatedState, hasMadeSteps: Bool, _ membership: borrowing Membership, at now: Instant
    ) -> Outcome {
        var outcome = Outcome()
        let groupEpoch = state.highestGroupEpoch
        notice(groupEpoch, &outcome)
        if !hasMadeSteps, candidate.giveUp(groupEpoch) { outcome.endedTenure = groupEpoch }
        for id in state.tenured {
            if let tenure = state.owner(id)?.tenure { candidate.noteAnnouncement(of: tenure.epoch, by: id) }
        }
        guard let (owner, tenure) = highestTenure(in: state, membership), owner != local else { return outcome }
        notice(tenure.epoch, &outcome)
        if tenure.epoch == candidate.highestEpoch, knownCoordinator?.epoch ?? 0 < tenure.epoch {
            knownCoordinator = KnownCoordinator(id: owner, epoch: tenure.epoch)
            candidate.noticeCoordinator(of: tenure.epoch, at: now)
        }
        return outcome
    }

    /// ``EpochCandidate/suspendRenewals(at:)``
    mutating func suspendRenewals(at now: Instant) { candidate.suspendRenewals(at: now) }

    /// This node leaves.
    mutating func resign() { candidate.becomeFollower() }

    /// The active tenure with the highest plausible epoch, of a member that may coordinate.
    ///
    /// - Parameter hasPlan: whether to consider only tenures that have made a plan.
    func highestTenure(
        hasPlan: Bool = false, in state: ReplicatedState, _ membership: borrowing Membership
    ) -> (owner: MemberID, tenure: TenureAnnouncement)? {
        var best: (owner: MemberID, tenure: TenureAnnouncement)?
        for id in state.tenured {
            guard let tenure = state.owner(id)?.tenure, tenure.isActive, !hasPlan || tenure.generation > 0,
                tenure.epoch <= candidate.epochLimit, mayCoordinate(id, membership)
            else { continue }
            if let current = best, current.tenure.epoch >= tenure.epoch { continue }
            best = (id, tenure)
        }
        return best
    }

    // MARK: - The coordinator's holds

    /// Notes when the coordinator's holds were heard.
    mutating func noteHolds(in state: ReplicatedState, _ membership: borrowing Membership, at now: Instant) {
        guard let (id, tenure) = highestTenure(in: state, membership), let owner = state.owner(id) else { return }
        heardHolds.note(id, owner.pages(.holds).prefix(tenure.holdPages), at: now)
    }

    /// The holds that the latest coordinator has published.
    func publishedHolds(in state: ReplicatedState, _ membership: borrowing Membership) -> [(
        hold: Hold, heardAt: Instant
    )] {
        guard let (id, tenure) = highestTenure(in: state, membership), let owner = state.owner(id) else { return [] }
        return heardHolds.holds(in: owner.pages(.holds).prefix(tenure.holdPages))
    }

    /// A coordinator's holds; nil if it does not coordinate, or is gone.
    func holds(
        of coordinator: MemberID?, in state: ReplicatedState, _ membership: borrowing Membership, at now: Instant
    ) -> [HoldView]? {
        guard let (id, tenure) = highestTenure(in: state, membership), coordinator == id, let owner = state.owner(id),
            membership.member(id)?.state.isPresent ?? false
        else { return nil }
        return heardHolds.views(id, owner.pages(.holds).prefix(tenure.holdPages), at: now)
    }

    /// How long there has been no majority of the voters, as far as this node can tell; nil while there is one, or if
    /// no voters are configured.
    ///
    /// A coordinator knows it from its renewals. Any other node uses the member list: a voter counts until it is dead.
    ///
    /// - Complexity: O(1) while there is a majority, else O(members).
    func quorumLost(isCoordinator: Bool, _ membership: borrowing Membership, at now: Instant) -> Nanoseconds? {
        guard !candidate.voters.isEmpty else { return nil }
        if isCoordinator {
            return candidate.hasQuorum(at: now) ? nil : candidate.majorityAt.map { now - $0 } ?? 0
        }
        guard ownElectorate.count(where: { $0 != nil }) < candidate.majority else { return nil }
        // A voter that was never seen has been missing since the start.
        var start = now
        if let slot = membership.slot(of: local) { start = membership.stateSince(at: slot) }
        var ages: [Nanoseconds] = []
        for (index, name) in candidate.voters.enumerated() where electorate[index] == nil {
            var age: Nanoseconds?
            for slot in 0..<membership.slotCount where membership.member(at: slot)?.name == name {
                age = min(age ?? .max, now - membership.stateSince(at: slot))
            }
            ages.append(age ?? now - start)
        }
        // The majority was lost when the voter went that left less than one.
        ages.sort(by: >)
        return ages[candidate.voters.count - candidate.majority]
    }
}
