package import Cluster
package import MusterAPI
import SWIM
import SidecarConfiguration

extension StopRecord {
    /// Whether a broker of a Kafka without agents can stop.
    ///
    /// - Parameter others: the brokers that stop at the same time.
    package init(_ stop: PolledStop, of name: String, with others: [String], terms: StopTerms = StopTerms()) {
        let answer: StopAnswer = stop.answer(for: name, with: others, terms: terms)
        func title(_ id: MemberID) -> String { "broker " + (stop.nodes.first { PolledStop.member($0) == id } ?? "") }
        self.init(answer, of: name, names: title, words: BrokerKind.kafka.words, hasAgents: false)
        (leaders, with) = (stop.leaderCount(of: name), others.isEmpty ? nil : others)
        let obstacle: RollObstacle? = stop.obstacle(toRestarting: name, answer)
        rollObstacle = obstacle == .unknown ? reason : obstacle?.text(words: BrokerKind.kafka.words)
        let laggards: [String] = stop.laggards(in: answer).filter { $0 != name }
        guard let objection = reason, !laggards.isEmpty else { return }
        reason = "\(objection); down or not in sync: \(laggards.joined(separator: ", "))"
    }
}
