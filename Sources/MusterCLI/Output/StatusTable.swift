import MusterAPI

/// An agent's status: the headline, then a table.
enum StatusTable {
    static func render(_ status: Status, isColoured: Bool) -> String {
        let headline = headline(status)
        let lines = Terminal.width.map { Table.broken(headline.text, to: $0) } ?? [headline.text]
        return (lines.map { headline.style.apply($0, isColoured) } + [table(status, isColoured: isColoured)])
            .joined(separator: "\n")
    }

    /// The first line, as the agent words it.
    static func headline(_ status: Status) -> Table.Cell {
        let problems = StatusHeadline.problems(status)
        let text = status.headline ?? StatusHeadline.line(status, problems: problems)
        return .init(text, !status.isHealthy ? .red : problems.isEmpty ? .green : .yellow)
    }

    /// The first line, for output that has no other.
    static func headlineAlone(_ status: Status) -> Table.Cell {
        var line = headline(status)
        let problems = status.problems ?? StatusHeadline.problems(status)
        if problems.count > 1 {
            line.text = StatusHeadline.line(status, problems: problems, others: "in 'muster status'")
        }
        return line
    }

    private static func table(_ status: Status, isColoured: Bool) -> String {
        var table = Table(["WHAT", "VALUE"])
        let members = status.members
        let isWhole = members.suspect == 0 && members.dead == 0
        table.add(["agent", "\(status.name) (\(status.id))"])
        table.add(["cluster", .init(status.cluster)])
        table.add(["version", .init(status.version)])
        table.add(["address", .init(status.address)])
        table.add(["up", .init(Units.duration(status.uptimeSeconds))])
        // If the reason is also a warning, the warning's row shows it.
        let isWarning = status.warnings.contains { $0.text == status.unreadyReason }
        let reason = isWarning ? "" : status.unreadyReason.map { ": \($0)" } ?? ""
        table.add(["ready", .init(status.ready ? "yes" : "no" + reason, status.ready ? .green : .red)])
        if let winner = status.membership.nameWinner {
            table.add([
                "refused",
                .init(
                    "another node has the name \(winner.name), and is older: \(winner.id) at \(winner.address)", .red),
            ])
        }
        let first = status.isHealthy ? nil : (status.problems ?? StatusHeadline.problems(status)).first
        for warning in status.warnings {
            let text = warning.text == first ? "see the first line" : warning.text
            table.add(["warning", .init("\(warning.rule): \(text)", .yellow)])
        }
        table.add([
            "members",
            .init(
                "\(members.alive) alive, \(members.suspect) suspect, \(members.dead) dead, \(members.left) left",
                isWhole ? .green : .yellow),
        ])
        for row in coordination(status) + remedies(status) + consent(status) { table.add(row) }
        if let names = status.coordination.voters, let spare = status.coordination.spareVoters {
            table.add(["voters", .init("\(names.joined(separator: " ")); \(VoterTable.margin(spare))")])
        }
        for row in DiskText.rows(status) { table.add(row) }
        if let broker = status.broker { for row in BrokerRows.rows(broker) { table.add(row) } }
        return table.render(isColoured: isColoured)
    }

    /// The rows about partitions, the coordinator, moves and notes.
    static func coordination(_ status: Status) -> [[Table.Cell]] {
        let (partitions, holds) = (status.partitions, status.coordination.holds)
        let isPlaced = partitions.underReplicated == 0 && partitions.leaderless == 0
        var rows: [[Table.Cell]] = [["partitions", .init(counts(status), isPlaced ? .green : .yellow)]]
        if let text = stranded(status) { rows.append(["stranded", .init(text, .red)]) }
        rows.append(["coordinator", coordinator(status.coordination)])
        if let moves = status.moves { rows += MoveText.rows(moves, holds: holds) }
        rows += DiskText.moveRows(status)
        return rows + Notes.rows(refused: status.refused, holds: holds, directives: status.directives)
    }

    /// The remedies that no warning or hold shows.
    private static func remedies(_ status: Status) -> [[Table.Cell]] {
        var shown = status.warnings.map(\.text) + status.coordination.holds.compactMap(\.remedy)
        var rows: [[Table.Cell]] = []
        for remedy in status.remedies ?? [] where rows.count < Notes.most {
            guard !shown.contains(where: { $0.hasSuffix(remedy.text) }) else { continue }
            shown.append(remedy.text)
            rows.append(["remedy", "\(remedy.rule): \(remedy.text)"])
        }
        return rows
    }

