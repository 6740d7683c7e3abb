import Logging
import MusterText
import PacketSecurity
import Placement
import SWIM

extension NodeEngine {
    /// Logs a change of the member list. Only a holder of the cluster's key can cause joins, deaths and departures, and
    /// they happen once per member. So each gets a line at `info`. Suspicions do not.
    func log(_ event: MembershipEvent, at now: Instant) {
        let member = event.member
        let metadata: Logger.Metadata = [
            "member": "\(member.name)", "member_id": "\(member.id)", "endpoint": "\(member.endpoint)",
            "incarnation": "\(member.incarnation)", "event": "member-\(event.kind.word)",
        ]
        switch event.kind {
        case .joined: setup.logger.info("member joined", metadata: metadata)
        case .died: setup.logger.info("member is dead", metadata: metadata)
        case .left: setup.logger.info("member left", metadata: metadata)
        case .suspected: setup.logger.debug("member is suspect", metadata: metadata)
        case .refuted: setup.logger.debug("member refuted a suspicion", metadata: metadata)
        case .updated: setup.logger.debug("member restarted or moved", metadata: metadata)
        case .forgotten: setup.logger.debug("member dropped from the list", metadata: metadata)
        case .nameConflict:
            guard let suppressed = warnings.admit("name_conflict", at: now) else { return }
            setup.logger.warning(
                "rejected a node that uses the name of a live member; rename it",
                metadata: metadata.merging(["suppressed": "\(suppressed)"]) { $1 })
        }
    }

    /// Logs what this node does as the coordinator.
    func log(_ entries: [CoordinationLog.Entry]) {
        for entry in entries {
            var metadata = Logger.Metadata()
            for (name, value) in entry.details { metadata[name] = "\(value)" }
            metadata["event"] = "\(entry.event)"
            setup.logger.log(level: entry.isTrouble ? .warning : .info, "\(entry.message)", metadata: metadata)
        }
    }

    /// Warns, now and then, that another process uses this node's identity.
    func noteOwnIdentity(_ sender: Sender, at now: Instant) {
        guard let suppressed = warnings.admit("own_identity", at: now) else { return }
        setup.logger.warning(
            "another process is using a copy of this node's state directory; give it its own",
            metadata: [
                "source": "\(sender.endpoint)", "boot_epoch": "\(sender.incarnation.bootEpoch)",
                "suppressed": "\(suppressed)",
            ])
    }

    /// Warns, now and then, that the others refuse this node because of its name.
    func noteLostName(to winner: Member, at now: Instant) {
        guard let suppressed = warnings.admit("name_lost", at: now) else { return }
        setup.logger.error(
            "an older member has the same name, so the others reject this node; rename it",
            metadata: [
                "name": "\(winner.name)", "member_id": "\(winner.id)", "endpoint": "\(winner.endpoint)",
                "incarnation": "\(winner.incarnation)", "suppressed": "\(suppressed)",
            ])
    }

    /// Logs when others no longer reach this node, and when they reach it again.
    func noteSeverance(_ fault: AddressFault?) {
        guard severance.tell(fault) else { return }
        if let fault {
            setup.logger.error("\(fault.text)", metadata: ["rule": "\(fault.rule)"])
        } else {
            setup.logger.notice("this node is reachable again")
        }
    }

    /// Logs settings that should be equal on all members and are not, whenever that changes.
    func noteDifferences(_ warnings: [Reason], at now: Instant) {
        for warning in warnings where !toldWarnings.contains(warning) {
            guard let suppressed = self.warnings.admit(warning.rule, at: now) else { continue }
            setup.logger.warning(
                "\(warning.text)", metadata: ["rule": "\(warning.rule)", "suppressed": "\(suppressed)"])
            toldWarnings.append(warning)
        }
        toldWarnings.removeAll { !warnings.contains($0) }
    }

    /// Warns, now and then, of dropped packets that need action. All others are only counted.
    func noteDrop(_ reason: DropReason, of datagram: RawSpan, from source: Endpoint, at now: Instant) {
        let text: Logger.Message
        switch reason {
        case .unknownKey:
            text = "packets are encrypted with a key that is not in this node's keyring"
        case .authentication:
            text = "packets cannot be decrypted: they are forged, altered, from another cluster, or for another member"
        default:
            return
        }
        if seeking.joined?.contains(source) == true { joining.note(stranger: source, at: now) }
        guard let suppressed = warnings.admit(reason.name, at: now) else { return }
        var metadata: Logger.Metadata = [
            "event": "packets-dropped", "reason": "\(reason.name)", "source": "\(source)",
            "suppressed": "\(suppressed)",
        ]
        if reason == .unknownKey, let key = PacketFormat.keyID(of: datagram) {
            metadata["key"] = .string(Hexadecimal.text(UInt64(key.rawValue), digits: 8))
        }
        setup.logger.warning(text, metadata: metadata)
    }
}

extension MembershipEvent.Kind {
    /// The name of the event for programs that read the log.
    fileprivate var word: String {
        switch self {
        case .joined: "joined"
        case .suspected: "suspected"
        case .refuted: "refuted"
        case .died: "died"
        case .left: "left"
        case .updated: "updated"
        case .forgotten: "forgotten"
        case .nameConflict: "name-conflict"
        }
    }
}
