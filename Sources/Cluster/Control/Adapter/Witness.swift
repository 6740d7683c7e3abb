import Placement

/// Says what the groups lack that Muster only watches: for an agent, or for a command without agents.
struct Witness {
    /// What one watched group lacks.
    private struct Lack {
        var kind: BrokerComplaint.Kind
        var text: String
        var remedy: String?
        /// Replaces `text` if no other group has a lack of this kind. See ``BrokerComplaint/text``.
        var statement: String?
    }

    /// Whether a broker has ever had an agent, and whether one reports for it now.
    var isKnown: (String) -> Bool = { _ in false }
    var isSpeaking: (String) -> Bool = { _ in false }
    /// Whether an operator should add a member.
    var hasTooFewMembers: (WatchedGroup) -> Bool = { $0.members.count < $0.wants ?? 0 }

    /// At most one of each kind.
    func complaints(about groups: [WatchedGroup], in look: Look) -> [BrokerComplaint] {
        let lacks = groups.compactMap { lack(in: $0, of: look) }.sorted { $0.text < $1.text }
        return BrokerComplaint.Kind.allCases.compactMap { kind -> BrokerComplaint? in
            if kind == .watchedGroupShort, let strays = BrokerComplaint(strayVotersIn: look.groupsWithStrayVoters) {
                return strays
            }
            let alike = lacks.filter { $0.kind == kind }
            let subjects: [String] = alike.map { alike.count == 1 ? $0.statement ?? $0.text : $0.text }
            return BrokerComplaint(kind, about: subjects, remedy: alike.first?.remedy)
        }
    }

    private func lack(in group: WatchedGroup, of look: Look) -> Lack? {
        let standing = look.standing(of: group)
        var missed = standing.voters.filter { !$0.condition.isReached }.map(\.node)
        let remedy = missed.first.flatMap { look.rules.remedy(for: group, lacking: $0) }
        guard standing.takesWrites else {
            return Lack(
                kind: .watchedGroup, text: group.id.description, remedy: remedy,
                statement: group.id.kind == WatchedGroup.quorum ? group.describeOutage(standing) : nil)
        }
        if group.id.kind == WatchedGroup.quorum {
            // Nothing else would tell of a member that never had an agent.
            if missed.contains(where: { !isKnown($0) }) {
                let down: NameList = NameList(missed)
                return Lack(
                    kind: .watchedGroup, text: "\(group.id) (\(down.text))",
                    statement: group.describeLoss(of: down, standing))
            }
            // A node that is gone belongs to it until an operator tells the broker. There is a warning for that.
            if standing.reached >= group.wants ?? 0 { missed.removeAll { !isSpeaking($0) } }
        }
        // One agent's word is enough, because each costs gossip.
        guard let leader = group.leader, leader == look.heading.node || !isSpeaking(leader) else { return nil }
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

extension WatchedGroup {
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
