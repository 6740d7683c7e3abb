import MusterAPI

/// Moves, in words.
enum MoveText {
    /// `3 of 12 done, 2 running, 7 waiting; 120 MiB of 300 MiB copied, 12.0 MiB/s, 15s to go`.
    ///
    /// - Parameter holds: the present holds. If all moves wait for an operator, no remaining time is shown.
    static func summary(_ moves: Status.Moves, holds: [HoldRecord] = []) -> Table.Cell {
        let isHeld = holds.contains { $0.subject == nil && $0.remainingSeconds == nil }
        let all = moves.waiting + moves.running + moves.done + moves.failed
        var parts = ["\(moves.done) of \(all) done"]
        if moves.running > 0 { parts.append("\(moves.running) running") }
        if moves.waiting > 0 { parts.append("\(moves.waiting) waiting") }
        if moves.failed > 0 { parts.append("\(moves.failed) abandoned") }
        var text = parts.joined(separator: ", ")
        if moves.running + moves.waiting > 0, moves.bytesTotal > 0 {
            text += "; \(Units.bytes(moves.bytesDone)) of \(Units.bytes(moves.bytesTotal)) copied"
            if moves.bytesPerSecond > 0 { text += ", \(Units.bytes(moves.bytesPerSecond))/s" }
        }
        if !isHeld, let seconds = moves.remainingSeconds { text += ", \(Units.duration(seconds)) left" }
        return .init(text, moves.running + moves.waiting > 0 ? .yellow : moves.failed > 0 ? .red : .green)
    }

    /// Whether some moves say nothing about an operation: all are done, although it has replicas or leaders left.
    static func areOfEarlierPlan(_ moves: Status.Moves, left: Int) -> Bool {
        left > 0 && moves.waiting + moves.running + moves.failed == 0 && obstacles(to: moves).isEmpty
    }

    /// Rows for the moves' progress, and for the moves that are refused or blocked.
    static func rows(_ moves: Status.Moves, holds: [HoldRecord]) -> [[Table.Cell]] {
        [["moves", summary(moves, holds: holds)]]
            + obstacles(to: moves).map { [.init($0.title, .red), .init($0.text)] }
    }

    private static func obstacles(to moves: Status.Moves) -> [(title: String, text: String)] {
        (moves.refused ?? []).map { ("refused", RefusalText.line($0)) }
            + (moves.blocked ?? []).map { ("blocked", RefusalText.line($0)) }
    }

    /// The same as lines, for output that is no terminal.
    static func lines(_ moves: Status.Moves, holds: [HoldRecord]) -> [WatchedLine] {
        [watched(moves, holds: holds)] + obstacles(to: moves).map { WatchedLine("\($0.title): \($0.text)") }
    }

    /// The moves for output that is no terminal: a new line after every move, and after every tenth of the copying.
    private static func watched(_ moves: Status.Moves, holds: [HoldRecord]) -> WatchedLine {
        let tenth = moves.bytesTotal == 0 ? 0 : Int(Double(moves.bytesDone) / Double(moves.bytesTotal) * 10)
        return WatchedLine(
            "moves: \(summary(moves, holds: holds).text)",
            key: "moves \(moves.waiting) \(moves.running) \(moves.done) \(moves.failed) \(tenth)", counting: "moves")
    }

    /// The nodes that lose and get a replica: `n3 > n5`, `+ n5`, `- n3`, `leader n1 > n2`.
    static func route(_ move: PlanRecord.Move) -> String {
        let (from, to) = (move.remove.joined(separator: " "), move.add.joined(separator: " "))
        return switch (from.isEmpty, to.isEmpty) {
        case (false, false): "\(from) > \(to)"
        case (true, false): "+ \(to)"
        case (false, true): "- \(from)"
        case (true, true): "leader \(move.leaderBefore ?? "none") > \(move.leaderAfter ?? "none")"
        }
    }

    /// How much is copied: `42%`; `-` if the move copies nothing.
    static func copied(_ move: PlanRecord.Move) -> String {
        move.add.isEmpty || move.bytesTotal == 0 ? "-" : Progress.percent(move.bytesDone, of: move.bytesTotal)
    }

    /// What the move waits for, its rate, and its cause.
    static func note(_ move: PlanRecord.Move) -> String {
        var parts: [String] = []
        // If a broker refuses a step, its own reason is shown below instead.
        if !move.state.isOver, let wait = move.wait, move.brokerWord?.result != .refused {
            parts.append((move.state == .waiting ? "waits: " : "") + wait.text)
        }
        if !move.state.isOver, move.bytesPerSecond > 0 {
            parts.append("\(Units.bytes(move.bytesDone)) of \(Units.bytes(move.bytesTotal))")
            parts.append("\(Units.bytes(move.bytesPerSecond))/s")
            if let seconds = move.remainingSeconds { parts.append("\(Units.duration(seconds)) left") }
        }
        if !move.state.isOver, move.idleSeconds > 0 {
            // Only the agent beside a broker knows the broker's answers.
            let hint = move.brokerWord == nil ? move.committer.map { ", waiting for the broker on \($0)" } : nil
            parts.append("no progress for \(Units.duration(move.idleSeconds))\(hint ?? "")")
        }
        if let word = move.brokerWord, word.result == .refused {
            parts.append("the broker rejected \(word.op.rawValue): \(word.reason?.text ?? "no reason given")")
        }
        if case let fewer = move.remove.count - move.add.count, fewer > 0 {
            parts.append("lowers its replica count by \(fewer)")
        }
        if move.leaderBefore == nil, move.remove.isEmpty, move.leaderAfter != nil {
            parts.append("new partition")
        } else if let reason = move.reasons.first {
            parts.append(reason.text)
        }
        return parts.isEmpty ? "-" : parts.joined(separator: "; ")
    }

    /// A move for output that is no terminal: a new line for every state, and after every quarter of the copy.
    static func watched(_ move: PlanRecord.Move, of plan: PlanRecord) -> WatchedLine {
        let quarter = move.bytesTotal == 0 ? 0 : Int(Double(move.bytesDone) / Double(move.bytesTotal) * 4)
        return WatchedLine(
            "\(move.name)  \(move.class.rawValue)  \(route(move))  \(move.state.rawValue)  \(copied(move))  \(note(move))",
            key:
                "\(plan.epoch).\(plan.generation) \(move.name) \(move.state.rawValue) \(quarter) \(move.wait?.rule ?? "")"
        )
    }

    static func style(_ state: PlanRecord.MoveState) -> Style {
        switch state {
        case .done: .green
        case .failed, .stalled: .red
        case .waiting, .cancelled: .dim
        default: .yellow
        }
    }
}
