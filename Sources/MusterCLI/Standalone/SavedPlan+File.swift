import Cluster
import Foundation
import Placement
import PlacementFiles
import Sidecar

/// The file of `--save` and `muster apply`.
extension SavedPlan {
    init(path: String) throws(ClusterFileError) {
        let file: ReassignmentFile = try ReassignmentFile(try InputFile(path))
        let entries: [Entry] = file.partitions.map { entry in
            var read: Entry = Entry(
                partition: StandaloneDriver.partition(entry.partition, of: entry.topic),
                replicas: entry.replicas.map(String.init), former: entry.formerReplicas?.map(String.init))
            read.disks = [DiskName](entry.directories, of: entry.replicas)
            read.formerDisks = [DiskName](entry.formerDirectories, of: entry.formerReplicas ?? [])
            return read
        }
        self.init(
            entries: entries, cordons: file.cordons.map(String.init), uncordons: file.uncordons.map(String.init),
            cluster: file.clusterID)
        cordonedDirectories = file.cordonedDirectories
        (diskCordons, diskUncordons) = ([DiskName](file.directoryCordons), [DiskName](file.directoryUncordons))
        (drains, diskDrains) = (file.drains.map(String.init), [DiskName](file.directoryDrains))
    }

    /// Returns a note for the operator.
    ///
    /// - Parameter run: knows Kafka's names of the topics, and where their replicas are.
    func write(to path: String, for run: StandaloneRun) throws -> String {
        // The same command continues an interrupted run, but its plan lacks the moves that are done.
        let isFile: Bool =
            (try? FileManager.default.attributesOfItem(atPath: path))?[.type] as? FileAttributeType == .typeRegular
        let earlier: SavedPlan? = isFile ? try? SavedPlan(path: path) : nil
        let stage: Stage? = earlier == self ? nil : earlier?.stage(in: run.look, disk: run.disk)
        if stage == .done, entries.isEmpty { return "\(path) is kept, so that its moves can be rolled back" }
        if stage == .underWay {
            throw CommandFailure(
                "\(path) has a plan that is partly done, and a rollback needs it: continue with "
                    + "'muster apply \(ShellWord.quoted(path))', or save to another file", status: Exit.refused)
        }
        func numbers(_ names: [String]) -> [Int] { names.compactMap { Int($0) } }
        let partitions: [ReassignmentFile.Entry] = entries.map { entry in
            var written: ReassignmentFile.Entry = ReassignmentFile.Entry(
                topic: run.look.group(of: entry.partition)?.key.first ?? entry.partition.topic,
                partition: entry.partition.index, replicas: numbers(entry.replicas),
                formerReplicas: entry.former.map(numbers))
            (written.directories, written.formerDirectories) = (entry.disks.pathByID, entry.formerDisks.pathByID)
            return written
        }
        var file: ReassignmentFile = ReassignmentFile(
            partitions: partitions, clusterID: cluster, cordons: numbers(cordons), uncordons: numbers(uncordons))
        file.cordonedDirectories = cordonedDirectories
        (file.directoryCordons, file.directoryUncordons) = (diskCordons.pathsByBroker, diskUncordons.pathsByBroker)
        (file.drains, file.directoryDrains) = (numbers(drains), diskDrains.pathsByBroker)
        try NewFile.write(file.text, to: path)
        return "the plan is saved in \(path)"
    }
}

extension [DiskName] {
    fileprivate init(_ paths: [Int: String], of brokers: [Int]) {
        self = brokers.compactMap { id in paths[id].map { DiskName(node: "\(id)", path: $0) } }
    }

    fileprivate init(_ paths: [String: [String]]) {
        self = paths.sorted { $0.key < $1.key }.flatMap { name, paths in paths.map { DiskName(node: name, path: $0) } }
    }

    fileprivate var pathByID: [Int: String] {
        Dictionary(compactMap { name in Int(name.node).map { ($0, name.path) } }) { first, _ in first }
    }

    fileprivate var pathsByBroker: [String: [String]] {
        Dictionary(grouping: self, by: \.node).mapValues { $0.map(\.path) }
    }
}
