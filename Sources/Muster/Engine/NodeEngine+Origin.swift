import Cluster
import Logging
import PacketSecurity
import SWIM

/// Records which cluster the node's state belongs to, and checks that before the state can spread.
extension NodeEngine {
    /// Begins a check unless the keys prove the origin. Called at the start, and whenever the keys have changed.
    func checkOrigin(at now: Instant) {
        let directory = setup.directory
        if let origin {
            originCheck = OriginCheck(origin, keyring: secure.keyring, hasOrders: node.hasOrders, at: now)
        } else if !directory.isConfirmed, !directory.restored.concernsOnly(node: setup.local.name) {
            originCheck = OriginCheck(
                unrecorded: directory.restored, of: setup.local.id, peers: directory.rememberedPeers,
                hasOrders: node.hasOrders, at: now)
        }
        publishing.areStatisticsStale = true
        recordOrigin()
    }

    /// What the node waits for; nil if no check runs.
    var originWarning: String? {
        guard originCheck != nil else { return nil }
        return "this node waits for a former member to confirm that its state belongs to this cluster: check the "
            + "keyring; if most of them are gone permanently, stop the agent and run: \(setup.directory.keepCommand)"
    }

    /// Asks who is there, and decides, if that is due.
    func advanceOriginCheck(at now: Instant) {
        if let verdict = originCheck?.verdict(at: now) { return conclude(verdict, at: now) }
        guard originCheck != nil else { return }
        if seeds.isEmpty || seeking.hasResult { originCheck?.noteSeeds(at: now) }
        guard originCheck?.takeRound(at: now) == true, let askers = originCheck?.askers else { return }
        let listed = node.membership.members.dropFirst().prefix(StateOrigin.memberLimit).map(\.endpoint)
        let endpoints = Set((seeking.joined ?? []) + setup.directory.rememberedPeers + listed + askers)
            .subtracting([setup.local.endpoint])
        // A node without seeds or peers joins nobody, so it is the first member of its cluster.
        if endpoints.isEmpty, seeds.isEmpty || seeking.joined != nil { return conclude(.confirmed, at: now) }
        for endpoint in endpoints { tell(.question(0), to: nil, at: endpoint, now) }
    }

    /// Takes a packet during the check. Only its sender counts.
    func receive(duringOriginCheck packet: borrowing RawSpan, from sender: Sender, at now: Instant) {
        guard sender.id != setup.local.id else { return }
        let message = try? PeerMessage(from: packet)
        if case .question(let number) = message {
            originCheck?.note(asker: sender.endpoint, at: now)
            return tell(.checkingOrigin(number), to: sender.id, at: sender.endpoint, now)
        }
        let isChecking = if case .checkingOrigin = message { true } else { false }
        if let verdict = originCheck?.note(sender, isChecking: isChecking, at: now) { conclude(verdict, at: now) }
    }

    private func conclude(_ verdict: OriginCheck.Verdict, at now: Instant) {
        switch verdict {
        case .refuted(let stranger):
            finish(at: now, failure: setup.directory.refusal(answeredBy: stranger))
        case .confirmed:
            originCheck = nil
            publishing.areStatisticsStale = true
            recordOrigin()
            // The requests to join were not sent, and the pause until the next one has grown.
            if !isLeaving, let (seeds, remembered) = lastJoin { join(seeds: seeds, remembered: remembered, at: now) }
        }
    }

    /// Saves the cluster's name, keys and members if they have changed.
    func recordOrigin() {
        guard originCheck == nil else { return }
        let present = StateOrigin(
            clusterName: setup.configuration.clusterName, keys: secure.keyring.entries.map(\.fingerprint),
            members: membersToRecord, expectsOthers: expectsOthers)
        guard present != origin else { return }
        origin = present
        durability.note(present)
        save(at: .now())
    }

    /// Whether a member list without other members would be incomplete after a restart.
    private var expectsOthers: Bool {
        let others = node.membership.members.dropFirst()
        guard !others.isEmpty else { return origin?.expectsOthers ?? setup.directory.expectsOthers }
        return others.contains { $0.state != .left } || hasReplicasElsewhere(setup.published.view(at: .now()))
    }

    /// Whether a partition has a replica on another member.
    func hasReplicasElsewhere(_ view: ClusterView) -> Bool {
        let own = setup.local.id
        return view.partitions.contains { $0.replicas.contains { $0.member != own } }
    }

    /// The known members without those that have left permanently, who will never confirm anything. If all have, they
    /// stay, so that the state is still checked.
    private var membersToRecord: [MemberID] {
        var members: [MemberID] = knownMembers
        if node.membership.members.contains(where: { $0.state == .left }) {
            let gone: Set<MemberID> = Set(
                setup.published.view(at: .now()).members.filter(\.isGoneForGood).map(\.member.id))
            if !members.allSatisfy(gone.contains) { members.removeAll(where: gone.contains) }
        }
        return members.prefix(StateOrigin.memberLimit).sorted()
    }

    /// The members of the list, live ones first. The former ones stay while the list may be incomplete.
    private var knownMembers: [MemberID] {
        let former = origin?.members ?? []
        guard node.membership.presentCount > 1 else { return former }
        let others = node.membership.members.dropFirst()
        var members = (others.filter(\.state.isPresent) + others.filter { !$0.state.isPresent }).map(\.id)
        if watches.events.staleness != nil { members += Set(former).subtracting(members) }
        return members
    }
}
