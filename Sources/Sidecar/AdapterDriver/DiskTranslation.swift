package import Cluster
import Placement
import SWIM
package import SidecarConfiguration

extension BrokerRules {
    /// - Parameter disks: have been checked.
    package func with(_ disks: BrokerLook.Disks?) -> BrokerRules {
        var rules: BrokerRules = self
        rules.disks = disks.map(BrokerDisks.init)
        if failedDisks.isEmpty { rules.failedDisks = disks?.list.filter(\.isFailed).map(\.path).sorted() ?? [] }
        return rules
    }
}

extension BrokerDisks {
    fileprivate init(_ disks: BrokerLook.Disks) {
        self.init(
            disks.list.map { answered in
                var disk: Disk = Disk(path: answered.path, capacity: answered.capacity, free: answered.free)
                (disk.isFailed, disk.isCordoned) = (answered.isFailed, answered.isCordoned)
                disk.metadata = answered.metadata.map { DiskUse.Metadata(rawValue: $0) ?? .unknown }
                (disk.device, disk.cordonFault) = (answered.device, answered.cordonFault)
                disk.awaitsCordon = answered.awaitsCordon
                return disk
            })
        copies = disks.moves.map {
            Copy(partition: GroupName.partition(of: $0.key, number: $0.partition), target: Int($0.to), bytes: $0.bytes)
        }.sorted { $0.partition < $1.partition }
        deletesAfter = disks.deletesAfter.multipliedSaturating(by: .milliseconds(1))
        (hazard, rate, unthrottled) = (disks.hazard, disks.rate, disks.unthrottled)
    }
}

extension AdapterRequest {
    init(_ change: DiskChange) {
        self = .disks(
            BrokerDiskChange(
                node: change.node, moves: change.moves.map { .init($0.group.name, to: $0.path) }, rate: change.rate,
                cordon: change.cordons, uncordon: change.uncordons))
    }
}
