import InputDiagnostics
import Placement

/// The ids that a list of brokers may have: numbers, and also names if the cluster's nodes have names.
///
/// Beside Kafka's files a name is refused, because every broker that the list lacks counts as dead.
struct BrokerIDs {
    private let known: Set<String>
    let areNames: Bool

    /// - Parameter nodes: those of a cluster in Muster's JSON; none for Kafka's formats.
    init(of nodes: [Node]) {
        known = Set(nodes.map(\.id))
        areNames = nodes.contains { UInt($0.id).map(String.init) != $0.id }
    }

    /// Whether the cluster has a node with this id.
    func isKnown(_ text: String) -> Bool { known.contains(text) }

    /// Whether an id can hardly be anything else, such as the first word of a title.
    func isCertain(_ id: String) -> Bool { isKnown(id) || Int(id) != nil }

    func id(in cell: String) throws(BrokerColumns.Problem) -> String {
        if isKnown(cell) { return cell }
        let text = NodeQuantity.whole(cell)
        guard let id = Int(text), id >= 0, text.first != "+" else {
            guard areNames else {
                throw .init(message: "expected a broker id and its rack, found '\(text.prefix(60))'")
            }
            if let problem = ClusterCheck.problem(with: cell) { throw .init(message: problem) }
            return cell
        }
        guard LeadingZeros.removed(from: text) == nil else {
            throw .init(message: "'\(text.prefix(60))' is not a broker id; did you mean '\(id)'?")
        }
        return String(id)
    }
}
