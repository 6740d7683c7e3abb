import Placement
import SWIM

/// A copy of everything that the preflight of an operation needs. The preflight costs as much as a plan, so it may run on
/// another thread.
package struct OperationTrial: Sendable {
    /// What the node can tell without a plan.
    var findings: [Preflight.Finding]
    /// Nil if the operation moves no replica.
    var placement: PlacementTrial?

    package var preflight: Preflight {
        var placement = placement
        var preflight = placement?.run() ?? Preflight()
        preflight.findings.insert(contentsOf: findings, at: 0)
        return preflight
    }
}
