import MusterText
import Placement
import SWIM

/// Finds the groups of a poll that Muster does not repair, and the broker's procedures for them.
///
/// Each agent advises from its own poll, because commands are too long for gossip.
struct RecoveryAdvisor {
    /// Since when each group has had its damage. Never iterated.
    typealias Onsets = [OnsetKey: Instant]

    /// Not a plain string, because checkpoints cannot hold a dictionary with such keys.
    struct OnsetKey: Hashable, Codable {
        var text: String
    }

    /// How many groups get advice at once. The others follow when these are repaired.
    private static let mostGroups = 20
    private static let longestElection: Nanoseconds = .seconds(10)

    /// A group that needs an operator.
    private struct Casualty {
        /// Nil if Muster moves the group.
        var watched: WatchedGroup.ID?
        var title: String
        var key: [String]
        var partition: Int?
        var standing: GroupStanding<String>
        var damage: RecoveryProcedure.Damage
        /// The members that are lost or have stopped.
        var missing: [String]
        var hasStrayVoter = false
        /// Whether it is being moved, and its new member votes.
        var isWeakened: Bool = false
    }

    private let broker: PolledBroker
    private let look: Look
    private let cluster: PolledBroker.Surroundings
    /// The brokers that take part in any group. Never iterated.
    private var reached: Set<String> = []

    /// The next steps, in the order of the broker's procedures, and what to remember for the next poll.
    ///
    /// - Complexity: O(members + watched groups), and O(replicas) while a broker is down or a group is damaged.
    static func advice(
        for broker: PolledBroker, in cluster: PolledBroker.Surroundings, at now: Instant
    ) -> (steps: [RecoveryStep], onsets: Onsets) {
        guard let look = broker.look, let procedures = look.rules.recovery else { return ([], [:]) }
        let watched = look.watched.filter { broker.mayLackMembers($0) || look.hasStrayVoter($0) }
        let isAnyDown = broker.names.known.contains { !broker.hasSpeakingAgent($0.name) }
        let isAnyLeaderless = broker.unsettled.contains { broker.entries[$0].leaderlessSince != nil }
        guard isAnyDown || isAnyLeaderless || !watched.isEmpty || !look.groupsWithStrayVoters.isEmpty else {
            return ([], [:])
        }
        let advisor = RecoveryAdvisor(broker, look, cluster)
        var onsets: Onsets = [:]
        let damaged = watched.compactMap(advisor.casualty(_:)) + look.groups.indices.compactMap(advisor.casualty(at:))
        let casualties = damaged.filter { casualty in
            let key = OnsetKey(text: "\(casualty.damage.rawValue) \(casualty.title)")
            let since = broker.recoveryOnsets?[key] ?? now
            onsets[key] = since
            return advisor.isDue(casualty, after: now - since)
        }
        // A broker changes no other group while its own quorum is lost.
        let quorums = casualties.filter { $0.watched?.kind == WatchedGroup.quorum && $0.damage == .quorumLost }
        let first = advisor.steps(for: quorums, by: procedures)
        return (first.isEmpty ? advisor.steps(for: casualties, by: procedures) : first, onsets)
    }

    private init(_ broker: PolledBroker, _ look: Look, _ cluster: PolledBroker.Surroundings) {
        (self.broker, self.look, self.cluster) = (broker, look, cluster)
        for members in look.watched.map(\.members) + look.groups.map(\.members) {
            for member in members where member.lag != nil { reached.insert(member.name) }
        }
    }

    // MARK: - What has happened

    private func casualty(at place: Int) -> Casualty? {
        let group = look.groups[place]
        let hasStrayVoter = look.hasStrayVoter(group)
        guard hasStrayVoter || group.leader == nil || group.members.contains(where: { $0.lag == nil }) else {
            return nil
        }
        let standing = look.standing(of: group)
        func casualty(_ damage: RecoveryProcedure.Damage, _ missing: [String]) -> Casualty {
            Casualty(
                title: group.partition.description, key: group.key, partition: group.partition.index,
                standing: standing, damage: damage, missing: missing, hasStrayVoter: hasStrayVoter,
                isWeakened: group.becomes != nil && group.voting == .atOnce)
        }
        // Removing that voter loses nothing, and may be all that the group needs to elect a leader.
        if hasStrayVoter { return casualty(.tooFew, []) }
        let lost = lostMembers(of: standing)
        // A failed replica on a running broker may have all the data, which a forced election would discard.
        let mayRecover = group.voting == .none && group.leader == nil && group.failed.contains { !lost.contains($0) }
        if !mayRecover, let damage = outage(of: standing, without: lost) { return casualty(damage, lost) }
        return group.leader == nil ? casualty(.noLeader, lost) : nil
    }

