import Cluster
import Logging
import PacketSecurity
import SWIM

extension NodeEngine {
    /// Carries out the effects of the last call to the logic, in a safe order. Votes and the identity of this process
    /// are on disk before others are told. Packets to others are sent before the broker and the subscribers act.
    func perform(at now: Instant) {
        durability.isCoordinator = node.isCoordinator
        if let state = effects.persisted { durability.note(state) }
        if let bootEpoch = effects.network.renewedBootEpoch { renew(bootEpoch: bootEpoch) }
        save(at: now)
        let incarnation = node.membership.localIncarnation.rawValue
        if incarnation > secure.incarnation { secure.raiseIncarnation(to: incarnation) }

        sendDatagrams(at: now)
        // Steps that still matter are offered again.
        if !durability.holdsSteps { for step in effects.steps { setup.steps.offer(step) } }
        if effects.desiredChanged { isDesiredStale = true }
        handOverDesired()
        noteContact()
        if effects.network.hasListChanges { publishListChanges(at: now) }
        if let roundTrip = effects.network.roundTrip { metrics.record(roundTrip: roundTrip) }
        for move in effects.endedMoves { metrics.record(move) }
        if !effects.endedMoves.isEmpty { log(coordinationLog.note(effects.endedMoves)) }
        if let tick = effects.tick { run(tick) }
        detector.observe(effects.network, at: now)
        if let winner = effects.network.nameWinner {
            nameWinner = winner
            noteLostName(to: winner, at: now)
        }
        if effects.viewChanged { publishing.isViewStale = true }
        let conflict = effects.network.isSuperseded ? identityConflict(with: effects.network.original) : nil
        finishIfLeft(at: now)
        effects.removeAll()
        encodeCheckpoint()
        if let conflict { finish(at: now, failure: conflict) }
    }

    private func publishListChanges(at now: Instant) {
        for event in effects.network.events {
            log(event, at: now)
            metrics.record(event, at: now)
            eventCounts[MembershipEvent.Kind.allCases.firstIndex(of: event.kind)!] &+= 1
        }
        // New members are recorded at once, because their operations may be saved next.
        let hasRoom = origin.map { $0.members.count < StateOrigin.memberLimit } ?? false
        let hasJoins = effects.network.events.contains { $0.kind == .joined }
        if hasRoom && hasJoins || node.membership.presentCount <= 1 || origin?.expectsOthers == false {
            recordOrigin()
        }
        let changes = effects.network.listChanges.map(\.event)
        if changes.contains(where: { $0.kind != .suspected && $0.kind != .refuted }) { remembering.noteChange(at: now) }
        // A subscriber must not take such a death for certain.
        let isInDoubt = node.membership.isCutOff || node.membership.isInMinority || hasDoubts
        if isInDoubt, watches.events.staleness == nil { publishView(at: now) }
        listRevision &+= UInt64(changes.count)
        setup.hub.publish(changes)
        setup.wakeUps.wakeAll()
        (publishing.isViewStale, publishing.areStatisticsStale) = (true, true)
    }

    /// Does the coordinator's work on another thread.
    private func run(_ tick: CoordinatorTick) {
        setup.plans.run {
            tick.run()
        } then: { engine, result in
            let now = Instant.now()
            engine.node.endTick(result, at: now, into: &engine.effects)
            engine.perform(at: now)
            engine.completeRound()
        }
    }

    /// The error of a node that ends because another process has its identity.
    ///
    /// - Parameter original: the member with the original of this node's state directory; nil if it is not known.
    private func identityConflict(with original: Member?) -> NodeError {
        let (name, directory) = (setup.local.name, setup.configuration.stateDirectory)
        return original.map { .copy(name, of: $0, stateDirectory: directory) }
            ?? .superseded(name: name, stateDirectory: directory)
    }

    /// Another process with this identity had a higher number, so this process has chosen a higher one.
    private func renew(bootEpoch: UInt64) {
        durability.note(bootEpoch: bootEpoch)
        setup.published.local.bootEpoch = bootEpoch
        setup.logger.notice(
            "raised this node's boot epoch, because other members knew a higher one",
            metadata: ["boot_epoch": "\(bootEpoch)"])
    }

    /// Tells the driver which steps are desired now, unless they have to wait for the disk.
    func handOverDesired() {
        guard isDesiredStale, !durability.holdsSteps else { return }
        isDesiredStale = false
        let desired = node.desiredSteps
        setup.steps.dropUnread(keeping: desired)
        setup.desired.replace(with: desired)
    }

