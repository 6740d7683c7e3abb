import Placement
import SWIM

/// The members and reports that agents would share, made from polls of the whole cluster.
///
/// Each broker has the ``PolledBroker`` that its agent would have. It gets the partitions on that broker.
struct PolledCluster {
    private struct Node {
        var entry: Roster.Entry
        var ledger: PolledBroker
        var room: RoomWatch = RoomWatch()
        /// The replicas that have to leave a disk, and fit on no other. In order.
        var evicted: [PartitionID] = []
    }

    /// What the polls so far add up to.
    private(set) var look: Look = Look(Look.Heading(node: ""), groups: [])
    /// It has only the reports.
    private(set) var state: ReplicatedState
    /// The numbers of replicas that a saved plan changes. Never iterated.
    var orderedReplicas: [PartitionID: Int] = [:]
    /// The disks that are being emptied.
    var draining: [DiskName] = []
    /// The plan whose cordons are lifted first, so that their disks count as open.
    var opening: SavedPlan?
    /// The disks of the brokers that have several, and have responded to the last poll.
    private(set) var layouts: [DiskLayout] = []
    /// In the order of their identities.
    private var nodes: [Node] = []
    /// The places in ``nodes``, by name. Never iterated.
    private var places: [String: Int] = [:]
    /// They have only the failed copies.
    private var records: NodeRecords
    private let changeTimeout: Nanoseconds
    private let scale: Scale

    init(_ configuration: ClusterConfiguration, changeTimeout: Nanoseconds) {
        (self.changeTimeout, scale) = (changeTimeout, configuration.scale)
        records = NodeRecords(NodeRecord.Limits(configuration))
        state = ReplicatedState(
            local: MemberID(high: 0, low: 0), bootEpoch: 0, topics: [], managing: configuration.managedPatterns,
            followsBrokers: configuration.brokerTopics?.ownsReplicas == true)
    }

    var table: ReplicaTable { state.partitions }
    var members: [Roster.Entry] { nodes.map(\.entry) }

    subscript(name: String) -> Roster.Entry? { places[name].map { nodes[$0].entry } }

    func layout(of name: String) -> DiskLayout? { layouts.first { $0.node == name } }

    func evicted(from name: String) -> [PartitionID] { places[name].map { nodes[$0].evicted } ?? [] }

    /// Makes the coordinator take some replicas off a broker. Returns whether any is new.
    @discardableResult
    mutating func evict(_ partitions: [PartitionID], from name: String) -> Bool {
        guard let place = places[name], !partitions.isEmpty else { return false }
        let (former, all): ([PartitionID], [PartitionID]) = (
            nodes[place].evicted, (nodes[place].evicted + partitions).sorted().withoutRepetitions
        )
        nodes[place].evicted = all
        nodes[place].entry.attributes?.facts.disks?.evicted = all
        return all.count > former.count
    }

    // MARK: - Polls

    /// Handles a poll. Returns what has changed for a coordinator.
    ///
    /// - Parameter traffic: the bytes that are written to a partition per second.
    /// - Complexity: O(changes), and a glance at each partition for each broker
    mutating func take(
        _ poll: ClusterPoll.Changes, traffic: (PartitionID) -> UInt64?, beganAt: Instant, at now: Instant
    ) -> StateChanges {
        let former: [Roster.Entry] = members
        let known: Int = nodes.count
        for broker in poll.brokers { add(broker.name) }
        for group in poll.look.groups.changed {
            for member in group.members { add(member.name) }
            for name in group.becomes ?? [] { add(name) }
        }
        for place in known..<nodes.count { nodes[place].entry.since = now }
        var listed: [ClusterPoll.Broker?] = nodes.map { _ in nil }
        for broker in poll.brokers where broker.rules != nil { listed[add(broker.name)] = broker }
        for place in nodes.indices where nodes[place].entry.isPresent != (listed[place] != nil) {
            nodes[place].entry.state = listed[place] == nil ? .dead : .alive
            (nodes[place].entry.since, nodes[place].entry.hasReported) = (now, true)
        }

        let shares: [LookChanges] = shares(of: poll.look)
        look = poll.look.applied(to: look)
        do {
            let cluster: PolledBroker.Surroundings = surroundings(DirectiveRegister())
            let clock: UInt64 = 2 + now.nanoseconds / .milliseconds(1)
            for place in nodes.indices {
                _ = nodes[place].ledger.take(shares[place], beganAt: beganAt, clock: clock, in: cluster, at: now)
            }
        }
        var changes: StateChanges = takeReports(traffic: traffic)
        let reports: [(node: String, report: BrokerDisks)] = poll.brokers.diskReports
        let late: [String] = look.heading.late ?? []
        layouts = DiskLayout.all(of: reports.filter { !late.contains($0.node) }, in: look, draining: draining) {
            [opening] in opening?.opens($0) == true
        }
        describe(listed, at: now)
        if members.map(\.attributes?.facts.disks) != former.map(\.attributes?.facts.disks) {
            changes.insert(.attributes)
        }
        if members != former { changes.formUnion([.presence, .attributes]) }
        return changes
    }

