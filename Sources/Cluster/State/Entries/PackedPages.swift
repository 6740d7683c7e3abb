/// Packs small elements into pages, again whenever they change, and remembers what was last published in each page.
///
/// ``Pager`` is for large elements, which must keep their pages.
struct PackedPages: Codable {
    /// One element of a page.
    struct Element {
        /// The published bytes.
        var bytes: [UInt8]
        /// Stays equal as long as the element need not be published again.
        var meaning: [UInt8]
    }

    /// A page that has to be published.
    struct Page {
        var number: Int
        /// The elements in this page.
        var elements: Range<Int>
        var bytes: [UInt8]
    }

    /// The `meaning` of each page when it was last published.
    private var published: [[UInt8]] = []

    /// The number of pages.
    var count: Int { published.count }

    /// Replaces the elements. Returns the pages that have to be published.
    ///
    /// - Parameters:
    ///   - elements: in an order that does not change, each at most as large as an entry may be.
    ///   - all: return all pages, whether they have changed or not.
    mutating func update(_ elements: [Element], all: Bool) -> [Page] {
        var pages: [Page] = []
        var meanings: [[UInt8]] = []
        for (index, element) in elements.enumerated() {
            let last = pages.count - 1
            if last >= 0, pages[last].bytes.count + element.bytes.count <= StateEntry.largestValue {
                pages[last].elements = pages[last].elements.lowerBound..<index + 1
                pages[last].bytes += element.bytes
                meanings[last] += element.meaning
            } else {
                pages.append(Page(number: pages.count, elements: index..<index + 1, bytes: element.bytes))
                meanings.append(element.meaning)
            }
        }
        let former = published
        published = meanings
        return pages.filter { all || $0.number >= former.count || meanings[$0.number] != former[$0.number] }
    }
}
