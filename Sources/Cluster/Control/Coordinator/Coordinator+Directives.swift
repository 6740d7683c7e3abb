import Placement
import SWIM

/// How far a tenure has carried out the operators' directives. A successor starts again from the directives themselves.
struct DirectiveProgress: Codable {
    struct Cancellation: Codable {
        var record: DirectiveEntry
        var members: Set<MemberID>
    }

    struct Ending: Codable {
        var record: DirectiveEntry
        var reason: Reason
    }

    /// Cancellations that were carried out, and the members at that time. Until a member joins or is lost, the
    /// cancelled moves are not made.
    var cancelled: [Cancellation] = []
    /// The rollback that was begun.
    var rollback: DirectiveEntry?
    /// The last confirmation that was followed.
    var confirmation: DirectiveEntry?
    /// Names of nodes with directives that this tenure has seen in the roster.
    var seen: Set<String> = []
    /// Directives that are over, for the node to record.
    var endings: [Ending] = []
}

extension Coordinator {
    /// Carries out directives that take effect at once, and ends those that are over.
    ///
    /// - Complexity: O(directives × members)
    mutating func followDirectives(_ directives: DirectiveRegister, in table: ReplicaTable) {
        situation.directives = directives
        if directives.active(.flow)?.directive != .rollback { endRollback() }
        guard !directives.records.isEmpty else { return }
        for record in directives.records where record.isActive {
            switch record.subject {
            case .node(let name), .window(let name): followOrder(record, for: name)
            case .flow: followFlow(record, in: table)
            case .cancellation(let partition): followCancellation(record, of: partition)
            case .loss(let id): followConfirmation(record, of: id)
            case .acceptedLoss(let id): followAcceptance(record, of: id)
            case .approval, .resize: endIfTakenBack(record)
            case .roll:
                if record.isLapsed(at: situation.now) { end(record, .void, "its command is no longer running") }
            case .rivalry: if isResumed(since: record) { end(record, .resumed, "plans were resumed") }
            case .topic, .backfill, .voters, .failback, .restart, .disk: break
            }
        }
        if directiveProgress.seen.count > situation.roster.entries.count {
            let ordered = directives.records.compactMap { record -> String? in
                switch record.subject {
                case .node(let name), .window(let name): record.isActive ? name : nil
                default: nil
                }
            }
            directiveProgress.seen.formIntersection(ordered)
        }
        directiveProgress.cancelled.removeAll { item in
            directives[item.record.subject].map { !$0.isCopy(of: item.record) || !$0.isActive } ?? true
        }
    }

    /// Returns the directives that were found to be over, each once.
    mutating func takeEndings() -> [DirectiveProgress.Ending] {
        defer { directiveProgress.endings = [] }
        return directiveProgress.endings
    }

    mutating func end(_ record: DirectiveEntry, _ code: EndingCode, _ text: String) {
        let reason = code.reason(text)
        directiveProgress.endings.append(DirectiveProgress.Ending(record: record, reason: reason))
        // A plan that is made in this tick must not follow the directive any more.
        _ = situation.directives.end(record, because: reason)
    }

    // MARK: - Nodes

    private mutating func followOrder(_ record: DirectiveEntry, for name: String) {
        if case .maintenance = record.directive, record.remaining(at: situation.now) == 0 {
            return end(record, .windowOver, "the maintenance window has ended")
        }
        let bearers = situation.roster.entries.filter { $0.name == name }
        if !bearers.isEmpty { directiveProgress.seen.insert(name) }
        // A new coordinator does not know all members at first. So it ends a directive only if it has known the
        // directive's node, and that node is gone.
        guard directiveProgress.seen.contains(name) else { return }
        if case .replace(_, let successor) = record.directive {
            guard !bearers.contains(where: { $0.isPresent || $0.state == .dead || situation.isNamed($0.id) }) else {
                return
            }
            return end(record, .done, "\(successor) has replaced \(name), which is gone")
        }
        // Keep the directive while the node may return. Once it is gone for good, end the directive: a later node of
        // that name must not inherit it.
        if bearers.isEmpty { end(record, .nodeGone, "\(name) is gone, and no partition needs it") }
    }

    // MARK: - The plan

    /// The hold of an operator's pause or rollback, if there is one. While a rollback undoes moves, these go on.
    var pause: Hold? {
        switch situation.directives.active(.flow)?.directive {
        case .pause?: .paused
        case .rollback? where !target.isRollback: .paused
        case .rollback? where target.isReached: .rolledBack
        default: nil
        }
    }

