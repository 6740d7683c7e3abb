package import Cluster

/// What a failure does to a group.
package enum FailureEffect: Sendable {
    /// One of the broker's own quorums has too few members.
    case quorumLost
    /// No replica in sync is left.
    case offline
    /// Too few replicas are in sync for writes.
    case stalled
}

extension GroupStanding {
    /// Reports each failure that would stop the group. What has stopped already does not count.
    ///
    /// - Parameters:
    ///   - isQuorum: whether it is one of the broker's own quorums.
    ///   - failures: the numbers of the failures that take a node down, such as its own and that of its rack.
    package func forEachHarmfulFailure(
        isQuorum: Bool, among failures: (Node) -> [Int], _ body: (_ failure: Int, FailureEffect) -> Void
    ) {
        guard isLed else { return }
        var losses: [(failure: Int, replicas: Int)] = []
        for voter in voters where voter.condition == .inSync {
            for failure in failures(voter.node) {
                if let place = losses.firstIndex(where: { $0.failure == failure }) {
                    losses[place].replicas += 1
                } else {
                    losses.append((failure, 1))
                }
            }
        }
        let (present, spare): (Int, Int) = (inSync, spareReplicas)
        for (failure, replicas) in losses {
            // Another member takes over the lead.
            let stalls: Bool = spare >= 0 && replicas > spare
            if isQuorum {
                if stalls { body(failure, .quorumLost) }
            } else if replicas == present {
                body(failure, .offline)
            } else if stalls {
                body(failure, .stalled)
            }
        }
    }
}
