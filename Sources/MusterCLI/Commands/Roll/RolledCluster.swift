import Cluster
import MusterAPI

/// The nodes that a roll restarts.
struct RollList: Sendable {
    /// In the order of their turns.
    var nodes: [String]
    /// By node; empty without `--by rack`.
    var racks: [String: String] = [:]
    /// By node, as far as they are known.
    var hosts: [String: String] = [:]
    /// The last turn of the roll that is resumed.
    var former: Roll?
    /// The nodes that the resumed roll has restarted, if there is no ``former``.
    var done: [String] = []

    /// The refusal of `--resume` if nothing is left.
    static let finished: CommandFailure = CommandFailure(
        "the last roll has finished: omit --resume to start a new one", status: Exit.refused)
}

/// What `muster roll` asks of a cluster, with agents or without them.
protocol RolledCluster: Sendable {
    var hasAgents: Bool { get }

    /// The chosen nodes, or else all that have a broker.
    func list(_ choice: NodeChoice, isByRack: Bool, resumes: Bool, accepted: [RiskFlag]) async throws -> RollList

    func stopRecord(of node: String, with others: [String], accepted: [RiskFlag]) async throws -> StopRecord

    /// The last turn and its stage; nil if there is none, or no answer.
    func shownTurn() async throws -> RollRecord?

    /// Begins or renews a turn. Returns false if there was no answer.
    func give(_ turn: Roll) async throws -> Bool

    /// Ends the roll. Returns false if there was no answer.
    func end(_ turn: Roll, isFinished: Bool) async throws -> Bool

    /// What is wrong with the cluster; nil if nothing is known.
    func fault() async -> String?
}

extension RolledCluster {
    /// A node's name in messages.
    func title(of node: String) -> String { hasAgents ? node : "broker " + node }
}
