import Glibc
import MusterAPI
import MusterClient

/// The wait of `muster topics set`.
struct TopicWait {
    let client: MusterClient
    let limit: Span?

    /// Shows the progress until `result` returns a value.
    ///
    /// - Parameter isObstacle: whether a replica without a place ends the wait.
    func until<Result>(
        isObstacle: (RefusalRecord) -> Bool = { _ in true }, _ result: (Status) async throws -> Result?
    ) async throws -> Result {
        let start = ContinuousClock.now
        var watch = Watch(STDERR_FILENO)
        var blockage = Blockage()
        while true {
            try await Task.sleep(for: Directing.interval)
            if let status = try await MusterClient.unlessAway({ try await client.status() }) {
                if case let result?? = try await MusterClient.unlessAway({ try await result(status) }) { return result }
                let refusal = PlanVerdict(status) == .infeasible ? status.refused.first(where: isObstacle) : nil
                let isLast = limit.map { .now - start >= $0.duration } ?? false
                if blockage.lasts(refusal != nil, at: .now) || isLast, let refusal {
                    throw CommandFailure(
                        "cannot place \(RefusalText.line(refusal)); the operation stays active", status: Exit.refused)
                }
                let lines = Self.progress(status)
                watch.show({ lines.map(\.text).joined(separator: "\n") }, lines: { lines })
            }
            if let limit, .now - start >= limit.duration {
                throw CommandFailure("not done after \(limit); the operation continues", status: Exit.timedOut)
            }
        }
    }

    /// A plan without open moves is an earlier one, and the short hold before each plan is no news.
    static func progress(_ status: Status) -> [WatchedLine] {
        let holds = status.coordination.holds.filter { $0.rule != "stabilizing" }
        let moves = status.moves.flatMap { $0.waiting + $0.running > 0 ? MoveText.lines($0, holds: holds) : nil }
        return (moves ?? [WatchedLine("waiting for the replicas")])
            + Notes.lines(refused: [], holds: holds, directives: []) + Notes.lines(status.copyWarnings)
    }

    /// Waits until each declared partition has a leader and its number of replicas, all in sync.
    func untilReplicated(_ topics: [TopicRecord]) async throws {
        let start = ContinuousClock.now
        // A refusal names only its first partition. One of another topic may be from an earlier plan.
        let isObstacle = { (refusal: RefusalRecord) in
            topics.contains { refusal.partition.hasPrefix($0.name + "/") } || .now - start > Directing.patience
        }
        try await until(isObstacle: isObstacle) { status -> Void? in
            for topic in topics where try await !isReplicated(topic, status) { return nil }
            return ()
        }
    }

    private func isReplicated(_ topic: TopicRecord, _ status: Status) async throws -> Bool {
        // A pattern does not say which partitions there are.
        guard topic.partitions > 0 else { return PlanVerdict(status) == .nothingToDo }
        let factor = topic.replicationFactor
        do throws(MusterClientError) {
            let ready = try await client.partitions(topic: topic.name).count { partition in
                partition.leader != nil && partition.inSync == factor && partition.replicas.count == factor
            }
            return ready >= topic.partitions
        } catch {
            guard case .refused(let problem) = error, problem.status == 404 else { throw error }
            return false
        }
    }
}