    private func casualty(_ group: WatchedGroup) -> Casualty? {
        let (standing, hasStrayVoter) = (look.standing(of: group), look.hasStrayVoter(group))
        func casualty(_ damage: RecoveryProcedure.Damage, _ missing: [String]) -> Casualty {
            Casualty(
                watched: group.id, title: group.id.description, key: group.id.key, standing: standing, damage: damage,
                missing: missing, hasStrayVoter: hasStrayVoter)
        }
        if hasStrayVoter { return casualty(.tooFew, []) }
        let lost = lostMembers(of: standing)
        if let damage = outage(of: standing, without: lost) { return casualty(damage, lost) }
        guard standing.isLed else { return casualty(.noLeader, lost) }
        if standing.takesWrites, !lost.isEmpty { return casualty(.memberLost, lost) }
        let unreached = standing.voters.filter { !$0.condition.isReached }.map(\.node)
        let stopped = unreached.filter { reached.contains($0) && broker.spares?.contains($0) == true }
        guard stopped.isEmpty else { return casualty(.memberStopped, stopped) }
        return unreached.isEmpty && broker.hasTooFewMembers(group) ? casualty(.tooFew, []) : nil
    }

    /// The members whose brokers are down, by all that this agent knows.
    private func lostMembers(of group: GroupStanding<String>) -> [String] {
        group.voters.map(\.node).filter { name in
            guard name != look.heading.node, !reached.contains(name) else { return false }
            // Only a leader can tell whether a broker that never had an agent runs.
            guard let id = broker.names[name] else { return group.isLed && group[name] == .unreached }
            return [.down, .away].contains(cluster.evidence.standing(of: id).state)
        }
    }

    /// Why a group stays unavailable while some members are down; nil if it does not.
    private func outage(of group: GroupStanding<String>, without lost: [String]) -> RecoveryProcedure.Damage? {
        guard !lost.isEmpty else { return nil }
        let running = group.votes - lost.count(where: group.hasVote)
        if running == 0 { return .allLost }
        if running < group.neededToDecide || group.voting == .none && group.leader == nil { return .quorumLost }
        return group.isLed && running < group.neededForWrites && spare(for: group) == nil ? .belowMinimum : nil
    }

    // MARK: - What to do

    /// Whether to advise now. An election or a planned restart needs no operator, and a deletion can wait.
    private func isDue(_ casualty: Casualty, after age: Nanoseconds) -> Bool {
        let members = casualty.missing.compactMap { broker.names[$0] }
        guard !members.contains(where: { cluster.expected.contains($0) }) else { return false }
        switch casualty.damage {
        case .noLeader, .memberStopped: return age >= Self.longestElection
        case .allLost, .memberLost:
            return age >= cluster.recoverAfter
                || members.count(where: { cluster.givenUp.contains($0) }) == casualty.missing.count
        // Muster cancels the move if that helps, which loses nothing.
        case .quorumLost: return !casualty.isWeakened || age >= 3 * Self.longestElection
        case .belowMinimum, .tooFew: return true
        }
    }

    private func steps(for casualties: [Casualty], by procedures: [RecoveryProcedure]) -> [RecoveryStep] {
        var steps: [RecoveryStep] = []
        var advised: Set<Int> = []
        for procedure in procedures {
            for index in casualties.indices where advised.count < Self.mostGroups && !advised.contains(index) {
                guard let step = step(for: casualties[index], by: procedure) else { continue }
                advised.insert(index)
                let isKnown = steps.contains {
                    ($0.command ?? $0.action, $0.lost) == (step.command ?? step.action, step.lost)
                }
                if !isKnown { steps.append(step) }
            }
        }
        return steps
    }

