import Cluster
import Placement
import SWIM

extension SimulatedBrokers {
    /// After this time, in nanoseconds, another adapter ends a pause that its own agent has not.
    private static let longestPause: UInt64 = 20_000_000_000

    /// Lets all nodes copy for the time since the last call.
    ///
    /// A node's bandwidth is shared equally by its incoming copies, and likewise by its outgoing ones. The smaller
    /// share of the two nodes limits a copy. A node that cannot copy at the end of the time is treated as if it could
    /// not copy at all. So this function has to be called often.
    ///
    /// - Complexity: O(active copies), and a glance at each group once after replicas were added or removed.
    mutating func copy(to time: UInt64, _ reach: Reach) {
        flow(to: time, reach)
        consume(to: time, reach)
        starveFollowers(reach)
        if areCopiesStale { findCopies() }
        let elapsed = time - copiedUntil
        copiedUntil = time
        defer { settleDisks(for: elapsed, reach) }
        guard elapsed > 0 else { return }
        var sent = [UInt64](repeating: 0, count: copies.isEmpty && model.spare == nil ? 0 : names.count)
        var fullLinks: [(source: Int, receiver: Int)] = []
        defer {
            noteSent(sent, for: elapsed)
            noteFullLinks(fullLinks)
        }
        guard !copies.isEmpty else { return }
        // By node: how many copies it receives, sends, and sends under its throttle. By copy: its source, or -1.
        var (incoming, outgoing) = (
            [UInt64](repeating: 0, count: names.count), [Int](repeating: -1, count: copies.count)
        )
        var (serving, throttled) = (incoming, incoming)
        for (place, copy) in copies.enumerated() {
            guard processes[copy.node].lie == nil, let leader = node(leading: copy.group), leader != copy.node,
                groups[copy.group].isCaughtUp(leader), reach(copy.node, leader), feeds(leader, copy.node),
                groups[copy.group].replica(at: copy.node)?.isStopped != true
            else { continue }
            if time <= catchUpAt, groups[copy.group].replica(at: copy.node)?.startsBehind == true { continue }
            let isQueued =
                model.hasHeadOfLineBlocking
                && (0..<place).contains { outgoing[$0] == leader && copies[$0].node == copy.node }
            if isQueued { continue }
            incoming[copy.node] += 1
            serving[leader] += 1
            if processes[leader].throttle.groups.contains(copy.group) { throttled[leader] += 1 }
            outgoing[place] = leader
        }
        var isWhole = false
        for (place, copy) in copies.enumerated() where outgoing[place] >= 0 {
            let source = outgoing[place]
            let shares = (bandwidth(of: copy.node) / incoming[copy.node], bandwidth(of: source) / serving[source])
            let rate = min(shares.0, shares.1, limit(of: copy, from: source, among: throttled[source]))
            sent[source] += rate
            if rate == min(shares.0, shares.1) { fullLinks.append((source, copy.node)) }
            let paid = Self.bytes(at: rate, in: min(elapsed, .max / speedup) * speedup, after: copies[place].rest)
            copies[place].rest = paid.remainder
            processes[source].sent &+= paid.quotient
            if receive(paid.quotient, copy, from: source) { isWhole = true }
        }
        if isWhole { areCopiesStale = true }
    }

    /// The whole bytes that a rate moves in some nanoseconds, and the billionths of a byte that are left over.
    ///
    /// The rest is carried into the next call, so the total does not depend on how often this is called.
    private static func bytes(at rate: UInt64, in time: UInt64, after rest: UInt64) -> (
        quotient: UInt64, remainder: UInt64
    ) {
        let billion: UInt64 = 1_000_000_000
        // rate × time + rest needs 128 bits: 64 overflow after 19 s at 1 GB/s.
        let product = rate.multipliedFullWidth(by: time)
        let (low, carry) = product.low.addingReportingOverflow(rest)
        // The quotient fits 64 bits only while the upper half is below the divisor. No replica is that large.
        return billion.dividingFullWidth((min(product.high + (carry ? 1 : 0), billion - 1), low))
    }

    /// The rate of a copy by its step or by its sender's throttle.
    ///
    /// Kafka counts what the followers in sync fetch of such a partition against the throttle, and its adapter adds that
    /// to the rate. The copy has to fetch the new writes, too.
    private func limit(of copy: Copy, from source: Int, among count: UInt64) -> UInt64 {
        guard model.areForeign else { return groups[copy.group].rateLimit ?? .max }
        let throttle = processes[source].throttle
        guard throttle.groups.contains(copy.group) else { return .max }
        if let since = processes[source].pausedSince, copiedUntil - since < Self.longestPause { return 0 }
        let writes = flows.first { $0.group == copy.group }?.rate ?? 0
        return throttle.rate / count - min(throttle.rate / count, writes)
    }

    /// Sets a broker's throttle. Without one from its agent, it keeps the last one for the copies that go on.
    mutating func set(_ throttle: Throttle?, at node: Int) {
        processes[node].pausedSince = throttle?.isPaused == true ? processes[node].pausedSince ?? copiedUntil : nil
        let moving = processes[node].throttle.groups.filter { !groups[$0].upcoming.isEmpty }
        let named = throttle?.groups.compactMap { group(of: $0.partition) } ?? []
        processes[node].throttle = (throttle?.bytesPerSecond ?? processes[node].throttle.rate, moving.union(named))
    }