    /// Returns a broker's place. A new one is down, and nothing waits for its return until it was seen running.
    @discardableResult
    private mutating func add(_ name: String) -> Int {
        if let place = places[name] { return place }
        let id: MemberID = MemberID(high: 1, low: UInt64(nodes.count))
        let entry: Roster.Entry = Roster.Entry(
            id: id, name: name, state: .dead, since: Instant(nanoseconds: 0), attributes: NodeAttributes(),
            hasReported: false)
        let ledger = PolledBroker(local: id, memory: SavedBrokerState(), changeTimeout: changeTimeout, scale: scale)
        places[name] = nodes.count
        nodes.append(Node(entry: entry, ledger: ledger))
        return nodes.count - 1
    }

    /// What each broker's own adapter would report of the changes.
    private func shares(of changes: LookChanges) -> [LookChanges] {
        var changed: [[Look.Group]] = nodes.map { _ in [] }
        var removed: [[PartitionID]] = nodes.map { _ in [] }
        func withdraw(_ partition: PartitionID, unless later: Look.Group?) {
            for member in look.place(of: partition).map({ look.groups[$0].members }) ?? [] {
                if later?.member(member.name) == nil, let place = places[member.name] {
                    removed[place].append(partition)
                }
            }
        }
        for partition in changes.groups.removed { withdraw(partition, unless: nil) }
        for group in changes.groups.changed {
            withdraw(group.partition, unless: group)
            for member in group.members {
                guard let place = places[member.name] else { continue }
                var own: Look.Group = group
                // Without votes, a lag is the difference between two sizes.
                if group.voting == .none, group.bytes > 0, let lag = member.lag, lag > 0 {
                    own.stored = group.bytes - min(lag, group.bytes)
                }
                changed[place].append(own)
            }
        }
        return nodes.indices.map { place in
            var heading: Look.Heading = Look.Heading(node: nodes[place].entry.name)
            (heading.relays, heading.cancels) = (true, changes.heading.cancels)
            (heading.batch, heading.throttles) = (changes.heading.batch, changes.heading.throttles)
            return LookChanges(
                heading, rules: nil, groups: .init(changed: changed[place], removed: removed[place].sorted()))
        }
    }

    /// Moves the ledgers' news into the table.
    mutating func takeReports(traffic: (PartitionID) -> UInt64?) -> StateChanges {
        var changes: StateChanges = []
        for place in nodes.indices {
            let id: MemberID = nodes[place].entry.id
            var (reports, removed): ([ReplicaReport], [PartitionID])
            switch nodes[place].ledger.takeReports() {
            case .all(let all)?:
                reports = all
                removed = table.rows.lazy.filter { $0.place(of: id) != nil }.map(\.id).filter {
                    all.element($0, sortedBy: \.partition) == nil
                }
            case .changes(let changed, let gone)?: (reports, removed) = (changed, gone)
            case nil: continue
            }
            for index in reports.indices { reports[index].traffic = traffic(reports[index].partition) }
            changes.formUnion(state.update(of: id, with: reports, removing: removed))
        }
        return changes
    }

