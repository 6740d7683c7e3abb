import Placement
import SWIM

/// The coordinator's holds as it publishes them, in pages.
struct HoldPages: Codable {
    /// The most holds that are published. The first ones are about the whole cluster.
    static let mostHolds = 64
    /// How often the remaining times are published again, for nodes that hear of them late.
    static let refreshInterval: Nanoseconds = .seconds(60)

    /// One page: the holds, and their bytes.
    struct Page {
        var holds: [Hold]
        var bytes: [UInt8]
    }

    private var pages = PackedPages()
    private var refreshedAt: Instant?

    /// The number of pages.
    var count: Int { pages.count }

    /// Whether the pages have to be published again only because time has passed.
    func isStale(at now: Instant) -> Bool {
        count > 0 && refreshedAt.map { now - $0 >= HoldPages.refreshInterval } ?? true
    }

    /// Replaces the holds. Returns the pages that have to be published, with their numbers.
    ///
    /// - Parameter all: whether to publish all pages, changed or not.
    mutating func update(_ holds: [Hold], all: Bool, at now: Instant) -> [(number: Int, page: Page)] {
        let told = Array(holds.prefix(HoldPages.mostHolds))
        let isRefreshed = all || isStale(at: now)
        if isRefreshed || count == 0 { refreshedAt = now }
        let elements = told.map { PackedPages.Element(bytes: $0.encoded(at: now), meaning: $0.meaning) }
        return pages.update(elements, all: isRefreshed).map { page in
            (page.number, Page(holds: Array(told[page.elements]), bytes: page.bytes))
        }
    }
}
