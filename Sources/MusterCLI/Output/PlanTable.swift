import MusterAPI

/// A plan as a table: its moves, their progress and their reasons.
enum PlanTable {
    /// The plan in one line, then the notes, then the moves.
    ///
    /// - Parameters:
    ///   - most: how many moves are shown, and how many notes of a kind; nil for all.
    ///   - act: how much Muster may do, if that is known.
    ///   - status: has the moves between disks, which are in no plan.
    ///   - width: the longest line, in characters; nil for no limit.
    static func report(
        _ plan: PlanRecord, isColoured: Bool, most: Int? = nil, act: String? = nil, status: Status? = nil,
        width: Int? = Terminal.width
    ) -> String {
        let notes = Notes.rows(
            refused: plan.refusedByReason, holds: plan.holds, directives: plan.directives,
            most: most == nil ? .max : Notes.most)
        var parts = width.map { Table.broken(summary(plan), to: $0) } ?? [summary(plan)]
        let disks: [[Table.Cell]] = status.map(DiskText.moveRows) ?? []
        if plan.generation == 0 && plan.proposal != nil || plan.moves.isEmpty && !disks.isEmpty { parts = [] }
        if !notes.isEmpty { parts.append(Notes.render(notes, isColoured: isColoured, width: width)) }
        if let proposal = plan.proposal {
            // The nodes' own counts may be newer than the proposal's. Its list is complete unless it is at its limit.
            let listed: UInt64 = UInt64(proposal.moves?.count ?? 0)
            let diskMoves: UInt64 =
                disks.isEmpty || listed >= 1_000
                ? status?.proposedDiskMoves ?? 0 : proposal.moveCount - min(proposal.moveCount, listed)
            let rows: [[Table.Cell]] = ProposalText.rows(proposal, act: act, diskMoves: diskMoves)
            parts.append(Notes.render(rows + disks, isColoured: isColoured, width: width))
            var others: ProposalRecord = proposal
            others.moveCount -= min(proposal.moveCount, diskMoves)
            if others.moveCount > 0 { parts.append(render(others, isColoured: isColoured, most: most, width: width)) }
        } else if !disks.isEmpty {
            parts.append(Notes.render(disks, isColoured: isColoured, width: width))
        }
        // Moves that are over would only hide the proposed ones.
        if !plan.moves.isEmpty, plan.proposal == nil || !plan.isFinished {
            parts.append(render(plan, isColoured: isColoured, most: most, width: width))
        }
        return parts.joined(separator: "\n")
    }

    private static func render(_ proposal: ProposalRecord, isColoured: Bool, most: Int?, width: Int?) -> String {
        var table = Table(["PARTITION", "WHY", "PROPOSED", .init("BYTES", isNumber: true), "NOTE"])
        let (listed, shown) = (proposal.moves ?? [], proposal.moves?.prefix(most ?? .max) ?? [])
        for move in shown {
            table.add([
                .init(move.name), .init(move.class.rawValue), .init(MoveText.route(move)),
                .init(move.add.isEmpty ? "-" : Units.size(move.bytesTotal)), .init(MoveText.note(move)),
            ])
        }
        let rest = proposal.moveCount - min(proposal.moveCount, UInt64(shown.count))
        let hint = listed.count > shown.count ? "; --all shows up to 1,000" : ""
        return table.render(isColoured: isColoured, width: width)
            + (rest == 0 ? "" : "\n… and \(Units.count(rest, "more move"))\(hint)")
    }

    /// The moves; those that are under way come first.
    static func render(
        _ plan: PlanRecord, isColoured: Bool, most: Int? = nil, width: Int? = Terminal.width
    ) -> String {
        var table = Table(["PARTITION", "WHY", "MOVE", "STATE", .init("COPIED", isNumber: true), "NOTE"])
        for move in inOrder(plan.moves).prefix(most ?? .max) {
            table.add([
                .init(move.name), .init(move.class.rawValue), .init(MoveText.route(move)),
                .init(move.state.rawValue, MoveText.style(move.state)), .init(MoveText.copied(move)),
                .init(MoveText.note(move)),
            ])
        }
        let rest = plan.moves.count - min(plan.moves.count, most ?? .max)
        return table.render(isColoured: isColoured, width: width)
            + (rest == 0 ? "" : "\n… and \(Units.count(rest, "more move")); --all shows them")
    }

    /// The moves by state: running, failed, waiting, cancelled, done. Within a state they keep the plan's order.
    private static func inOrder(_ moves: [PlanRecord.Move]) -> [PlanRecord.Move] {
        func rank(_ move: PlanRecord.Move) -> Int {
            switch move.state {
            case .creating, .adding, .catchingUp, .promoting, .removing, .transferring: 0
            case .failed, .stalled: 1
            case .waiting: 2
            case .cancelled: 3
            case .done: 4
            }
        }
        return (0...4).flatMap { wanted in moves.filter { rank($0) == wanted } }
    }

    /// The plan in one line.
    static func summary(_ plan: PlanRecord) -> String {
        let done = plan.moves.filter { $0.state == .done }
        let copies = (plan.isFinished ? done : plan.moves).reduce(0) { $0 + $1.add.count }
        return "plan \(plan.epoch).\(plan.generation): \(done.count) of \(Units.count(plan.moves.count, "move")) done, "
            + "\(Units.count(copies, "replica")) \(plan.isFinished ? "copied" : "to copy")"
            + (plan.lowerBound > 0 ? " (no plan needs fewer than \(plan.lowerBound))" : "")
    }

    /// Everything that can change, one line each.
    static func lines(_ plan: PlanRecord, most: Int? = nil) -> [WatchedLine] {
        [WatchedLine(summary(plan))] + (plan.proposal.map { [ProposalText.line($0)] } ?? [])
            + Notes.lines(refused: plan.refusedByReason, holds: plan.holds, directives: plan.directives)
            + inOrder(plan.moves).prefix(most ?? .max).map { MoveText.watched($0, of: plan) }
    }
}
