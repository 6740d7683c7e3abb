import SWIM

@testable import Cluster

extension ClusterNode {
    /// Why a node cannot be emptied as a directive asks; nil if it can, or if that is not known yet.
    func obstacle(to directive: Directive, at now: Instant) -> DirectiveObjection? {
        trial(of: .order(.directives([directive])), at: now).preflight.obstacle
    }
}
