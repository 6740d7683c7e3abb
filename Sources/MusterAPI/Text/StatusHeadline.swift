/// The first line of `muster status` and of the status page: that the cluster is healthy, or what is wrong and what to do about it.
package enum StatusHeadline {
    /// The line, with the worst problem.
    ///
    /// - Parameter others: where the other problems are shown.
    package static func line(_ status: Status, problems: [String], others: String = "below") -> String {
        guard let first = problems.first else { return "healthy: \(summary(status))" }
        let text = problems.count > 1 ? first.noting("\(problems.count - 1) more \(others)") : first
        return "\(status.isHealthy ? "healthy, but" : "not healthy:") \(text)"
    }

    private static func summary(_ status: Status) -> String {
        var parts = [
            Units.count(status.members.alive, "member"),
            Units.count(status.partitions.total, status.noun ?? "partition"),
        ]
        if let coordinator = status.coordination.coordinator { parts.append("coordinator \(coordinator)") }
        if let moves = status.moves, moves.waiting + moves.running > 0 {
            parts.append("\(Units.count(moves.waiting + moves.running, "move")) remaining")
        }
        if status.openDiskMoves > 0 {
            parts.append("\(Units.count(status.openDiskMoves, "move")) between disks remaining")
        }
        if let proposal = status.proposal { parts.append("\(Units.count(proposal.moveCount, "move")) proposed") }
        return parts.joined(separator: ", ")
    }

    /// All problems, the worst first. Consequences of an earlier problem are left out.
    package static func problems(_ status: Status) -> [String] {
        // Warnings about the API and the tags explain no fault, so they must not take the place of one.
        let rules: [String] = ["token-unencrypted", "certificate-expiry", "certificate-refused", "tags-too-large"]
        let harmless = status.warnings.filter { rules.contains($0.rule) }
        var status = status
        status.warnings.removeAll(where: harmless.contains)
        return clusterProblems(status) + harmless.map(\.text)
    }

    private static func clusterProblems(_ status: Status) -> [String] {
        var problems: [String] = []
        func add(_ text: String?) {
            if let text, !problems.contains(text) { problems.append(text) }
        }
        add(status.membership.nameWinner?.nameConflict)
        // An agent that is not ready may miss members and partitions for that reason alone.
        add(status.unreadyReason)
        guard status.ready || status.members.alive + status.members.suspect > 1 else {
            status.warnings.forEach { add($0.text) }
            if problems.isEmpty { add("no other members found yet; the agent is still contacting its seeds") }
            return problems
        }
        // Only this agent reports problems of its broker.
        if let broker = status.broker, broker.state != .waiting || status.unreadyReason == nil { add(broker.trouble) }
        let brokerFaults = status.faults(of: "broker")
        brokerFaults.forEach { add($0.text) }
        let holds = status.coordination.holds.filter { $0.subject == nil }
        holds.filter { $0.remainingSeconds == nil }.forEach { add(HoldText.plain($0)) }
        add(absence(status))
        status.refused.filter { $0.reason.rule != "no-agent" || brokerFaults.isEmpty }
            .forEach { add("cannot place \(RefusalText.line($0))") }
        if problems.isEmpty { add(shortage(status)) }
        // A refusal of writes is worth its own line, whatever causes it.
        status.faults(of: "group").filter { $0.rule == "below-minimum" && !problems.joined().contains($0.text) }
            .forEach { add($0.text) }
        let ofPlan = status.faults(of: "plan").map(\.rule)
        if problems.isEmpty { holds.filter { ofPlan.contains($0.rule) }.forEach { add(HoldText.plain($0)) } }
        if problems.isEmpty, ofPlan.contains("uncoordinated") {
            add("there is no coordinator\(status.coordination.vacancy)")
        }
        status.warnings.forEach { add($0.text) }
        if problems.isEmpty { status.knownFaults.forEach { add($0.text) } }
        // Between two failures nothing else is wrong.
        if problems.isEmpty {
            status.coordination.holds.filter { $0.rule == "flapping" }.forEach { add($0.text) }
        }
        // The status page shows only problems, so the broker's next command is one.
        if let remedy = status.remedies?.first(where: { $0.shell != nil }), let shell = remedy.shell,
            !problems.contains(where: { $0.hasSuffix(shell) })
        {
            add(remedy.text)
        }
        return problems
    }

    /// The members that do not answer, and what to do about them.
    private static func absence(_ status: Status) -> String? {
        let count = max(status.members.suspect + status.members.dead, status.absent?.count ?? 0)
        guard count > 0 else { return nil }
        let names = status.absent.map { names in
            names.joined(separator: ", ") + (count > names.count ? " and \(count - names.count) more" : "")
        }
        let who = names ?? Units.count(count, "member")
        let (verb, it) = count == 1 ? ("is", "it") : ("are", "they")
        guard status.members.dead > 0 || status.members.suspect == 0 else {
            return "no response from \(who); failure detection will show shortly whether \(it) \(verb) dead"
        }
        // An agent that may be cut off itself must not advise to give members up.
        guard !isCutOff(status) else {
            return
                "no response from \(who): check this host's own network first, then start \(count == 1 ? "it" : "them")"
        }
        let waits = status.coordination.holds.filter { hold in
            hold.subject.map { status.absent?.contains($0) ?? false } ?? false
        }
        guard status.act != "never" || status.partitions.underReplicated == 0 else {
            return "\(who) \(verb) down: start \(count == 1 ? "it" : "them"); \(progress(status))"
        }
        let delay = waits.filter { $0.rule == "recover-delay" }.compactMap(\.remainingSeconds).min()
        let shortcut = waits.first { $0.rule == "recover-delay" }?.remedy.map { " (\($0))" } ?? ""
        if let replaced = status.replaced, replaced == status.absent {
            let names = replaced.joined(separator: ", ")
            return "\(names) \(verb) back without data, after a reinstallation or with an empty state directory; "
                + (delay.map {
                    "Muster replaces the lost replicas in \(Units.duration($0))\(shortcut)"
                } ?? progress(status))
        }
        if let delay {
            let stranded = status.partitions.withoutMajority + status.partitions.withoutReplica
            let exception =
                stranded == 0 ? "" : ", except for \(Units.count(stranded, "stranded \(status.noun ?? "partition")"))"
            // The replicas of a broker that runs without its agent stay.
            let running = waits.filter { $0.rule == "agent-missing" }.compactMap(\.subject)
            let lost = running.isEmpty ? nil : status.absent?.filter { !running.contains($0) }
            let (verb, it, its) = lost?.count ?? count == 1 ? ("is", "it", "its") : ("are", "them", "their")
            return
                "\(lost?.joined(separator: ", ") ?? who) \(verb) down: start \(it) within \(Units.duration(delay)), or Muster "
                + "rebuilds \(its) replicas on nodes with capacity\(exception)\(shortcut)"
        }
        if let hold = waits.first { return HoldText.plain(hold) }
        if status.members.dead == 0, let moves = status.moves, moves.waiting + moves.running > 0 {
            return "\(who) left without being drained; \(progress(status))"
        }
        if status.partitions.underReplicated == 0, status.partitions.leaderless == 0 {
            let them = count == 1 ? "it" : "them"
            let remedy = status.remedies?.first { $0.rule == "member-missing" && $0.command != nil }
            let effect =
                status.warnings.contains { $0.rule == "few-nodes" }
                ? "and too few nodes are left for all replicas"
                : "but no \(status.noun ?? "partition") is under-replicated"
            return "\(who) \(verb) dead, \(effect): start \(them)" + (remedy.map { "; \($0.text)" } ?? "")
        }
        let state = status.members.dead > 0 ? "dead" : "down"
        let isMoving = status.moves.map { $0.waiting + $0.running > 0 } ?? false
        let lacksRoom = status.refused.contains {
            ["not-enough-nodes", "not-enough-capacity"].contains($0.reason.rule)
        }
        if lacksRoom, !isMoving {
            let lacksNodes = status.refused.contains { $0.reason.rule == "not-enough-nodes" }
            let cause = lacksNodes ? "too few nodes are left" : "no other node has capacity"
            return "\(who) \(verb) \(state), and \(cause) for some replicas: "
                + "start \(count == 1 ? "it" : "them"), or add a node"
        }
        return "\(who) \(verb) \(state); \(progress(status))"
    }

    /// Whether so many members look dead that this agent itself may be cut off.
    private static func isCutOff(_ status: Status) -> Bool {
        let (members, coordination) = (status.members, status.coordination)
        guard members.dead > 0 else { return false }
        return coordination.quorumLostSeconds != nil || coordination.coordinator == nil && members.alive <= members.dead
    }

    /// The partitions that lack a leader or replicas although no member is missing.
    private static func shortage(_ status: Status) -> String? {
        // The faults of watched groups are warnings, and say what to do.
        let lack = status.faults(of: "group").first { fault in !status.warnings.contains { $0.rule == fault.rule } }
        return lack.map { "\($0.text); \(progress(status))" }
    }

    /// The progress of the repair, or what it waits for.
    private static func progress(_ status: Status) -> String {
        if let moves = status.moves, moves.waiting + moves.running > 0 {
            let isHeld =
                moves.running == 0
                && status.coordination.holds.contains { $0.subject == nil && $0.remainingSeconds == nil }
            let all = moves.waiting + moves.running + moves.done + moves.failed
            let done = "\(moves.done) of \(Units.count(all, "move")) done"
            if (moves.repairs ?? 1) > 0, !isHeld { return "Muster is repairing: \(done)" }
            if let refusal = moves.refused?.first { return "Muster cannot move \(RefusalText.line(refusal))" }
            if !isHeld, let block = moves.blocked?.first { return "Muster cannot move \(RefusalText.line(block))" }
            if !isHeld, status.partitions.underReplicated == 0 { return done }
        }
        if status.act == "never" { return "placement.act is never, so Muster will not repair this" }
        // A node that gets no new replicas is rarely the reason.
        let holds = status.coordination.holds
        if let hold = holds.first(where: { $0.subject == nil }) ?? holds.first(where: { $0.rule != "flapping" }) {
            return HoldText.plain(hold)
        }
        return status.coordination.coordinator == nil
            ? "there is no coordinator: start a majority of the nodes in 'cluster.voters'"
            : "'muster partitions list' shows which \(status.noun ?? "partition")s are under-replicated"
    }
}
