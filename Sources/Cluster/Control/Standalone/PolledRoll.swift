package import Placement

/// What a roll without agents has noted in the memory of a broker. A restart erases it, and a hang does not.
package enum RollMark: String, Codable, Sendable {
    case unmarked
    /// It is in the present round. Other stops count it as gone.
    case stopping
    /// It has restarted and recovered. A resumed roll skips it.
    case done
}

/// Does for a ``RollConductor`` what agents do, by the probes of a cluster without agents.
///
/// A round goes like this for each of its brokers:
///
///     the probe shows                        stage              action
///     another mark                           handing-over       mark it as stopping
///     stopping, and the round can stop       may-restart
///     stopping, after the command            awaiting-restart
///     no mark, and no sign of an absence     as with stopping   mark it as stopping again
///     no response, or a replica behind       recovering
///     no mark, and a leader elsewhere        returning          elect its preferred leaders
///     no mark                                returning          mark it as done
///     done                                   done
package struct PolledRoll: Sendable {
    package enum Action: Hashable, Sendable {
        case mark([String], RollMark)
        /// Elect the preferred leaders.
        case elect([PartitionID])
    }

    package struct Answer: Sendable {
        package let view: RollView
        /// The stage of the whole turn. It is done only while the cluster is no worse than before the roll.
        package let stage: RollView.Stage
        package let actions: [Action]
    }

    /// The brokers that ran when the roll began.
    private let running: [String]
    /// The nodes that have been down or behind before each round so far.
    private var oldLaggards: [String]
    /// The last round whose restart was allowed.
    private var allowed: [String] = []
    /// Its brokers that have shown no sign of an absence since, each with the partitions that it led.
    private var undisturbed: [(name: String, led: Set<PartitionID>)] = []

    /// - Parameter poll: a probe from before the roll.
    package init(after poll: ClusterPoll) {
        running = poll.brokers.filter { $0.rules != nil }.map(\.name)
        oldLaggards = Self.laggards(in: poll, expecting: running)
    }

    /// The brokers that run, and those that are down and have replicas. Kafka goes on listing a retired one.
    package static func brokers(in poll: ClusterPoll) -> [String] {
        let running = poll.brokers.filter { $0.rules != nil }.map(\.name)
        return PolledStop.distinct(running + poll.look.groups.flatMap { $0.members.map(\.name) })
    }

    /// Those of some brokers that are down. A roll does not begin then, because the others would restart without them.
    package static func down(among names: [String], in poll: ClusterPoll) -> [String] {
        let late = poll.look.heading.late ?? []
        return names.filter { name in
            late.contains(name) || !poll.brokers.contains { $0.name == name && $0.rules != nil }
        }
    }

    /// The node that leads the metadata quorum.
    package static func quorumLeader(in poll: ClusterPoll) -> String? {
        poll.look.watched.first { $0.id.kind == WatchedGroup.quorum }?.leader
    }

    /// Removes the marks of earlier rolls, or of one that ends.
    ///
    /// - Parameter keepsDone: whether the brokers that are done stay so, for a resumed roll.
    package static func unmarking(_ poll: ClusterPoll, keepsDone: Bool) -> Action {
        .mark(poll.names(marked: .stopping) + (keepsDone ? [] : poll.names(marked: .done)), .unmarked)
    }

    /// The nodes that are down or behind now, and were not before the roll.
    package func newLaggards(in poll: ClusterPoll) -> [String] {
        Self.laggards(in: poll, expecting: running).filter { !oldLaggards.contains($0) }
    }

    package func hasAllowed(_ turn: Roll) -> Bool { allowed == turn.nodes }

    /// A probe has failed. A broker may have restarted unseen meanwhile.
    package mutating func noteFailedProbe() { undisturbed = [] }

    /// Tells how far a turn is. The conductor has to start the commands as soon as the stage allows that.
    ///
    /// - Complexity: O(replicas × nodes of the turn)
    package mutating func follow(_ turn: Roll, after poll: ClusterPoll) -> Answer {
        guard hasAllowed(turn) else { return prepare(turn, after: poll) }
        let laggards = Self.laggards(in: poll, expecting: running)
        undisturbed.removeAll { name, led in
            // One that leads nothing may restart between two probes, and leave no sign.
            led.isEmpty || laggards.contains(name) || poll.mark(of: name) == nil
                || poll.look.groups.contains { $0.leader != name && led.contains($0.partition) }
        }
        // A broker also loses its mark if it reloads its logging configuration.
        let reloaded = undisturbed.map(\.name).filter { poll.mark(of: $0) == .unmarked }
        var (elections, recovered): ([PartitionID], [String]) = ([], [])
        let nodes = turn.nodes.map { name in
            let mark = reloaded.contains(name) ? .stopping : poll.mark(of: name)
            if mark == .stopping {
                return RollView.Node(name: name, stage: turn.isRestarted ? .awaitingRestart : .mayRestart)
            }
            guard turn.isRestarted, mark != nil, !laggards.contains(name) else {
                return RollView.Node(name: name, stage: .recovering)
            }
            if mark == .done { return RollView.Node(name: name, stage: .done) }
            let owed = poll.look.groups.filter { $0.prefers == name && $0.leader != name && $0.becomes == nil }
            elections += owed.map(\.partition)
            if owed.isEmpty { recovered.append(name) }
            return RollView.Node(name: name, stage: .returning)
        }
        let view = RollView(roll: turn, nodes: nodes)
        let isWorse = !laggards.allSatisfy(oldLaggards.contains)
        return Answer(
            view: view, stage: view.stage == .done && isWorse ? .recovering : view.stage,
            actions: (elections.isEmpty ? [] : [.elect(elections)]) + Self.marking(recovered, .done)
                + Self.marking(reloaded, .stopping))
    }

    /// The marks come first, so that no other stop gets a yes between the last probe and the commands.
    private mutating func prepare(_ turn: Roll, after poll: ClusterPoll) -> Answer {
        let marked = poll.names(marked: .stopping)
        let unmarked = turn.nodes.filter { !marked.contains($0) }
        var stage = RollView.Stage.handingOver
        if unmarked.isEmpty, newLaggards(in: poll).isEmpty, Self.allows(turn, PolledStop(poll, countsRolls: false)) {
            (stage, allowed) = (.mayRestart, turn.nodes)
            oldLaggards = Self.laggards(in: poll, expecting: running)
            undisturbed = allowed.map { name in
                (name, Set(poll.look.groups.filter { $0.leader == name }.map(\.partition)))
            }
        }
        let due = unmarked.filter { name in poll.brokers.contains { $0.name == name && $0.rules != nil } }
        return Answer(
            view: RollView(roll: turn, nodes: turn.nodes.map { RollView.Node(name: $0, stage: stage) }), stage: stage,
            actions: Self.marking(due, .stopping))
    }

    private static func marking(_ names: [String], _ mark: RollMark) -> [Action] {
        names.isEmpty ? [] : [.mark(names, mark)]
    }

    private static func allows(_ turn: Roll, _ stop: PolledStop) -> Bool {
        turn.nodes.allSatisfy { name in
            let others = turn.nodes.filter { $0 != name }
            let answer = stop.answer(for: name, with: others, terms: StopTerms(accepted: turn.accepted))
            return answer.isYes && answer.conflict == nil && stop.obstacle(toRestarting: name, answer) == nil
        }
    }

    /// The nodes that are down, or that a group lacks. No group lacks a replica that a reassignment is adding.
    private static func laggards(in poll: ClusterPoll, expecting running: [String]) -> [String] {
        let down = (poll.look.heading.late ?? []) + down(among: running, in: poll)
        let weak = poll.look.groups.filter { group in
            group.becomes == nil || group.members.count { $0.lag == 0 } < group.wants
        }
        let members = weak.flatMap(\.members) + poll.look.watched.flatMap(\.members)
        return PolledStop.distinct(down + members.filter { $0.lag != 0 }.map(\.name))
    }
}

extension ClusterPoll {
    package func names(marked mark: RollMark) -> [String] { brokers.filter { $0.mark == mark }.map(\.name) }

    fileprivate func mark(of name: String) -> RollMark? { brokers.first { $0.name == name }?.mark }
}
