import Cluster
import Muster
import MusterAPI
import PacketSecurity
import SWIM
import SystemCalls

extension AgentQueries {
    /// All metrics in Prometheus' text format: the recorded ones, and those of the present state.
    ///
    /// - Parameter namesPartitions: if false, the hottest partitions have their ranks instead of their names.
    /// - Complexity: O(members + replicas + moves)
    func metrics(_ registry: MetricsRegistry, namesPartitions: Bool = true) -> String {
        let view = source.view
        let statistics = source.statistics
        let load = ClusterLoad(view)
        let loads = loadFamilies(load, namesPartitions: namesPartitions)
        return PrometheusText.encode(
            registry.families() + ProcessUsage.families(since: registry.startTime) + Self.members(view)
                + [needed(view, load, statistics)] + Self.partitions(view)
                + loads + Self.moves(view) + Self.proposalFamilies(view) + coordinationFamilies(view)
                + agentFamilies(view, statistics) + certificateFamilies)
    }

    private var certificateFamilies: [MetricFamily] {
        guard let validity = security?.current.certificate?.validity else { return [] }
        return [
            MetricFamily(
                "muster_certificate_expiry_timestamp_seconds",
                "When the API's certificate chain expires, in seconds since 1970.", validity.end)
        ]
    }

    private static func members(_ view: ClusterView) -> [MetricFamily] {
        let isDraining = { (member: MemberView) in member.member.state == .alive && member.scheduling == .draining }
        let members = view.currentMembers
        var states = [MemberState.alive, .suspect, .dead, .left].map { state in
            (snakeCase(state), members.count { $0.member.state == state && !isDraining($0) })
        }
        states.append(("draining", view.members.count(where: isDraining)))
        var families = [MetricFamily("muster_members", "Number of members, by state.", by: "state", states)]
        let brokers = [MemberView.BrokerState.up, .down, .unknown].map { state in
            (state.rawValue, members.count { $0.brokerState == state && !$0.isGoneForGood })
        }
        families.append(MetricFamily("muster_brokers", "Number of brokers, by state.", by: "state", brokers))
        if let imbalance = imbalance(view) {
            families.append(
                MetricFamily(
                    name: "muster_imbalance_ratio", kind: .gauge,
                    help: "Replicas per unit of weight on the fullest member, as a multiple of the mean; 1 is even.",
                    samples: [.init(value: imbalance)]))
        }
        return families
    }

    private func needed(_ view: ClusterView, _ load: ClusterLoad, _ statistics: NodeStatistics) -> MetricFamily {
        let record = ScaleRecord(view, voters: voters, copyBudget: statistics.copyBudget, load: load)
        return MetricFamily(
            "muster_needed_members",
            "How many members the cluster needs, by reason; the largest value counts.",
            by: "rule", record.needs.compactMap { need in need.members.map { (need.rule, $0) } })
    }

    /// Nil if there are no replicas.
    private static func imbalance(_ view: ClusterView) -> Double? {
        let loads = view.members.compactMap { member -> (replicas: Double, shares: Double)? in
            guard member.member.state.isPresent, let weight = member.attributes?.weight, weight > 0 else { return nil }
            return (Double(member.replicas), Double(weight))
        }
        let mean = loads.reduce(0) { $0 + $1.replicas } / loads.reduce(0) { $0 + $1.shares }
        guard mean > 0, let most = loads.map({ $0.replicas / $0.shares }).max() else { return nil }
        return most / mean
    }

    private static func partitions(_ view: ClusterView) -> [MetricFamily] {
        let tally = PartitionTally(view)
        return [
            MetricFamily("muster_partitions", "Partitions that are declared or reported.", tally.total),
            MetricFamily(
                "muster_under_replicated_partitions",
                "Partitions with fewer in-sync replicas than their replication factor.",
                tally.underReplicated),
            MetricFamily("muster_leaderless_partitions", "Partitions without a live leader.", tally.leaderless),
            MetricFamily(
                "muster_unavailable_partitions",
                "Partitions unavailable for writes: leaderless, without quorum, or under min ISR.",
                tally.unavailable),
        ]
    }

