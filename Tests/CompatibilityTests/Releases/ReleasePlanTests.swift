import PlacementFiles
import Testing

/// The plans that 0.8.0 wrote with `--save`. Together they have every field.
@Suite struct ReleasePlanTests {
    private func read(_ name: String) throws -> ReassignmentFile {
        try ReassignmentFile(try InputFile(Recorded.path("v0.8.0/plans/\(name).json")))
    }

    private func reversed(_ entry: ReassignmentFile.Entry) -> ReassignmentFile.Entry {
        var back = entry
        (back.replicas, back.formerReplicas) = (entry.formerReplicas ?? [], entry.replicas)
        (back.directories, back.formerDirectories) = (entry.formerDirectories, entry.directories)
        return back
    }

    @Test func theDrainOfABrokerAndItsRollbackAreRead() throws {
        let moves = [
            (0, [1, 2, 3], [1, 5, 2]), (1, [2, 3, 4], [2, 5, 4]), (2, [3, 4, 1], [5, 4, 1]),
            (4, [1, 2, 3], [1, 5, 2]), (5, [2, 3, 4], [2, 4, 5]), (6, [3, 4, 1], [5, 4, 1]),
        ]
        let entries: [ReassignmentFile.Entry] = moves.map { index, former, replicas in
            var entry = ReassignmentFile.Entry(
                topic: "orders", partition: index, replicas: replicas, formerReplicas: former)
            entry.formerDirectories = [3: "/data"]
            return entry
        }
        var drain = ReassignmentFile(partitions: entries, clusterID: "file", cordons: [3])
        var rollback = ReassignmentFile(partitions: entries.map(reversed), clusterID: "file", uncordons: [3])
        (drain.cordonedDirectories, rollback.cordonedDirectories) = (["3": ["/old"]], ["3": ["/old"]])
        #expect(try read("drain") == drain)
        #expect(try read("drain-rollback") == rollback)
    }

    @Test func theDrainOfADiskAndItsRollbackAreRead() throws {
        let entries: [ReassignmentFile.Entry] = (0..<6).map { index in
            var entry = ReassignmentFile.Entry(topic: "orders", partition: index, replicas: [1], formerReplicas: [1])
            (entry.directories, entry.formerDirectories) = ([1: index.isMultiple(of: 2) ? "/b" : "/c"], [1: "/a"])
            return entry
        }
        var drain = ReassignmentFile(partitions: entries, clusterID: "file")
        var rollback = ReassignmentFile(partitions: entries.map(reversed), clusterID: "file")
        (drain.directoryCordons, rollback.directoryUncordons) = (["1": ["/a"]], ["1": ["/a"]])
        #expect(try read("disk") == drain)
        #expect(try read("disk-rollback") == rollback)
    }
}