    /// Nil if the procedure is for other groups, or needs a node that the cluster does not have.
    private func step(for casualty: Casualty, by procedure: RecoveryProcedure) -> RecoveryStep? {
        guard procedure.damage == casualty.damage, procedure.kind == casualty.watched?.kind,
            procedure.name == nil || procedure.name == casualty.watched?.name
                || procedure.names(kind: casualty.watched?.kind, key: casualty.key),
            procedure.node.map({ casualty.missing.contains($0) }) ?? true
        else { return nil }
        let running = casualty.standing.voters.filter { !casualty.missing.contains($0.node) }
        func node(_ role: RecoveryProcedure.Role) -> String? {
            switch role {
            case .node: procedure.node ?? casualty.missing.first
            // All agents name the same one, or two operators could each make another survivor the only member.
            case .survivor: running.first?.node
            case .spare: spare(for: casualty.standing)
            }
        }
        var names = Placeholders(values: RecoveryProcedure.Role.allCases.map { ("{\($0.rawValue)}", node($0)) })
        names.values += [("{partition}", casualty.partition.map { "\($0)" }), ("{running}", "\(running.count)")]
        names.values.append(("{nodes}", casualty.missing.isEmpty ? nil : casualty.missing.joined(separator: ",")))
        for (index, part) in casualty.key.enumerated() {
            names.values.append(("{\(index + 1)}", part.isPrintable ? part : nil))
        }
        let (command, risk) = (procedure.command.flatMap(names.quoted.filling), procedure.risk.flatMap(names.filling))
        guard let action = names.filling(procedure.action), let host = procedure.host.map(node) ?? look.heading.node,
            (command == nil) == (procedure.command == nil), (risk == nil) == (procedure.risk == nil)
        else { return nil }
        let (rule, problem) = Self.fault(of: casualty)
        let restarted = casualty.damage == .memberStopped ? casualty.missing : running.map(\.node)
        return RecoveryStep(
            rule: rule, problem: "\(casualty.title) \(problem)",
            lost: [.memberStopped, .noLeader].contains(casualty.damage) ? [] : casualty.missing.map(agentName),
            action: action, risk: risk,
            command: command, host: agentName(host),
            restarts: procedure.restartsBroker ? restarted.map(agentName) : nil)
    }

    /// A node that could become a member, in another failure domain than the members if there is one.
    private func spare(for group: GroupStanding<String>) -> String? {
        let spares = (broker.spares ?? []).filter { group[$0] == nil }
        guard spares.count > 1 else { return spares.first }
        let taken = group.voters.filter(\.condition.isReached).map { agent(of: $0.node)?.domain }
        return spares.first { !taken.contains(agent(of: $0)?.domain) } ?? spares.first
    }

    private func agent(of node: String) -> BrokerNames.Candidate? {
        broker.names[node].flatMap { id in cluster.members.first { $0.member.id == id } }
    }

    private func agentName(_ node: String) -> String { agent(of: node)?.member.name ?? node }

    private static func fault(of casualty: Casualty) -> (rule: String, text: String) {
        func outage(_ kind: ClusterFault.OfGroups, _ text: String) -> (String, String) {
            (casualty.watched == nil ? kind.rawValue : BrokerComplaint.Kind.watchedGroup.rawValue, text)
        }
        let short = BrokerComplaint.Kind.watchedGroupShort.rawValue
        switch casualty.damage {
        case .quorumLost where casualty.standing.voting == .none: return outage(.noLeader, "has no in-sync replica")
        case .quorumLost: return outage(.noMajority, "has lost quorum")
        case .allLost: return outage(.noLeader, "has no live replica")
        case .belowMinimum: return outage(.belowMinimum, "has too few replicas for writes")
        case .noLeader: return outage(.noLeader, "has no leader, although enough of its brokers are running")
        case .memberLost: return (short, "is missing a member")
        case .memberStopped: return (short, "has a stopped member")
        case .tooFew where casualty.hasStrayVoter: return (short, "counts a former member as a voter")
        case .tooFew: return (short, "has too few members")
        }
    }
}
