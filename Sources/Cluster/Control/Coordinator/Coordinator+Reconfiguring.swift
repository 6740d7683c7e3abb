import SWIM

extension Coordinator {
    /// Applies other budgets and times. Moves that are under way go on; later plans follow the new settings.
    mutating func reconfigure(_ configuration: ClusterConfiguration, at now: Instant) {
        let former = self.configuration
        abandonTick()
        self.configuration = PlanningMutant.noBudget.isActive ? configuration.unbounded : configuration
        situation.configuration = configuration
        settling.configuration = configuration
        let rate = configuration.maximumBytesPerSecond
        if rate != former.maximumBytesPerSecond { byteBudget = ByteBudget(rate: rate, at: now) }
        // With another `recoverAfter`, a member may be given up earlier or later.
        pending.formUnion(.surveyed)
        reviewAt = now
    }
}
