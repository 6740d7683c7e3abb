import SWIM

/// This node's directives, as entries of the replicated state and as it saves them.
///
/// Voters publish all directives that they know, so a directive is safe as soon as one of them has heard of it. Other
/// nodes publish only those that they took themselves. ``Dormancy`` has the exceptions.
struct DirectivePages: Codable {
    /// The shortest and the longest interval at which elapsed times are published while any runs. A node that knows a
    /// directive only from others loses the time since the last publication. So the interval is a small part of the
    /// directive's own time.
    static let refreshIntervals: ClosedRange<Nanoseconds> = .seconds(5) ... .seconds(60)
    /// The shortest time between two saves of other nodes' directives.
    static let saveInterval: Nanoseconds = .seconds(1)

    private var pages = IndexedPages(.directivePages)
    /// When elapsed times have to be published again; nil while none runs.
    private(set) var refreshAt: Instant?

    /// Other nodes hold pages of an earlier run. An index has to declare them void, even if there are no pages now.
    mutating func expectIndex() { pages.expectIndex() }

    /// Replaces the records. Returns the pages that have to be published.
    ///
    /// - Parameters:
    ///   - isTimed: whether time matters to any of the records.
    ///   - lastVersion: the highest version that this node has made.
    ///   - force: all pages, because others hold versions that this process did not make.
    mutating func update(
        _ records: [DirectiveEntry], isTimed: Bool, lastVersion: UInt64, force: Bool, at now: Instant?
    ) -> [Publication] {
        let isRefreshed = refreshAt.map { refreshAt in now.map { $0 >= refreshAt } ?? false } ?? false
        let elements = records.map { record in
            var ageless = record
            ageless.elapsed = 0
            return PackedPages.Element(bytes: record.encoded(at: now), meaning: ageless.encoded(at: nil))
        }
        let publications = pages.update(elements, lastVersion: lastVersion, force: force, all: isRefreshed)
        guard isTimed, let now else {
            refreshAt = nil
            return publications
        }
        let next = now + DirectivePages.refreshInterval(of: records)
        refreshAt = force || isRefreshed ? next : min(refreshAt ?? next, next)
        return publications
    }

    private static func refreshInterval(of records: [DirectiveEntry]) -> Nanoseconds {
        let shortest = records.lazy.filter(\.isActive).compactMap { $0.directive?.duration }.min() ?? .max
        return min(max(shortest / 8, refreshIntervals.lowerBound), refreshIntervals.upperBound)
    }

    // MARK: - Over a restart

    /// The saved form: the records one after the other.
    static func persisted(_ records: [DirectiveEntry], at now: Instant) -> [UInt8] {
        records.reduce(into: []) { $0 += $1.encoded(at: now) }
    }

    /// The directives in the saved form of all running times.
    static func restored(_ bytes: [UInt8]) -> [DirectiveEntry] { RunningTimes(restored: bytes).directives }
}
