import Cluster

/// Tells which elements of a list are new or gone, by a hash of each one's text.
struct Fingerprints<ID: Hashable & Comparable & Codable & Sendable> {
    /// So many elements are decoded at a time. The decoder takes several times the memory of their text.
    private static var batch: Int { 500 }

    /// By the hashes, whose key differs from process to process.
    private var ids: [Int: ID] = [:]

    /// Takes the next list. Returns nil if one of its elements is invalid or named twice; then this value is void.
    ///
    /// - Parameter decode: reads the elements in the text of a list.
    mutating func compare<Element>(
        _ places: [Range<Int>], in text: [UInt8], id: (Element) -> ID, decode: ([UInt8]) -> [Element]?
    ) -> LookChanges.Difference<Element, ID>? {
        var present = [Int: ID](minimumCapacity: places.count)
        var fresh: [(hash: Int, place: Range<Int>)] = []
        text.withUnsafeBytes { text in
            for place in places {
                var hasher = Hasher()
                hasher.combine(bytes: UnsafeRawBufferPointer(rebasing: text[place]))
                let hash = hasher.finalize()
                if let id = ids.removeValue(forKey: hash) { present[hash] = id } else { fresh.append((hash, place)) }
            }
        }
        var changed: [Element] = []
        changed.reserveCapacity(fresh.count)
        for start in stride(from: 0, to: fresh.count, by: Self.batch) {
            var list = [UInt8(ascii: "[")]
            for (_, place) in fresh[start...].prefix(Self.batch) { list += text[place] + [UInt8(ascii: ",")] }
            list[list.count - 1] = UInt8(ascii: "]")
            guard let elements = decode(list) else { return nil }
            changed += elements
        }
        let changedIDs = changed.map(id)
        let (distinct, former) = (Set(changedIDs), Set(ids.values))
        guard changedIDs.count == fresh.count, distinct.count == fresh.count else { return nil }
        // Only an element that has not just lost its former text can have a second one.
        guard distinct.isSubset(of: former) || !present.values.contains(where: distinct.contains) else { return nil }
        for (element, id) in zip(fresh, changedIDs) { present[element.hash] = id }
        ids = present
        if !zip(changedIDs, changedIDs.dropFirst()).allSatisfy({ $0 < $1 }) { changed.sort { id($0) < id($1) } }
        return LookChanges.Difference(changed: changed, removed: former.subtracting(distinct).sorted())
    }
}
