package import SWIM

/// Judges whether brokers can stop together, by one fresh poll of a cluster without agents. The rules are those of
/// ``StopAnswer``, but leaders are no obstacle: Kafka's controlled shutdown transfers them.
package struct PolledStop {
    private let look: Look
    private let running: [String]
    /// Those that run, and those whose racks Kafka still knows.
    private let brokers: [String]
    /// Those that a roll is restarting. They count as stopped already.
    private let rolled: [String]
    /// The brokers and controllers that Kafka names anywhere, sorted.
    package let nodes: [String]

    /// - Parameter countsRolls: false for a roll itself, which has no rival and removes the marks of a killed one.
    package init(_ poll: ClusterPoll, countsRolls: Bool = true) {
        (look, running) = (poll.look, poll.brokers.filter { $0.rules != nil }.map(\.name))
        brokers = poll.brokers.map(\.name)
        rolled = poll.brokers.filter { countsRolls && $0.mark == .stopping }.map(\.name)
        nodes = Self.distinct(running + look.namedNodes)
    }

    static func distinct(_ names: [String]) -> [String] {
        var seen: Set<String> = []
        return names.filter { seen.insert($0).inserted }.sorted { ($0.count, $0) < ($1.count, $1) }
    }

    /// The identity that a node has in an answer.
    package static func member(_ name: String) -> MemberID { BrokerIdentity(stranger: name).member }

    /// - Parameter others: the nodes that stop at the same time.
    /// - Complexity: O(replicas)
    package func answer(for name: String, with others: [String], terms: StopTerms) -> StopAnswer {
        var answer: StopAnswer = StopAnswer()
        answer.accepted = terms.accepted
        let isDown: Bool = !running.contains(name)
        let earlier: [String] = others + rolled.filter { $0 != name && !others.contains($0) }
        for group in look.groups where group.member(name) != nil {
            answer.judge(
                look.standing(of: group), of: group.partition, stopping: name, after: earlier, named: others,
                isDown: isDown,
                isVolatile: group.isVolatile == true, leads: false, member: Self.member)
        }
        for group in look.watched {
            let standing: GroupStanding<String> = look.standing(of: group)
            guard let own = standing[name] else { continue }
            // A controller runs without a broker, and before its broker is listed.
            answer.judge(
                standing.without(earlier), of: group.id, stopping: name, named: others,
                isDown: isDown && !own.isReached,
                hasOtherNodes: nodes.count > 1, leads: false, member: Self.member)
        }
        // An operator who names a dedicated controller has said which of them are in the rack.
        let namesControllers = (others + [name]).contains { !brokers.contains($0) }
        answer.unplaced = terms.isRack ? look.unplacedQuorum { namesControllers || brokers.contains($0) } : nil
        answer.unseen = look.rules.unseen.first
        return answer
    }

    /// Why a roll does not restart a broker now; nil if nothing is against that.
    package func obstacle(toRestarting name: String, _ answer: StopAnswer) -> RollObstacle? {
        running.contains(name) && look.heading.late?.contains(name) != true ? RollObstacle(answer) : .brokerDown
    }

    /// How many partitions a broker leads.
    package func leaderCount(of name: String) -> Int { look.groups.count { $0.leader == name } }

    /// The nodes that are not in sync in the groups which an answer finds endangered, sorted.
    package func laggards(in answer: StopAnswer) -> [String] {
        let members: [Look.Member] =
            answer.endangered.flatMap { look.group(of: $0)?.members ?? [] }
            + look.watched.filter { answer.endangeredWatched.contains($0.id) }.flatMap(\.members)
        return Self.distinct(members.filter { $0.lag != 0 }.map(\.name))
    }
}