    /// Removes a broker's throttle, also from the copies that go on.
    mutating func removeThrottles(at node: Int) {
        (processes[node].throttle, processes[node].pausedSince) = ((.max, []), nil)
        if processes[node].disks.futures.isEmpty { processes[node].disks.rate = nil }
    }

    private mutating func noteSent(_ rates: [UInt64], for time: UInt64) {
        guard let spare = model.spare else { return }
        for (node, rate) in rates.enumerated() {
            if processes[node].isSwamped || rate > spare { unsettle(until: copiedUntil) }
            processes[node].isSwamped = rate > spare
            if rate > spare { swampedTime += time }
        }
    }

    /// Whether a node has an incomplete replica.
    func isCopying(_ node: Int) -> Bool {
        copies.contains { copy in
            copy.node == node
                && groups[copy.group].replica(at: node).map { $0.bytes < groups[copy.group].size } ?? false
        }
    }

    /// The running leaders of a topic receive new data.
    mutating func append(_ bytes: UInt64, to topic: String, at time: UInt64, _ reach: Reach) {
        copy(to: time, reach)
        for index in groups.indices where groups[index].exists && groups[index].partition.topic == topic {
            guard let leader = node(leading: index), reach(leader, leader), groups[index].isCaughtUp(leader),
                let place = groups[index].replicas.firstIndex(where: { $0.node == leader })
            else { continue }
            let (size, overflow) = groups[index].size.addingReportingOverflow(bytes)
            groups[index].size = overflow ? .max : size
            groups[index].replicas[place].bytes = groups[index].size
            changed += groups[index].replicas.map(\.node)
        }
        areCopiesStale = true
    }

    /// Deletes the data of a node, as if its disk were replaced.
    mutating func loseData(of node: Int, at time: UInt64, _ reach: Reach) {
        copy(to: time, reach)
        for index in groups.indices {
            guard let place = groups[index].replicas.firstIndex(where: { $0.node == node }) else { continue }
            groups[index].replicas.remove(at: place)
            let isMember = groups[index].configuration.voters.contains(ids[node])
            guard isMember else { continue }
            groups[index].addReplica(at: node)
            groups[index].replicas[place].isBlank = true
            groups[index].replicas[place].known = GroupConfiguration(index: 0, epoch: 0, voters: [])
        }
        areCopiesStale = true
    }

    /// Adds copied bytes to a replica. Returns whether that completes it.
    private mutating func receive(_ bytes: UInt64, _ copy: Copy, from source: Int) -> Bool {
        let size = groups[copy.group].size
        guard let place = groups[copy.group].replicas.firstIndex(where: { $0.node == copy.node }) else { return false }
        let held = groups[copy.group].replicas[place].bytes
        guard held < size else { return false }
        let part = min(bytes, size - held)
        copiedBytes += part
        if part > 0 { groups[copy.group].copiedAt = copiedUntil }
        processes[source].window.sent += Double(part)
        processes[copy.node].window.received += Double(part)
        if part > 0 { groups[copy.group].replicas[place].receive(part, at: copiedUntil) }
        groups[copy.group].acknowledge(voters: nodes(of: groups[copy.group].electors))
        guard held + part == size else { return false }
        groups[copy.group].replicas[place].isBlank = false
        groups[copy.group].replicas[place].receiving = nil
        if !groups[copy.group].replicas[place].wasWhole { moves += 1 }
        groups[copy.group].replicas[place].wasWhole = true
        changed.append(copy.node)
        return true
    }

    /// The bytes per second of a node: those of the model, divided by its slowness, which is in thousandths.
    func bandwidth(of node: Int) -> UInt64 {
        // The product may need 128 bits. The slowness is at least 1,000, so the quotient fits 64.
        processes[node].slowness.dividingFullWidth(model.bandwidth.multipliedFullWidth(by: 1_000)).quotient
    }

    private mutating func findCopies() {
        areCopiesStale = false
        var found: [Copy] = []
        // Both lists are in the order of the groups and their nodes.
        var former = copies[...]
        let visited = groups.changed(after: copiesRevision, and: copies.map(\.group).withoutRepetitions)
        copiesRevision = groups.revision
        for index in visited where groups[index].exists {
            for place in groups[index].replicas.indices where groups[index].replicas[place].bytes < groups[index].size {
                guard !groups[index].replicas[place].isUnknown else { continue }
                let node = groups[index].replicas[place].node
                while let first = former.first, (first.group, first.node) < (index, node) { former.removeFirst() }
                let rest = former.first.flatMap { ($0.group, $0.node) == (index, node) ? $0.rest : nil }
                found.append(Copy(group: index, node: node, rest: rest ?? 0))
            }
        }
        copies = found
        countLearners()
    }

    private mutating func countLearners() {
        var perNode = [UInt64](repeating: 0, count: names.count)
        for copy in copies where groups[copy.group].configuration.learners.contains(ids[copy.node]) {
            perNode[copy.node] += 1
        }
        learnersInPeak = max(learnersInPeak, perNode.max() ?? 0)
        learnersPeak = max(learnersPeak, perNode.reduce(0, +))
    }
}

extension ReplicaGroup.Replica {
    fileprivate mutating func receive(_ count: UInt64, at time: UInt64) {
        bytes += count
        received &+= count
        undeleted = 0
        let start = receiving.flatMap { time - $0.upperBound <= SimulatedBrokers.longestGap ? $0.lowerBound : nil }
        receiving = (start ?? time)...time
    }
}
