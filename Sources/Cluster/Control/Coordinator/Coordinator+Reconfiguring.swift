import SWIM

extension Coordinator {
    /// Applies other budgets and times. Moves that are under way go on; later plans follow the new settings.
    mutating func reconfigure(_ configuration: ClusterConfiguration, at now: Instant) {
        let former = self.configuration
        ticks.abandon()
        self.configuration = configuration
        situation.configuration = configuration
        settling.configuration = configuration
        let rate = configuration.maximumBytesPerSecond
        if rate != former.maximumBytesPerSecond { bandwidth.setLimit(rate, at: now) }
        // With another `recoverAfter`, a member may be given up earlier or later.
        ticks.note(.surveyed)
        reviews.request(by: now)
    }
}
