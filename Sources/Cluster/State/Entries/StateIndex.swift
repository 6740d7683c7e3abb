import CPrefetch
import SWIM

/// The stored versions of all entries, in the order in which two nodes compare their states, with the hashes that they
/// compare first.
///
/// An entry's place determines its bucket. Buckets and hashes are updated with every change, so that a comparison reads
/// only the entries that it covers.
struct StateIndex {
    /// An entry without its value.
    struct Item {
        /// Its place in the order.
        var place: UInt64
        var reference: StateEntry.Reference
        /// The number of its owner.
        var owner: Int32
        var version: UInt64

        /// What the entry adds to the digest.
        var hash: UInt64 { StateEntry.hash(place: place, version: version) }
    }

    /// Each bucket is in the order of the places. Two entries hardly ever have the same place.
    private var buckets = [[Item]](repeating: [], count: DigestMessage.buckets)
    /// By bucket: the sum of the hashes of the present owners' entries.
    private(set) var hashes = [UInt64](repeating: 0, count: DigestMessage.buckets)
    /// The sum of all ``hashes``.
    private(set) var digest: UInt64 = 0

    /// The number of entries.
    var count: Int { buckets.reduce(0) { $0 + $1.count } }

    /// The stored version of an entry; nil if there is none.
    func version(of reference: StateEntry.Reference) -> UInt64? {
        let place = reference.place
        let bucket = DigestMessage.bucket(of: place)
        let (position, isHeld) = find(reference, at: place)
        return isHeld ? buckets[bucket][position].version : nil
    }

    /// The items in a range of places and in some of the buckets, in order and up to a limit.
    ///
    /// - Parameter buckets: one bit per bucket.
    func items(in places: ClosedRange<UInt64>, buckets wanted: UInt64, limit: Int = .max) -> [Item] {
        let (first, last) = (DigestMessage.bucket(of: places.lowerBound), DigestMessage.bucket(of: places.upperBound))
        let numbers = (first...last).lazy.filter { wanted >> UInt64($0) & 1 == 1 }
        var items: [Item] = []
        items.reserveCapacity(min(limit, numbers.reduce(0) { $0 + buckets[$1].count }))
        for number in numbers {
            let bucket = buckets[number]
            let start = number == first ? bucket.partitioningIndex { $0.place >= places.lowerBound } : 0
            let end = number == last ? bucket.partitioningIndex { $0.place > places.upperBound } : bucket.count
            items += bucket[start..<end].prefix(limit - items.count)
            guard items.count < limit else { break }
        }
        return items
    }

    /// Stores an entry's version in place of the former one.
    ///
    /// - Parameter isCounted: whether its owner is present.
    mutating func insert(_ item: Item, isCounted: Bool) {
        let bucket = DigestMessage.bucket(of: item.place)
        let (position, isHeld) = find(item.reference, at: item.place)
        if isHeld {
            if isCounted { add(0 &- buckets[bucket][position].hash, to: bucket) }
            buckets[bucket][position] = item
        } else {
            // A bucket with one entry usually gets more.
            if buckets[bucket].isEmpty { buckets[bucket].reserveCapacity(8) }
            buckets[bucket].insert(item, at: position)
        }
        if isCounted { add(item.hash, to: bucket) }
    }

    /// Removes an entry, which must be stored in this version.
    mutating func remove(_ item: Item, isCounted: Bool) {
        let bucket = DigestMessage.bucket(of: item.place)
        let (position, isHeld) = find(item.reference, at: item.place)
        precondition(isHeld, "the entry is not held")
        buckets[bucket].remove(at: position)
        if isCounted { add(0 &- item.hash, to: bucket) }
    }

    /// The owner of an entry has come or gone.
    mutating func count(_ item: Item, _ isCounted: Bool) {
        add(isCounted ? item.hash : 0 &- item.hash, to: DigestMessage.bucket(of: item.place))
    }

    /// Prefetches the data around a place's expected position.
    @inline(__always)
    func fetch(_ place: UInt64) {
        let item = buckets[DigestMessage.bucket(of: place)].withUnsafeBufferPointer { bucket in
            bucket.baseAddress.map { $0 + StateIndex.expectedPosition(of: place, count: bucket.count) }
        }
        if let item { muster_prefetch(item) }
    }

    /// Places are spread evenly. So each is only a few positions away from where a perfectly even spread would put it.
    @inline(__always)
    private static func expectedPosition(of place: UInt64, count: Int) -> Int {
        Int((place &* UInt64(DigestMessage.buckets)).multipliedFullWidth(by: UInt64(count)).high)
    }

    /// The position of an entry in its bucket, or where it would be.
    private func find(_ reference: StateEntry.Reference, at place: UInt64) -> (position: Int, isHeld: Bool) {
        let bucket = buckets[DigestMessage.bucket(of: place)]
        let expected = StateIndex.expectedPosition(of: place, count: bucket.count)
        let near = max(0, expected - 16)..<min(bucket.count, expected + 16)
        // A member that chooses its keys on purpose can have places that are not spread evenly.
        let isNear =
            (near.lowerBound == 0 || bucket[near.lowerBound - 1].place < place)
            && (near.upperBound == bucket.count || bucket[near.upperBound].place >= place)
        var position = bucket[isNear ? near : 0..<bucket.count].partitioningIndex { $0.place >= place }
        while position < bucket.count, bucket[position].place == place {
            if bucket[position].reference == reference { return (position, true) }
            position += 1
        }
        return (position, false)
    }

    private mutating func add(_ hash: UInt64, to bucket: Int) {
        hashes[bucket] &+= hash
        digest &+= hash
    }
}
