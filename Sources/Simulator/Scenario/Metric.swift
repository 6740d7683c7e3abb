/// What is measured in a run, counted from the end of the warm-up unless stated otherwise.
enum Metric: String, CaseIterable, Sendable {
    /// Replicas that were copied to a node that did not hold them.
    case moves
    /// Steps that groups have accepted.
    case changes
    /// Steps that groups refused although nothing had changed since they were made: the coordinator should not have
    /// sent them.
    case unlawfulSteps = "unlawful_steps"
    /// Steps that groups refused because something had changed: the epoch, the index, the voters, or which nodes are
    /// reachable.
    case refusedSteps = "refused_steps"
    /// Directives that were rejected by the node that received them.
    case objections
    /// Recommended commands that an operator has run.
    case remedies
    /// The most learners that one node copied at the same time.
    case learnersInPeak = "learners_in_peak"
    /// The most learners that all nodes together copied at the same time.
    case learnersPeak = "learners_peak"
    /// Changes of a partition's leader.
    case leaderChanges = "leader_changes"
    /// Groups that have another leader at the end than after the warm-up; and those with another number of voters.
    case displaced
    case resized
    /// Groups of brokers like Kafka whose replica lists differ from those after the warm-up, if only in their order.
    case reordered
    /// Brokers that a roll has restarted.
    case rolled
    /// Rounds in which rolls have restarted them.
    case rounds
    /// The most bytes, write traffic or leaders' traffic of a running broker at the end, in percent of the mean.
    case loadPeak = "load_peak"
    /// Replicas that were moved to another disk of their broker.
    case diskMoves = "disk_moves"
    /// By how many percentage points an open disk of a running broker differs from that broker's mean at the end, at most.
    case diskSpread = "disk_spread"
    /// Replicas on the cordoned or failed disks of running brokers at the end.
    case undrained
    /// Removed replicas whose files are still on a running broker at the end, and its unfinished moves between
    /// disks with their throttle.
    case leftovers
    /// The seconds in which a node's followers were behind because it sent copies too fast, over all nodes.
    case swamped
    /// The seconds in which a group had fewer replicas in sync than its writes need, over all groups.
    case unwritable
    /// Times that a node let its copies rest for one look.
    case pauses
    /// Requests to an adapter that had a throttle.
    case throttles
    /// The datagrams, and their bytes, that the average node has sent for each copied replica.
    case messagesPerMove = "messages_per_move"
    case bytesPerMove = "bytes_per_move"
    /// Times that a node said "not healthy". Each node is asked every tenth of a second.
    case unhealthy
    /// The same, unless a broker has lately shown one agent a group without a leader twice in a row.
    case falseAlarms = "false_alarms"
    /// Moves that had begun, and failed or stalled.
    case failedMoves = "failed_moves"
    /// Times that the coordinator avoided a healthy node because of a failed copy, counted each second.
    case blamed
    /// Times that an observer began to suspect a member.
    case suspicions
    /// The same for members that were up.
    case falseSuspicions = "false_suspicions"
    /// The same for healthy members at healthy observers.
    case healthyFalseSuspicions = "healthy_false_suspicions"
    /// Times that an observer declared a member dead.
    case deaths
    /// The same for members that were up.
    case falseDeaths = "false_deaths"
    /// The same for healthy members at healthy observers.
    case healthyFalseDeaths = "healthy_false_deaths"
    /// Times that an observer learned that a suspicion was refuted.
    case refutations
    /// Times that an observer saw a dead member alive again.
    case returns
    /// Times that a node's own probe led it to accuse a member.
    case accusations
    /// Times that a member raised its incarnation while it ran.
    case raises
    /// The worst local health of any node, sampled every tenth of a second.
    case localHealthPeak = "local_health_peak"
    /// The most members that were under suspicion at one moment.
    case suspectsPeak = "suspects_peak"
    /// How many different numbers of members observers counted.
    case viewSizes = "view_sizes"
    /// The most datagrams that one node sent in one second.
    case messagesPeak = "messages_peak"
    /// Packets that channels asked their senders to confirm, because they could be replays.
    case challenges
    /// Steps of key rotations that a node did not take, because it was down or its keyring does not allow them.
    case missedRotations = "missed_rotations"
    /// Datagrams from senders that have the cluster's key but no admitted identity.
    case refused
    /// Datagrams that channels dropped, by `DropReason`.
    case droppedMagic = "dropped_magic"
    case droppedVersion = "dropped_version"
    case droppedFlags = "dropped_flags"
    case droppedUnknownKey = "dropped_unknown_key"
    case droppedSelf = "dropped_self"
    case droppedStale = "dropped_stale"
    case droppedReplay = "dropped_replay"
    case droppedAuth = "dropped_auth"
    case droppedMalformed = "dropped_malformed"
    case droppedUnsolicited = "dropped_unsolicited"
    case droppedPendingFull = "dropped_pending_full"
    case droppedPendingExpired = "dropped_pending_expired"
    /// The time from a crash to the first observer that suspects the member.
    case firstSuspected = "first_suspected"
    /// The time from a crash to the first observer that declares the member dead.
    case detect
    /// The time from a crash to the moment when every live node sees the member as dead.
    case allKnow = "all_know"
    /// The time from the first observer that learns of a death, a leave or a start to the last live one.
    case infection
    /// The time from a node's start to the moment when every live node sees it as present.
    case join
    /// The time from the first suspicion of a live member to the moment when no node suspects it any more.
    case refute
    /// The time from the end of the faults to the moment when the views of all live nodes agree.
    case viewAgreement = "view_agreement"
    /// The time from the start of the run to the moment when every live node counts all of them.
    case formed
    /// The longest time for which one fault kept a partition from taking writes.
    case writeOutage = "write_outage"
    /// The longest time from a fault until every replica was back.
    case recovery
    /// The most bytes that were copied after one fault.
    case copied
    /// How full the fullest disk became after a fault, in percent.
    case diskPeak = "disk_peak"
    /// Datagrams sent per live node and second.
    case messagesPerNodeSecond = "messages_per_node_second"
    /// Bytes sent per live node and second, before sealing.
    case bytesPerNodeSecond = "bytes_per_node_second"

    /// The place in lists that hold a value for each metric.
    var index: Int { Metric.list.firstIndex(of: self)! }

    /// All cases. ``allCases`` would allocate a new array on each call.
    private static let list = allCases

    /// What kind of value it is.
    enum Shape {
        /// A number per run.
        case count
        /// Any number of durations per run. What did not end counts as infinitely long.
        case durations
        /// A rate per node, in thousandths.
        case rates
    }

    /// What kind of value it is.
    var shape: Shape {
        switch self {
        case .firstSuspected, .detect, .allKnow, .infection, .join, .refute, .viewAgreement, .formed: .durations
        case .writeOutage, .recovery: .durations
        case .messagesPerNodeSecond, .bytesPerNodeSecond: .rates
        default: .count
        }
    }

    /// Whether it is a figure of ``FaultImpact``.
    var isImpact: Bool { [.writeOutage, .recovery, .copied, .diskPeak].contains(self) }

    /// What it means if it has no value.
    var absence: String {
        switch self {
        case .writeOutage: "some partitions are unavailable for writes at the end"
        case .recovery: "some replicas are missing at the end"
        default: "no value: it did not happen, or never ended"
        }
    }
}
