import MusterAPI
import MusterClient

/// Orders another number of replicas for some topics, and waits until they have it.
struct Resizing: Sendable {
    let client: MusterClient
    let order: ResizeRecord
    let limit: Span?
    /// The risks that the operator accepts.
    var flags: [String] = []

    private var wish: String { "\(Units.count(order.replicas, "replica")) for \(order.topics)" }

    func run(waits: Bool, isJSON: Bool) async throws {
        try await MusterClient.ordering { try await client.resize(order, flags: flags) }
        let record = waits ? try await end() : try await shown() ?? order
        if isJSON { Terminal.print(try OutputFormat.json(record, isPretty: false)) }
        if let ending = record.ending, ending.rule != "done" {
            throw CommandFailure("the change to \(wish) has ended: \(ending.text)", status: Exit.refused)
        }
        guard !isJSON else { return }
        Terminal.say(waits ? "\(wish): done" : "\(wish): accepted; 'muster plan wait' waits for the copies")
    }

    /// Nil for topics that Muster declares: the order has changed their declarations.
    private func shown() async throws -> ResizeRecord? {
        try await client.resizes().first { $0.topics == order.topics }
    }

    private func end() async throws -> ResizeRecord {
        try await TopicWait(client: client, limit: limit).until { status -> ResizeRecord? in
            guard let record = try await shown() else {
                let moves = (status.moves?.waiting ?? 0) + (status.moves?.running ?? 0)
                guard moves == 0, PlanVerdict(status) != .stale else { return nil }
                return status.knownFaults.allSatisfy { $0.needsOperator == true } ? order : nil
            }
            guard record.replicas == order.replicas else {
                throw CommandFailure("another operation has superseded the change to \(wish)", status: Exit.refused)
            }
            return record.ending == nil ? nil : record
        }
    }
}
