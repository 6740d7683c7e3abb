import Placement
import SWIM
import Testing

@testable import Cluster

@Suite struct DiskTests {
    private static let pace: @Sendable () -> DiskPace = { DiskPace(limit: 0) { _ in 0 } }

    /// A broker whose disks have only these replicas.
    private func layout(
        capacities: [UInt64], replicas: [(bytes: UInt64, disk: Int)], topic: (Int) -> String = { _ in "t" },
        draining: [String] = []
    ) -> DiskLayout {
        let groups = replicas.enumerated().map { index, replica in
            var group = Look.Group(
                PartitionID(topic: topic(index), index: index), wants: 1, leader: "1",
                members: [Look.Member(name: "1", lag: 0, disk: UInt8(replica.disk))])
            group.bytes = replica.bytes
            return group
        }
        let disks = capacities.enumerated().map { disk, capacity in
            let used = replicas.filter { $0.disk == disk }.reduce(0) { $0 + $1.bytes }
            return BrokerDisks.Disk(path: "\(disk)", capacity: capacity, free: capacity - used)
        }
        let look = Look(Look.Heading(node: "1"), groups: groups)
        let names = draining.map { DiskName(node: "1", path: $0) }
        return DiskLayout.all(of: [("1", BrokerDisks(disks))], in: look, draining: names)[0]
    }

    /// - Parameter largest: the size of the largest replica, in thousandths of the smallest disk.
    private func drawn(_ seed: UInt64, largest: UInt64) -> (
        capacities: [UInt64], replicas: [(bytes: UInt64, disk: Int)]
    ) {
        var random = RandomGenerator(seed: seed)
        let capacities = (0..<2 + random.next() % 6).map { _ in (1 + random.next() % 3) * 1_000_000_000 }
        var replicas: [(bytes: UInt64, disk: Int)] = []
        for (disk, capacity) in capacities.enumerated() {
            var left = capacity / 100 * (random.next() % 80)
            while left > 0 {
                let bytes = min(left, 1 + random.next() % (largest * 1_000_000))
                replicas.append((bytes, disk))
                left -= bytes
            }
        }
        return (capacities, replicas)
    }

    private func balanced(_ layout: DiskLayout) -> DiskPlanner {
        var planner = DiskPlanner(layout, pace: Self.pace())
        planner.balance { _ in false }
        return planner
    }

    @Test func aTieredReplicaCountsWithItsOwnSize() {
        var group = Look.Group(
            PartitionID(topic: "t", index: 0), wants: 2, leader: "2",
            members: [Look.Member(name: "1", lag: 0, disk: 0, bytes: 8), Look.Member(name: "2", lag: 0, disk: 0)])
        group.bytes = 500
        let report = BrokerDisks(["a", "b"].map { BrokerDisks.Disk(path: $0, capacity: 1_000, free: 400) })
        let look = Look(Look.Heading(node: "1"), groups: [group])
        let layouts = DiskLayout.all(of: [("1", report), ("2", report)], in: look, draining: [])
        #expect(layouts.map { $0.replicas.map(\.bytes) } == [[8], [500]])
    }

    @Test func anIgnoredCordonIsAProblemOnlyForAClosedDisk() {
        var report = BrokerDisks(["a", "b"].map { BrokerDisks.Disk(path: $0, capacity: 1_000, free: 1_000) })
        report.list[0].cordonFault = "ignored"
        let look = Look(Look.Heading(node: "1"), groups: [])
        func fault(draining path: String) -> String? {
            DiskLayout.all(of: [("1", report)], in: look, draining: [DiskName(node: "1", path: path)])[0].cordonFault
        }
        #expect(fault(draining: "a") == "ignored" && fault(draining: "b") == nil)
    }

