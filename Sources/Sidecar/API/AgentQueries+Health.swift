import Cluster
import Muster
import MusterAPI
import SWIM

extension AgentQueries {
    /// A protocol loop that has not run for this long has stopped. No slow operation can delay it that much.
    static let longestSilence: Nanoseconds = .seconds(10)

    /// Checks that the protocol loop still runs. Nothing else is a reason to restart an agent.
    func live() throws(Problem) {
        guard let loopFault else { return }
        throw Problem(type: "loop-stopped", title: "the protocol has stopped", status: 503, detail: loopFault)
    }

    private var loopFault: String? {
        let silence = source.loopSilence()
        guard silence >= Self.longestSilence else { return nil }
        return "the protocol loop has not run for \(silence / 1_000_000_000) s; restart the agent"
    }

    /// Waits until an agent that has just started knows the cluster. Clients give up after five seconds by default.
    func caughtUp() async -> AgentQueries {
        await source.catchUp(within: .seconds(2))
        return self
    }

    /// Whether this agent can serve, for orchestrators. The first member of a new cluster counts as able, because the
    /// others may be started only when it is ready.
    func ability() -> Readiness { ability(source.view, source.statistics, startsOthers: true) }

    /// Whether this agent is part of its cluster, for programs beside it.
    func readiness() -> Readiness { readiness(source.view, source.statistics) }

    func readiness(_ view: ClusterView, _ statistics: NodeStatistics) -> Readiness {
        let ability = ability(view, statistics)
        guard ability.ready, hasSeeds, AgentQueries.isAlone(view) else { return ability }
        var readiness = Readiness(ready: false, reason: Staleness.unjoined.text)
        readiness.checks = ability.checks
        return readiness
    }

    /// - Parameter startsOthers: whether other members may be started only once this one is ready.
    func ability(_ view: ClusterView, _ statistics: NodeStatistics, startsOthers: Bool = false) -> Readiness {
        let checks = checks(view, statistics, startsOthers: startsOthers)
        var readiness = Readiness(ready: checks.allSatisfy(\.ok), reason: checks.first { !$0.ok }?.reason)
        readiness.checks = checks
        return readiness
    }

    /// What keeps this agent from judging, or from serving its broker. ``ClusterHealth`` has all other faults.
    func ownFaults(_ view: ClusterView, _ statistics: NodeStatistics) -> [ClusterFault] {
        var faults: [ClusterFault] = []
        let readiness = readiness(view, statistics)
        if !readiness.ready { faults.append(.notReady(readiness.reason ?? "")) }
        if let record = broker?.record(isDetailed: false), record.state != .reporting {
            faults.append(.brokerNotReporting(record.trouble ?? ""))
        }
        return faults + (broker?.unmanaged ?? []).map { ClusterFault.cannotPlace(RefusalText.line($0)) }
    }

    /// All conditions of readiness. An unknown condition counts as not met.
    private func checks(
        _ view: ClusterView, _ statistics: NodeStatistics, startsOthers: Bool
    ) -> [Readiness.Check] {
        let local = view.members.first?.member.state
        func check(_ name: String, _ reason: String?) -> Readiness.Check {
            Readiness.Check(name: name, ok: reason == nil, reason: reason)
        }
        // This applies only where members have identities.
        let identity = statistics.needsIdentity ? [check("identity", statistics.identityFault)] : []
        return identity + [
            check(
                "node",
                local == nil ? "the node is starting" : local?.isPresent == false ? "the node is leaving" : loopFault),
            check("state", AgentQueries.stateFault(statistics)),
            check("address", statistics.addressFaults.first(where: \.cutsOff)?.text),
            check(
                "name",
                statistics.nameWinner.map { EventRecord.Member($0).nameConflict }),
            check(
                "cluster",
                statistics.stranger.map {
                    "the seed \($0) cannot decrypt this node's packets: it has a different key, or its cluster is not "
                        + "named \(cluster)"
                }),
            check(
                "members", startsOthers && statistics.findsNobody ? nil : isolation(view, statistics)),
            check("broker", local == nil ? nil : brokerSilence(view)),
        ]
    }

    /// Why the node cannot write its state; nil if it can.
    static func stateFault(_ statistics: NodeStatistics) -> String? {
        guard statistics.isSilenced || statistics.stateFault != nil else { return nil }
        return "the state directory cannot be written, so this node cannot vote: "
            + (statistics.stateFault ?? "the log says why")
    }

    /// Whether no other member is present.
    static func isAlone(_ view: ClusterView) -> Bool { view.members.count { $0.member.state.isPresent } <= 1 }

    /// Why the node may not know the state of its cluster; nil if it should.
    ///
    /// A node that knows other members but gets no answers from them cannot tell whether they are down or it is cut
    /// off.
    private func isolation(_ view: ClusterView, _ statistics: NodeStatistics) -> String? {
        guard Self.isAlone(view) else {
            return view.isCatchingUp ? "just started, and still syncing the cluster state" : source.staleness?.text
        }
        let missed = view.members.count > 1 ? Self.missedMembers(view) : []
        guard missed.isEmpty else {
            let names = missed.prefix(10).joined(separator: ", ") + (missed.count > 10 ? "…" : "")
            return "\(Staleness.isolated.text): \(names)"
        }
        return statistics.remembersOthers ? Staleness.forgotten.text : nil
    }

    /// Why the broker's state is unknown; nil if the broker has reported since the agent's start.
    private func brokerSilence(_ view: ClusterView) -> String? {
        guard hasBroker else { return nil }
        guard let record = broker?.record(isDetailed: false) else {
            return view.members.first?.hasReported == false ? "the broker has not reported yet" : nil
        }
        guard record.reportAgeSeconds == nil else { return nil }
        let problem = record.isTroubled ?? true ? record.lastProblem : nil
        return "the broker has not reported yet" + (problem.map { ": \($0)" } ?? "")
    }
}
