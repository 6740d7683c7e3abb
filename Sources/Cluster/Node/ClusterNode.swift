public import SWIM

/// All decisions of one node: the member list, the replicated state, its vote, and the plans while it is the
/// coordinator.
///
/// Like `Membership` it decides everything and does no input or output. The driver passes in what has arrived and the
/// current time, carries out ``ClusterEffects`` in the order that they document, and arms one timer:
///
/// ```swift
/// var node = ClusterNode(local: local, configuration: configuration, seed: 7, restored: PersistedState())
/// var effects = ClusterEffects()
/// node.command(.join(seeds: seeds), at: now, into: &effects)
/// // carry out the effects and empty them; then, for ever:
/// node.receive(packet, from: sender, at: now, into: &effects)   // everything that has arrived, first
/// node.advance(to: now, into: &effects)                         // then, at `nextDeadline`, the timers
/// ```
///
/// Nodes may know different things at the same time. Safety does not depend on their agreement, but on each partition's
/// own group. The group refuses steps with a lower epoch, and steps that expect another configuration than it has.
public struct ClusterNode: ~Copyable {
    private let inPlace = InPlace()

    // The fields that every packet needs come first, side by side: when thousands of nodes are simulated, little of
    // each is in the processor's cache.

    /// When ``advance(to:into:)`` must be called next; nil if no timer runs. A time in the past means: at once.
    public private(set) var nextDeadline: Instant?
    /// The same without the deadlines of the member list.
    private var stateDeadline: Instant?
    package internal(set) var isLeaving = false
    var hasReportedLeave = false
    /// Whether there was a call since the start: the first one brings the current time.
    var isAnchored = false
    /// Whether ``recorder`` records the inputs of this node.
    var isRecorded = false
    /// How many of the events in the effects have been handled.
    var firstEvent = 0
    var reach = ReachWatch()
    /// When a member last came back without a restart.
    var returnedAt: Instant?
    /// The member list.
    public internal(set) var membership: Membership

    // The rest.

    let local: MemberID
    var configuration: ClusterConfiguration
    var replication: Replication
    var election: Election
    var listKeeper: ListKeeper
    var coordinator: Coordinator?
    /// Whether the driver does the coordinator's work on a large cluster apart: see ``ClusterEffects/tick``.
    package var defersTicks = false
    /// The work that the driver was given last, until it is done.
    var openTick: CoordinatorTick?
    var inbox = StepInbox()
    var openMoves: OpenMoves
    var orders: Orders
    var observer: MemberObserver
    var stopRequest: StopRequest?
    var rollTurn: RollTurn?
    package internal(set) var host = HostStatus()
    /// A digest of the last ``BrokerRules/run`` that the local broker has reported.
    var brokerRun: UInt64?
    /// The ledger of the local broker, if that does not know Muster.
    var polledBroker: PolledBroker?
    /// The local broker's groups with a member that has no agent.
    var shownStrangers: [Look.Group] = []
    var roomWatch = RoomWatch()
    /// Nil unless the broker has several disks.
    var diskKeeper: DiskKeeper?
    var trafficMeter = TrafficMeter()

    var recorder: Recorder?

    /// Counts of what was sent, received and rejected.
    public internal(set) var statistics = ClusterStatistics()

