import BasicContainers
import Cluster
import Placement
import SWIM

extension Engine {
    /// How often the "eventually" expectations are checked, in nanoseconds.
    static let checkInterval: UInt64 = 100_000_000
    /// How many member lists are compared with the published events per second.
    private static let sampleSize = 64

    /// Checks the "eventually" expectations, and samples of the invariants.
    mutating func check(recurring: Bool) {
        if recurring, now + Engine.checkInterval <= scenario.until {
            queue.push(at: now + Engine.checkInterval, .check, payload: 1)
        }
        if !recurring, now == scenario.warmup {
            baseline = Baseline(
                counters: counters, moves: brokers.moves, changes: brokers.changes,
                unlawfulSteps: brokers.unlawfulSteps, refusedSteps: brokers.refusedSteps,
                leaderChanges: brokers.leaderChanges, swampedTime: brokers.swampedTime,
                sealing: sealing?.counts, configurations: brokers.groups.map(\.configuration),
                replicaLists: brokers.groups.map(\.replicaList))
            for node in hosts.indices where hosts[node].isUp {
                observer.sizesSeen.insert(observer.views.presentCount(at: node))
            }
        }
        for index in observer.expectations.indices where observer.verdicts[index] == .pending {
            let claim = observer.expectations[index].claim
            guard let window = claim.window, window.contains(now) else { continue }
            if case .eventuallyPlan = claim {
                if now == window.to { observer.decide(index, .failed("no plan was made"), at: now) }
                continue
            }
            // The objection names partitions, which takes long among many.
            if case .eventuallyReplicated = claim, now < window.to, !areAllReplicated() { continue }
            if let objection = objection(to: claim, index) {
                if now == window.to {
                    observer.decide(index, .failed("at \(Quantity.seconds(now)): \(objection)"), at: now)
                }
            } else {
                observer.decide(
                    index, .held("at \(Quantity.seconds(now)), \(Quantity.seconds(now - window.from)) after"))
            }
        }
        lookAtHealth()
        lookForAgreement()
        if recurring { fastForwardCopies() }
        watchImpacts()
        watchWrites()
        guard recurring, now.isMultiple(of: 1_000_000_000) else { return }
        checkConservation()
        watchSilence()
        watchMinorities()
        for node in hosts.indices { watchList(of: node) }
        watchLabels()
        watchDiagnoses()
        watchPromises()
        watchMajorities()
        watchSettling()
        if observer.wants(.unwritable), now > scenario.warmup { observer.evidence.add(.unwritable, unwritableGroups) }
        if observer.wants(.blamed), let node = actingCoordinator {
            observer.evidence.add(.blamed, UInt64(avoidedNodes(at: node).count { !hosts[$0].wasTouched }))
        }
        let count = min(Engine.sampleSize, hosts.count)
        let first = Int(now / 1_000_000_000) * count
        for offset in 0..<count { compareView(of: (first + offset) % hosts.count) }
    }

    /// Whether every node that is up counts all of them as present. O(*n*).
    var isFormed: Bool {
        let up = hosts.count { $0.isUp }
        return hosts.indices.allSatisfy { !hosts[$0].isUp || nodes[$0].membership.presentCount == up }
    }

    /// What one node's member list says of another.
    func member(_ subject: Int, at observer: Int) -> Member? {
        nodes[observer].membership.member(hosts[subject].id)
    }

    /// A node's counters: present members, unknown senders that it asked to identify themselves, and unreadable
    /// datagrams. Also its own incarnation.
    func counts(of node: Int) -> (present: Int, verified: UInt64, malformed: UInt64, incarnation: Incarnation) {
        let statistics = nodes[node].membership.statistics
        return (
            nodes[node].membership.presentCount, statistics.verifications,
            statistics.malformedTotal + nodes[node].statistics.malformedTotal, nodes[node].membership.localIncarnation
        )
    }

    /// Checks that every datagram is accounted for.
    mutating func checkConservation() {
        let (known, total) = (
            counters.delivered + counters.answered + counters.droppedTotal + UInt64(pool.inUse),
            counters.sent + counters.duplicated + counters.injected + counters.handshakes
        )
        guard known != total else { return }
        observer.violate(.datagramsConserved, "\(total) datagrams sent or duplicated, \(known) accounted for", at: now)
    }

