import Cluster
import Logging
import PacketSecurity
import SWIM

extension NodeEngine {
    /// Tells the logic which addresses to join through.
    func join(seeds: [Endpoint], remembered: [Endpoint] = [], at now: Instant) {
        lastJoin = (seeds, remembered)
        // Without another seed than the node itself, this ends the wait for one.
        publishing.isViewStale = true
        node.command(.join(seeds: seeds, remembered: remembered), at: now, into: &effects)
        perform(at: now)
    }

    /// Starts to look the seeds up, if that is due. Never blocks.
    func seekIfDue(at now: Instant) {
        guard !isLeaving, seeking.begin(isAlone: node.membership.presentCount <= 1, at: now) else { return }
        lookUpSeeds()
    }

    /// Starts to look the seeds up. Only one look-up runs at a time, however long it takes.
    func lookUpSeeds() {
        guard !isLookingUp else { return }
        isLookingUp = true
        let (seeds, resolve) = (seeds, setup.resolve)
        setup.names.run {
            resolve(seeds)
        } then: {
            $0.isLookingUp = false
            $0.seedsResolved($1.0, $1.1)
        }
    }

    /// Warns once that no seed answers this node. Only the seeds can tell why: they drop the packets, and count them by
    /// reason.
    func watchJoining(at now: Instant) {
        let sent = node.membership.statistics.sent[Int(MessageKind.join.rawValue)]
        if !unsendable.isEmpty, node.membership.presentCount > 1 { unsendable = UnsendableSeeds() }
        // No answer is expected if the system could not send to the seeds. A node that is not admitted gets no answer
        // either, and the log says why already.
        guard !unsendable.coversAll(of: seeking.joined ?? []), admittance.standing?.fault == nil else {
            joining = JoinWatch(sentBefore: sent)
            return
        }
        guard joining.note(sent: sent, isAlone: node.membership.presentCount <= 1, at: now) else { return }
        setup.logger.warning(
            "no seed is responding; check that one is running, that it has the same key and cluster name, and that no firewall blocks UDP",
            metadata: [
                "event": "no-seed-answers", "cluster": "\(setup.configuration.clusterName)",
                "unanswered": "\(joining.unanswered)",
                "key": "\(secure.keyring.entries.first { $0.state == .primary }.map { "\($0.fingerprint)" } ?? "none")",
                "dropped": "\(lostPackets(at: now).map { "\($0.count) \($0.reason)" })",
            ])
    }

    /// Stores what is wrong with addresses, and logs what is new.
    func note(_ faults: AddressFaults) {
        // Names that cannot be looked up yet have a warning of their own, which is repeated.
        for fault in faults.all where fault.rule != "seed-unresolved" && !addressFaults.all.contains(fault) {
            setup.logger.log(
                level: fault.isFatal ? .error : .warning, "\(fault.text)", metadata: ["rule": "\(fault.rule)"])
        }
        addressFaults = faults
        publishing.areStatisticsStale = true
    }

    /// Joins through the addresses that were found.
    func seedsResolved(_ answer: SeedResolver.Answer, _ faults: AddressFaults) {
        guard !isFinished, !isLeaving else { return }
        // The seeds were changed during the look-up, so the answer is useless.
        guard answer.lookups.map(\.seed) == seeds else { return lookUpSeeds() }
        note(faults)
        let now = Instant.now()
        if let failure = answer.failures.first, let suppressed = warnings.admit("seeds", at: now) {
            setup.logger.warning(
                "cannot resolve a seed; retrying",
                metadata: [
                    "seed": "\(answer.failures.map(\.name).joined(separator: ", "))", "reason": "\(failure.reason)",
                    "failed": "\(answer.failures.count)", "found": "\(answer.endpoints.count)",
                    "suppressed": "\(suppressed)",
                ])
        }
        let remembered = setup.directory.rememberedPeers
        switch seeking.complete(answer, canFallBack: !remembered.isEmpty, at: now) {
        case .join(let endpoints):
            join(seeds: endpoints, remembered: remembered, at: now)
        case .fallBack:
            // As seeds: until one of them answers, this node must not act as the first of its cluster.
            join(seeds: remembered, at: now)
        case .nothing:
            break
        }
        completeRound()
    }
}
