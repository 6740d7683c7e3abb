/// A ``RecoveryProcedure`` that applies now, with the names filled in.
struct RecoveryStep: Hashable, Codable, Sendable {
    /// The rule of the fault or warning that it clears.
    var rule: String
    /// `orders/0 has lost quorum`; nil if a warning says that.
    var problem: String?
    /// The nodes that must be lost permanently.
    var lost: [String]
    var action: String
    var risk: String?
    var command: String?
    /// The node on whose host to do it.
    var host: String
    /// The nodes whose brokers it may restart; nil if it restarts none.
    var restarts: [String]?
}