    /// Compares a node's member list with the events that it published, unless neither has changed since the last time.
    mutating func compareView(of node: Int) {
        guard hosts[node].isUp, observer.views.count > 0, !scenario.nodes[node].isTwin else { return }
        let (entries, listChanges) = nodes[node].membership.listSize
        observer.checkQueue(of: node, nodes[node].membership.queueAudit, entries: entries, at: now)
        let changes = (listChanges, observer.views.changeCount(at: node))
        guard observer.compared[node] != changes else { return }
        var (listed, gone) = (0, 0)
        for member in nodes[node].membership.members {
            if !member.state.isPresent { gone += 1 }
            guard let subject = observer.index(of: member.id) else { continue }
            listed += 1
            let published =
                observer.views.state(of: subject, at: node) ?? observer.lists.nodes[node].tombstones[subject]
            if published != member.state {
                let text = published.map { "\($0)" } ?? "unknown"
                observer.violate(
                    .eventsMatchViews,
                    "\(hosts[node].name) lists \(hosts[subject].name) as \(member.state) but published \(text)", at: now
                )
            }
            let held = observer.views.incarnation(of: subject, at: node)
            if member.incarnation < held {
                observer.violate(
                    .incarnationMonotonic,
                    "\(hosts[node].name) lists \(hosts[subject].name) at incarnation \(member.incarnation) after \(held)",
                    at: now)
            } else if member.incarnation > hosts[subject].issued {
                observer.violate(
                    .onlyOwnerRaisesIncarnation,
                    "\(hosts[node].name) lists \(hosts[subject].name) at incarnation \(member.incarnation), its own is "
                        + "\(hosts[subject].issued)", at: now)
            } else if member.incarnation > held {
                observer.catchUp(subject, member.incarnation, at: node, time: now)
            }
        }
        observer.compared[node] = (listChanges, observer.views.changeCount(at: node))
        observer.checkMemory(of: node, entries: entries, tombstones: gone, at: now)
        let published =
            hosts.indices.count { observer.views.state(of: $0, at: node) != nil }
            + observer.lists.nodes[node].tombstones.count
        if published != listed {
            observer.violate(
                .eventsMatchViews,
                "\(hosts[node].name) lists \(listed) members but published \(published)", at: now)
        }
    }

    /// Checks the expectations about local health, and records the worst value if a measure needs it.
    private mutating func lookAtHealth() {
        if observer.wants(.unhealthy) || observer.wants(.falseAlarms), now >= scenario.warmup {
            let hasLack = promises.lackShownAt.map { now - $0 <= newsTime } ?? false
            for node in hosts.indices where hosts[node].isUp && !isGreen(at: node) {
                observer.evidence.add(.unhealthy)
                if !hasLack { observer.evidence.add(.falseAlarms) }
            }
        }
        if observer.wants(.localHealthPeak), now >= scenario.warmup {
            for node in hosts.indices where hosts[node].isUp {
                observer.evidence.raise(.localHealthPeak, to: UInt64(nodes[node].membership.localHealth))
            }
        }
        for index in observer.healthRules where observer.verdicts[index] == .pending {
            guard case .neverHealth(let comparison, let limit, _, let window) = observer.expectations[index].claim,
                window.contains(now)
            else { continue }
            let broken = hosts.indices.first {
                hosts[$0].isUp && observer.filters[index].observers.includes($0, hosts)
                    && comparison.holds(UInt64(nodes[$0].membership.localHealth), limit)
            }
            guard let broken else { continue }
            let text = "\(hosts[broken].name) has local health \(nodes[broken].membership.localHealth)"
            observer.decide(index, .failed("\(text) at \(Quantity.seconds(now))"), at: now)
        }
    }

    /// Records when the cluster has formed, and when all views agree after the faults, if a measure needs it.
    private mutating func lookForAgreement() {
        if observer.wants(.formed), observer.formedAt == nil {
            let live = observer.liveCount
            let hasFormed = hosts.indices.allSatisfy {
                !hosts[$0].isUp || observer.views.presentCount(at: $0) == live
            }
            if hasFormed, live > 0 { observer.formedAt = now }
        }
        if observer.wants(.viewAgreement), observer.agreedAt == nil, now >= scenario.endOfFaults ?? scenario.warmup,
            disagreement(among: NodeFilter(Selector(terms: [.all], text: "all"))) == nil
        {
            observer.agreedAt = now
        }
    }

