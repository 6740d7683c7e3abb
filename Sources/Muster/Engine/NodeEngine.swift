import Cluster
import CoreMetrics
import Logging
import PacketSecurity
import Placement
import SWIM
import SidecarConfiguration

/// The node itself: the cluster's logic, the encrypted channel and the socket.
///
/// Everything here runs on the thread of a ``NodeLoop``, and never blocks.
final class NodeEngine {
    /// The parts from which an engine is made.
    struct Setup: Sendable {
        var configuration: NodeConfiguration
        var seeds: [Seed]
        var keyring: Keyring
        var identity: IdentityFiles?
        /// The state of the admission at the start.
        var standing: IdentityFiles.Standing?
        var tokens: TokenRegister?
        var local: LocalMember
        /// What is wrong with the node's address at the start.
        var addressFaults = AddressFaults()
        var directory: StateDirectory
        var tags: TagStore
        /// The threads that write the state directory, and the keys and admissions. The disks may be slow, so each has
        /// its own thread.
        var disk: Workplace
        var credentials: Workplace
        var socket: DatagramSocket
        var published: PublishedState
        var hub: SubscriptionHub<MemberList>
        var changes: SubscriptionHub<StableSet>
        var wakeUps: WakeUps
        var steps: ReplicaSteps
        var desired: DesiredSteps
        var brokerEndsWithNode: Bool
        /// The thread that looks names up, which may take long.
        var names: Workplace
        /// The threads for the coordinator's work and for the views of a large cluster, so that no ping waits for them.
        var plans: Workplace
        var views: Workplace
        /// Looks up the seeds, and finds out what is wrong with the addresses. Waits for name servers.
        var resolve: @Sendable ([Seed]) -> (SeedResolver.Answer, AddressFaults)
        /// Encodes a checkpoint on another thread, and later calls ``NodeEngine/keep(_:of:)`` on the loop.
        var encode: @Sendable (ClusterNode.Checkpoint, Int) -> Void
        var logger: Logger
        /// Where counters and times go.
        var metrics: any MetricsFactory = NOOPMetricsHandler.instance
    }

    /// How long a node that leaves may take beyond the configured duration.
    static let leaveGrace: Nanoseconds = .seconds(2)

    let setup: Setup
    /// The members to join through. They may change while the node runs, like the keys.
    var seeds: [Seed]
    /// The settings as they were last configured.
    var settings: ClusterConfiguration
    var node: ClusterNode
    var effects = ClusterEffects()
    var secure: SecureChannel
    var traffic = TrafficCounters()
    var warnings = WarningLimiter<String>()
    var seeking: SeedSearch
    /// Whether seeds are being looked up.
    var isLookingUp = false
    var lastJoin: (seeds: [Endpoint], remembered: [Endpoint])?
    /// The cluster that the state directory belongs to; nil until that is recorded.
    var origin: StateOrigin?
    /// While it lasts, the logic neither sends nor receives packets.
    var originCheck: OriginCheck?
    var remembering = PeerMemory()
    var joining = JoinWatch()
    var metrics: NodeMetrics
    /// What is wrong with the node's address and its seeds.
    var addressFaults = AddressFaults()
    var unsendable = UnsendableSeeds()
    var severance: SeveranceWatch
    private var troubles = TroubleWatch()
    private var host = HostWatch()
    var detector: CutDetector
    /// Whether the member list is current, and whether the batched changes are, which follow it after a delay.
    var watches: (events: StalenessWatch, changes: StalenessWatch)
    /// The members of the batched changes whose tags have not arrived.
    var untagged: Set<MemberID> = []
    var eventCounts = [UInt64](repeating: 0, count: MembershipEvent.Kind.allCases.count)
    /// The revision of the member list: 1 at the start, and one more with each change.
    var listRevision: UInt64 = 1
    /// What the member list said about itself when the view was last published.
    var shownFacts: StalenessWatch.Facts?
    private var brokerStates: BrokerStateWatch = BrokerStateWatch()
    /// The last member that was reported to own this node's name.
    var nameWinner: Member?
    /// The differences between members' settings that were logged.
    var toldWarnings: [Reason] = []
    /// What was logged of this node's work as the coordinator.
    var coordinationLog = CoordinationLog()
    /// The running examinations of how members are reached.
    var examinations: [UInt32: Examination] = [:]
    /// The members that have responded to each running ``MusterNode/join(_:)``, by the number of its questions.
    var introductions: [UInt64: Set<MemberID>] = [:]
    var custody: KeyCustody
    var admittance = Admittance()
    /// The configured limit of bytes per second for all moves together.
    var copyBudget: UInt64
    private var formerTenants: FormerTenants
    /// Plaintext of the packet being handled.
    let opened = UnsafeMutableRawBufferPointer.allocate(byteCount: PacketFormat.maximumAccepted, alignment: 8)
    /// The packet being sent.
    let sealed = UnsafeMutableRawBufferPointer.allocate(byteCount: PacketFormat.maximumSent, alignment: 8)

