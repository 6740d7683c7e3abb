import SWIM

/// A few pages of this node's entries, with an index entry that says how many there are.
struct IndexedPages: Codable {
    /// The kind of the pages. The index entry has a kind of its own.
    private let kind: StateKey.Kind
    private var pages = PackedPages()
    /// Whether the index was ever published, or has to be.
    private var hasIndex = false
    /// The version below which pages are of an earlier run.
    private var floor: UInt64 = 0

    init(_ kind: StateKey.Kind) {
        self.kind = kind
    }

    /// Other members hold pages of an earlier run. An index has to declare them void, even if there are no pages now.
    mutating func expectIndex() { hasIndex = true }

    /// Replaces the content of the pages. Returns what has to be published, the index first.
    ///
    /// - Parameters:
    ///   - elements: in an order that does not change, each at most as large as an entry may be.
    ///   - lastVersion: the highest version that this node has made.
    ///   - force: publish everything with a new floor, because other members hold versions that this process has not
    ///     made.
    ///   - all: publish all pages, because the parts that are left out of comparisons are out of date.
    mutating func update(
        _ elements: [PackedPages.Element], lastVersion: UInt64, force: Bool, all: Bool = false
    ) -> [Publication] {
        guard let index = kind.index, hasIndex || !elements.isEmpty else { return [] }
        let formerCount = pages.count
        let changed = pages.update(elements, all: force || all)
        var publications: [Publication] = []
        if force || !hasIndex || pages.count != formerCount {
            if force || !hasIndex { floor = lastVersion }
            hasIndex = true
            let inventory = StatePayload.Inventory(pages: pages.count, floor: floor)
            append(index, page: 0, inventory.encoded(), to: &publications)
        }
        for page in changed { append(kind, page: page.number, page.bytes, to: &publications) }
        return publications
    }

    /// The payload is read back from the bytes, so that this node uses what the others can read.
    private func append(_ kind: StateKey.Kind, page: Int, _ value: [UInt8], to publications: inout [Publication]) {
        guard let payload = try? StatePayload(kind, from: value) else { return }
        publications.append((StateKey(kind, page: UInt16(page)), payload, value))
    }
}
