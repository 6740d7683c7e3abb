import Cluster
import Placement
import SWIM

/// The answers that operators have got, and what the last accepted operation must not harm.
struct OperationWatch {
    var answers: [OperationAnswer] = []
    /// The groups that took writes then, and had lost no replica to a fault.
    var writable: [Int] = []
}

extension Engine {
    /// Records the answer to an operation that an operator wants to start, and returns it.
    @discardableResult
    mutating func noted(_ preflight: Preflight, isConfirmed: Bool = false) -> Preflight {
        let answer = OperationAnswer(preflight, isConfirmed: isConfirmed)
        operations.answers.append(answer)
        guard answer.isAccepted, scenario.lists(.writesKept) else { return preflight }
        let reach = brokerReach
        operations.writable = brokers.groups.indices.filter { index in
            takesWrites(index, reach)
                && brokers.groups[index].replicas.allSatisfy { reach($0.node, $0.node) && !$0.isStopped }
        }
        return preflight
    }

    mutating func watchWrites() {
        guard !operations.writable.isEmpty else { return }
        let reach = brokerReach
        guard let index = operations.writable.first(where: { !takesWrites($0, reach) }) else { return }
        operations.writable.removeAll { $0 == index }
        observer.violate(
            .writesKept, "\(brokers.groups[index].partition) refuses writes after an accepted operation", at: now)
    }

    /// A leader transfer does not count.
    private func takesWrites(_ index: Int, _ reach: SimulatedBrokers.Reach) -> Bool {
        brokers.service(of: index, at: max(now, brokers.groups[index].electedAt), reach).takesWrites
    }
}
