import Cluster
import SWIM

/// The seeded bugs in the simulated brokers.
enum BrokerMutant: String, Mutant {
    /// A broker applies a step without checking the group's index and voters.
    case noCompareAndSet = "no-compare-and-set"
    /// A learner gets its vote as soon as it says that it has caught up.
    case reportsBelieved = "reports-believed"
}

extension Simulation {
    /// The names of all seeded bugs, sorted.
    package static var mutants: [String] { (ClusterNode.mutants + BrokerMutant.names).sorted() }
}
