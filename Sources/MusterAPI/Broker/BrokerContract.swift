/// The limits in the contract between an agent and its broker.
///
/// The contract itself is in the article `BrokerContract` of module Sidecar.
package enum BrokerContract {
    /// The version of the contract that this library implements.
    package static let version = 1
    /// The largest number that a message may hold: 2⁵³ − 1, which every JSON library keeps exactly.
    package static let largestNumber: UInt64 = 1 << 53 - 1
    /// The largest body of a report in bytes.
    package static let reportLimit = 16 << 20
    /// The most replicas that a broker may report.
    package static let largestReport = 50_000
    /// The most voters, and the most learners, of one group.
    package static let largestGroup = 64
    /// The longest text of a reason in bytes.
    package static let longestText = 256
}
