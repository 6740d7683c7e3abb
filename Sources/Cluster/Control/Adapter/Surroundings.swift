import Placement
import SWIM

extension PolledBroker {
    /// What the node knows of its cluster, as far as the ledger needs it.
    struct Surroundings {
        var members: [BrokerNames.Candidate]
        /// The brokers of missing members, as the voters remember them.
        var agentless: [BrokerIdentity] = []
        var evidence: NodeStandings
        var table: ReplicaTable
        /// How many nodes may hold replicas; the largest number while that is not known.
        var nodeCount: Int
        /// The members that are in maintenance, or are being emptied.
        var relieved: [MemberID] = []
        /// The members that are cordoned, full or drained by their broker.
        var closed: [MemberID] = []
        /// The members that are in maintenance, or that a roll waits for.
        var expected: [MemberID] = []
        /// The members whose loss is confirmed, or has lasted for ``recoverAfter``.
        var givenUp: [MemberID] = []
        var recoverAfter: Nanoseconds = 0
        var resizes = Resizes()
        /// The numbers of replicas that a saved plan changes. Never iterated.
        var orderedReplicas: [PartitionID: Int] = [:]
        /// How long dead members stay in the member list.
        var retention = Nanoseconds.max
        /// Whether a newly inferred rack has to wait, because the node cannot ask for its approval yet.
        var defersRack = false
        var directives: DirectiveRegister = DirectiveRegister()

        /// Whether a member may get another replica.
        func acceptsReplicas(_ id: MemberID) -> Bool {
            evidence.standing(of: id).canTake && !relieved.contains(id) && !closed.contains(id)
        }

        /// A partition's group as the cluster knows it.
        func group(of partition: PartitionID) -> (GroupConfiguration, ReplicaTable.Row)? {
            guard let row = table.row(of: partition) else { return nil }
            return evidence.group(of: row).map { ($0, row) }
        }
    }
}