    /// Changes that are not on disk yet, and packets that wait for them.
    var durability: Durability
    /// What waits for the end of a write, with that write's number.
    var saveWaiters: [(write: Int, answer: (NodeEngine, String?) -> Void)] = []
    /// The running inquiries about saving an operation, by their numbers.
    var saveInquiries: [UInt64: SaveInquiry] = [:]
    /// Whether the driver still has to be told the desired steps.
    var isDesiredStale = false

    private let startTime: Instant
    private(set) var isFinished = false
    /// Why the node ended, if it was an error.
    private(set) var failure: NodeError?
    private var leaveLimit: Instant?

    var publishing = PublishingPace()
    /// The newest views of the partitions.
    private var partitions = PartitionViews()

    init(_ setup: Setup) {
        self.setup = setup
        seeds = setup.seeds
        origin = setup.directory.origin
        custody = KeyCustody(path: setup.configuration.keyringPath)
        copyBudget = setup.configuration.cluster.maximumBytesPerSecond
        startTime = .now()
        formerTenants = FormerTenants(startedAt: startTime)
        let local = setup.local
        var random = SystemRandomNumberGenerator()
        settings = setup.configuration.cluster
        var cluster = setup.configuration.cluster
        cluster.attributes.tags = setup.tags.current
        cluster.confirmsSaves = true
        node = ClusterNode(local: local, configuration: cluster, seed: random.next(), restored: setup.directory.resumed)
        node.defersTicks = true
        if setup.configuration.recordingMemory > 0 {
            node.startRecording(memory: setup.configuration.recordingMemory)
        }
        secure = SecureChannel(
            local: PeerID(high: local.id.high, low: local.id.low),
            incarnation: Incarnation(bootEpoch: local.bootEpoch).rawValue,
            cluster: ClusterID(name: setup.configuration.clusterName), keyring: setup.keyring, nonces: .system,
            version: .compact, identity: setup.nodeIdentity)
        durability = Durability(local: local.id, restored: setup.directory.restored)
        let patience = seeds.allSatisfy(\.isName) ? SeedSearch.namePatience : 0
        seeking = SeedSearch(startingAt: seeds.isEmpty ? nil : startTime + patience)
        severance = SeveranceWatch(local.endpoint, at: startTime)
        let watch = NodeEngine.makeStalenessWatch(setup, at: startTime)
        watches = (watch, watch)
        metrics = NodeMetrics(setup.metrics)
        detector = CutDetector(
            configuration: CutDetectorConfiguration(
                probeInterval: setup.configuration.cluster.membership.probeInterval),
            local: node.membership.localMember, at: .now())
    }

    deinit {
        opened.deallocate()
        sealed.deallocate()
    }

    // MARK: - Life