    /// Why a claim is false at this moment; nil if it is true.
    private func objection(to claim: Expectation.Claim, _ index: Int) -> String? {
        let filters = observer.filters[index]
        if let asked = asked(claim, filters),
            !hosts.indices.contains(where: { hosts[$0].isUp && asked.includes($0, hosts) })
        {
            return "none of the observers is up"
        }
        switch claim {
        case .eventuallyState(_, let state, _, _):
            return objection(filters.subjects, are: state, at: filters.observers)
        case .eventuallyViewsAgree:
            return disagreement(among: filters.subjects)
        case .eventuallyReplicated:
            let open = brokers.groups.filter { !brokers.isReplicated($0) { isAttended($0) && hosts[$0].isBrokerUp } }
            return list(open.map(\.partition.description), "not fully replicated")
        case .eventuallyKnown:
            return ignorance(of: filters.observers)
        case .eventuallyCoordinated:
            return coordinationObjection(filters.observers)
        case .eventuallySays(let statement, _, _):
            let asked: [Int] = hosts.indices.filter { hosts[$0].isUp && filters.observers.includes($0, hosts) }
            return list(asked.compactMap { objection(to: statement, at: $0) }, "")
        case .eventuallyMembers(let comparison, let limit, _, _):
            let wrong = hosts.indices.filter {
                hosts[$0].isUp && filters.observers.includes($0, hosts)
                    && !comparison.holds(UInt64(observer.views.presentCount(at: $0)), limit)
            }
            return list(wrong.map { "\(hosts[$0].name) counts \(observer.views.presentCount(at: $0)) members" }, "")
        case .eventuallySuspects(let comparison, let limit, _):
            let count = observer.suspectedCount
            return comparison.holds(UInt64(count), limit) ? nil : "\(count) members are suspected"
        case .eventuallyHealth(let comparison, let limit, _, _):
            let wrong = hosts.indices.filter {
                hosts[$0].isUp && filters.observers.includes($0, hosts)
                    && !comparison.holds(UInt64(nodes[$0].membership.localHealth), limit)
            }
            return list(wrong.map { "\(hosts[$0].name) has local health \(nodes[$0].membership.localHealth)" }, "")
        case .eventuallySuperseded:
            let wrong = hosts.indices.filter {
                filters.observers.includes($0, hosts) && !nodes[$0].membership.isSuperseded
            }
            return list(wrong.map { hosts[$0].name }, "not superseded")
        case .eventuallyHolds(let comparison, let limit, let leadsOnly, _, _):
            let wrong = hosts.indices.compactMap { node -> String? in
                guard filters.observers.includes(node, hosts) else { return nil }
                let count = brokers.count(at: node, leadsOnly: leadsOnly)
                guard !comparison.holds(UInt64(count), limit) else { return nil }
                return "\(hosts[node].name) \(leadsOnly ? "leads" : "is in") \(count) groups"
            }
            return list(wrong, "")
        case .always, .neverState, .neverHealth, .neverPlan, .eventuallyPlan, .changes, .sometimes, .measure:
            return nil
        }
    }

    /// The nodes that are asked about a claim; nil if it does not depend on particular nodes. If none of them is up,
    /// the claim is false.
    private func asked(
        _ claim: Expectation.Claim, _ filters: (subjects: NodeFilter, observers: NodeFilter)
    ) -> NodeFilter? {
        switch claim {
        case .eventuallyState, .eventuallyKnown, .eventuallyMembers, .eventuallyHealth: filters.observers
        case .eventuallyViewsAgree: filters.subjects
        default: nil
        }
    }

    private func objection(_ subjects: NodeFilter, are state: MemberState, at observers: NodeFilter) -> String? {
        let members = hosts.indices.filter { subjects.includes($0, hosts) }
        guard !members.isEmpty else { return "no member matches" }
        var exceptions: [String] = []
        var count = 0
        for observer in hosts.indices where hosts[observer].isUp && observers.includes(observer, hosts) {
            for member in members where member != observer {
                let held = self.observer.views.state(of: member, at: observer)
                guard held != state else { continue }
                count += 1
                guard count <= 4 else { continue }
                exceptions.append("\(hosts[observer].name) sees \(hosts[member].name) as \(name(of: held))")
            }
        }
        guard count > 0 else { return nil }
        return exceptions.joined(separator: ", ") + (count > 4 ? " and \(count - 4) more" : "")
    }

