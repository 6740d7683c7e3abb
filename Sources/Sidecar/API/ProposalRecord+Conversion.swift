import Cluster
import MusterAPI
import MusterText
import Placement

extension ProposalRecord {
    /// The record without its moves.
    init(_ summary: ProposalSummary) {
        let loads: [(String, KeyPath<ProposalSummary.Peaks, UInt64>)] = [
            ("replicas", \.replicas), ("leaders", \.leaders), ("bytes", \.bytes), ("traffic", \.traffic),
            ("leaderTraffic", \.leaderTraffic),
        ]
        let balance = loads.filter { summary.before[keyPath: $0.1] > 0 }.map { load, peak in
            Balance(
                load: load, before: Double(summary.before[keyPath: peak]) / 1_000,
                after: Double(summary.after[keyPath: peak]) / 1_000)
        }
        self.init(
            id: Self.text(of: summary.id), moveCount: summary.moves, copies: summary.copies, bytes: summary.bytes,
            seconds: Double(summary.duration) / 1e9, balance: balance)
    }

    init(_ view: ProposalView) {
        self.init(view.summary)
        risk = view.risk
        moves = view.moves.map { move in
            let (bytes, overflow) = move.bytes.multipliedReportingOverflow(by: UInt64(move.add.count))
            return PlanRecord.Move(PlanView.MoveView(waiting: move, bytes: overflow ? .max : bytes))
        }
    }

    /// An identity as it is shown and typed.
    fileprivate static func text(of id: UInt32) -> String { Hexadecimal.text(UInt64(id), digits: 8) }
}

extension ApprovalRecord {
    init(_ view: ApprovalView) {
        self.init(proposal: ProposalRecord.text(of: view.proposal), ending: view.ending.map(ReasonRecord.init))
    }
}
