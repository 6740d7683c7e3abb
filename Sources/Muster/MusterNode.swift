public import Cluster
import CoreMetrics
import Dispatch
public import Logging
public import MusterAPI
import NIOCore
import NIOPosix
package import PacketSecurity
import Placement
public import SWIM
public import ServiceLifecycle
import SidecarConfiguration

/// A member of a cluster, running in this process.
///
/// ```swift
/// let node = try MusterNode(configuration: configuration, logger: logger)
/// async let service: Void = node.run()
/// for await update in node.updates() { … }
/// ```
///
/// You can use a node from any thread at any time. It sends, receives and runs the protocol on a thread of its own, and
/// reading its state never waits for that thread. A node runs once: to start again, make a new one with the same state
/// directory.
///
/// Counters and timings go to the swift-metrics backend that the process has when the node is made, with names like
/// `muster_probe_rtt_seconds`. The present state, such as members and partitions, is in ``view``.
public final class MusterNode: Service {
    private let configuration: NodeConfiguration
    private let driver: (any BrokerDriver)?
    private let logger: Logger
    private let seeds: [Seed]
    let resolver: SeedResolver
    private let keyring: Keyring
    private let identity: IdentityFiles?
    private let tokens: TokenRegister?
    private let directory: StateDirectory
    let tagStore: TagStore

    private let hub = SubscriptionHub<MemberList>()
    private let changeHub = SubscriptionHub<StableSet>()
    private let wakeUps = WakeUps()
    private let steps = ReplicaSteps()
    private let desired = DesiredSteps()
    let gateway: NodeGateway
    private let disk: Workplace
    private let credentials: Workplace
    let published: PublishedState
    private let heartbeat = Heartbeat()
    /// The process's backend for metrics, or the one that the task has set.
    private let metrics = MetricsSystem.factory

    /// Locks and reads the state directory, and reads the keyring.
    ///
    /// Blocks for a few disk writes. Sends and receives nothing before ``run()``.
    ///
    /// - Parameters:
    ///   - configuration: the node's name, addresses, files and settings.
    ///   - logger: where to log. Levels above `info` are for problems that need action. Nothing is logged per packet.
    ///     The log handler may be slow: it runs on another thread, and messages are lost if too many wait for it.
    /// - Throws: ``NodeError``, ``StateDirectoryError`` or an error about the keyring, each of which describes itself in one line.
    public convenience init(configuration: NodeConfiguration, logger: Logger) throws {
        try self.init(configuration: configuration, driver: nil, logger: logger)
    }

    /// The same with a driver, which connects the node with its broker. Without one the node reports no replicas.
    package convenience init(configuration: NodeConfiguration, driver: (any BrokerDriver)?, logger: Logger) throws {
        try self.init(configuration: configuration, driver: driver, resolver: SeedResolver(), logger: logger)
    }

    /// Like the public initialiser, with another resolver for names.
    init(
        configuration: NodeConfiguration, driver: (any BrokerDriver)? = nil, resolver: SeedResolver, logger: Logger
    ) throws {
        gateway = NodeGateway()
        disk = Workplace("state", for: gateway)
        credentials = Workplace("credentials", for: gateway)
        self.driver = driver
        self.logger = logger.prompt
        self.resolver = resolver
        seeds = try configuration.validated()
        // Fails early if this node has no address that others can send to.
        let endpoint = try configuration.presumedEndpoint()
        let keyring = try Keyring(contentsOf: configuration.keyringPath)
        self.keyring = keyring
        var described = configuration
        described.cluster.attributes.keys = keyring.fingerprints
        described.cluster.attributes.isBrokerless = driver == nil
        described.cluster.membership.provesSenders = configuration.identities?.isRequired == true
        self.configuration = described
        let directory = try StateDirectory(path: configuration.stateDirectory)
        try directory.checkName(configuration.clusterName)
        self.directory = directory
        tagStore = TagStore(configured: configuration.cluster.attributes.tags, in: directory)
        identity = try configuration.identities.map { _ in
            try IdentityFiles(configuration, of: directory.memberID, makesKey: true)
        }
        tokens = try TokenRegister(configuration)
        published = PublishedState(
            local: LocalMember(
                id: directory.memberID, name: configuration.name, endpoint: endpoint, bootEpoch: directory.bootEpoch),
            keys: keyring.entries)
    }

