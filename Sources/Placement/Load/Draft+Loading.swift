extension Draft {
    /// Makes a plan by load. Afterwards the slots contain the planned assignment.
    ///
    /// The stages for counts decide what has to move, and find a place for it. `LoadSearch` then chooses better places,
    /// and evens out the load. Replicas come first and do not depend on the leaders, so leaders never cause a copy.
    mutating func solveByLoad(_ policy: Policy, tolerance: UInt32) {
        let reductions = begin()
        let loads = PartitionLoads(catalog, nodes: topology.count)
        loadReasons = LoadReasons(self, loads, tolerance: tolerance)
        keep(reductions)
        let keepingDomains = placeInOwnDomains()
        place()
        if purposes.balances { relieve() }
        completeLists()

        var replicas = LoadSearch(self, loads, .replica, tolerance: tolerance, refinements: policy.refinements)
        replicas.placeAgain(&self, preferring: keepingDomains)
        if !policy.takers.isEmpty { replicas.isTaker = topology.nodes.map { policy.takers.contains($0.id) } }
        var isDue = !policy.refinements.contains(.onlyIfUneven)
        if purposes.balances {
            reserving(policy.balanceReserve) { draft in
                isDue = isDue || LoadSearch.findsCoarseStep(in: draft, loads, .replica, tolerance: tolerance)
                if isDue { replicas.balance(&draft) }
            }
        }
        followReplicas()

        replaceLeaders()
        var leaders = LoadSearch(self, loads, .leader, tolerance: tolerance, refinements: policy.refinements)
        leaders.placeAgain(&self)
        if purposes.leads, isDue || LoadSearch.findsCoarseStep(in: self, loads, .leader, tolerance: tolerance) {
            leaders.balance(&self)
        }
    }

    /// Removes the leaders whose replica has moved, and restores those whose replica has come back.
    private mutating func followReplicas() {
        for partition in journal.touched.lazy.map(Int.init) {
            if leader[partition] >= 0, !holds(partition, leader[partition]) { setLeader(of: partition, to: Self.none) }
            let former = leaderBefore(partition)
            if leader[partition] < 0, former >= 0, holds(partition, former) { setLeader(of: partition, to: former) }
        }
    }
}
