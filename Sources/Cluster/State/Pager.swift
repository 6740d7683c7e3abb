import Placement

/// Puts elements into pages and keeps each in its page for as long as it fits, so that a change touches few pages.
struct Pager<Page: StatePage>: Codable {
    /// A page whose content is new.
    struct Change: Hashable {
        var page: Int
        var urgency: Urgency
    }

    /// A page takes new elements up to this size. The rest is left for its elements to grow.
    static var fillLimit: Int { 700 }
    /// The most pages.
    static var largestCount: Int { 8_192 }

    /// The pages. Some may be empty, but not the last one.
    private(set) var pages: [Page] = []
    private let empty: Page
    private var elements: [Page.Element] = []
    /// The page of each of `elements`.
    private var places: [Int32] = []

    /// Creates a pager without elements.
    init(empty: Page) {
        self.empty = empty
    }

    /// Whether an element fits into an empty page.
    func accepts(_ element: Page.Element) -> Bool {
        empty.size + empty.cost(of: element) <= StateEntry.largestValue
    }

    /// Whether these are the current elements, in their order.
    func holds(_ new: [Page.Element]) -> Bool { elements == new }

    /// Replaces all elements. Returns the pages that changed, in order.
    ///
    /// - Parameter new: in the order of their partitions, at most one each, all of them acceptable.
    /// - Complexity: O(*n*), and the work of encoding for the pages that changed.
    mutating func update(_ new: [Page.Element]) -> [Change] {
        var touched = [Urgency?](repeating: nil, count: pages.count)
        var newPlaces = [Int32](repeating: -1, count: new.count)
        compare(with: new, places: &newPlaces, touched: &touched)

        if touched.contains(where: { $0 != nil }) {
            var rebuilt = pages
            for page in pages.indices where touched[page] != nil { rebuilt[page] = empty }
            for index in new.indices {
                let page = Int(newPlaces[index])
                guard page >= 0, touched[page] != nil else { continue }
                if rebuilt[page].size + rebuilt[page].cost(of: new[index]) <= StateEntry.largestValue {
                    rebuilt[page].append(new[index])
                } else {
                    newPlaces[index] = -1
                    touched[page] = .news
                }
            }
            pages = rebuilt
        }
        var firstOpen = 0
        for index in new.indices where newPlaces[index] < 0 {
            guard let page = place(new[index], from: &firstOpen) else { continue }
            newPlaces[index] = Int32(page)
            if page == touched.count { touched.append(.news) } else { touched[page] = .news }
        }
        elements = new
        places = newPlaces
        while let last = pages.last, last.elements.isEmpty { pages.removeLast() }
        return pages.indices.compactMap { page in
            touched[page].map { Change(page: page, urgency: $0) }
        }
    }

    /// Finds the pages of the elements that stay, and which pages have changed.
    private func compare(with new: [Page.Element], places newPlaces: inout [Int32], touched: inout [Urgency?]) {
        var old = 0
        for (index, element) in new.enumerated() {
            while old < elements.count, elements[old].partition < element.partition {
                if places[old] >= 0 { touched[Int(places[old])] = .news }
                old += 1
            }
            guard old < elements.count, elements[old].partition == element.partition else { continue }
            let place = places[old]
            newPlaces[index] = place
            if place >= 0, elements[old] != element {
                touched[Int(place)] = max(touched[Int(place)] ?? .growth, element.urgency(since: elements[old]))
            }
            old += 1
        }
        while old < elements.count {
            if places[old] >= 0 { touched[Int(places[old])] = .news }
            old += 1
        }
    }

    /// Puts a new element into one of the first pages that have room, into the last page, or into a new one. Searching
    /// all pages would cost more than a little room is worth. Returns nil if there are too many pages.
    private mutating func place(_ element: Page.Element, from firstOpen: inout Int) -> Int? {
        while firstOpen < pages.count, pages[firstOpen].size + 48 > Pager.fillLimit { firstOpen += 1 }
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
        pages[page].elements.isEmpty || pages[page].size + pages[page].cost(of: element) <= Pager.fillLimit
    }
}
