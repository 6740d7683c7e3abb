import ArgumentParser
import LocalCluster
import MusterAPI
import MusterClient

/// Asks whether a node can stop, until the answer is yes or the time is over.
struct StopQuestion: Sendable {
    static let interval = Duration.seconds(1)

    let client: MusterClient
    /// The node; nil for the agent's own node, which is about to stop and hands its leaders over.
    let node: String?
    /// How long to wait; nil to ask only once.
    let wait: Duration?
    /// Whether to print on standard error what the node waits for, whenever that changes.
    let isTold: Bool
    /// Whether the node may stop although partitions that need all their replicas then refuse writes.
    var acceptsStalls = false

    /// Returns the last answer. On Ctrl-C, and if no waiting can help, the agent is told that the node does not stop after all.
    func ask() async throws -> StopRecord {
        do {
            let record = try await Interruption.ending { try await follow() }
            if node == nil, record.onlyStalls == true, !record.safe { try? await client.cancelStop() }
            return record
        } catch let interruption as Interruption {
            if node == nil { try? await client.cancelStop() }
            throw ExitCode(interruption.exitStatus)
        }
    }

    private func follow() async throws -> StopRecord {
        let deadline = ContinuousClock.now + (wait ?? .zero)
        var told: String?
        while true {
            let isLate = wait == nil || .now >= deadline
            do throws(MusterClientError) {
                var record =
                    if let node { try await client.stopRecord(of: node) } else { try await client.prepareStop() }
                if acceptsStalls, record.onlyStalls == true { record.safe = true }
                if record.safe || record.onlyStalls == true || isLate { return record }
                let line = StopText.line(record)
                if isTold, line != told { Terminal.say(line) }
                told = line
            } catch {
                // The agent may be starting or restarting.
                guard !isLate, error.isTemporary else { throw error }
            }
            try await Task.sleep(for: StopQuestion.interval)
        }
    }
}