    private func name(of state: MemberState?) -> String {
        state.map { "\($0)" } ?? "unknown"
    }

    /// Checks that those of the nodes that are up see exactly each other as present, at the same incarnations. Returns
    /// the first difference.
    private func disagreement(among: NodeFilter) -> String? {
        let members = hosts.indices.filter { hosts[$0].isUp && among.includes($0, hosts) }
        let expected = NodeSet(members)
        let aliveDigest = ObservedViews.digest(of: members)
        let viewDigest = Membership.digest(of: members.map { (hosts[$0].id, hosts[$0].issued) })
        // Only nodes whose digests differ are compared member by member.
        let doubtful = members.filter {
            !self.observer.views.holdsAlive(aliveDigest, members.count, at: $0)
                || nodes[$0].membership.viewDigest != viewDigest
        }
        for observer in doubtful {
            for subject in hosts.indices where subject != observer {
                let held = self.observer.views.state(of: subject, at: observer)
                if expected.contains(subject) ? held != .alive : held?.isPresent ?? false {
                    return "\(hosts[observer].name) sees \(hosts[subject].name) as \(name(of: held))"
                }
            }
        }
        for observer in doubtful {
            for subject in members {
                let held = member(subject, at: observer)?.incarnation
                if held != hosts[subject].issued {
                    let text = held.map(\.description) ?? "none"
                    return
                        "\(hosts[observer].name) lists \(hosts[subject].name) at incarnation \(text), not \(hosts[subject].issued)"
                }
            }
        }
        return nil
    }

    /// Checks that observers know of each partition what its group has committed. Returns the first difference.
    private func ignorance(of observers: NodeFilter) -> String? {
        for observer in hosts.indices where hosts[observer].isUp && observers.includes(observer, hosts) {
            for group in brokers.groups {
                guard group.isWanted else {
                    guard nodes[observer].partition(group.partition)?.group == nil else {
                        return "\(hosts[observer].name) knows \(group.partition), which does not exist"
                    }
                    continue
                }
                guard let known = nodes[observer].partition(group.partition), let answer = known.group else {
                    return "\(hosts[observer].name) does not know the group of \(group.partition)"
                }
                guard answer.voters.sorted() == group.configuration.voters.sorted(),
                    answer.leader == group.configuration.leader
                else { return "\(hosts[observer].name) has the wrong voters or leader for \(group.partition)" }
                guard !known.isUnderReplicated else {
                    return "\(hosts[observer].name) counts only \(known.inSync) replicas of \(group.partition) in sync"
                }
            }
        }
        return nil
    }

    private func coordinationObjection(_ observers: NodeFilter) -> String? {
        var agreed: (node: Int, epoch: UInt64)?
        let reach = reach
        for observer in hosts.indices where hosts[observer].isUp && observers.includes(observer, hosts) {
            let coordination = nodes[observer].view(at: hosts[observer].clock(at: now)).coordination
            guard let id = coordination.coordinator, let node = self.observer.index(of: id) else {
                return "\(hosts[observer].name) knows no coordinator"
            }
            guard reach(observer, node) else {
                return
                    "\(hosts[observer].name) reports \(hosts[node].name) as coordinator, but it is down or unreachable"
            }
            if let agreed, agreed != (node, coordination.epoch) {
                return
                    "\(hosts[observer].name) reports \(hosts[node].name) as coordinator, others \(hosts[agreed.node].name)"
            }
            agreed = (node, coordination.epoch)
        }
        guard let agreed else { return "none of the observers is up" }
        let own = nodes[agreed.node].view(at: hosts[agreed.node].clock(at: now)).coordination
        return own.isLocal && own.epoch == agreed.epoch ? nil : "\(hosts[agreed.node].name) is not the coordinator"
    }

    /// The first items in one line, and how many more there are; nil if there are none.
    private func list(_ items: [String], _ remark: String) -> String? {
        guard !items.isEmpty else { return nil }
        let more = items.count > 4 ? " and \(items.count - 4) more" : ""
        return items.prefix(4).joined(separator: ", ") + more + (remark.isEmpty ? "" : " " + remark)
    }
}
