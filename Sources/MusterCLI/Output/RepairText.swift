import MusterAPI

/// What follows once nodes are given up. The coordinator has not planned yet, so this promises no repair.
enum RepairText {
    static let progress = "'muster status' shows any repairs, and what is left for you to do"

    /// - Parameter status: nil if the agent has not answered.
    static func outlook(_ status: Status?) -> String {
        let stranded = status.map { $0.partitions.withoutMajority + $0.partitions.withoutReplica } ?? 0
        guard stranded > 0 else { return progress }
        return "Muster cannot repair \(Units.count(stranded, status?.noun ?? "partition")) with too few live replicas: "
            + "'muster status' shows how to recover"
    }
}