    /// The rows about what Muster may do, and about what waits for an operator.
    private static func consent(_ status: Status) -> [[Table.Cell]] {
        var rows: [[Table.Cell]] = []
        if let act = status.act, let meaning = ActText.meaning(of: act) { rows.append(["acts", "\(act): \(meaning)"]) }
        if let approval = status.approval {
            let state = approval.ending.map { "is \($0.rule): \($0.text)" } ?? "is active"
            rows.append(["approval", "of \(approval.proposal) \(state)"])
        }
        return rows
            + (status.proposal.map { ProposalText.rows($0, act: status.act, diskMoves: status.proposedDiskMoves) } ?? [])
    }

    /// `24, 8 under-replicated, 0 leaderless, 3 whose leader is not known: the agent on n3 is away`.
    private static func counts(_ status: Status) -> String {
        let partitions = status.partitions
        let unknown = min(partitions.leaderUnknown ?? 0, partitions.leaderless)
        let reassigning = partitions.reassigning.map { ", \($0) being reassigned by the broker" } ?? ""
        return "\(partitions.total), \(partitions.underReplicated) under-replicated, "
            + "\(partitions.leaderless - unknown) leaderless\(reassigning)"
            + (unknown == 0 ? "" : ", \(unknown) with an unknown leader: \(absentAgents(status))")
    }

    /// `the agent on n3 is away`.
    private static func absentAgents(_ status: Status) -> String {
        let names = status.absent ?? []
        return names.isEmpty
            ? "their agents are down, or have not reported yet"
            : "the agent\(names.count == 1 ? "" : "s") on \(names.joined(separator: ", ")) "
                + "\(names.count == 1 ? "is" : "are") down"
    }

    /// Partitions that only the return of their nodes can repair; nil if there are none.
    private static func stranded(_ status: Status) -> String? {
        let partitions = status.partitions
        var parts: [String] = []
        if partitions.withoutMajority > 0 { parts.append("\(partitions.withoutMajority) without a quorum") }
        if partitions.withoutReplica > 0 { parts.append("\(partitions.withoutReplica) with no live replica") }
        return parts.isEmpty ? nil : parts.joined(separator: ", ") + ", according to the agents: start their nodes"
    }

    /// Everything that can change, one line each.
    static func lines(_ status: Status) -> [WatchedLine] {
        let members = status.members
        var lines = readiness(status)
        if lines.isEmpty { lines.append(WatchedLine(status.ready ? "ready" : "not ready")) }
        lines.append(
            WatchedLine(
                "members: \(members.alive) alive, \(members.suspect) suspect, \(members.dead) dead, \(members.left) left"
            ))
        lines += Notes.lines(status.warnings)
        return lines + coordinationLines(status) + (status.proposal.map { [ProposalText.line($0)] } ?? [])
    }

    /// Why the agent is not ready; empty if it gives no reason.
    static func readiness(_ status: Status) -> [WatchedLine] {
        status.unreadyReason.map { [WatchedLine("not ready: \($0)", key: "not ready")] } ?? []
    }

    /// The lines about partitions, the coordinator and moves.
    static func coordinationLines(_ status: Status) -> [WatchedLine] {
        let holds = status.coordination.holds
        var lines = [
            WatchedLine("partitions: " + counts(status), counting: "partitions"),
            WatchedLine(
                "coordinator: \(coordinator(status.coordination).text)",
                key: "coordinator \(status.coordination.coordinator ?? "") \(status.coordination.epoch)"),
        ]
        if let text = stranded(status) { lines.append(WatchedLine("stranded: " + text)) }
        if let moves = status.moves { lines += MoveText.lines(moves, holds: holds) }
        lines += DiskText.lines(status)
        return lines + Notes.lines(refused: status.refused, holds: holds, directives: status.directives)
    }

    /// `n2, epoch 7`, or `none (no quorum for 12s; last n2, epoch 7)`.
    static func coordinator(_ coordination: Status.Coordination) -> Table.Cell {
        if let name = coordination.coordinator {
            return .init("\(name)\(coordination.isLocal ? " (this agent)" : ""), epoch \(coordination.epoch)")
        }
        return .init("none" + coordination.vacancy, .yellow)
    }
}
