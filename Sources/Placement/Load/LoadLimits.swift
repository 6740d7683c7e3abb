/// The loads between which a node should stay, and the strain of a load outside them.
///
/// The strain is the excess plus its square, in relation to the share. Because of the square, it pays to move something
/// from a node far above its limit to one just above. A shortfall strains in the same way, but less, so that it is not
/// filled at the cost of an excess.
struct LoadLimits {
    /// How far a count may be from its share, in thousandths.
    static let band: Int64 = 100
    /// How far bytes or traffic may be below their share after a plan, unless the tolerance is larger.
    private static let narrowBand: Int64 = 50
    /// The bits after the point of a load divided by its share.
    private static let fractionBits: Int64 = 16

    let share: Load
    /// The most of each part.
    let upper: Load
    /// The least of each part. Only one part has such a limit.
    private let lower: Load
    /// By how many bits a shortfall strains less than an excess.
    private let leniency: Int64
    /// 2⁴² divided by the share, because divisions are slow.
    private let inverse: Load

    /// Calculates the limits of a node.
    ///
    /// - Parameters:
    ///   - tolerance: how far bytes and traffic may be above their shares, in thousandths. If a single partition has
    ///     more, that is the limit: no move could lower the peak further.
    ///   - lifted: the part with a lower limit.
    ///   - isCoarse: whether that part may be as far below its share as a count.
    init(
        of node: Int, in nodes: NodeLoads, _ loads: PartitionLoads, tolerance: UInt32, lifting lifted: Load.Part?,
        isCoarse: Bool = false
    ) {
        let (share, mean) = (nodes.shares[node], max(1, loads.mean))
        var (upper, lower, inverse) = (Load(), Load(), Load())
        for part in [Load.Part.bytes, .traffic] where nodes.largestShare[part] > 0 {
            upper[part] = max(
                share[part] * (1000 + Int64(tolerance)) / 1000,
                share[part] * loads.largest[part] / nodes.largestShare[part])
        }
        // Counts are whole numbers. A share may be slightly off, because it was rounded.
        let count = share.count + mean / 256
        upper.count = max(count * (1000 + Self.band) / 1000, count + mean * 63 / 64) / mean * mean
        if let lifted {
            let band = isCoarse || lifted == .count ? Self.band : Self.narrowBand
            // The last bit of a shortfall is not worth a move, so the limit is slightly higher than the aim.
            lower[lifted] = share[lifted] * max(0, 1002 - max(band, Int64(tolerance))) / 1000
            lower.count = lower.count / mean * mean
        }
        for part in Load.Part.allCases { inverse[part] = 1 << 42 / max(1 << 11, share[part]) }
        self.share = share
        self.upper = upper
        self.lower = lower
        self.inverse = inverse
        leniency = nodes.role == .replica ? 2 : 6
    }

    /// The strain of a load, which is 0 within the limits.
    @inline(__always)
    func strain(_ load: Load) -> Int64 { excess(load) + shortfall(load) }

    /// The strain of the parts above their limits.
    @inline(__always)
    func excess(_ load: Load) -> Int64 { strain(beyond: load - upper) }

    /// The strain of the part below its limit.
    @inline(__always)
    func shortfall(_ load: Load) -> Int64 { strain(beyond: lower - load) &>> leniency }

    /// Whether giving up a part of a load adds no shortfall.
    func canSpare(_ part: Load, of load: Load) -> Bool { shortfall(load - part) <= shortfall(load) }

    /// Whether a further load adds no excess.
    func canAdd(_ added: Load, to load: Load) -> Bool { excess(load + added) <= excess(load) }

    /// How much a load lacks to reach the lower limit.
    func lack(_ load: Load) -> Int64 {
        max(0, lower.bytes - load.bytes, lower.traffic - load.traffic, lower.count - load.count)
    }

    /// A distance from a limit that is not worth a step: about 0.05 % of the share.
    var trifle: Int64 { share.count / 2_048 }

    /// The largest of the three parts in relation to its share, in 26 bits.
    @inline(__always)
    func fullness(_ load: Load) -> Int64 {
        max(
            Self.ratio(load.bytes, inverse.bytes), Self.ratio(load.traffic, inverse.traffic),
            Self.ratio(load.count, inverse.count))
    }

    /// How full a node is with an added load, in the parts of which most is added.
    @inline(__always)
    func fullness(_ load: Load, adding added: Load) -> Int64 {
        added.bytes * Self.ratio(load.bytes + added.bytes / 2, inverse.bytes)
            + added.traffic * Self.ratio(load.traffic + added.traffic / 2, inverse.traffic)
            + added.count * Self.ratio(load.count + added.count / 2, inverse.count)
    }

    @inline(__always)
    private func strain(beyond distance: Load) -> Int64 {
        Self.strain(distance.bytes, inverse.bytes) + Self.strain(distance.traffic, inverse.traffic)
            + Self.strain(distance.count, inverse.count)
    }

    @inline(__always)
    private static func strain(_ distance: Int64, _ inverse: Int64) -> Int64 {
        // Without a branch, because the sign is unpredictable.
        let distance = distance & ~(distance &>> 63)
        return distance &+ (distance &* ratio(distance, inverse)) &>> fractionBits
    }

    /// An amount divided by a share. It is at most 1,024, so that no product overflows.
    @inline(__always)
    private static func ratio(_ amount: Int64, _ inverse: Int64) -> Int64 {
        min((amount &* inverse) &>> (42 - fractionBits), 1 << 26 - 1)
    }
}
