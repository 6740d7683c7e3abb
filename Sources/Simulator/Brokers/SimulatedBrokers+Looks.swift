import Cluster
import Placement
import SWIM

/// What foreign brokers say of themselves. They notice a death only after a while, and tell no more than real ones.
extension SimulatedBrokers {
    /// Notes which brokers reach each other. Call before anything changes that.
    mutating func noteContacts(at time: UInt64, _ reach: Reach) {
        if heardAt.isEmpty { heardAt = [UInt64?](repeating: nil, count: ids.count * ids.count) }
        for node in ids.indices {
            for other in ids.indices where reach(node, other) { heardAt[node * ids.count + other] = time }
        }
    }

    /// Whether a broker believes that it reaches another one: it does, or has not noticed yet that it does not.
    func hears(_ node: Int, _ other: Int, at time: UInt64, _ reach: Reach) -> Bool {
        guard !reach(node, other) else { return true }
        return !heardAt.isEmpty && heardAt[node * ids.count + other].map { time - $0 < model.notice } ?? false
    }

    /// A group as its leader sees it, and as far as the broker of `node` hears that leader.
    func account(of index: Int, from node: Int?, at time: UInt64, _ reach: Reach) -> Look.Group {
        let group = groups[index]
        let voters = nodes(of: group.configuration.voters).sorted { [names] in names[$0] < names[$1] }
        let leader = self.node(leading: index).flatMap { leader -> Int? in
            let electors = group.nonVoters.isEmpty ? voters : nodes(of: group.electors)
            let heard = electors.count { hears(leader, $0, at: time, reach) }
            let isLeading = time >= group.electedAt && heard >= model.voting.votes(among: electors.count)
            return isLeading && hears(node ?? leader, leader, at: time, reach) ? leader : nil
        }
        let failed = voters.filter { voter in
            guard group.replica(at: voter)?.isStopped == true else { return false }
            let faults = processes[voter].faults
            return faults.contains(.diskFails) || model.kind == .rabbitmq && faults.contains(.replicaStops)
        }
        let members = voters.map { voter in
            let replica = group.replica(at: voter)
            let hasJoined = time >= group.formedAt || voter == leader
            let isHeard =
                hasJoined && leader.map { hears($0, voter, at: time, reach) && !isBlocked($0, voter) } ?? false
            let held = min(group.size, replica?.bytes ?? 0)
            let isInSnapshot = model.sendsSnapshots && held < group.size
            let lag = replica?.isStopped == true ? nil : group.size - (isInSnapshot ? 0 : held)
            // Other brokers like Kafka only see that it has fallen behind.
            let seemsBehind =
                failed.contains(voter)
                ? model.kind == .kafka && voter != node : lag == nil && processes[voter].faults.contains(.replicaStalls)
            let isHeldUp = lag == 0 && voter != leader && leader.map { processes[$0].isSwamped } ?? false
            let awaitsVote = lag == 0 && group.nonVoters.contains(ids[voter])
            return Look.Member(
                name: names[voter], lag: !isHeard ? nil : seemsBehind || isHeldUp || awaitsVote ? 1 : lag,
                disk: failed.contains(voter) ? nil : replica?.disk.map { UInt8($0) })
        }
        var account = Look.Group(
            group.partition, wants: group.replicationFactor, leader: leader.map { names[$0] }, members: members)
        (account.bytes, account.voting, account.written) = (group.size, model.voting, group.written)
        (account.needs, account.requires) = (group.needs, tags(requiredBy: group))
        if model.votesAfterCopy { account.nonVoters = nodes(of: group.nonVoters).map { names[$0] }.sorted() }
        if group.needs != group.minimum { account.copyStopsWrites = true }
        account.failed = failed.filter { $0 == node }.map { names[$0] }
        if model.volatileTopics.contains(group.partition.topic) { account.isVolatile = true }
        (account.limits, account.reserves) = (limitNames, model.reservations?.each)
        account.prefers = group.preferred.flatMap { indices[$0] }.map { names[$0] }
        account.order = group.replicaList.map { list in nodes(of: list).map { names[$0] } }
        if !group.upcoming.isEmpty, !awaitsOnlyConsumer(index, reach) {
            account.becomes = nodes(of: group.upcoming).map { names[$0] }
        }
        if !group.loneConsumers.isEmpty { account.key = [group.partition.description] }
        if let node { addProgress(of: index, at: node, to: &account, time: time) }
        return account
    }

    /// What one broker has last said of all groups, in their order.
    struct Accounts {
        fileprivate var groups: [Look.Group] = []
        fileprivate var bookmark = Bookmark()
        /// The groups that may have changed since a poll has last asked about them, in order.
        fileprivate var unread: [Int] = []
        /// Whether the polls so far add up to ``groups``: none is left out, and none has a leftover.
        fileprivate var isPlain = false
        /// The groups in which the last poll may differ from those before it; nil if that is not known.
        fileprivate(set) var changed: [Look.Group]?
    }

