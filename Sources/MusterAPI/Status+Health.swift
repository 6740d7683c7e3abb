extension Status {
    /// Whether the cluster is healthy: then `muster health` and `muster status` end with 0. A state that is not known yet is not healthy.
    ///
    /// The agent's own verdict counts. The other fields are checked, too, because agents of 0.1.0 send none.
    package var isHealthy: Bool {
        healthy ?? true && ready && membership.nameWinner == nil && members.suspect == 0 && members.dead == 0
            && partitions.underReplicated == 0 && partitions.leaderless == 0 && refused.isEmpty
            && broker?.state ?? .reporting == .reporting && !isUncoordinated
            && !coordination.holds.contains(where: \.isTrouble) && !isVoterMissing
    }

    /// The rules of those ``brokerFaults`` that only an operator can end.
    package static let lastingFaults = ["broker-alarm", "disk-failed", "not-seen", "other-cluster"]

    /// What is wrong with brokers and their agents, by name.
    package var brokerFaults: [ReasonRecord] {
        let rules =
            Status.lastingFaults + [
                "broker-silent", "broker-unreached", "leaders-missed", "group-down", "member-deaf", "member-returned",
                "no-agent", "groups-unreported",
            ]
        return warnings.filter { rules.contains($0.rule) }
    }

    /// Whether a voter has never been seen. This is as bad as a dead voter: the majority can lose one member less.
    private var isVoterMissing: Bool { warnings.contains { $0.rule == "unknown-voter" } }

    /// Whether there is no coordinator although there are voters.
    package var isUncoordinated: Bool { coordination.coordinator == nil && coordination.voters?.isEmpty == false }
}