    /// Begins to take part: publishes the first view and joins.
    func start() {
        let now = Instant.now()
        let former = setup.directory.savedMembers.recent(
            atUnixMilliseconds: BootEpoch.systemMilliseconds(), retention: settings.membership.retention)
        if !former.isEmpty { node.recall(former, at: now) }
        note(setup.addressFaults)
        checkOrigin(at: now)
        watchHost(at: now)
        // From now on the node answers clients. The answers have to say that it knows little of the cluster yet.
        publishStatistics(at: now)
        partitions = node.partitionSurvey.views(after: partitions)
        setup.hub.start(MemberList(node.membership.members), revision: listRevision, isWithheld: true)
        setup.changes.start(StableSet(local: node.membership.localMember), revision: 0, isWithheld: true)
        publishView(at: now)
        remembering.start(at: now)
        if let standing = setup.standing { take(standing, at: now) }
        let remembered = setup.directory.rememberedPeers
        if seeds.isEmpty {
            join(seeds: [], remembered: remembered, at: now)
        } else if seeds.allSatisfy(\.isName), !remembered.isEmpty {
            // Names are looked up later. The remembered addresses are used as seeds: until one of them answers, this
            // node must not act as the first of its cluster.
            join(seeds: remembered, at: now)
        }
        advance(at: now)
    }

    /// Leaves the cluster, and ends once the others had time to hear of it.
    ///
    /// - Parameter isFinal: whether the node will not return.
    func leave(forGood isFinal: Bool) {
        guard !isFinished, leaveLimit == nil else { return }
        let now = Instant.now()
        leaveLimit = now + setup.configuration.cluster.membership.leaveDuration + NodeEngine.leaveGrace
        setup.logger.debug("leaving the cluster")
        rememberPeers(at: now)
        if isFinal {
            node.command(.leave, at: now, into: &effects)
        } else {
            // If the broker ends, too, the partitions that it leads need other leaders.
            if setup.brokerEndsWithNode {
                node.command(.brokerAbsent, at: now, into: &effects)
                perform(at: now)
            }
            node.stop(at: now, into: &effects)
        }
        perform(at: now)
        completeRound()
    }

    /// Ends at once, without leaving the cluster.
    func stop() {
        finish(at: .now())
    }

    /// Ends the node.
    ///
    /// - Parameter failure: the error that ended it; nil if it was asked to end.
    func finish(at now: Instant, failure: NodeError? = nil) {
        guard !isFinished else { return }
        self.failure = failure
        publishView(at: now)
        publishStatistics(at: now)
        isFinished = true
        saveRest()
    }

    /// Whether the node is leaving the cluster.
    var isLeaving: Bool { leaveLimit != nil }

    // MARK: - Input

    /// Handles one datagram, valid or not.
    ///
    /// - Parameter source: nil if it is no IP address.
    func receive(_ datagram: RawSpan, from source: Endpoint?) {
        guard !isFinished else { return }
        traffic.recordReceived(bytes: datagram.byteCount)
        publishing.isTrafficStale = true
        guard let source else {
            traffic.record(.source)
            return
        }
        let now = Instant.now()
        let origin = PeerAddress(high: source.high, low: source.low, port: source.port)
        switch secure.open(datagram, from: origin, at: now.nanoseconds, into: opened) {
        case .packet(let packet):
            let sender = Sender(
                id: MemberID(high: packet.sender.high, low: packet.sender.low),
                incarnation: Incarnation(rawValue: packet.incarnation), endpoint: source)
            let plaintext = UnsafeRawBufferPointer(rebasing: opened[..<packet.byteCount]).bytes
            guard originCheck == nil else { return receive(duringOriginCheck: plaintext, from: sender, at: now) }
            if sender.id == setup.local.id { noteOwnIdentity(sender, at: now) }
            guard packet.byteCount == 0 || opened[0] != PeerMessage.first else {
                return receive(peerMessage: plaintext, from: sender, at: now)
            }
            node.receive(plaintext, from: sender, at: now, into: &effects)
            perform(at: now)
        case .reply(let count):
            transmit(UnsafeRawBufferPointer(rebasing: opened[..<count]), to: source)
        case .dropped(let reason):
            drop(datagram, reason, from: source, at: now)
        }
    }

    /// Handles a datagram that is no packet for the protocol.
    private func drop(_ datagram: RawSpan, _ reason: DropReason, from source: Endpoint, at now: Instant) {
        publishing.areStatisticsStale = true
        if secure.refusal != nil {
            noteRefusal(from: source, at: now)
        } else if let message = secure.tokenMessage {
            receive(message, from: source, at: now)
        } else if reason == .authentication, isForFormerTenant(datagram, at: now) {
            traffic.record(.formerTenant)
        } else if reason != .authentication || !formerTenants.setAside(at: now) {
            noteDrop(reason, of: datagram, from: source, at: now)
        }
    }

