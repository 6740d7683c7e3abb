import Placement
import SWIM

/// What the last look says is wrong with the node, and with the groups that Muster only watches.
extension PolledBroker {
    /// A watched group that has just appeared or lost its leader, and is not whole yet.
    struct Newcomer: Codable {
        var id: WatchedGroup.ID
        var since: Instant
    }

    /// What one watched group lacks.
    private struct Lack {
        var kind: BrokerComplaint.Kind
        var text: String
        var remedy: String?
        /// Replaces `text` if no other group has a lack of this kind. See ``BrokerComplaint/text``.
        var statement: String?
    }

    /// What the broker says is wrong with its node.
    ///
    /// - Complexity: O(watched groups)
    var complaints: [BrokerComplaint] {
        guard isAnswering, let look else { return [] }
        let lacks = look.watched.compactMap { lack(in: $0, of: look) }.sorted { $0.text < $1.text }
        let watched = BrokerComplaint.Kind.allCases.compactMap { kind -> BrokerComplaint? in
            if kind == .watchedGroupShort, let strays = BrokerComplaint(strayVotersIn: look.groupsWithStrayVoters) {
                return strays
            }
            let alike = lacks.filter { $0.kind == kind }
            let subjects: [String] = alike.map { alike.count == 1 ? $0.statement ?? $0.text : $0.text }
            return BrokerComplaint(kind, about: subjects, remedy: alike.first?.remedy)
        }
        let other = BrokerComplaint(
            .otherCluster, about: look.heading.isOfOtherCluster ? [look.rules.cluster ?? ""] : [])
        // A broker's own agent knows better, if it can poll.
        let late = BrokerComplaint(.lateBroker, about: (look.heading.late ?? []).filter { !hasSpeakingAgent($0) })
        return look.rules.complaints + watched + [other, late].compactMap(\.self)
    }

    /// The watched groups of a new look that applications are still creating, or that elect a leader, in order.
    ///
    /// - Complexity: O(watched groups)
    func newcomers(in watched: [WatchedGroup], after former: [WatchedGroup], at now: Instant) -> [Newcomer] {
        guard !AdapterMutant.alarmsAtBirths.isActive else { return [] }
        let earlier = newcomers ?? []
        return watched.compactMap { group in
            guard !group.isPlainlyWhole else { return nil }
            let place = former.partitioningIndex { $0.id >= group.id }
            guard place < former.count, former[place].id == group.id else {
                return Newcomer(id: group.id, since: now)
            }
            if former[place].isPlainlyWhole, group.leader == nil, !AdapterMutant.alarmsAtHandOvers.isActive {
                return Newcomer(id: group.id, since: now)
            }
            return earlier.first(withID: group.id).flatMap { now - $0.since < Self.electionPatience ? $0 : nil }
        }
    }

    /// Whether the last poll may show a fault of a watched group.
    func mayLackMembers(_ group: WatchedGroup) -> Bool {
        (!group.isPlainlyWhole || hasTooFewMembers(group)) && look?.knowsMembers(of: group) == true
            && newcomers?.first(withID: group.id) == nil
    }

    /// Whether an operator should add a member. Those of the broker's quorum need not be nodes that Muster knows.
    func hasTooFewMembers(_ group: WatchedGroup) -> Bool {
        guard group.members.count < group.wants ?? 0 else { return false }
        return group.id.kind == WatchedGroup.quorum
            || (spares ?? []).contains { spare in !group.members.contains { $0.name == spare } }
    }

    private func lack(in group: WatchedGroup, of look: Look) -> Lack? {
        guard mayLackMembers(group) else { return nil }
        let standing = look.standing(of: group)
        var missed = standing.voters.filter { !$0.condition.isReached }.map(\.node)
        let remedy = missed.first.flatMap { look.rules.remedy(for: group, lacking: $0) }
        guard standing.takesWrites else {
            guard !AdapterMutant.overlooksDownGroups.isActive else { return nil }
            return Lack(
                kind: .watchedGroup, text: group.id.description, remedy: remedy,
                statement: group.id.kind == WatchedGroup.quorum ? group.describeOutage(standing) : nil)
        }
        if group.id.kind == WatchedGroup.quorum {
            // Nothing else would tell of a member that never had an agent.
            if missed.contains(where: { names[$0] == nil }), !AdapterMutant.overlooksControllers.isActive {
                let down: NameList = NameList(missed)
                return Lack(
                    kind: .watchedGroup, text: "\(group.id) (\(down.text))",
                    statement: group.describeLoss(of: down, standing))
            }
            // A node that is gone belongs to it until an operator tells the broker. There is a warning for that.
            if standing.reached >= group.wants ?? 0 { missed.removeAll { !hasSpeakingAgent($0) } }
        }
        // One agent's word is enough, because each costs gossip.
        guard let leader = group.leader, leader == look.heading.node || !hasSpeakingAgent(leader) else { return nil }
        guard !AdapterMutant.overlooksShortGroups.isActive else { return nil }
        if let first = missed.first {
            return Lack(kind: .watchedGroupShort, text: "\(group.id) (\(first))", remedy: remedy)
        }
        if let wants = group.wants, hasTooFewMembers(group) {
            return Lack(kind: .watchedGroupShort, text: "\(group.id) (it has \(group.members.count) of \(wants))")
        }
        let lagging = standing.voters.first { $0.condition == .catchingUp }
        return lagging.map { Lack(kind: .watchedGroupBehind, text: "\(group.id) (\($0.node))") }
    }
}

extension [PolledBroker.Newcomer] {
    fileprivate func first(withID id: WatchedGroup.ID) -> Element? {
        let place = partitioningIndex { $0.id >= id }
        return place < count && self[place].id == id ? self[place] : nil
    }
}

extension WatchedGroup {
    /// Whether it cannot lack anything. Nearly all groups are like that, and need no standing.
    var isPlainlyWhole: Bool {
        leader != nil && (needs ?? 0) <= members.count && members.allSatisfy { $0.condition(isTold: true) == .inSync }
    }

    /// Whether it is Kafka's quorum, whose members are called controllers.
    private var hasControllers: Bool { id.name == "controllers" }

    /// `controller 11 is down; 2 of 3 are left`, for a quorum that still works.
    fileprivate func describeLoss(of down: NameList, _ standing: GroupStanding<String>) -> String {
        let member: String = hasControllers ? "controller" : "\(id.name) member"
        let loss: String = down.count == 1 ? "\(member) \(down.text) is" : "\(member)s \(down.text) are"
        let verb: String = standing.reached == 1 ? "is" : "are"
        return "\(loss) down; \(standing.reached) of \(standing.voters.count) \(verb) left"
    }

    /// The same for a quorum that is unavailable. Without a leader, a poll does not show which members are down.
    fileprivate func describeOutage(_ standing: GroupStanding<String>) -> String {
        let name: String = hasControllers ? "controller" : id.name
        return
            "the \(name) quorum is unavailable; it needs \(standing.neededForWrites) of \(standing.voters.count) members"
    }
}

extension BrokerRules {
    /// The broker's command for a watched group that has lost a member. Names stay text in it.
    fileprivate func remedy(for group: WatchedGroup, lacking node: String) -> String? {
        guard let command = remedies?.first(where: { $0.kind == group.id.kind })?.command else { return nil }
        let values = [("{node}", node)] + group.id.key.enumerated().map { ("{\($0.offset + 1)}", $0.element) }
        let words = command.split(separator: " ").map { word in
            values.first { $0.0 == word }.map { ShellWord.quoted($0.1) } ?? String(word)
        }
        return words.joined(separator: " ")
    }
}