    // MARK: - Questions

    /// A snapshot, and then what changes: the members with their tags and failure domains, and on request each
    /// partition's leader and replicas. `MusterClient` gives the same elements from an agent.
    ///
    /// The subscription starts with this call. The snapshot comes once the node runs and, after a restart, has caught up
    /// with the other members. It waits five seconds for that at most.
    ///
    /// - Parameters:
    ///   - subjects: what to tell of besides the members' comings and goings.
    ///   - bufferLimit: how many events of members may wait, at least 1. If there are more, one fresh snapshot replaces
    ///     them.
    public func updates(including subjects: ClusterUpdate.Subjects = [], bufferLimit: Int = 256) -> NodeUpdates {
        NodeUpdates(subscribe(including: subjects, bufferLimit: bufferLimit))
    }

    /// The same as lines for the agent's stream.
    package func subscribe(including subjects: ClusterUpdate.Subjects, bufferLimit: Int = 256) -> UpdateSubscription {
        let feed = UpdateFeed(
            subjects, expectsOthers: !seeds.isEmpty || directory.remembersOthers,
            mayKnowRoutes: configuration.hasRemoteSubscribers || directory.remembersOthers)
        return UpdateSubscription(
            feed, events: hub.subscribe(bufferLimit: bufferLimit), published: published, wakeUps: wakeUps)
    }

    /// Every change of the member list, as soon as the failure detector makes it, and so without tags. The first
    /// element is a snapshot, then come changes with a rising revision.
    ///
    /// The subscription starts with this call. The snapshot waits as in ``updates(including:bufferLimit:)``.
    ///
    /// - Parameter bufferLimit: how many elements may wait, at least 1. If there are more, one fresh snapshot replaces
    ///   them.
    public func events(bufferLimit: Int = 256) -> MembershipEvents {
        MembershipEvents(hub.subscribe(bufferLimit: bufferLimit))
    }

    /// A member with the tags and the failure domains that it has now.
    package func record(of member: Member) -> EventRecord.Member {
        EventRecord.Member(member, labels: published.edition.members[member.id]?.labels)
    }

    /// Few, large and certain changes, for programs in which each reaction is expensive. The first element is a
    /// snapshot of the members. Then come batches of members that have certainly joined or gone, with a rising
    /// revision.
    ///
    /// Ten deaths are one change, and a link that breaks and recovers is none. A join comes 1 protocol period later than
    /// in ``events(bufferLimit:)``, a death 3, and the return of a dead member 60. While other members are in doubt, a
    /// change waits for up to 15 more. See `CutDetector`.
    ///
    /// - Parameter bufferLimit: how many elements may wait, at least 1. If there are more, one fresh snapshot replaces
    ///   them.
    public func changes(bufferLimit: Int = 64) -> MembershipChanges {
        MembershipChanges(changeHub.subscribe(bufferLimit: bufferLimit))
    }

    /// The same as lines for the agent's stream: with a snapshot whenever the node becomes stale or current.
    package func subscribeToChanges() -> some AsyncSequence<(MembershipChanges.Element, Staleness?), Never> & Sendable {
        MembershipChanges(changeHub.subscribe(bufferLimit: 64, wantsRepeats: true)).map { [published] in
            ($0, published.freshness.changes)
        }
    }

    /// Why the member list may not be that of the cluster; nil if it is current.
    package var staleness: Staleness? { published.freshness.events }

    /// Waits until a node that has just started has caught up with the others, but no longer than a limit.
    package func catchUp(within limit: Duration) async {
        let end = ContinuousClock.now + limit
        while published.freshness.isWithheld || view.isCatchingUp, .now < end, !Task.isCancelled {
            try? await Task.sleep(for: .milliseconds(20))
        }
    }