    /// Whether a packet was meant for a member that had this node's address before.
    private func isForFormerTenant(_ datagram: RawSpan, at now: Instant) -> Bool {
        lookUpFormerTenants(at: now)
        return formerTenants.ids.contains { id in
            secure.isBound(datagram, to: PeerID(high: id.high, low: id.low), into: opened)
        }
    }

    private func lookUpFormerTenants(at now: Instant) {
        let count = node.membership.slotCount
        guard formerTenants.areStale(at: now, memberCount: count) else { return }
        formerTenants.update(node.membership.formerTenants, memberCount: count, at: now)
    }

    /// All packets that were lost or dropped up to now, by reason.
    func lostPackets(at now: Instant) -> [(reason: String, count: UInt64)] {
        if formerTenants.undecided > 0 {
            lookUpFormerTenants(at: now)
            traffic.record(.formerTenant, count: formerTenants.takeStrays(at: now))
        }
        return traffic.lost(and: secure.statistics.drops, undecided: formerTenants.undecided)
    }

    func noteReceiveError() {
        traffic.record(.receiveError)
        publishing.areStatisticsStale = true
    }

    /// Stores the replicas that the broker holds.
    func report(_ replicas: [ReplicaReport]) {
        guard !isFinished else { return }
        let now = Instant.now()
        node.command(.report(replicas), at: now, into: &effects)
        perform(at: now)
        completeRound()
    }

    /// Stores what the broker says about its node.
    func announce(_ rules: BrokerRules) {
        guard !isFinished else { return }
        let now = Instant.now()
        node.announce(rules, at: now, into: &effects)
        perform(at: now)
        completeRound()
    }

    /// Accepts an operator's directive. The next view shows it.
    ///
    /// - Returns: why not, if it was not accepted.
    func direct(_ directive: Directive) -> DirectiveObjection? {
        guard !isFinished, !isLeaving else { return DirectiveObjection(.notServing, "the node is leaving") }
        if let objection = node.objection(to: directive) { return objection }
        let now = Instant.now()
        node.command(.direct(directive), at: now, into: &effects)
        perform(at: now)
        publishView(at: now)
        completeRound()
        return nil
    }

    /// Whether the node started so recently that other members know more of the cluster.
    var isCatchingUp: Bool { node.isCatchingUp }

    /// Prepares the preflight of an operation.
    func trial(of operation: ClusterOperation) -> OperationTrial? {
        isFinished || isLeaving ? nil : node.trial(of: operation, at: .now())
    }

    /// Passes an operator's order to the logic. Returns why not, if it was not accepted.
    func order(_ body: (inout ClusterNode, Instant, inout ClusterEffects) -> Reason?) -> Reason? {
        guard !isFinished, !isLeaving else { return ObjectionCode.notServing.reason("the node is leaving") }
        let now = Instant.now()
        if let objection = body(&node, now, &effects) { return objection }
        perform(at: now)
        publishView(at: now)
        completeRound()
        return nil
    }

    /// Asks the logic whether a node can stop. Nil stands for this node, which is about to stop.
    func stopAnswer(for id: MemberID?, with others: [MemberID], terms: StopTerms, askedAt: Instant) -> StopAnswer? {
        let now = Instant.now()
        if let id { return node.stopAnswer(for: id, with: others, terms: terms, askedAt: askedAt, at: now) }
        guard !isFinished, !isLeaving else { return nil }
        let answer = node.prepareStop(terms: terms, askedAt: askedAt, at: now, into: &effects)
        perform(at: now)
        publishView(at: now)
        completeRound()
        return answer
    }

    /// Every member as input for a plan made now.
    func plannerNodes(holds: [HoldView]) -> [PlannerNode] { node.plannerNodes(holds: holds, at: .now()) }

    /// The settings in force, and the last look at the broker.
    var nodeSetup: (configuration: ClusterConfiguration, look: Look?) { node.setup }

