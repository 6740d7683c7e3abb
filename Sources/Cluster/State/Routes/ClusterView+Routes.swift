import SWIM

extension ClusterView {
    /// Whether replicas of an earlier view are missing because a member's new report has arrived only in part. The first
    /// packet of a restarted agent's report voids all of its former one.
    package func awaitsReports(since earlier: ClusterView) -> Bool { places.awaitsReports(since: earlier.places) }
}

extension PartitionPlaces {
    func awaitsReports(since earlier: PartitionPlaces) -> Bool {
        incomplete.contains { reported[$0, default: 0] < earlier.reported[$0, default: 0] }
    }
}
