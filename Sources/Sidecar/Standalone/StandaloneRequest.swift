import Cluster
import Foundation
import SidecarConfiguration

/// A request of a command that runs without agents. Only Kafka's adapter takes these, so they are no part of the contract.
struct StandaloneRequest: Encodable {
    enum Step: String, Encodable {
        /// For the state of the whole cluster.
        case poll
        /// The same, without trusting the ISR. The nodes are about to stop.
        case probe
        /// To try the rights, and to look for agents. It changes nothing.
        case check
        /// To keep other commands away.
        case claim
        case throttle
        case cordon
        /// For the single directories that are cordoned. It changes nothing.
        case cordons
        case uncordon
        /// To remove the throttles, and to end the claim.
        case release
        /// To leave the running copies at their plain rate, because nothing adjusts their throttles any more.
        case leave
        /// To claim the cluster for a roll, or to make sure that the claim still holds.
        case roll
        case mark
        case elect
        /// To end the claim of a roll.
        case unroll
    }

    struct Limit: Encodable {
        var node: String
        var throttle: BrokerThrottle
    }

    struct Partition: Codable {
        var topic: String
        var partition: UInt32
    }

    /// The response to each step but a poll.
    struct Response: Decodable {
        /// Why the command must not go on.
        var refusals: [String]?
        /// For the operator.
        var notes: [String]?
        /// Only if the claim has replaced that of a killed command: the partitions that still have its throttle.
        var resumed: [Partition]?
        /// The cordoned directories, by broker.
        var directories: [String: [String]]?
        /// Why the step has failed.
        var failed: String?
    }

    let `do`: String = "standalone"
    let contract: Int = AdapterRequest.contract
    var step: Step
    var limits: [Limit]?
    var nodes: [String]?
    /// The operator's limit, in bytes per second. A check with one refuses whatever keeps the adapter from throttling.
    var rate: UInt64?
    /// The directories that stay cordoned, by broker.
    var directories: [String: [String]]?
    var mark: RollMark?
    var partitions: [Partition]?

    var line: [UInt8] {
        guard let bytes = try? JSONEncoder().encode(self) else { preconditionFailure("a request is always encodable") }
        return Array(bytes) + [UInt8(ascii: "\n")]
    }
}
