import Glibc
import MusterAPI
import MusterClient

/// Orders another number of replicas for some topics, and waits until they have it.
struct Resizing: Sendable {
    let client: MusterClient
    let order: ResizeRecord

    private var wish: String { "\(Units.count(order.replicas, "replica")) for \(order.topics)" }

    func run(waits: Bool, isJSON: Bool) async throws {
        try await MusterClient.ordering { try await client.resize(order) }
        let record = waits ? try await end() : try await shown() ?? order
        if isJSON { Terminal.print(try OutputFormat.json(record, isPretty: false)) }
        if let ending = record.ending, ending.rule != "done" {
            throw CommandFailure("the order of \(wish) has ended: \(ending.text)", status: Exit.refused)
        }
        guard !isJSON else { return }
        Terminal.say(waits ? "\(wish): done" : "\(wish): accepted; 'muster plan wait' waits for the copies")
    }

    /// Nil for topics that Muster declares: the order has changed their declarations.
    private func shown() async throws -> ResizeRecord? {
        try await client.resizes().first { $0.topics == order.topics }
    }

    private func end() async throws -> ResizeRecord {
        var watch = Watch(STDERR_FILENO)
        while true {
            try await Task.sleep(for: Directing.interval)
            guard let (record, status) = try await MusterClient.unlessAway({ try await (shown(), client.status()) })
            else {
                continue
            }
            if let record, record.replicas != order.replicas {
                throw CommandFailure("another order has ended that of \(wish)", status: Exit.refused)
            }
            if let record, record.ending != nil { return record }
            let verdict = PlanVerdict(status)
            if record == nil, status.isHealthy, (status.moves?.waiting ?? 0) + (status.moves?.running ?? 0) == 0 {
                return order
            }
            if verdict == .infeasible, let refusal = status.refused.first {
                throw CommandFailure("cannot place \(RefusalText.line(refusal)); the order stays", status: Exit.refused)
            }
            let holds = status.coordination.holds
            let lines =
                (status.moves.map { MoveText.lines($0, holds: holds) } ?? [])
                + Notes.lines(refused: [], holds: holds, directives: []) + Notes.lines(status.copyWarnings)
            watch.show({ lines.map(\.text).joined(separator: "\n") }, lines: { lines })
        }
    }
}
