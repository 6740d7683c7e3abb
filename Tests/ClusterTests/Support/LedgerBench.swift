import Placement
import SWIM

@testable import Cluster

/// A ledger by itself, among the members n1 to n4 with the brokers r1 to r4. The agent of the last one is dead.
struct LedgerBench {
    static let orders = PartitionID(topic: "orders", index: 0)

    var ledger: PolledBroker
    var members = (1...4).map {
        BrokerNames.Candidate(member: .fixture($0, $0 == 4 ? .dead : .alive), broker: "r\($0)")
    }
    var agentless: [BrokerIdentity] = []
    /// The members whose brokers do not answer their agents.
    var absent: [Int] = []
    var expected: [MemberID] = []
    var givenUp: [MemberID] = []
    var directives: DirectiveRegister = DirectiveRegister()
    var table = ReplicaTable(topics: [TopicDeclaration(name: "orders", partitions: 1, replicationFactor: 3)])
    var heading: Look.Heading
    var rules = BrokerRules()
    var watched: [WatchedGroup] = []
    var now = Instant(nanoseconds: 0)

    init(_ local: UInt64 = 1, memory: SavedBrokerState = SavedBrokerState(), scale: Scale = Scale()) {
        ledger = PolledBroker(local: .fixture(local), memory: memory, changeTimeout: .seconds(30), scale: scale)
        heading = Look.Heading(node: "r\(local)")
        heading.relays = true
    }

    private var cluster: PolledBroker.Surroundings {
        let signs = members.map { candidate in
            let member = candidate.member
            return (member.id, NodeStanding(agent: member.state, answersAgent: !absent.contains(Int(member.id.low))))
        }
        return PolledBroker.Surroundings(
            members: members, agentless: agentless, evidence: NodeStandings(signs), table: table, nodeCount: 4,
            expected: expected, givenUp: givenUp, recoverAfter: .seconds(900), retention: .seconds(24 * 3_600),
            directives: directives)
    }

    static func group(_ lags: [String: UInt64?], leader: String? = "r1", topic: String = "orders") -> Look.Group {
        var group = Look.Group(
            PartitionID(topic: topic, index: 0), wants: 3, leader: leader,
            members: lags.sorted { $0.key < $1.key }.map { Look.Member(name: $0.key, lag: $0.value) })
        group.bytes = 1_000
        return group
    }

    /// Gives the ledger a look. Returns its reports.
    @discardableResult
    mutating func look(_ groups: [Look.Group], clock: UInt64 = 100, second: UInt64? = nil) -> [ReplicaReport]? {
        if let second { now = Instant(nanoseconds: .seconds(second)) }
        let look = Look(heading, groups: groups, rules: rules, watched: watched)
        _ = ledger.take(look, beganAt: now, clock: clock, in: cluster, at: now)
        return ledger.reports
    }

    /// The same for one group.
    @discardableResult
    mutating func look(
        _ lags: [String: UInt64?], leader: String? = "r1", clock: UInt64 = 100, second: UInt64? = nil
    ) -> ReplicaReport? {
        look([Self.group(lags, leader: leader)], clock: clock, second: second)?.first
    }

    /// The member that has the broker's name already.
    mutating func rival() -> Member? {
        ledger.take(Look(heading, groups: []), beganAt: now, clock: 1, in: cluster, at: now)
    }

    /// Another agent reports that its broker leads the group, with this number.
    mutating func hear(index: UInt64) {
        let report = ReplicaReport(
            partition: Self.orders, group: .fixture([1, 2], leader: 2, index: index), bytes: 1, totalBytes: 1,
            isCaughtUp: true)
        _ = table.replace(page: 0, of: .fixture(2), with: [report], version: 1)
    }

    static func step(
        _ action: ReplicaStep.Action, epoch: UInt64 = 5, index: UInt64 = 100, voters: [UInt64] = [1, 2, 4],
        by leader: UInt64 = 1, goal: [UInt64]? = nil
    ) -> ReplicaStep {
        var step = ReplicaStep(
            partition: orders, epoch: epoch, generation: 1, action: action, expectedIndex: index,
            expectedVoters: voters.map { .fixture($0) }, leader: .fixture(leader))
        let voters = (goal ?? voters).map(MemberID.fixture)
        switch action {
        case .addLearner(let id): step.goal = ReplicaStep.Goal(voters: voters.filter { $0 != id } + [id])
        case .demote(let id), .removeLearner(let id): step.goal = ReplicaStep.Goal(voters: voters.filter { $0 != id })
        case .transferLeader(let id): step.goal = ReplicaStep.Goal(voters: voters, leader: id)
        case .create, .promote: break
        }
        return step
    }

    mutating func turns(_ steps: [ReplicaStep]) -> [Turn] { ledger.turns(for: steps, in: cluster, at: now) }

    /// What becomes of a step, in a few words; nil if it is not considered.
    mutating func outcome(_ step: ReplicaStep) -> String? {
        switch turns([step]).first?.outcome {
        case nil: return nil
        case .done: return "done"
        case .refused(let reason): return reason.rule
        case .change(let change):
            switch change.next {
            case .add(let name): return "add \(name)"
            case .drop(let name): return "drop \(name)"
            case .lead(let name): return "lead \(name)"
            case .cancel: return "cancel"
            }
        }
    }
}