    @Test(arguments: [false, true]) func aDrainedDiskIsNotEmptyWhileItCanGetAReplica(isCordoned: Bool) {
        var report = BrokerDisks(["a", "b"].map { BrokerDisks.Disk(path: $0, capacity: 1_000, free: 1_000) })
        report.list[0].isCordoned = isCordoned
        func layout(awaitsCordon: Bool) -> DiskLayout {
            for disk in report.list.indices { report.list[disk].awaitsCordon = awaitsCordon }
            let look = Look(Look.Heading(node: "1"), groups: [])
            return DiskLayout.all(of: [("1", report)], in: look, draining: [DiskName(node: "1", path: "a")])[0]
        }
        #expect(layout(awaitsCordon: true).publishedDisks.map(\.isEmpty) == [false, true])
        #expect((layout(awaitsCordon: true).cordonFault != nil) == isCordoned)
        #expect(layout(awaitsCordon: false).publishedDisks.map(\.isEmpty) == [true, true])
    }

    @Test(arguments: 1...40 as ClosedRange<UInt64>) func smallReplicasAreBalancedWithFewBytes(seed: UInt64) {
        let (capacities, replicas) = drawn(seed, largest: 10)
        let before = layout(capacities: capacities, replicas: replicas)
        let planner = balanced(before)
        #expect(!planner.isUneven)
        let mean = Double(replicas.reduce(0) { $0 + $1.bytes }) / Double(capacities.reduce(0, +))
        let excesses = [1.0, -1.0].map { sign in
            before.disks.reduce(0.0) {
                $0 + max(0, sign * (Double($1.used) / Double($1.capacity) - mean) - 0.04) * Double($1.capacity)
            }
        }
        let copied = Double(planner.moves.reduce(0) { $0 + $1.bytes })
        #expect(copied <= 1.03 * excesses.max()! + 10_000_000)
    }

    @Test(arguments: 1...40 as ClosedRange<UInt64>, [10, 100, 500] as [UInt64])
    func aSecondPlanIsEmptyAndNoDiskIsOverfilled(seed: UInt64, largest: UInt64) {
        var (capacities, replicas) = drawn(seed, largest: largest)
        let moves = balanced(layout(capacities: capacities, replicas: replicas)).moves
        #expect(Set(moves.map(\.partition)).count == moves.count)
        for move in moves { replicas[move.partition.index].disk = Int(move.target)! }
        let after = layout(capacities: capacities, replicas: replicas)
        #expect(after.disks.allSatisfy { !$0.isOverfull })
        #expect(balanced(after).moves.isEmpty)
    }

    /// By disk: how many partitions of a topic the moves bring.
    private func arrivals(of topic: String, in planner: DiskPlanner) -> [Int] {
        planner.disks.map { disk in planner.moves.count { $0.partition.topic == topic && $0.target == disk.path } }
    }

    @Test(arguments: [(0, [600, 40, 30]), (1_000_000, [50, 40, 30])] as [(UInt64, [UInt64])])
    func aYoungTopicIsSpreadOverTheDisks(bytes: UInt64, megabytes: [UInt64]) {
        let capacities = [UInt64](repeating: 1_000_000_000, count: 4)
        let old = megabytes.enumerated().map { (bytes: $1 * 1_000_000, disk: $0) }
        var arriving = DiskPlanner(layout(capacities: capacities.dropLast(), replicas: old), pace: Self.pace())
        arriving.add((0..<12).map { (PartitionID(topic: "young", index: $0), bytes) })
        #expect(arrivals(of: "young", in: arriving) == [4, 4, 4])

        let all = old + (0..<12).map { _ in (bytes, 3) }
        let drained = layout(
            capacities: capacities, replicas: all, topic: { $0 < 3 ? "old" : "young" }, draining: ["3"])
        var leaving = DiskPlanner(drained, pace: Self.pace())
        leaving.evacuate { _ in false }
        #expect(arrivals(of: "young", in: leaving) == [4, 4, 4, 0])
    }

    @Test func aNewDiskGetsItsPartOfEachTopic() {
        let replicas = (0..<60).map { (bytes: UInt64($0 < 12 ? 40_000_000 : 15_000_000), disk: Int($0) % 2) }
        let capacities = [UInt64](repeating: 1_000_000_000, count: 3)
        let planner = balanced(layout(capacities: capacities, replicas: replicas) { $0 < 12 ? "large" : "small" })
        #expect(!planner.isUneven)
        #expect(arrivals(of: "large", in: planner) == [0, 0, 4])
    }

