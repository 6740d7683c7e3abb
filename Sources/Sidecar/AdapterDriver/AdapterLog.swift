import Cluster
import Logging
import MusterAPI
import MusterText
import Placement
import SystemCalls

/// Records what an adapter did: in the agent's state for the API, and in the log. A repeated failure is logged once.
struct AdapterLog {
    private static let sizeAdvice =
        "; raise \"driver.adapter.output_limit\", or split the cluster if it is already at the maximum of 64MiB"

    let exchange: BrokerExchange
    let logger: Logger
    private var failures = FailureLog()
    /// The members whose identities were unknown at the last reading.
    private var strangers: Set<String> = []
    /// The replicas of the broker when they were all looked at last.
    private var reports: [ReplicaReport]?

    init(exchange: BrokerExchange, logger: Logger) {
        self.exchange = exchange
        self.logger = logger
    }

    /// Records a reading of the broker's state.
    mutating func take(_ look: AdapterSession.Sight) {
        switch look.output {
        case .success(let output):
            if failures.end() { logger.info("the adapter has recovered") }
            // After a start, it takes a moment until the agents know each other.
            let unreported = Dictionary(uniqueKeysWithValues: output.unreported.map { ($0.partition, $0.stranger) })
            reports = output.reports ?? reports
            if reports != nil { note(unreported) }
            exchange.accept(reports, unreported: unreported, hidden: look.hidden)
        case .failure(let failure):
            let advice = failure == .tooMuchOutput ? Self.sizeAdvice : ""
            exchange.noteFailure("look_" + failure.word, failure.description(with: look.errors) + advice)
            note(failure, look.errors, asked: "look")
        }
    }

    /// Records the result of a step.
    mutating func take(_ change: AdapterSession.Change) {
        if let word = change.word { exchange.acknowledge(word, on: change.step.partition) }
        if let failure = change.failure {
            exchange.noteFailure(
                "change_" + failure.word, "\(change.step.partition): \(failure.description(with: change.errors))",
                .change)
            note(failure, change.errors, asked: "change")
        } else {
            exchange.noteChange()
            if failures.end() { logger.info("the adapter is accepting changes again") }
        }
    }

    private mutating func note(_ failure: BrokerCommandFailure, _ errors: [UInt8], asked request: String) {
        guard failures.begin(failure.word) else { return }
        logger.warning(
            "the adapter failed",
            metadata: [
                "request": "\(request)", "error": "\(failure)", "stderr": "\(BrokerCommandFailure.printable(errors))",
            ])
    }

    private mutating func note(_ unreported: [PartitionID: String]) {
        let names = Set(unreported.values)
        defer { strangers = names }
        let joiners = names.subtracting(strangers)
        guard !joiners.isEmpty else { return }
        logger.warning(
            "some partitions are not reported, because these brokers have no agent",
            metadata: [
                "members": "\(joiners.sorted().prefix(8).joined(separator: ", "))", "groups": "\(unreported.count)",
            ])
    }
}
