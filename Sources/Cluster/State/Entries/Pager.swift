import Placement

/// Puts elements into pages and keeps each in its page for as long as it fits, so that a change touches few pages.
struct Pager<Page: StatePage>: Codable {
    /// A page whose content is new.
    struct Change: Hashable {
        var page: Int
        var urgency: Urgency
    }

    /// A page takes new elements up to this size. The rest is left for its elements to grow.
    private let fillLimit: Int
    /// The most pages.
    static var largestCount: Int { 8_192 }

    /// The pages. Some may be empty, but not the last one.
    private(set) var pages: [Page] = []
    private let empty: Page
    /// The page of each element. Never iterated.
    private var places: [PartitionID: Int32] = [:]

    /// Creates a pager without elements.
    init(empty: Page, scale: Scale = Scale()) {
        self.empty = empty
        fillLimit = scale.pageFill
    }

    /// Whether an element fits into an empty page.
    func accepts(_ element: Page.Element) -> Bool {
        empty.size + empty.cost(of: element) <= StateEntry.largestValue
    }

    /// What would have to change for these to be the elements.
    ///
    /// - Parameter new: at most one for each partition.
    /// - Complexity: O(*n*)
    func difference(to new: [Page.Element]) -> (changed: [Page.Element], removed: [PartitionID]) {
        var (changed, kept): ([Page.Element], Int) = ([], 0)
        for index in new.indices {
            guard let page = places[new[index].partition].map({ Int($0) }) else {
                changed.append(new[index])
                continue
            }
            kept += 1
            let place = Self.place(of: new[index].partition, in: pages[page].elements)
            if pages[page].elements[place] != new[index] { changed.append(new[index]) }
        }
        guard kept < places.count else { return (changed, []) }
        let wanted = Set(new.indices.lazy.map { new[$0].partition })
        let all = pages.flatMap { page in page.elements.indices.map { page.elements[$0].partition } }
        return (changed, all.filter { !wanted.contains($0) })
    }

    /// Replaces all elements. Returns the pages that changed, in order.
    ///
    /// - Parameter new: at most one for each partition, all of them acceptable.
    mutating func update(_ new: [Page.Element]) -> [Change] {
        let (changed, removed) = difference(to: new)
        return update(changed: changed, removed: removed)
    }

    /// Replaces, adds and removes some elements. Returns the pages that changed, in order.
    ///
    /// - Complexity: O(pages), and the work of encoding for those that changed.
    mutating func update(changed: [Page.Element], removed: [PartitionID]) -> [Change] {
        var touched = [Urgency?](repeating: nil, count: pages.count)
        var contents = pages.indices.map { pages[$0].elements }
        var homeless: [Page.Element] = []
        for partition in removed {
            guard let page = places.removeValue(forKey: partition).map({ Int($0) }) else { continue }
            contents[page].remove(at: Self.place(of: partition, in: contents[page]))
            touched[page] = .news
        }
        for element in changed {
            guard let page = places[element.partition].map({ Int($0) }) else {
                homeless.append(element)
                continue
            }
            let place = Self.place(of: element.partition, in: contents[page])
            guard contents[page][place] != element else { continue }
            touched[page] = max(touched[page] ?? .growth, element.urgency(since: contents[page][place]))
            contents[page][place] = element
        }
        for page in pages.indices where touched[page] != nil {
            let outgrown = refill(page, with: contents[page])
            if !outgrown.isEmpty { touched[page] = .news }
            homeless += outgrown
        }
        contents = []
        // Partitions that move together are neighbours in this order.
        var firstOpen = 0
        for index in homeless.indices.sorted(by: { homeless[$0].partition < homeless[$1].partition }) {
            let page = place(homeless[index], from: &firstOpen)
            places[homeless[index].partition] = page.map { Int32($0) }
            guard let page else { continue }
            if page == touched.count { touched.append(.news) } else { touched[page] = .news }
        }
        while let last = pages.last, last.elements.isEmpty { pages.removeLast() }
        return pages.indices.compactMap { page in touched[page].map { Change(page: page, urgency: $0) } }
    }

    /// The place of a partition in a page that has it.
    private static func place(of partition: PartitionID, in elements: [Page.Element]) -> Int {
        let place = elements.indices.first {
            elements[$0].partition.index == partition.index && elements[$0].partition.topic == partition.topic
        }
        guard let place else { preconditionFailure("an element is in the page that is noted for it") }
        return place
    }

    /// Fills a page again. Returns the elements that no longer fit.
    private mutating func refill(_ page: Int, with elements: [Page.Element]) -> [Page.Element] {
        pages[page] = empty
        for element in elements { pages[page].append(element) }
        // Nearly always they all fit, and each was measured only once.
        guard pages[page].size > StateEntry.largestValue else { return [] }
        var outgrown: [Page.Element] = []
        pages[page] = empty
        for element in elements {
            if pages[page].size + pages[page].cost(of: element) <= StateEntry.largestValue {
                pages[page].append(element)
            } else {
                outgrown.append(element)
            }
        }
        return outgrown
    }

    /// Puts a new element into one of the first pages that have room, into the last page, or into a new one. Searching
    /// all pages would cost more than a little room is worth. Returns nil if there are too many pages.
    private mutating func place(_ element: Page.Element, from firstOpen: inout Int) -> Int? {
        while firstOpen < pages.count, pages[firstOpen].size + 48 > fillLimit { firstOpen += 1 }
        let last = pages.count - 1
        for page in firstOpen..<min(firstOpen + 4, pages.count) where hasRoom(page, for: element) {
            pages[page].append(element)
            return page
        }
        if last >= firstOpen + 4, hasRoom(last, for: element) {
            pages[last].append(element)
            return last
        }
        guard pages.count < Pager.largestCount else { return nil }
        pages.append(empty)
        pages[last + 1].append(element)
        return last + 1
    }

    private func hasRoom(_ page: Int, for element: Page.Element) -> Bool {
        pages[page].elements.isEmpty || pages[page].size + pages[page].cost(of: element) <= fillLimit
    }
}