    /// Creates a node that knows only itself.
    ///
    /// - Parameters:
    ///   - local: this node's identity.
    ///   - configuration: the cluster's parameters.
    ///   - seed: the seed of the random choices. Equal seeds and equal inputs give equal effects.
    ///   - restored: the last ``ClusterEffects/persisted`` of any earlier run.
    public init(local: LocalMember, configuration: ClusterConfiguration, seed: UInt64, restored: PersistedState) {
        var random = RandomGenerator(seed: seed)
        membership = Membership(local: local, configuration: configuration.membership, seed: random.next())
        let times = RunningTimes(restored: restored.directives)
        openMoves = times.openMoves
        listKeeper = ListKeeper(filed: configuration.voters)
        let list = listKeeper.list(restoring: times.voters)
        election = Election(local: local, configuration, list: list, restored: restored, random: random)
        listKeeper.told = election.settings.own.statement
        orders = Orders(
            local: local.id, isVoter: list.isKeeper(local.name), declaredTopics: configuration.topics,
            restored: restored.directives)
        var agreed = configuration
        if list.isWritten { agreed.voters = list.voters }
        agreed.topics = orders.topics
        self.configuration = agreed
        self.local = local.id
        var state = ReplicatedState(
            local: local.id, bootEpoch: local.bootEpoch, topics: agreed.topics,
            managing: configuration.managedPatterns, followsBrokers: configuration.brokerTopics?.ownsReplicas ?? false,
            secret: RandomGenerator.mix(seed ^ 0x7374_6174_6521_2121))
        observer = MemberObserver(
            local: local.id, isVoter: orders.isVoter, majority: election.candidate.majority, configuration)
        state.raiseGroupEpochLimit(to: election.candidate.epochLimit)
        if configuration.publishesAttributes {
            var attributes = configuration.attributes
            attributes.protocolVersion = NodeAttributes.currentProtocolVersion
            attributes.shared = election.settings.own
            let value = attributes.encoded()
            // The node reads its own attributes back, because too long lists are cut. So it uses what the others can
            // read.
            let payload = (try? StatePayload(.attributes, from: value)) ?? .attributes(NodeAttributes())
            state.publish(StateKey(.attributes), payload, value: value)
        }
        // Restored orders are published before any other node is asked. Their age is set at the first call, which
        // brings the current time. Newer kinds follow once it is known that every member reads them.
        _ = state.publish(orders.takePages(readableIn: ProtocolVersion.oldest, lastVersion: state.lastVersion, at: nil))
        observer.restore(restored.memory, observations: times.observations, into: &state)
        _ = state.publish(observer.takeMemoryPages(lastVersion: state.lastVersion))
        membership.stateDigest = state.digest
        replication = Replication(configuration, state: state)
        updateDeadline()
    }

    /// Whether the node publishes nothing: it is leaving, or another process has its identity, or may have it.
    var isSilent: Bool { isLeaving || membership.isSuperseded || membership.isInDoubt }

    /// Addresses of members for ``Command/join(seeds:remembered:)`` after the next start.
    package mutating func peersToRemember(at now: Instant) -> [Endpoint] {
        if isRecorded { record(.peersToRemember, at: now) }
        defer { if isRecorded { record(ClusterEffects()) } }
        return membership.peersToRemember()
    }

    /// Takes the members that an earlier process has saved. Each will be listed again, as alive or as dead.
    package mutating func recall(_ members: [FormerMember], at now: Instant) {
        if isRecorded { record(.recall(members), at: now) }
        defer { if isRecorded { record(ClusterEffects()) } }
        membership.recall(members, at: now)
    }

    // MARK: - The three calls