    private mutating func followFlow(_ record: DirectiveEntry, in table: ReplicaTable) {
        guard record.directive == .rollback else { return }
        if let begun = directiveProgress.rollback, begun.isCopy(of: record) { return }
        // A new coordinator would undo only the moves that it has heard of by now.
        guard !target.goals.isEmpty || isInformed else { return }
        directiveProgress.rollback = record
        goBack(in: table)
    }

    private func isResumed(since record: DirectiveEntry) -> Bool {
        situation.directives[.flow].map { $0.directive == .resume && $0.stamp > record.stamp } ?? false
    }

    private mutating func followCancellation(_ record: DirectiveEntry, of partition: PartitionID?) {
        if isResumed(since: record) { return end(record, .resumed, "plans were resumed") }
        guard let index = directiveProgress.cancelled.firstIndex(where: { $0.record.isCopy(of: record) }) else {
            directiveProgress.cancelled.append(
                DirectiveProgress.Cancellation(record: record, members: membersThere))
            return cancel(partition)
        }
        if let lost = situation.roster.entries.first(where: { isLost($0, since: record) }) {
            return end(record, .superseded, "\(lost.name) was lost afterwards")
        }
        // A new coordinator does not know all members yet.
        guard hasPlanned else {
            directiveProgress.cancelled[index].members = membersThere
            return
        }
        let members = directiveProgress.cancelled[index].members
        if let joiner = situation.roster.entries.first(where: { $0.isPresent && !members.contains($0.id) }) {
            end(record, .superseded, "\(joiner.name) joined afterwards")
        }
    }

    /// All members but those whose replicas are being placed elsewhere.
    private var membersThere: Set<MemberID> {
        Set(situation.roster.entries.filter { situation.recoverAt($0).map { $0 > situation.now } ?? true }.map(\.id))
    }

    /// Whether a member that groups name was given up after a cancellation: its replicas are replaced anyway.
    private func isLost(_ entry: Roster.Entry, since record: DirectiveEntry) -> Bool {
        let now = situation.now
        guard !entry.isPresent, situation.isNamed(entry.id), let recoverAt = situation.recoverAt(entry) else {
            return false
        }
        return recoverAt <= now && recoverAt > now.earlier(by: record.age(at: now))
    }

    /// Whether a cancellation forbids the moves of a partition.
    ///
    /// - Parameter relieved: the nodes from which a move would take something. A node that was drained, replaced or put
    ///   into maintenance after the cancellation is relieved anyway.
    func isCancelled(_ partition: PartitionID, relieving relieved: [String] = []) -> Bool {
        guard !directiveProgress.cancelled.isEmpty else { return false }
        return [nil, partition].contains { subject in
            guard let record = situation.directives.active(.cancellation(subject)) else { return false }
            return !relieved.contains { situation.directives.isRelieved($0, since: record) }
        }
    }

    // MARK: - Losses

    /// How long a node may take to leave after it has announced it.
    private static let farewell: Nanoseconds = .seconds(30)

    /// An acceptance is for one absence. The member may have other data when it fails again.
    private mutating func followAcceptance(_ record: DirectiveEntry, of id: MemberID) {
        guard let entry = situation.roster[id], situation.isNamed(id) else {
            if isInformed { end(record, .nodeGone, "no partition needs it any more") }
            return
        }
        if entry.isBrokerSeen || entry.state == .alive && !entry.standing.isBrokerGone {
            return end(record, .nodeBack, "\(entry.name) is alive")
        }
        // It may have come and gone while there was no coordinator.
        let goneAt = entry.brokerGoneFirstAt ?? entry.goneSince
        let acceptedAt = situation.now.earlier(by: record.age(at: situation.now))
        if entry.state == .dead, entry.isConfirmed, goneAt > acceptedAt + configuration.stabilize {
            end(record, .nodeBack, "\(entry.name) has failed afterwards")
        }
    }

    private mutating func followConfirmation(_ record: DirectiveEntry, of id: MemberID) {
        // A confirmation ends a mass loss only once: it does not cover later losses.
        if directiveProgress.confirmation.map({ record.isNewer(than: $0) }) ?? true {
            directiveProgress.confirmation = record
            settling.massLossAt = nil
        }
        guard let entry = situation.roster[id] else {
            return end(record, .nodeGone, "no partition needs it any more")
        }
        // A node that leaves for good confirms its own loss while it is still alive.
        let isLeaving = record.author == id && record.age(at: situation.now) < Coordinator.farewell
        if entry.state == .alive, !entry.standing.isBrokerGone, !isLeaving {
            end(record, .nodeBack, "\(entry.name) is alive")
        }
        if entry.state == .left, !situation.isNamed(id) {
            end(record, .nodeGone, "no partition needs \(entry.name) any more")
        }
    }
}