    /// The node's newest view of the cluster. Empty before ``run()``.
    ///
    /// Reading it is cheap: a copy shares its memory with the node's. The view is at most 20 ms old, so an event may
    /// arrive before the view shows it. In very large clusters it is at most ten times as old as making a view takes.
    /// The members' `stateAge` is right to the second.
    public var view: ClusterView { published.view(at: .now()) }

    /// The replicas and the leader of a partition, as far as this node knows; nil if no member declares or reports it.
    ///
    /// - Complexity: O(1)
    public func partition(_ topic: String, _ index: Int) -> PartitionView? {
        view.partition(PartitionID(topic: topic, index: index))
    }

    /// The node's counters, at most about a second old.
    public var statistics: NodeStatistics { published.statistics(at: .now()) }

    /// The identity and address of this node. The endpoint is the advertised one once ``run()`` has bound the socket.
    public var localMember: LocalMember { published.local }

    // MARK: - Requests

    /// Gives the cluster an operator's directive. It spreads with the replicated state, and so reaches the coordinator
    /// even if another node coordinates by then. ``view`` shows what becomes of it.
    ///
    /// It is accepted only once this node or a voter has saved it.
    ///
    /// - Returns: nil if it was accepted; otherwise the reason why not.
    public func direct(_ directive: Directive) async -> DirectiveObjection? {
        if let refusal = await refusalToSave() { return DirectiveObjection(.notServing, refusal.text) }
        let objection = await gateway.ask(or: DirectiveObjection(.notServing, "the node is not running")) {
            $0.direct(directive)
        }
        if let objection { return objection }
        return await confirmSave().map { DirectiveObjection(.notServing, $0.text) }
    }

    /// Why a directive cannot empty its node completely: some replicas have no other place. ``direct(_:)`` accepts the
    /// directive anyway, and moves the other replicas.
    ///
    /// - Returns: nil if every replica has another place, or if the directive empties no node.
    public func obstacle(to directive: Directive) async -> DirectiveObjection? {
        await preflight(.order(.directives([directive]))).obstacle
    }

    /// What an operation would do. It changes nothing.
    package func preflight(_ operation: ClusterOperation) async -> Preflight {
        // A node that has just started first hears what the others hold. If it is alone, it never will: hence the
        // limit.
        let end = ContinuousClock.now + .seconds(3)
        while await ask({ $0.isCatchingUp }) ?? false, .now < end, !Task.isCancelled {
            try? await Task.sleep(for: .milliseconds(100))
        }
        guard let trial = await ask({ $0.trial(of: operation) }) ?? nil else { return Preflight() }
        // It costs as much as a plan.
        return (try? await NIOThreadPool.singleton.runIfActive { trial.preflight }) ?? trial.preflight
    }

    /// Asks the engine on its loop; nil if the node does not run.
    private func ask<Answer: Sendable>(_ question: @escaping @Sendable (NodeEngine) -> Answer) async -> Answer? {
        await withCheckedContinuation { continuation in
            let isRunning = gateway.submit { continuation.resume(returning: question($0)) }
            if !isRunning { continuation.resume(returning: nil) }
        }
    }

    /// Removes dead and departed members of a name from the whole cluster. Their replicas are replaced at once.
    ///
    /// - Parameter isForced: whether to remove a live member, too. It rejoins by itself.
    /// - Returns: nil if one was removed; otherwise the reason why not.
    package func remove(_ name: String, isForced: Bool) async -> Reason? {
        await order { $0.remove(name, isForced: isForced, at: $1, into: &$2) }
    }