    /// Reads the groups again that may have changed. Returns their places, in order.
    ///
    /// - Parameter asked: the only groups to read; nil: all.
    private func renew(
        _ accounts: inout Accounts, asked: [Int]?, from node: Int, at time: UInt64, _ reach: Reach
    ) -> [Int] {
        let unread = news(since: &accounts.bookmark, and: accounts.unread, at: time)
        guard accounts.groups.count == order.count else {
            accounts.groups = order.map { account(of: $0, from: node, at: time, reach) }
            return Array(order.indices)
        }
        var isAsked = [Bool](repeating: asked == nil, count: groups.count)
        for index in asked ?? [] { isAsked[index] = true }
        accounts.unread = unread.filter { !isAsked[$0] }
        let read = unread.filter { isAsked[$0] }.map { places[$0] }.sorted()
        for place in read { accounts.groups[place] = account(of: order[place], from: node, at: time, reach) }
        return read
    }

    /// What the adapter beside a running broker reads now; nil if that fails.
    func look(from node: Int, at time: UInt64, _ reach: Reach) -> Look? {
        var accounts = Accounts()
        return look(from: node, about: nil, after: &accounts, at: time, reach)
    }

    /// The same, with less work.
    ///
    /// - Parameters:
    ///   - focus: the only partitions to ask about, in order; nil: all.
    ///   - accounts: what it has read before.
    func look(
        from node: Int, about focus: [PartitionID]?, after accounts: inout Accounts, at time: UInt64, _ reach: Reach
    ) -> Look? {
        let wasPlain = accounts.isPlain
        accounts.isPlain = false
        accounts.changed = nil
        guard !processes[node].faults.contains(.adapterFails) else { return nil }
        var heading = Look.Heading(node: names[node])
        heading.isDrained = processes[node].drainedSince != nil
        heading.isCordoned = heading.isDrained && areDrainsCordons
        // An adapter that cannot cancel is an earlier one, which takes one change at a time.
        heading.batch = model.kind == .kafka ? 1_000 : model.cancels ? 16 : 1
        heading.cancels = model.cancels && model.kind != .rabbitmq
        (heading.relays, heading.throttles, heading.showsAll) = (model.relays, model.throttles, model.showsAll)
        if !model.movesSafely { heading.unsafeMoves = "this version can lose messages in a move; upgrade it" }
        if !model.hiddenTopics.isEmpty { heading.hidden = groups.count { $0.isHidden && $0.replica(at: node) != nil } }
        let asked = focus?.compactMap(group(of:))
        let shown = (asked ?? order).filter { index in
            guard groups[index].exists, !groups[index].isHidden, processes[node].lie != .empty else { return false }
            return model.showsAll || groups[index].configuration.voters.contains(ids[node])
        }
        var look = Look(heading, groups: [], rules: rules(of: node))
        guard !processes[node].faults.contains(.otherCluster) else { return look }
        let read = renew(&accounts, asked: asked, from: node, at: time, reach)
        let isComplete = focus.map { wasPlain && shown.count == $0.count } ?? (shown.count == order.count)
        accounts.isPlain = isComplete && processes[node].leftovers.isEmpty
        if accounts.isPlain {
            if wasPlain { accounts.changed = read.map { accounts.groups[$0] } }
            look.groups = accounts.groups
        } else {
            look.groups = shown.map { index in
                var group = accounts.groups[places[index]]
                if processes[node].leftovers.contains(index) { group.hasLeftover = true }
                return group
            }
        }
        if !model.consumers.isEmpty {
            look.heading.takesOver = true
            look.watched = consumers(from: node, at: time, reach)
        }
        if !model.loneConsumerTopics.isEmpty {
            look.watched = (look.watched + loneConsumers(from: node, at: time, reach)).sorted { $0.id < $1.id }
        }
        if !model.quorum.isEmpty { look.watched.append(quorum(from: node, at: time, reach)) }
        if !model.journal.isEmpty { look.watched.append(journal(from: node, at: time, reach)) }
        return look
    }

    /// Begins or ends a fault of a node's broker.
    mutating func set(_ fault: BrokerFault, _ isOn: Bool, at node: Int, _ reach: Reach) {
        processes[node].faults.removeAll { $0 == fault }
        if isOn { processes[node].faults.append(fault) }
        guard !setDiskFault(fault, isOn, at: node, reach) else { return }
        if fault == .fetcherDies { processes[node].lostSource = isOn ? firstSource(of: node) : nil }
        guard fault == .replicaStops || fault == .replicaStalls || fault == .diskFails else { return }
        var isStopping = isOn
        for index in groups.indices {
            guard let place = groups[index].replicas.firstIndex(where: { $0.node == node }) else { continue }
            groups[index].replicas[place].isStopped = isStopping && self.node(leading: index) != node
            isStopping = groups[index].replicas[place].isStopped ? false : isStopping || isOn && fault == .diskFails
        }
    }
}
