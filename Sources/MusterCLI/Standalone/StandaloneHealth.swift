import Cluster
import MusterAPI
import Placement
import Sidecar
import SidecarConfiguration

/// The verdict on a Kafka cluster without agents.
struct StandaloneHealth {
    let isHealthy: Bool
    let headline: String

    init(_ poll: ClusterPoll, configuration: ClusterConfiguration) {
        let words = BrokerKind.kafka.words
        let health = ClusterHealth(poll, words: words, configuration: configuration)
        let problems = health.faults.map { fault in
            guard case .complaint(let complaint, _) = fault, complaint.kind == .unseen else { return fault.reason.text }
            return "Muster cannot see \(complaint.text)"
        }
        isHealthy = health.isGreen
        guard let first = problems.first else {
            let brokers = Units.count(poll.brokers.count { $0.rules != nil }, "broker")
            headline = "healthy: \(brokers), \(words.groups(health.partitions.total))"
            return
        }
        headline =
            "not healthy: "
            + (problems.count > 1 ? first.noting("\(problems.count - 1) more in 'muster inspect'") : first)
    }

    /// Asks until the cluster is healthy, or the time is over. It changes nothing.
    static func ask(_ kafka: BootstrapOptions, until deadline: ContinuousClock.Instant) async throws -> Self {
        let (driver, configuration) = try kafka.connect(note: Terminal.say)
        defer { driver.stop() }
        while true {
            do throws(StandaloneDriver.Failure) {
                let verdict = Self(try driver.probe(stopping: []), configuration: configuration)
                if verdict.isHealthy || .now >= deadline { return verdict }
            } catch {
                // The bootstrap server may be restarting.
                guard case .failed = error, .now < deadline else { throw CommandFailure(error.text) }
            }
            try await Task.sleep(for: .seconds(1))
        }
    }
}