    private static func moves(_ view: ClusterView) -> [MetricFamily] {
        let census = view.plan?.census ?? MoveCensus()
        return [
            MetricFamily(
                "muster_moves", "Moves in the current plan, by phase.", by: "phase",
                zip(PlanView.MoveState.allCases, census.counts).map { (snakeCase($0), $1) }),
            MetricFamily(
                "muster_move_remaining_bytes", "Bytes that remain to be copied in the current plan.",
                census.remainingBytes),
            MetricFamily(
                "muster_move_bytes_per_second", "Copy throughput of the current plan, in bytes per second.",
                census.bytesPerSecond),
            MetricFamily(
                "muster_refused_partitions", "Partitions that the current plan could not place.",
                view.plan?.refused.count ?? 0),
            MetricFamily(
                "muster_plan_version", "Sequence number of the coordinator's current plan.",
                view.plan?.generation ?? 0),
        ]
    }

    private func coordinationFamilies(_ view: ClusterView) -> [MetricFamily] {
        let coordination = view.coordination
        let state = BalancerState(view, hasVoters: !voters.isEmpty)
        let spare = MetricFamily(
            "muster_spare_voters", "How many more voters may fail; negative if quorum is lost.",
            VoterStanding(view).spare)
        return (view.voters.isEmpty ? [] : [spare]) + [
            MetricFamily(
                "muster_coordinator", "Whether this member is the coordinator: 1 or 0.",
                coordination.isLocal && coordination.quorumLost == nil ? 1 : 0),
            MetricFamily("muster_coordinator_epoch", "The epoch of the latest coordinator.", coordination.epoch),
            MetricFamily(
                "muster_balancer_state",
                "Rebalancing state: 1 for the current state, 0 for the others.",
                by: "state", BalancerState.allCases.map { ($0.rawValue, $0 == state ? 1 : 0) }),
            MetricFamily(
                "muster_holds", "Conditions that block moves, by rule.", by: "rule",
                Self.byRule(coordination.holds.map(\.rule))),
        ]
    }

    private func agentFamilies(_ view: ClusterView, _ statistics: NodeStatistics) -> [MetricFamily] {
        let holds = view.coordination.holds.map { HoldRecord(rule: $0.rule, text: $0.text) }
        let own = Self.warnings(statistics) + subscriberWarnings + settingWarnings
        let warnings =
            own + Self.warnings(ofVotersIn: view, holds: holds)
            + view.warnings.map { ReasonRecord(rule: $0.rule, text: $0.text) }
        let subscriptions = source.subscriptions
        let keys = source.keys
        return [
            MetricFamily(isReady: ability().ready),
            MetricFamily(warnings: Self.byRule(warnings.map(\.rule))),
            MetricFamily(
                "muster_local_health_score", "This member's local health: 0 is healthy, higher is worse.",
                statistics.localHealth
            ),
            MetricFamily(
                "muster_broadcast_queue_length", "Membership updates queued for gossip.",
                statistics.waitingUpdates),
            MetricFamily(
                "muster_subscribers", "Subscribers to membership changes.", by: "kind",
                [("events", subscriptions.events.subscribers), ("changes", subscriptions.changes.subscribers)]),
            MetricFamily(
                "muster_subscriber_lagged_total", "How often a subscriber was too slow and got a snapshot.",
                kind: .counter, by: "kind",
                [("events", subscriptions.events.lags), ("changes", subscriptions.changes.lags)]),
            MetricFamily(
                "muster_keys", "Keys in the keyring.", by: "state",
                Keyring.KeyState.allCases.map { state in (state.rawValue, keys.count { $0.state == state }) }),
            MetricFamily(
                "muster_key_primary_info", "Fingerprint of the primary encryption key.",
                by: "fingerprint", keys.filter { $0.state == .primary }.map { ("\($0.fingerprint)", 1) }),
            MetricFamily(
                name: "muster_build_info", kind: .gauge, help: "The agent's release, and its protocol versions.",
                samples: [
                    .init(
                        labels: [
                            .init(name: "version", value: MusterVersion.current),
                            .init(name: "protocol_min", value: "\(ProtocolVersion.oldest)"),
                            .init(name: "protocol_max", value: "\(NodeAttributes.currentProtocolVersion)"),
                        ], value: 1)
                ]),
        ]
    }

    private static func byRule(_ rules: [String]) -> [(String, Int)] {
        Set(rules).sorted().map { rule in (rule, rules.count { $0 == rule }) }
    }
}
