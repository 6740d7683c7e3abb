/// A flag with which an operator accepts a risk.
package enum RiskFlag: String, Codable, Sendable {
    /// Writes stop.
    case acceptStalls = "accept-stalls"
    /// Messages, or a consumer's position, are lost.
    case acceptDataLoss = "accept-data-loss"
    /// Muster cannot see what it would have to check.
    case acceptUnseen = "accept-unseen"
    /// The operation may stay unfinished, or leave no coordinator.
    case force
    /// Replicas are deleted. It answers a question.
    case yes
    /// A node leaves without a drain.
    case now
}
