extension RandomAccessCollection {
    /// The position of the first element for which a condition holds; the end if there is none. The condition must also
    /// hold for all elements after that one. O(log count).
    func partitioningIndex(where isBehind: (Element) -> Bool) -> Index {
        var low = startIndex
        var count = count
        while count > 0 {
            let half = count / 2
            let middle = index(low, offsetBy: half)
            if isBehind(self[middle]) {
                count = half
            } else {
                low = index(after: middle)
                count -= half + 1
            }
        }
        return low
    }

    /// The first element with a key, in a collection that is sorted by that key. O(log count).
    func element<Key: Comparable>(_ key: Key, sortedBy keyOf: (Element) -> Key) -> Element? {
        let place = partitioningIndex { keyOf($0) >= key }
        return place < endIndex && keyOf(self[place]) == key ? self[place] : nil
    }
}

extension Array where Element: Comparable {
    /// The elements of a sorted array, each once.
    @inlinable
    package var withoutRepetitions: [Element] {
        indices.filter { $0 == 0 || self[$0 - 1] != self[$0] }.map { self[$0] }
    }

    /// Inserts an element into a sorted array, or removes it.
    mutating func include(_ element: Element, if isIncluded: Bool = true) {
        let place = partitioningIndex { $0 >= element }
        let isThere = place < count && self[place] == element
        if isIncluded, !isThere { insert(element, at: place) }
        if !isIncluded, isThere { remove(at: place) }
    }
}