    /// Whether a member can stop without any partition losing its leader or its majority in sync.
    ///
    /// - Parameters:
    ///   - id: the member; nil: this one, which is about to stop and hands its leaders over.
    ///   - others: members that would be down at the same time as `id`.
    ///   - askedAt: when the question came.
    /// - Returns: nil if the node is not running, or leaves.
    package func stopAnswer(for id: MemberID?, with others: [MemberID], terms: StopTerms, askedAt: Instant) async
        -> StopAnswer?
    {
        await ask { $0.stopAnswer(for: id, with: others, terms: terms, askedAt: askedAt) } ?? nil
    }

    /// Announces that this node stops now, although it was told not to.
    package func stopAnyway() async {
        _ = await pass {
            $0.stopAnyway(at: $1, into: &$2)
            return nil
        }
    }

    /// Announces that this node does not stop after all.
    package func cancelStop() async {
        _ = await pass {
            $0.cancelStop(at: $1, into: &$2)
            return nil
        }
    }

    /// Makes the members agree on topics. These override the topics in their files. Returns why not, if it fails.
    package func declare(_ topics: [TopicDeclaration]) async -> Reason? {
        await order { $0.declare(topics, at: $1, into: &$2) }
    }

    /// Gives an operator's order to the cluster. Returns why not, if it fails.
    package func accept(_ wish: OperatorOrder) async -> Reason? {
        await order { $0.accept(wish, at: $1, into: &$2) }
    }

    /// Lets the coordinator make the moves of its proposal. Returns why not, if it fails.
    package func approve(_ proposal: UInt32) async -> Reason? {
        await order { $0.approve(proposal, at: $1, into: &$2) }
    }

    /// Ends the agreement on a topic, so that the files declare it again. Returns why not, if it fails.
    package func withdraw(topic name: String) async -> Reason? {
        await order { $0.withdraw(topic: name, at: $1, into: &$2) }
    }

    /// Passes an operation to the logic, if it can be saved, and waits until it is.
    private func order(
        _ body: @escaping @Sendable (inout ClusterNode, Instant, inout ClusterEffects) -> Reason?
    ) async -> Reason? {
        if let refusal = await refusalToSave() { return refusal }
        if let objection = await pass(body) { return objection }
        return await confirmSave()
    }

    private func pass(
        _ body: @escaping @Sendable (inout ClusterNode, Instant, inout ClusterEffects) -> Reason?
    ) async -> Reason? {
        await gateway.ask(or: ObjectionCode.notServing.reason("the node is not running")) { $0.order(body) }
    }

    /// Applies another configuration while the node runs: seeds, keys, the node's attributes, and the budgets and times
    /// of placement. All other settings need a restart.
    ///
    /// - Parameter keyring: new keys; nil to keep the present ones.
    /// - Returns: false if the node is not running.
    /// - Throws: ``NodeError`` if the configuration is wrong. Nothing has changed then.
    package func reconfigure(_ wanted: NodeConfiguration, keyring: Keyring?) async throws -> Bool {
        let seeds = try wanted.validated()
        let outcome: Result<Bool, NodeError> = await gateway.ask(or: .success(false)) { engine in
            if let objection = engine.node.objection(toFiling: wanted.cluster.topics) {
                return .failure(.contradiction(objection.text))
            }
            engine.reconfigure(wanted, seeds: seeds, keyring: keyring)
            return .success(true)
        }
        return try outcome.get()
    }

    /// The progress of a rotation of the cluster's key.
    package var keyExchange: KeyExchange { KeyExchange(view.members, keys: keys) }

    /// Takes the next step of the rotation.
    ///
    /// - Parameter begins: whether to make a new key if no rotation is under way.
    /// - Returns: the members that cannot take the step, and why. An error if this node cannot.
    package func exchangeKeys(begins: Bool) async -> Result<[MemberID: String], KeyringError> {
        await withCheckedContinuation { continuation in
            let answer = { @Sendable in continuation.resume(returning: $0) }
            if !gateway.submit({ $0.exchangeKeys(begins: begins, then: answer) }) { answer(.success([:])) }
        }
    }