    /// Handles one packet whose sender is authenticated.
    ///
    /// Any content is safe: a packet that cannot be read is counted by reason in ``statistics`` and changes nothing.
    public mutating func receive(
        _ packet: borrowing RawSpan, from sender: Sender, at now: Instant, into effects: inout ClusterEffects
    ) {
        if isRecorded { record(packet, from: sender, at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        let isOwn = packet.byteCount > 0 && packet.unsafeLoad(as: UInt8.self) >= ClusterMessageKind.first
        var isStateTouched = isOwn
        let hadAgreed = replication.comparison.hasAgreed
        if isOwn {
            receiveOwn(packet, from: sender, at: now, into: &effects)
        } else {
            membership.receive(packet, from: sender, at: now, into: &effects.network)
            if let (slot, digest) = membership.lastPeerDigest, !isLeaving {
                isStateTouched = replication.observe(
                    digest, of: slot, membership, at: now, into: &effects.network, counting: &statistics)
            }
            if effects.network.events.count > firstEvent {
                let isJoin = packet.unsafeLoad(as: UInt8.self) == MessageKind.join.rawValue
                replication.noteJoiners(
                    effects.network.events[firstEvent...], toldBy: sender.id, isJoin: isJoin, at: now)
                isStateTouched = true
            }
        }
        // The view says that the node is catching up, and in a quiet cluster nothing else would renew it.
        if replication.comparison.hasAgreed != hadAgreed { effects.markViewChanged() }
        if settle(at: now, into: &effects) { isStateTouched = true }
        if isStateTouched { updateDeadline() } else { updateMembershipDeadline() }
    }

    /// Fires every timer that is due. First pass in everything that has arrived.
    public mutating func advance(to now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { recordTimer(at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        membership.advance(to: now, into: &effects.network)
        if reach.isDue(membership.statistics) { watchReach(at: now) }
        let isStateTouched = settle(at: now, into: &effects)
        // A voter checks at every call whether the coordinator is still there.
        if !isStateTouched, !isLeaving, !election.isVoter, now < stateDeadline ?? Instant(nanoseconds: .max) {
            return updateMembershipDeadline()
        }
        defer { updateDeadline() }
        guard !isLeaving else {
            if membership.hasLeft, !hasReportedLeave {
                hasReportedLeave = true
                effects.completeLeave()
            }
            return
        }
        guard !isSilent else { return }
        advanceElection(at: now, into: &effects)
        advanceCoordinator(at: now, into: &effects)
        advanceRecords(at: now)
        advanceObserver(at: now, into: &effects)
        advanceOrders(at: now, into: &effects)
        followVoters(at: now, into: &effects)
        advanceStopRequest(at: now)
        followRoll(at: now)
        advanceReplication(at: now, into: &effects)
        settle(at: now, into: &effects)
    }

    /// Carries out a command of the node's owner.
    public mutating func command(_ command: Command, at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.command(command), at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        switch command {
        case .join(let seeds, let remembered):
            membership.join(through: seeds, remembered: remembered, at: now, into: &effects.network)
        case .leave:
            leaveForGood(at: now, into: &effects)
        case .report(let reports):
            takeReport(reports, at: now)
        case .direct(let directive):
            direct(directive, at: now, into: &effects)
        case .brokerAbsent:
            noteBrokerAbsent(at: now)
        }
        endInput(at: now, into: &effects)
    }

    /// Works out ``nextDeadline``. Every call ends with this. The deadline is stored, because the driver reads it after
    /// each packet: a stored one is read without a copy of the node, even where many nodes are in one array.
    mutating func updateDeadline() {
        // One by one, because an array would be allocated each time.
        var earliest = Instant.earlier(replication.deadline, election.deadline)
        if coordinator != nil { earliest = Instant.earlier(earliest, coordinator?.deadline) }
        earliest = Instant.earlier(earliest, inbox.deadline)
        earliest = Instant.earlier(earliest, orders.deadline)
        earliest = Instant.earlier(earliest, observer.deadline)
        earliest = Instant.earlier(earliest, observer.records.deadline)
        earliest = Instant.earlier(earliest, stopRequest?.until)
        earliest = Instant.earlier(earliest, rollTurn?.checkAt)
        earliest = Instant.earlier(earliest, listKeeper.handsOverUntil)
        stateDeadline = earliest
        updateMembershipDeadline()
    }

    /// Ends a call in which nothing but the member list can have changed.
    @inline(__always)
    private mutating func updateMembershipDeadline() {
        let earliest = membership.nextDeadline
        nextDeadline = isSilent ? earliest : Instant.earlier(earliest, stateDeadline)
        // A node that has no member to tell has left at once. The next timer reports it.
        if isLeaving, membership.hasLeft, !hasReportedLeave { nextDeadline = Instant(nanoseconds: 0) }
    }

    /// Comes before an input changes the node. The events that `effects` holds by now are not handled again.
    @inline(__always)
    mutating func beginInput(at now: Instant, _ effects: borrowing ClusterEffects) {
        firstEvent = effects.network.events.count
        anchorDirectives(at: now)
    }

    /// Passes on what an input has changed, and sets the next deadline.
    mutating func endInput(at now: Instant, into effects: inout ClusterEffects) {
        settle(at: now, into: &effects)
        updateDeadline()
    }
}