    /// Saves the member list, and the addresses of some members for a start at which no seed answers.
    func rememberPeers(at now: Instant) {
        recordOrigin()
        let peers = node.peersToRemember(at: now)
        remembering.note(hasPeers: !peers.isEmpty, at: now)
        guard !remembering.isWriting || isLeaving else { return remembering.noteChange(at: now) }
        // If this node is alone, it keeps the addresses that it knew before, unless no other member is expected any
        // more.
        let savesPeers = !peers.isEmpty || remembering.forgets(isLastMember(at: now))
        // A node that has met nobody knows no more than it has saved.
        guard savesPeers || node.membership.listSize.count > 1 else { return }
        let members = SavedMembers(
            unixMilliseconds: BootEpoch.systemMilliseconds(), members: node.membership.membersToRecall(at: now))
        remembering.isWriting = true
        let directory = setup.directory
        setup.disk.run { () -> StateDirectoryError? in
            do throws(StateDirectoryError) {
                if savesPeers { try directory.save(peers: peers) }
                try directory.save(members)
                return nil
            } catch {
                return error
            }
        } then: { engine, failure in
            engine.remembering.isWriting = false
            engine.remembering.fault = failure.map { "\($0)" }
            engine.publishing.areStatisticsStale = true
            guard let failure else { return }
            // An idle node may write nothing else, and the other members should know of a full disk.
            engine.durability.noteProbe()
            engine.save(at: .now())
            // It is tried again soon, so that the warning disappears soon after its cause.
            engine.remembering.note(hasPeers: false, at: .now())
            guard let suppressed = engine.warnings.admit("peers", at: .now()) else { return }
            engine.setup.logger.warning(
                "cannot save the addresses of other members",
                metadata: ["error": "\(failure)", "suppressed": "\(suppressed)"])
        }
    }

    /// Whether all others have left permanently, or so long ago that their replicas were given up, and no partition has
    /// a replica on any of them.
    private func isLastMember(at now: Instant) -> Bool {
        let view = setup.published.view(at: now)
        let patience = setup.configuration.cluster.recoverAfter
        return view.members.count > 1 && !hasReplicasElsewhere(view)
            && view.members.dropFirst().allSatisfy {
                $0.member.state == .left && ($0.isGoneForGood || $0.stateAge >= patience)
            }
    }

    /// Advances the detector, and publishes the changes that it found.
    func advanceDetector(to now: Instant) {
        detector.advance(to: now)
        let changes = detector.takeChanges()
        for change in changes {
            // Each of these members has its own line in the log already.
            setup.logger.debug(
                "membership changed",
                metadata: [
                    "event": "membership-changed", "revision": "\(change.revision)",
                    "removed": "\(change.removed.map(\.name))",
                    "added": "\(change.added.map(\.name))", "members": "\(detector.memberCount)",
                ])
        }
        setup.changes.publish(changes)
        if !changes.isEmpty { publishing.isViewStale = true }
        // The view in which their tags arrive may be the next one.
        let added = changes.flatMap(\.added).map(\.id)
        untagged.formUnion(added.filter { setup.published.edition.members[$0]?.labels == nil })
    }

    /// Seals a packet of the logic and sends it, unless the origin of the node's state is in doubt.
    ///
    /// - Parameters:
    ///   - incarnation: the receiver's, if it is known.
    ///   - isRepeated: whether the core soon repeats the packet if no answer comes.
    func send(
        _ packet: borrowing RawSpan, to endpoint: Endpoint, _ receiver: MemberID?, incarnation: Incarnation? = nil,
        isRepeated: Bool = false, at now: Instant
    ) {
        guard originCheck == nil else { return }
        let receiver = receiver.map { PeerID(high: $0.high, low: $0.low) }
        for _ in 0..<secure.copies(to: receiver, isRepeated: isRepeated) {
            let count = secure.seal(
                packet, to: receiver, in: incarnation?.bootEpoch, at: now.nanoseconds, into: sealed)
            transmit(UnsafeRawBufferPointer(rebasing: sealed[..<count]), to: endpoint)
        }
    }

    /// Sends an encrypted packet. If the system does not accept it, the packet counts as lost.
    func transmit(_ packet: UnsafeRawBufferPointer, to destination: Endpoint) {
        let code = setup.socket.send(packet, to: destination)
        publishing.isTrafficStale = true
        if code == 0 {
            traffic.recordSent(bytes: packet.count)
        } else {
            traffic.record(TrafficCounters.Loss(sending: code))
            publishing.areStatisticsStale = true
        }
        if node.membership.presentCount <= 1 {
            publishing.areStatisticsStale = true
            // Once this node is with others, unreachable seeds do not matter any more.
            if code != 0 || !unsendable.isEmpty { unsendable.note(code, to: destination) }
        }
    }
}