    @Test func emptyDirectoriesOnOneFileSystemCountOnce() {
        let disks = [7, 7, 8].enumerated().map { index, device in
            var disk = BrokerDisks.Disk(path: "\(index)", capacity: 1_000_000, free: 900_000)
            disk.device = UInt64(device)
            return disk
        }
        let (brokers, look) = ([("1", BrokerDisks(disks))], Look(Look.Heading(node: "1"), groups: []))
        let layout = DiskLayout.all(of: brokers, in: look, draining: [])[0]
        #expect(layout.disks.map(\.state) == [.open, .shared, .open])
        #expect(layout.disks.room.capacity == 2_000_000)
        #expect(BrokerDisks.unguidedRooms(of: brokers, in: look) == [.init(capacity: 2_000_000, free: 1_800_000)])
    }

    /// Balanced file systems report nearly the same space, and any two of their directories would fit into it.
    @Test(arguments: 0..<20 as Range<UInt64>) func equallyFullFileSystemsStayApart(seed: UInt64) {
        var random = RandomGenerator(seed: seed)
        let systems = (0..<2 + Int(seed % 4)).flatMap { [$0, $0, $0] }.map { (random.next(), $0) }.sorted(by: <).map(
            \.1)
        let report = BrokerDisks(
            systems.enumerated().map {
                BrokerDisks.Disk(path: "\($0)", capacity: 1_000_000_000, free: 400_000_000 - UInt64($1) * 100_000)
            })
        let found = report.fileSystems(holding: systems.map { _ in 200_000_000 })
        #expect(found.map { found.firstIndex(of: $0) } == systems.map { systems.firstIndex(of: $0) })
    }

    @Test func aPlanShowsTheSameUseForDirectoriesOnOneFileSystem() {
        let disks = ["a", "b"].map { path in
            var disk = BrokerDisks.Disk(path: path, capacity: 1_000, free: 900)
            disk.device = 7
            return disk
        }
        let layout = DiskLayout.all(
            of: [("1", BrokerDisks(disks))], in: Look(Look.Heading(node: "1"), groups: []), draining: [])[0]
        let move = DiskMove(partition: PartitionID(topic: "t", index: 0), source: nil, target: "b", bytes: 800)
        let plan = DiskPlan([move], in: layout, without: [])
        #expect(plan.after.map(\.used) == [900, 900] && plan.obstacle?.contains("over 85 % full") == true)
    }

    @Test func thirtyDisksSurviveTheWire() throws {
        var attributes = NodeAttributes(domain: ["eu-west-1", "eu-west-1a"], tags: [.init(key: "tier", value: "hot")])
        var list = (1...30).map { number in
            DiskUse(
                path: "/var/lib/kafka/dätä,\(number)", capacity: 8 << 40, used: UInt64(number) << 38,
                state: DiskUse.State.allCases[number % 5], isEmpty: number == 3)
        }
        (list[0].metadata, list[29].metadata) = (.voter, .copy)
        attributes.facts.disks = DiskFacts(
            list: list, work: .urgent, moves: 7, bytes: 1 << 30, problem: "a, b",
            evicted: [PartitionID(topic: "orders", index: 3)])
        attributes.facts.disks?.isUnsafe = true
        guard case .attributes(let read) = try StatePayload(.attributes, from: attributes.encoded()) else {
            throw WireError.badValue
        }
        #expect(read.facts == attributes.facts)
        #expect(read.tags == attributes.tags)
    }

    @Test func anyDiskOfAnAgentThatDoesNotSaySoMayHoldTheMetadataLog() {
        let labels = [("muster.disks", "idle,0,0,"), ("muster.disk-list", "0,1,400,0,0,2,/a")]
        let facts = DiskFacts(labels: labels.map { .init(key: $0, value: $1) })
        #expect(facts?.list.map(\.metadata) == [.unknown])
    }

    @Test(arguments: ["", ",,,,,", "0," + String(repeating: "ffffffffffffffff,", count: 5) + "x", "1,0,1,1,0,1,x"])
    func anInvalidLabelDoesNotTrap(value: String) {
        let facts = DiskFacts(labels: ["muster.disks", "muster.disk-list"].map { .init(key: $0, value: value) })
        var list = facts?.list ?? []
        #expect(list.take(1 << 53) == nil)
        #expect(list.room.spare == 0)
    }
}
