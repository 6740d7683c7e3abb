import Foundation
import Placement

/// A plan as JSON, for programs and for review in version control. The same plan gives the same text, byte for byte.
package struct PlanDocument: Encodable, Sendable {
    package struct Objective: Encodable, Sendable {
        var missing, spreadExcess, maxMinusMin, leaderMaxMinusMin, leaderless, underSpread, ruleViolations,
            overCapacity: Int

        init(_ score: Score) {
            missing = score.missing
            spreadExcess = score.spreadExcess
            maxMinusMin = score.replicaSpread
            leaderMaxMinusMin = score.leaderSpread
            leaderless = score.leaderless
            underSpread = score.underSpread
            ruleViolations = score.ruleViolations
            overCapacity = score.overCapacity
        }
    }

    /// The score after the plan, and its cost beside the least possible cost.
    struct PlannedObjective: Encodable, Sendable {
        var score: Objective
        var cost: Cost

        /// Writes the fields of both into one object.
        func encode(to encoder: any Encoder) throws {
            try score.encode(to: encoder)
            try cost.encode(to: encoder)
        }
    }

    struct Cost: Encodable, Sendable {
        var moves: Int
        var leaderChanges: Int
        var bytes: UInt64
        var lowerBoundMoves: Int
        var lowerBoundLeaderChanges: Int
        var exact: Bool
    }

    /// How even the load is before and after a plan by load.
    struct Loads: Encodable, Sendable {
        var before: Peaks
        var after: Peaks
    }

    /// The most that a node has in relation to its share, in thousandths.
    struct Peaks: Encodable, Sendable {
        var bytes, traffic, leaderTraffic, replicas, leaders: Int

        init(_ balance: LoadBalance) {
            bytes = balance.bytes
            traffic = balance.traffic
            leaderTraffic = balance.leaderTraffic
            replicas = balance.replicas
            leaders = balance.leaders
        }
    }

    struct Added: Encodable, Sendable {
        var node: String
        var domain: String
        var bytes: UInt64
    }

    struct Leader: Encodable, Sendable {
        var from: String?
        var to: String?
    }

    struct Why: Encodable, Sendable {
        var rule: String
        var text: String
    }

    /// The cluster that the plan was made for. What each move expects stands beside the move.
    struct Basis: Encodable, Sendable {
        /// Equal for equal nodes in any order.
        var members: Fingerprint
        /// Equal if the same nodes hold and lead the same partitions.
        var actual: Fingerprint
        /// The nodes that are not up.
        var view: [Viewed]
    }

    struct Viewed: Encodable, Sendable {
        var node: String
        var state: String
    }

    struct Expectation: Encodable, Sendable {
        var voters: [String]
    }

    struct Undo: Encodable, Sendable {
        var add: [String]
        var remove: [String]
        var leader: Leader?
    }

    struct MoveDocument: Encodable, Sendable {
        var id: String
        var partition: String
        var `class`: String
        var add: [Added]
        var remove: [String]
        var leader: Leader?
        var expect: Expectation
        var after: [String]
        var wave: Int
        var why: [Why]
        var undo: Undo
    }

    struct RefusalDocument: Encodable, Sendable {
        var partition: String
        var rule: String
        var text: String
    }

    var format = 1
    var basis: Basis
    var before: Objective
    var objective: PlannedObjective
    var load: Loads?
    var moves: [MoveDocument]
    /// How many moves of the whole plan the limits left out.
    var leftOut: Int
    var refused: [RefusalDocument]
    var warnings: [Why]
    var assignment: [String: [String]]

    /// Describes a computed plan. O(partitions + moves).
    package init(_ result: PlanResult) {
        let domains = Dictionary(
            result.cluster.nodes.map { ($0.id, $0.domain.joined(separator: "/")) },
            uniquingKeysWith: { first, _ in first })
        var holders: [PartitionID: [String]] = [:]
        holders.reserveCapacity(result.cluster.partitions.count)
        for partition in result.cluster.partitions { holders[partition.id] = partition.replicas }
        basis = Basis(
            members: Fingerprint(nodes: result.cluster.nodes),
            actual: Fingerprint(partitions: result.cluster.partitions),
            view: result.cluster.nodes.filter { $0.state != .up }
                .map { Viewed(node: $0.id, state: $0.state.rawValue) }.sorted { $0.node < $1.node })
        before = Objective(result.before)
        objective = PlannedObjective(
            score: Objective(result.after),
            cost: Cost(
                moves: result.copies, leaderChanges: result.leaderChanges, bytes: result.bytes,
                lowerBoundMoves: result.plan.lowerBound,
                lowerBoundLeaderChanges: result.plan.fewestLeaderChanges, exact: result.plan.isOptimal))
        load = result.load.map { Loads(before: Peaks($0.before), after: Peaks($0.after)) }
        moves = []
        moves.reserveCapacity(result.moves.count)
        let dependencies = MoveDependencies(
            result.waves, room: NodeRoom(result.planned.nodes, result.planned.partitions))
        for (wave, content) in result.waves.waves.enumerated() {
            for move in content {
                let changesLeader = move.leaderBefore != move.leaderAfter
                moves.append(
                    MoveDocument(
                        id: "m-\(moves.count + 1)", partition: move.partition.description, class: move.class.rawValue,
                        add: move.add.map { Added(node: $0, domain: domains[$0] ?? "", bytes: move.bytes) },
                        remove: move.remove,
                        leader: changesLeader ? Leader(from: move.leaderBefore, to: move.leaderAfter) : nil,
                        expect: Expectation(voters: holders[move.partition] ?? []),
                        after: dependencies.after[moves.count].map { "m-\($0 + 1)" }, wave: wave + 1,
                        why: move.reasons.map { Why(rule: $0.rule, text: $0.text) },
                        undo: Undo(
                            add: move.remove, remove: move.add,
                            leader: changesLeader ? Leader(from: move.leaderAfter, to: move.leaderBefore) : nil)))
            }
        }
        leftOut = result.leftOut
        refused = result.refused.map {
            RefusalDocument(partition: $0.partition.description, rule: $0.reason.rule, text: $0.reason.text)
        }
        warnings = result.warnings.map { Why(rule: $0.rule, text: $0.text) }
        assignment = [:]
        assignment.reserveCapacity(result.assignment.count)
        for partition in result.assignment { assignment[partition.id.description] = partition.replicas }
    }

    /// The text. The keys are sorted, so that equal plans give equal texts.
    package func json() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes, .prettyPrinted]
        return String(decoding: try encoder.encode(self), as: UTF8.self)
    }
}
