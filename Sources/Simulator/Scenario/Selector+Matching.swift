extension Selector {
    /// Whether the selector includes a node at this moment.
    ///
    /// Words that pick at random or by role match nothing here: only the timeline can use them.
    func includes(_ node: Int, _ hosts: [SimulatedHost]) -> Bool {
        terms.contains { term in
            switch term {
            case .nodes(let members): members.contains(node)
            case .all: true
            case .crashed: hosts[node].state == .crashed
            case .cutOff: hosts[node].wasCutOff
            case .healthy: hosts[node].isUp && !hosts[node].wasTouched
            case .random, .share, .spare, .coordinator, .target, .leader: false
            }
        }
    }
}