    /// Sends small and large packets to the present members, a hundred at most, and returns what came back. Takes about
    /// a second.
    package func examine() async -> [PeerFindings] {
        let id = UInt32.random(in: 0 ... .max)
        for round in 0..<Examination.rounds {
            gateway.submit { $0.examine(id, round: round) }
            try? await Task.sleep(for: .milliseconds(100))
        }
        try? await Task.sleep(for: .milliseconds(600))
        return await gateway.ask(or: []) { $0.endExamination(id) }
    }

    /// Every member as input for a plan made now; none if the node is not running.
    package func plannerNodes() async -> [PlannerNode] {
        let holds = view.coordination.holds
        return await gateway.ask(or: []) { $0.plannerNodes(holds: holds) }
    }

    /// The settings in force, and the last look at the broker; nil if the node is not running.
    package func setup() async -> (configuration: ClusterConfiguration, look: Look?)? {
        await gateway.ask(or: nil) { $0.nodeSetup }
    }

    /// The node's counters as they are now.
    package func currentStatistics() async -> NodeStatistics {
        let published = published
        return await gateway.ask(or: published.statistics(at: .now())) { engine in
            engine.publishStatistics(at: .now())
            return published.statistics(at: .now())
        }
    }

    /// For how long the node's loop has not answered; 0 if it answers, or if the node does not run.
    package func loopSilence() -> Nanoseconds {
        let gateway = gateway
        return heartbeat.silence(at: .now()) { answer in gateway.submit { _ in answer() } }
    }

    /// The keys in use, without their secrets.
    package var keys: [Keyring.Entry] { published.keys }

    /// How many subscribers there are to events or updates, and to changes, and how often one was too slow.
    package var subscriptions: (events: SubscriptionCensus, changes: SubscriptionCensus) {
        (hub.census, changeHub.census)
    }

    // MARK: - Life

    /// Binds the socket, joins the cluster and takes part, until the node has left or is stopped.
    ///
    /// - Graceful shutdown leaves the cluster first, which takes the configured duration. The others replace this
    ///   node's replicas only after the time that they give a dead node, because it may be back soon.
    /// - Cancellation stops at once. The others then declare the node dead.
    /// - Seeds that cannot be reached are no error. The node runs alone, and keeps trying.
    ///
    /// - Throws: ``NodeError`` if the socket cannot be bound, if the node ran before, if another process runs with
    ///   its identity, or if its state belongs to another cluster.
    public func run() async throws {
        let isWanted = try gateway.begin()
        let result: Result<Void, any Error>
        do {
            if isWanted { try await serve() }
            result = .success(())
        } catch {
            result = .failure(error)
        }
        await end()
        try result.get()
    }

    private func serve() async throws {
        let gateway = gateway
        for warning in directory.warnings { logger.warning("\(warning)") }
        guard let (socket, endpoint) = try await configuration.bound(while: { gateway.isWanted }, waiting: note(late:))
        else { return }
        published.local.endpoint = endpoint
        try await withTaskCancellationHandler {
            try await withGracefulShutdownHandler {
                try await serve(socket)
            } onGracefulShutdown: {
                gateway.requestLeave(forGood: false)
            }
        } onCancel: {
            gateway.requestStop()
        }
    }

    /// Leaves the cluster for good and ends ``run()``. The others replace this node's replicas at once. Returns when
    /// the node has stopped sending: after the configured duration, and two seconds more at most.
    ///
    /// If the node has not started yet, ``run()`` will return at once. If it has ended, nothing happens.
    public func leave() async {
        leaveForGood()
        await gateway.waitForEnd()
    }

    /// The same without waiting.
    package func leaveForGood() { gateway.requestLeave(forGood: true) }

    /// Reports in the log and in the statistics that the node waits for its address.
    private func note(late address: AddressFault) {
        logger.warning("\(address.text)", metadata: ["event": "address-missing"])
        var statistics = NodeStatistics()
        statistics.addressFaults = [address]
        published.publish(statistics, at: .now())
    }

