/// The load of one replica of each partition, in units that make bytes, traffic and counts comparable.
///
/// In each of the three, all wanted replicas together have `whole` units. The units do not depend on the assignment, so
/// the next plan has the same.
struct PartitionLoads {
    /// The units of all wanted replicas together.
    static let whole: Int64 = 1 << 30

    /// The units of a mean replica.
    let mean: Int64
    /// The sum over the partitions of each class.
    let byClass: [Load]
    /// The most that one partition has of each part.
    let largest: Load
    private let loads: [Load]
    private let allBytes: UInt64

    /// O(partitions).
    init(_ catalog: Catalog, nodes: Int) {
        var (bytes, traffic, replicas): (UInt64, UInt64, UInt64) = (0, 0, 0)
        for partition in 0..<catalog.count {
            let factor = UInt64(min(Int(catalog.factor[partition]), nodes))
            bytes += catalog.bytes[partition] * factor
            traffic += catalog.traffic[partition] * factor
            replicas += factor
        }
        let mean = Self.units(1, of: replicas)
        var byClass = [Load](repeating: Load(), count: catalog.classes.count)
        var largest = Load(count: mean)
        loads = (0..<catalog.count).map { partition in
            let load = Load(
                bytes: Self.units(catalog.bytes[partition], of: bytes),
                traffic: Self.units(catalog.traffic[partition], of: traffic), count: mean)
            byClass[Int(catalog.class[partition])] += load
            largest.bytes = max(largest.bytes, load.bytes)
            largest.traffic = max(largest.traffic, load.traffic)
            return load
        }
        self.mean = mean
        self.byClass = byClass
        self.largest = largest
        allBytes = bytes
    }

    /// The load of a partition's replica or leader.
    @inline(__always)
    subscript(partition: Int, role: Load.Role) -> Load {
        var load = loads[partition]
        if role == .leader { load.bytes = 0 }
        return load
    }

    /// The first partition with the most of a part.
    func partition(withMost part: Load.Part) -> Int? { loads.firstIndex { $0[part] == largest[part] } }

    /// The part of all bytes that fits into a capacity, at most `whole`.
    func room(_ capacity: UInt64) -> Int64 { capacity >= allBytes ? Self.whole : Self.units(capacity, of: allBytes) }

    /// `whole × amount / total`, rounded; 0 if the total is 0.
    private static func units(_ amount: UInt64, of total: UInt64) -> Int64 {
        guard total > 0 else { return 0 }
        let twice = total.dividingFullWidth(amount.multipliedFullWidth(by: 2 * UInt64(whole))).quotient
        return Int64(twice + 1) / 2
    }
}
