package import Cluster
import Placement

/// The requests of a rolling restart.
extension StandaloneDriver {
    /// Keeps other commands away until ``endRoll()``. Later calls make sure that none has taken over.
    package func claimForRoll() throws(Failure) { try ask(StandaloneRequest(step: .roll)) }

    package func endRoll() throws(Failure) { try ask(StandaloneRequest(step: .unroll)) }

    /// - Parameter poll: the probe that has led to the action.
    package func perform(_ action: PolledRoll.Action, after poll: ClusterPoll) throws(Failure) {
        switch action {
        case .mark(let names, let mark):
            try ask(StandaloneRequest(step: .mark, nodes: names, mark: mark))
        case .elect(let ids):
            let wanted = Set(ids)
            let partitions = poll.look.groups.filter { wanted.contains($0.partition) }.map {
                StandaloneRequest.Partition(topic: $0.key[0], partition: UInt32($0.partition.index))
            }
            try ask(StandaloneRequest(step: .elect, partitions: partitions))
        }
    }
}