    /// How long the end waits for a slow disk.
    private static let longestFlush = DispatchTimeInterval.seconds(2)

    private func end() async {
        gateway.end()
        hub.end()
        changeHub.end()
        wakeUps.wakeAll()
        steps.finish()
        desired.finish()
        await credentials.finish(within: Self.longestFlush)
        // Other nodes may use the directory only once this one writes nothing more there.
        let directory = directory
        await disk.finish(within: Self.longestFlush) { directory.unlock() }
    }
}

// MARK: - Serving

extension MusterNode {
    /// What ended first.
    private enum Ending {
        case engineFinished
        case driverReturned
    }

    private func serve(_ socket: DatagramSocket) async throws {
        let loop = try NodeLoop(socket)
        let setup = makeSetup(socket)
        gateway.start(loop)
        try await withThrowingTaskGroup(of: Ending.self) { tasks in
            tasks.addTask {
                let failure = await loop.run(setup)
                // Callers that wait for the node's end must not have to wait for the driver.
                self.gateway.end()
                if let failure { throw failure }
                return .engineFinished
            }
            if let driver {
                // The driver may ask for the view at once, so it starts once there is one.
                await gateway.ask(or: ()) { _ in }
                let context = makeContext()
                tasks.addTask {
                    try await driver.run(context)
                    return .driverReturned
                }
            }
            do {
                while let ending = try await tasks.next() {
                    if ending == .engineFinished { break }
                }
                steps.finish()
                desired.finish()
                tasks.cancelAll()
            } catch {
                gateway.requestStop()
                throw error
            }
        }
    }

    private func makeSetup(_ socket: DatagramSocket) -> NodeEngine.Setup {
        let local = published.local
        let (gateway, resolver, bound) = (gateway, resolver, socket.endpoint)
        // This host's networks may change, so they are read each time.
        let check = { @Sendable (lookups: [SeedResolver.Lookup]) in
            AddressCheck(bound: bound, advertised: local.endpoint, interfaces: HostAddresses.current())
                .faults(seeds: lookups)
        }
        logger.info(
            "node starting",
            metadata: [
                "member": "\(local.name)", "member_id": "\(local.id)", "endpoint": "\(local.endpoint)",
                "bound": "\(bound)", "boot_epoch": "\(local.bootEpoch)",
            ])
        return NodeEngine.Setup(
            configuration: configuration, seeds: seeds, keyring: keyring, identity: identity,
            standing: identity?.standing(at: BootEpoch.systemMilliseconds() / 1000), tokens: tokens, local: local,
            addressFaults: seeds.isEmpty ? check([]) : AddressFaults(), directory: directory, tags: tagStore,
            disk: disk, credentials: credentials, socket: socket, published: published, hub: hub, changes: changeHub,
            wakeUps: wakeUps, steps: steps,
            desired: desired, brokerEndsWithNode: driver?.endsWithNode ?? false,
            names: Workplace("names", for: gateway),
            plans: Workplace("plans", for: gateway), views: Workplace("views", for: gateway),
            resolve: { seeds in
                let answer = resolver.resolve(seeds, excluding: local.endpoint)
                return (answer, check(answer.lookups))
            },
            encode: { checkpoint, number in
                NIOThreadPool.singleton.submit { _ in
                    let encoded = checkpoint.encoded()
                    gateway.submit { $0.keep(encoded, of: number) }
                }
            },
            logger: logger, metrics: metrics)
    }

    private func makeContext() -> BrokerContext {
        let (gateway, hub) = (gateway, hub)
        return BrokerContext(
            member: published.local, steps: steps, desired: desired,
            report: { replicas in gateway.submit { $0.report(replicas) } },
            reportAbsence: { gateway.submit { $0.reportBrokerAbsence() } },
            name: { id in hub.read { $0.member(id)?.name } ?? nil },
            announce: { rules in gateway.submit { $0.announce(rules) } },
            adapterInput: { input in await gateway.ask(or: nil) { $0.take(input) } })
    }
}
