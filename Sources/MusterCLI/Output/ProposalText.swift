import MusterAPI

/// A proposal, in words.
enum ProposalText {
    /// `3f9a07c2: 12 moves, 1.2 GiB to copy in about 2m10s`
    static func cost(_ proposal: ProposalRecord) -> String {
        "\(proposal.id): \(Units.count(proposal.moveCount, "move")), "
            + (proposal.copies == 0
                ? "nothing to copy"
                : "\(proposal.bytes == 0 ? Units.count(proposal.copies, "replica") : Units.bytes(proposal.bytes)) to copy in about \(Units.duration(max(1, proposal.seconds)))")
    }

    /// `busiest node ÷ its share: bytes 1.66 > 1.04, leaders 1.50 > 1.00`
    private static func balance(_ proposal: ProposalRecord) -> String {
        let figures = proposal.balance.map { balance in
            let load = balance.load == "leaderTraffic" ? "leaders' traffic" : balance.load
            return "\(load) \(Units.decimal(balance.before, 2)) > \(Units.decimal(balance.after, 2))"
        }
        return "busiest node ÷ its share: " + figures.joined(separator: ", ")
    }

    /// What an operator can do about it.
    private static func advice(_ proposal: ProposalRecord, act: String?) -> String {
        let command = "'muster plan approve \(proposal.id)'"
        return switch act {
        case "never": "Muster only monitors, so it cannot be approved"
        case "always": "it starts automatically if the load stays uneven, or now with \(command)"
        default: "start it with \(command)"
        }
    }

    static func rows(_ proposal: ProposalRecord, act: String?, diskMoves: UInt64 = 0) -> [[Table.Cell]] {
        let first: [Table.Cell] = [.init("proposal", .bold), .init("\(cost(proposal)); \(advice(proposal, act: act))")]
        let risk: [[Table.Cell]] = proposal.risk.map { [["risk", .init($0)]] } ?? []
        // Moves between disks leave the balance of the nodes as it is.
        return [first] + risk + (proposal.moveCount > diskMoves ? [["balance", .init(balance(proposal))]] : [])
    }

    /// For output that is no terminal.
    static func line(_ proposal: ProposalRecord) -> WatchedLine { WatchedLine("proposal " + cost(proposal)) }
}
