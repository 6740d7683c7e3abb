import PlacementFiles
import SidecarConfiguration

extension Risk {
    /// One risk for each state that Muster's throttles are in, with the commands that remove them.
    static func of(_ throttles: [BrokerOverview.Throttle]) -> [Risk] {
        let texts: [(state: BrokerOverview.Throttle.State, rule: Rule, fault: String, advice: String)] = [
            (
                .paused, .throttlePaused, "a Muster agent has left replication paused",
                "Followers that fall behind cannot catch up. Start the agent, or remove the throttle"
            ),
            (
                .leftover, .throttleLeftover, "a Muster agent or command has left throttles behind",
                "They can slow down followers that catch up. Start the agent, run the command again, or remove them"
            ),
            (
                .active, .throttled, "Muster is throttling running reassignments",
                "If the agents or the command have stopped, remove the throttles"
            ),
        ]
        return texts.compactMap { state, rule, fault, advice in
            let found = throttles.filter { $0.state == state }
            guard !found.isEmpty else { return nil }
            return Risk(
                rule, "\(fault): \(found.map(\.name).listed(most: 5)). \(advice):", nodes: found.compactMap(\.node),
                commands: found.map(\.remove))
        }
    }
}