    /// Records that the broker is gone.
    func reportBrokerAbsence() {
        guard !isFinished else { return }
        let now = Instant.now()
        node.command(.brokerAbsent, at: now, into: &effects)
        perform(at: now)
        completeRound()
    }

    /// Ends a batch of input: publishes what changed.
    func completeRound() {
        guard !isFinished else { return }
        publishIfDue(at: .now())
    }
}

// MARK: - Time

extension NodeEngine {
    /// Does everything that is due.
    func advance(at now: Instant) {
        if let limit = leaveLimit, limit <= now {
            setup.logger.warning("exited before all members were notified that this node is leaving")
            finish(at: now)
            return
        }
        if let again = durability.retryAt, again <= now { save(at: now) }
        reportDiskFault(at: now)
        watchHost(at: now)
        advanceOriginCheck(at: now)
        if let deadline = node.nextDeadline, deadline <= now, !isFinished {
            node.advance(to: now, into: &effects)
            perform(at: now)
        }
        guard !isFinished else { return }
        // The detector comes last: a change waits until all suspicions are decided, so it needs the newest verdicts.
        if let deadline = detector.nextDeadline, deadline <= now { advanceDetector(to: now) }
        if let deadline = coordinationLog.deadline, deadline <= now { log(coordinationLog.advance(to: now)) }
        if remembering.deadline <= now { rememberPeers(at: now) }
        if let deadline = admittance.deadline, deadline <= now { checkStanding() }
        if let deadline = stalenessDeadline, deadline <= now { publishView(at: now) }
        seekIfDue(at: now)
        watchJoining(at: now)
        completeRound()
    }

    /// Tells the logic about a reboot or a scheduled shutdown. Without a broker, neither matters.
    private func watchHost(at now: Instant) {
        guard !setup.configuration.cluster.attributes.isBrokerless, let status = host.read(at: now),
            status != node.host
        else { return }
        if status.shutdown != node.host.shutdown {
            let isScheduled = status.shutdown != nil
            setup.logger.notice(
                isScheduled ? "a shutdown is scheduled on this host" : "the scheduled shutdown was cancelled",
                metadata: ["event": isScheduled ? "shutdown-scheduled" : "shutdown-cancelled"])
        }
        node.announce(status, at: now, into: &effects)
        perform(at: now)
    }

    /// When to call ``advance(at:)``.
    var deadline: Instant? {
        var earliest = node.nextDeadline
        func consider(_ deadline: Instant?) {
            guard let deadline else { return }
            earliest = earliest.map { min($0, deadline) } ?? deadline
        }
        consider(leaveLimit)
        consider(originCheck?.deadline)
        consider(durability.retryAt)
        if !isLeaving {
            consider(seeking.deadline)
            consider(remembering.deadline)
            consider(joining.deadline)
        }
        consider(detector.nextDeadline)
        consider(stalenessDeadline)
        consider(coordinationLog.deadline)
        consider(admittance.deadline)
        consider(publishing.deadline)
        return earliest
    }
}

// MARK: - Publishing

extension NodeEngine {
    private func publishIfDue(at now: Instant) {
        if publishing.isViewDue(at: now) { renewView(at: now) }
        // A disk that does not answer has to be reported soon.
        if !durability.isComplete { publishing.areStatisticsStale = true }
        if publishing.areStatisticsDue(at: now) {
            publishStatistics(at: now)
        } else if publishing.isTrafficDue(at: now) {
            setup.published.update(countTraffic)
            publishing.noteTraffic(at: now)
        }
    }

    /// Publishes a view, after making those of many partitions on another thread.
    private func renewView(at now: Instant) {
        let survey = node.partitionSurvey
        guard survey.isLarge, !survey.isShown(by: partitions) else { return publishView(at: now) }
        publishing.isSurveying = true
        setup.views.run { [partitions] in
            let start = Instant.now()
            return (survey.views(after: partitions), Instant.now() - start)
        } then: { engine, result in
            (engine.partitions, engine.publishing.isSurveying) = (result.0, false)
            engine.publishView(at: .now(), after: result.1)
        }
    }

