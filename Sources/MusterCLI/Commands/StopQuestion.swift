import ArgumentParser
import Cluster
import LocalCluster
import MusterAPI
import MusterClient

/// Asks whether some nodes can be down at the same time, until the answer is yes or the time is over.
struct StopQuestion: Sendable {
    static let interval = Duration.seconds(1)

    let client: MusterClient
    /// The nodes; nil for the agent's own node, which is about to stop and hands its leaders over.
    let nodes: [String]?
    /// How long to wait; nil to ask only once.
    var wait: Duration?
    /// Whether to print on standard error what the node waits for, whenever that changes.
    let isTold: Bool
    /// The risks that the operator accepts, and whether a whole rack stops.
    var flags: [String] = []

    /// Returns the last answers. On Ctrl-C, and if no waiting can help, the agent is told that the node does not stop after all.
    func ask() async throws -> [StopRecord] {
        do {
            let records = try await Interruption.ending { try await follow() }
            if nodes == nil, records.contains(where: \.isFinalNo) { try? await client.cancelStop() }
            return records
        } catch let interruption as Interruption {
            if nodes == nil { try? await client.cancelStop() }
            throw ExitCode(interruption.exitStatus)
        }
    }

    private func follow() async throws -> [StopRecord] {
        // The agent may be starting or restarting.
        try await Self.follow(wait: wait, isTold: isTold, line: StopText.line) { isLast in
            isLast ? try await answers() : try await MusterClient.unlessAway(answers)
        }
    }

    /// Asks until the answer is yes or final, or the time is over.
    ///
    /// - Parameters:
    ///   - line: the text for a node that waits.
    ///   - answers: gets whether it is the last attempt. Only an earlier one may return nil.
    static func follow(
        wait: Duration?, isTold: Bool, line: (StopRecord) -> String,
        answers: (_ isLast: Bool) async throws -> [StopRecord]?
    ) async throws -> [StopRecord] {
        let deadline = ContinuousClock.now + (wait ?? .zero)
        var told: [String] = []
        while true {
            let isLate = wait == nil || .now >= deadline
            if let records = try await answers(isLate) {
                if records.allSatisfy(\.safe) || records.contains(where: \.isFinalNo) || isLate { return records }
                let lines = records.filter { !$0.safe }.map(line)
                for line in lines where isTold && !told.contains(line) { Terminal.say(line) }
                told = lines
            }
            try await Task.sleep(for: StopQuestion.interval)
        }
    }

    func answers() async throws -> [StopRecord] {
        guard let nodes else { return [try await client.prepareStop(flags: flags)] }
        var records: [StopRecord] = []
        for node in nodes {
            let others = nodes.filter { $0 != node }
            let record = try await client.stopRecord(of: node, with: others, flags: flags)
            guard record.with ?? [] == others else {
                throw CommandFailure(
                    "this agent runs a release before 0.8.0, and has checked only one node: upgrade it first",
                    status: Exit.refused)
            }
            records.append(record)
        }
        return records
    }
}

extension StopRecord {
    /// Whether the node cannot stop, however long it waits.
    var isFinalNo: Bool { !safe && onlyStalls == true }

    /// The missing flags for stopped writes and lost data. What Muster cannot see may pass.
    var outageFlags: [String] { flags?.filter { $0 != RiskFlag.acceptUnseen.rawValue } ?? [] }
}
