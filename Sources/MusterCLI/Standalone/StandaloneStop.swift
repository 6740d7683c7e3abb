import Cluster
import MusterAPI
import Sidecar

/// Asks a Kafka cluster without agents whether some brokers can stop together. It changes nothing.
final class StandaloneStop {
    private let choice: NodeChoice
    private let terms: StopTerms
    private let driver: StandaloneDriver
    /// The brokers of the last answer. Only Kafka knows those of a rack.
    private var names: [String] = []

    init(_ choice: NodeChoice, accepting risks: [RiskFlag], in kafka: BootstrapOptions) throws {
        terms = StopTerms(accepted: risks, isRack: !choice.rack.isEmpty)
        (self.choice, driver) = (choice, try kafka.connect(note: Terminal.say).0)
        names = choice.node.filter { Int32($0) != nil }
    }

    /// `broker 3 cannot stop yet: orders/0 would fall below min.insync.replicas`
    static func line(_ record: StopRecord) -> String { "broker " + StopText.line(record) }

    /// Returns the last answers, and ends the adapter.
    ///
    /// - Parameter wait: how long to wait for a yes; nil to ask only once.
    func ask(wait: Duration?, isTold: Bool) async throws -> [StopRecord] {
        defer { driver.stop() }
        var told: String?
        return try await StopQuestion.follow(wait: wait, isTold: isTold, line: Self.line) { isLast in
            do {
                return try answers()
            } catch StandaloneDriver.Failure.failed(let reason) where !isLast {
                // The bootstrap server may be the broker that was restarted last.
                if isTold, reason != told { Terminal.say("waiting: \(reason)") }
                told = reason
                return nil
            } catch let failure as StandaloneDriver.Failure {
                throw CommandFailure(failure.text)
            }
        }
    }

    private func answers() throws -> [StopRecord] {
        let poll: ClusterPoll = try driver.probe(stopping: names)
        let (stop, chosen): (PolledStop, [String]) = (PolledStop(poll), try choice.names(among: poll.brokers))
        if let unknown = chosen.first(where: { !stop.nodes.contains($0) }) {
            let known: String = stop.nodes.joined(separator: ", ")
            throw CommandFailure("there is no broker \(unknown), only \(known)", status: Exit.notFound)
        }
        // The probe has to know the brokers, to check their partitions for stalled followers.
        guard chosen.allSatisfy(names.contains) else {
            names += chosen
            return try answers()
        }
        return chosen.map { name in StopRecord(stop, of: name, with: chosen.filter { $0 != name }, terms: terms) }
    }
}
