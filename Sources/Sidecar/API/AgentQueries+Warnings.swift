import Cluster
import InputDiagnostics
import Muster
import MusterAPI
import SWIM
import Synchronization

extension AgentQueries {
    /// How long a dropped packet causes a warning. A rejected node asks again at least every 19 s with the default
    /// settings.
    private static let memory: Nanoseconds = .seconds(40)

    /// Warnings for operators, from the node's state and counters. A warning ends with its cause.
    ///
    /// Packets that cannot be decrypted are dropped without an answer. So with a wrong key the two sides see different
    /// symptoms: one gets no answers, and the other drops packets.
    static func warnings(_ statistics: NodeStatistics) -> [ReasonRecord] {
        var warnings = stateFault(statistics).map { [ReasonRecord(rule: "state-not-written", text: $0)] } ?? []
        warnings += statistics.addressFaults.map { ReasonRecord(rule: $0.rule, text: $0.text) }
        if let warning = statistics.originWarning {
            warnings.append(ReasonRecord(rule: "cluster-unconfirmed", text: warning))
        }
        if let fault = statistics.identityFault { warnings.append(ReasonRecord(rule: "not-admitted", text: fault)) }
        if let warning = statistics.identityWarning {
            warnings.append(ReasonRecord(rule: "admission-ends", text: warning))
        }
        // A node that does not send, or has no address, gets no answers. That has warnings of its own.
        let isMute = statistics.isSilenced || statistics.addressFaults.contains(where: \.cutsOff)
        let unanswered = isMute ? 0 : statistics.unansweredJoins
        if unanswered >= 3 {
            warnings.append(
                ReasonRecord(
                    rule: "no-seed-answers",
                    text:
                        "no seed has answered \(unanswered) join requests in \(statistics.unansweredFor / 1_000_000_000) s: "
                        + "check that a seed is running, then the key, the cluster name and firewalls"))
        }
        if let age = statistics.troubles["lost_messages"], age < memory {
            warnings.append(
                ReasonRecord(
                    rule: "log-unread",
                    text:
                        "\(statistics.lostMessages) log messages were dropped: this agent's standard error is not being read fast enough"
                ))
        }
        func dropped(_ reason: String) -> UInt64 {
            guard let age = statistics.troubles[reason], age < memory else { return 0 }
            return statistics.packetsDropped.first { $0.reason == reason }?.count ?? 0
        }
        let strange = dropped("unknown_key")
        if strange > 0 {
            warnings.append(
                ReasonRecord(
                    rule: "unknown-key",
                    text:
                        "\(strange) packet\(strange == 1 ? "" : "s") dropped, encrypted with a key that is not in the "
                        + "keyring; the log shows the sender"))
        }
        let unopened = dropped("auth")
        if unopened > 0 {
            warnings.append(
                ReasonRecord(
                    rule: "does-not-open",
                    text:
                        "\(unopened) packet\(unopened == 1 ? "" : "s") dropped that cannot be decrypted: from a cluster with another "
                        + "name, or altered; the log shows the sender"))
        }
        let refused = dropped("identity")
        if refused > 0 {
            warnings.append(
                ReasonRecord(
                    rule: "refused",
                    text:
                        "\(refused) packet\(refused == 1 ? "" : "s") rejected from a sender that has the cluster key "
                        + "but no admitted identity; the log shows the sender"))
        }
        return warnings
    }

    /// The coordinator and the holds. If a majority of the voters is missing, the hold also names voters that may be
    /// misspelt.
    func coordination(_ view: ClusterView, _ health: ClusterHealth) -> Status.Coordination {
        var coordination = Status.Coordination(
            view, remedies: view.remedies(for: health), name: AgentQueries.names(view))
        coordination.voters = voters
        if !view.voters.isEmpty { coordination.spareVoters = VoterStanding(view).spare }
        if let index = coordination.holds.firstIndex(where: { $0.rule == HoldCode.noQuorum.rawValue }),
            let strangers = AgentQueries.strangers(in: view)
        {
            coordination.holds[index].text += "; " + strangers
        }
        return coordination
    }

    /// A warning about voters that may be misspelt, if there is a majority nevertheless.
    static func warnings(ofVotersIn view: ClusterView, holds: [HoldRecord]) -> [ReasonRecord] {
        guard !holds.contains(where: { $0.rule == HoldCode.noQuorum.rawValue }), let strangers = strangers(in: view)
        else {
            return []
        }
        return [ReasonRecord(rule: "unknown-voter", text: strangers)]
    }

    /// A warning for each address that has refused a subscriber lately.
    var subscriberWarnings: [ReasonRecord] { [subscribers.local, subscribers.remote].compactMap(\.warning) }

    /// Warnings about the API's certificate and the node's tags.
    var settingWarnings: [ReasonRecord] {
        let tags: String? = TagSize.warning(about: source.tags.tags)
        return (security?.current.certificateWarnings ?? [])
            + (tags.map { [ReasonRecord(rule: "tags-too-large", text: $0)] } ?? [])
    }

    /// A warning about partitions that want more replicas than possible. The partitions still work.
    func warnings(of partitions: PartitionTally) -> [ReasonRecord] {
        guard partitions.excessive > 0 else { return [] }
        let subject =
            partitions.excessive == 1 ? "a \(words.group) needs" : "\(words.groups(partitions.excessive)) need"
        return [
            ReasonRecord(rule: "few-nodes", text: "\(subject) more replicas than there are nodes; each node has one")
        ]
    }

    /// Describes voters that no member was ever named after. Nil if there are none, or if no other member is present
    /// that could know them.
    private static func strangers(in view: ClusterView) -> String? {
        let (voters, strangers) = (view.voters, view.unseenVoters)
        guard !strangers.isEmpty else { return nil }
        let present = view.members.filter { $0.member.state.isPresent }.map(\.member.name)
        let candidates = present.filter { !voters.contains($0) }
        // A voter that has not started yet may be named like the others: n4 is no misspelt n1.
        let meant = candidates.filter { candidate in
            strangers.contains { stranger in
                EditDistance.nearest(to: stranger, among: candidates) == candidate
                    && candidate.filter { !$0.isNumber } != stranger.filter { !$0.isNumber }
            }
        }
        let hint =
            meant.isEmpty
            ? ": not started yet, or misspelled" : "; did you mean \(meant.joined(separator: ", "))?"
        return
            "\"cluster.voters\" lists \(strangers.joined(separator: ", ")), but no such member has joined\(hint)"
    }
}