    /// Publishes a view at once. Among many partitions it shows them as the last ``renewView(at:)`` has found them.
    ///
    /// - Parameter work: how long that has taken.
    func publishView(at now: Instant, after work: Nanoseconds = 0) {
        let survey = node.partitionSurvey
        if !survey.isLarge { partitions = survey.views(after: partitions) }
        var view = node.view(at: now, showing: partitions)
        let haveBrokersChanged = brokerStates.apply(to: &view, settings, at: now)
        let expiries = [view.lifetime(with: settings).map { now + $0 }, brokerStates.deadline]
        publishing.viewExpiry = expiries.compactMap(\.self).min()
        // Before it joins, the logic does not know when it started.
        view.limitOwnAges(to: now - min(now, startTime))
        log(coordinationLog.note(view, at: now))
        publishWithStaleness(view, revision: listRevision, at: now)
        publishing.noteView(from: Instant(nanoseconds: now.nanoseconds - work), to: .now())
        publishing.isViewStale = !survey.isShown(by: partitions)
        if haveBrokersChanged { setup.wakeUps.wakeAll() } else { setup.wakeUps.wakeForView() }
        noteDifferences(setup.published.view(at: now).warnings, at: now)
    }

    /// Publishes the counters as they are now.
    func publishStatistics(at now: Instant) {
        var statistics = NodeStatistics()
        countTraffic(in: &statistics)
        statistics.localHealthLimit = setup.configuration.cluster.membership.localHealthLimit
        statistics.events = zip(MembershipEvent.Kind.allCases, eventCounts).map { ($0, $1) }
        statistics.nameWinner = nameWinner.flatMap { $0.id == node.membership.nameWinner ? $0 : nil }
        statistics.packetsDropped = lostPackets(at: now)
        statistics.lostMessages = (setup.logger.handler as? any PromptLogHandler)?.lostMessages ?? 0
        troubles.note(statistics, at: now)
        statistics.troubles = troubles.ages(at: now)
        let isAlone = node.membership.presentCount <= 1
        let unreached = severance.look(node.membership.statistics, isDeaf: node.isDeaf, at: now)
        noteSeverance(unreached)
        statistics.addressFaults =
            (unreached.map { [$0] } ?? []) + addressFaults.own
            + (isAlone ? addressFaults.seeds + unsendable.faults : [])
        let hasMetOthers = eventCounts[MembershipEvent.Kind.allCases.firstIndex(of: .joined)!] > 0
        statistics.remembersOthers = isAlone && !hasMetOthers && setup.directory.remembersOthers
        statistics.findsNobody =
            isAlone && seeds.contains(where: \.isName) && seeking.findsNobody && now - startTime >= JoinWatch.probation
        statistics.unansweredJoins = joining.unanswered
        statistics.unansweredFor = joining.since.map { now - $0 } ?? 0
        statistics.stranger = joining.stranger
        statistics.originWarning = originWarning
        let diskFault = durability.fault(at: now)
        statistics.isSilenced = diskFault != nil
        statistics.stateFault = diskFault ?? remembering.fault
        statistics.identityFault = admittance.standing?.fault
        statistics.needsIdentity = setup.configuration.identities?.isRequired == true
        statistics.identityWarning = admittance.standing?.warning
        statistics.waitingUpdates = node.membership.waitingUpdates
        statistics.copyBudget = copyBudget
        metrics.record(statistics)
        setup.published.publish(statistics, at: now)
        publishing.noteStatistics(at: now)
    }

    /// Copies the counters that ordinary packets change.
    private func countTraffic(in statistics: inout NodeStatistics) {
        statistics.membership = node.membership.statistics
        statistics.cluster = node.statistics
        statistics.localHealth = node.membership.localHealth
        statistics.packetsSent = traffic.packetsSent
        statistics.packetsReceived = traffic.packetsReceived
        statistics.bytesSent = traffic.bytesSent
        statistics.bytesReceived = traffic.bytesReceived
    }

    /// Ends the node if the logic says that it has left.
    func finishIfLeft(at now: Instant) {
        if isLeaving, effects.leaveCompleted || node.membership.hasLeft { finish(at: now) }
    }
}