    /// Gives each running broker the attributes that its agent would publish.
    private mutating func describe(_ listed: [ClusterPoll.Broker?], at now: Instant) {
        // Of the brokers that have an overview, only Kafka has no votes, and only it leads while it is drained.
        let hasCordons = look.groups.first.map { $0.voting == .none } ?? true
        var held: [UInt64] = nodes.map { _ in 0 }
        for row in table.rows {
            for index in row.holders.indices {
                let place: Int = Int(row.holders[index].owner.low)
                held[place] = min(
                    held[place] + min(row.holders[index].report.bytes, ReplicaTable.Row.largestSize), 1 << 62)
            }
        }
        for place in nodes.indices {
            guard let broker = listed[place], let rules = broker.rules else { continue }
            let known: DiskFacts? = nodes[place].entry.attributes?.facts.disks
            var disks: DiskFacts? = layout(of: broker.name).map {
                DiskFacts(
                    list: $0.disks, evicted: nodes[place].evicted, isUnsafe: $0.report.hazard != nil,
                    isRebuilding: $0.isRebuilding)
            }
            disks?.steady(by: known)
            let bytes: UInt64 = layout(of: broker.name)?.heldBytes(in: table) ?? held[place]
            if let room = disks?.list.room ?? rules.room { nodes[place].room.note(room, held: bytes, at: now) }
            var attributes: NodeAttributes = NodeAttributes()
            attributes.domain = rules.rack.map { [DomainName.fitting($0)] } ?? []
            attributes.facts = BrokerFacts(room: nodes[place].room.room, rack: rules.rack, tags: rules.tags)
            attributes.facts.throttles = look.heading.throttles
            attributes.facts.disks = disks ?? known
            attributes.troubles.complaints = look.complaints(in: rules, of: broker.name)
            (attributes.isBrokerDrained, attributes.isBrokerCordoned) = (
                broker.isDrained, broker.isDrained && hasCordons
            )
            if look.heading.late?.contains(broker.name) == true {
                attributes.troubles.complaints.append(BrokerComplaint(.overduePoll, text: "its time limit"))
            }
            nodes[place].entry.attributes = attributes
        }
    }

    /// Gives their racks to the brokers that have been down since the first poll. Returns whether there were any.
    mutating func noteRacks(of brokers: [ClusterPoll.Broker]) -> Bool {
        var isNews: Bool = false
        for broker in brokers {
            guard let rack = broker.lastRack, let place = places[broker.name],
                nodes[place].entry.attributes?.facts.rack == nil, !nodes[place].entry.isPresent
            else { continue }
            nodes[place].entry.attributes?.domain = [DomainName.fitting(rack)]
            nodes[place].entry.attributes?.facts.rack = rack
            isNews = true
        }
        return isNews
    }

    /// A broker has failed to copy a replica.
    mutating func note(_ failure: Outbox.CopyFailure, at now: Instant) {
        records.update(failure.member, at: now) { $0.noteFailedCopy(of: failure.partition, $1, at: now) }
        nodes[Int(failure.member.low)].entry.probation = records.probation(of: failure.member, at: now)
    }

    // MARK: - Changes

    /// Checks steps against the last poll, as the agents of their leaders would.
    ///
    /// - Parameter steps: in the order of their partitions.
    mutating func turns(for steps: [ReplicaStep], under directives: DirectiveRegister, at now: Instant) -> [Turn] {
        let cluster: PolledBroker.Surroundings = surroundings(directives)
        var turns: [Turn] = []
        for place in nodes.indices {
            nodes[place].ledger.keepRefusals(of: steps)
            turns += nodes[place].ledger.turns(for: steps, in: cluster, at: now)
        }
        return turns
    }

    mutating func end(_ step: ReplicaStep, _ answer: ChangeAnswer, at now: Instant) {
        nodes[Int(step.leader.low)].ledger.end(step, answer, at: now)
    }

    /// The throttle of each broker that sends copies for some steps.
    func throttles(for steps: [ReplicaStep]) -> [StandaloneRun.Limit] {
        nodes.compactMap { node in
            node.ledger.throttle(for: steps).map { StandaloneRun.Limit(broker: node.entry.name, throttle: $0) }
        }
    }

    private func surroundings(_ directives: DirectiveRegister) -> PolledBroker.Surroundings {
        let entries: [Roster.Entry] = members
        let candidates: [BrokerNames.Candidate] = entries.map { entry in
            let member: Member = Member(
                id: entry.id, name: entry.name, endpoint: Endpoint(ipv4: 0, port: 0),
                incarnation: Incarnation(bootEpoch: 0), state: entry.state ?? .dead)
            return BrokerNames.Candidate(member: member, broker: entry.name, domain: entry.attributes?.domain ?? [])
        }
        return PolledBroker.Surroundings(
            members: candidates, evidence: NodeStandings(entries.map { ($0.id, $0.standing) }), table: table,
            nodeCount: entries.count { !directives.isConfirmed($0.id) },
            relieved: entries.filter { directives.emptying(of: $0.name) != nil }.map(\.id),
            resizes: Resizes(directives),
            orderedReplicas: orderedReplicas)
    }
}
