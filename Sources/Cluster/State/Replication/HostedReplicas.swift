import Placement
import SWIM

/// The local broker's replicas, and when each page of them is published.
///
/// A change of a role, of a configuration or of being caught up is published at once. If only byte counters have
/// changed, the page waits until ``progressInterval`` after its last publication. So a copy costs a page per second,
/// and not one per report. Complete replicas grow for as long as applications write, so their pages take turns: one in
/// each ``growthInterval``.
struct HostedReplicas: Codable {
    /// The shortest time between two publications of a page if only byte counters change.
    static let progressInterval: Nanoseconds = .seconds(1)
    /// How long each member adds to the time between two pages of growth. So the whole cluster publishes two a second.
    private static let growthShare: Nanoseconds = .milliseconds(500)
    /// A member that has the announcement and lacks the last page takes the broker for absent. So the page goes ahead.
    private static let pagesPatience: Nanoseconds = .seconds(20)

    /// An entry that has been published.
    struct Page {
        var entry: StateEntry
        /// False if only counters differ from its last version.
        var isNews = true
    }

    private struct PageState: Codable {
        /// When it was published last, and the bytes of its replicas then.
        var publishedAt = Instant(nanoseconds: 0)
        var publishedBytes: UInt64 = 0
        /// The bytes of its replicas now.
        var bytes: UInt64 = 0
        /// Nil if it has no unpublished changes.
        var urgency: Urgency?
    }

    /// What the inventory has to say.
    private struct Extent: Equatable, Codable {
        var pages: Int
        var isBrokerAbsent: Bool
    }

    private(set) var pager: Pager<ReplicaPage>
    private var states: [PageState] = []
    /// When the next page may be published whose replicas have only grown.
    private var growthAt = Instant(nanoseconds: 0)
    /// Whether there is anything to publish: the broker has reported, or is known to be absent.
    private(set) var hasReported = false
    /// Whether the last report is out of date, because the broker is gone.
    private(set) var isBrokerAbsent = false
    /// How many reports were left out, because they are not valid or do not fit a packet.
    private(set) var rejected: UInt64 = 0
    /// When the next page is due; nil if none waits.
    private(set) var deadline: Instant?
    /// The last complete report, while nothing has changed since.
    private var last: [ReplicaReport]?
    /// The extent at the last publication, and when the inventory is to announce it; nil: it has.
    private var extent: Extent?
    private var announceAt: Instant?
    /// The version below which pages are of an earlier run; nil before the first report.
    private var floor: UInt64?

    init(scale: Scale = Scale()) {
        pager = Pager(empty: ReplicaPage(), scale: scale)
    }

    /// Handles a complete report of the broker.
    mutating func update(_ reports: [ReplicaReport], at now: Instant) {
        isBrokerAbsent = false
        take(reports, at: now)
    }

    /// Handles what has changed since the last report.
    ///
    /// - Complexity: O(pages + changes)
    mutating func update(changed: [ReplicaReport], removed: [PartitionID], at now: Instant) {
        last = nil
        var (accepted, gone): ([ReplicaReport], [PartitionID]) = ([], removed)
        for report in changed {
            if report.isWellFormed, pager.accepts(report) {
                accepted.append(report)
            } else {
                rejected += 1
                gone.append(report.partition)
            }
        }
        let changes = pager.update(changed: accepted, removed: gone)
        states.removeLast(max(0, states.count - pager.pages.count))
        while states.count < pager.pages.count { states.append(PageState()) }
        for change in changes {
            states[change.page].urgency = max(states[change.page].urgency ?? .growth, change.urgency)
            states[change.page].bytes = pager.pages[change.page].bytes
        }
        deadline = nextDue(after: now)
    }

    /// The broker is gone, and what it holds is not known any more.
    ///
    /// Its last report stays published, so that other nodes do not consider the replicas lost. But none of them counts
    /// as caught up, and the inventory announces one page more than there is. So other nodes consider the report
    /// incomplete: a node without a complete report gets no new replicas.
    mutating func noteBrokerAbsent(at now: Instant) {
        guard !isBrokerAbsent else { return }
        isBrokerAbsent = true
        var reports = pager.pages.flatMap(\.elements)
        for index in reports.indices {
            reports[index].isCaughtUp = false
            // Such a group goes on changing, and only its leader's agent numbers the changes. Any other report is newer.
            if reports[index].votesAtOnce { reports[index].group.index = 0 }
        }
        take(reports, at: now)
    }

    private mutating func take(_ reports: [ReplicaReport], at now: Instant) {
        hasReported = true
        // Most reports are equal to the last one.
        guard reports != last else { return deadline = nextDue(after: now) }
        var distinct = reports
        if !reports.indices.dropFirst().allSatisfy({ reports[$0 - 1].partition < reports[$0].partition }) {
            let sorted = reports.sorted { $0.partition < $1.partition }
            distinct = sorted.indices.filter { $0 == 0 || sorted[$0 - 1].partition != sorted[$0].partition }
                .map { sorted[$0] }
        }
        let (before, (changed, removed)) = (rejected, pager.difference(to: distinct))
        rejected += UInt64(reports.count - distinct.count)
        update(changed: changed, removed: removed, at: now)
        if rejected == before { last = reports }
    }

    /// The bytes of the replicas, at most 2^62. Growth counts only once other members can know of it. O(pages).
    var bytes: UInt64 {
        states.reduce(0) { min($0 + min($1.bytes, $1.urgency == .growth ? $1.publishedBytes : .max), 1 << 62) }
    }

    /// Publishes what is due.
    ///
    /// - Parameters:
    ///   - members: how many members share the budget for growth.
    ///   - force: publish everything again, because other members hold higher versions than this process has made.
    mutating func publish(
        into state: inout ReplicatedState, among members: Int = 1, at now: Instant, force: Bool = false
    ) -> [Page] {
        guard hasReported else { return [] }
        var pages = announce(into: &state, at: now, force: force).map { [Page(entry: $0)] } ?? []
        let grown = states.indices.lazy.filter { [states] in states[$0].urgency == .growth }
            .min { states[$0].publishedAt < states[$1].publishedAt }
        for page in pager.pages.indices {
            guard force || dueTime(of: page).map({ $0 <= now }) ?? false else { continue }
            if states[page].urgency == .growth, !force {
                guard page == grown else { continue }
                // A round takes at most twenty minutes, if the budget allows that.
                let own = min(.seconds(40), .seconds(1_200) / UInt64(states.count))
                growthAt = now + max(own, Self.growthShare * UInt64(members))
            }
            let isNews = force || states[page].urgency == .news
            states[page] = PageState(publishedAt: now, publishedBytes: states[page].bytes, bytes: states[page].bytes)
            let entry = state.publish(
                StateKey(.replicas, page: UInt16(page)), .replicas(pager.pages[page].elements),
                value: pager.pages[page].encoded())
            pages.append(Page(entry: entry, isNews: isNews))
        }
        deadline = nextDue(after: now)
        return pages
    }

    /// Publishes the inventory, if that is due.
    private mutating func announce(into state: inout ReplicatedState, at now: Instant, force: Bool) -> StateEntry? {
        let present = Extent(pages: pager.pages.count, isBrokerAbsent: isBrokerAbsent)
        if present != extent {
            let hasOnlyGrown = extent.map { !$0.isBrokerAbsent && !isBrokerAbsent && $0.pages < present.pages }
            let waits = hasOnlyGrown == true
            (extent, announceAt) = (present, waits ? now + Self.pagesPatience : now)
        }
        guard force || announceAt.map({ $0 <= now }) ?? false else { return nil }
        announceAt = nil
        // Pages of earlier runs of the process are void.
        let floor = force ? state.lastVersion : self.floor ?? state.lastVersion
        self.floor = floor
        let inventory = StatePayload.Inventory(pages: present.pages + (isBrokerAbsent ? 1 : 0), floor: floor)
        return state.publish(StateKey(.inventory), .inventory(inventory), value: inventory.encoded())
    }

    private func nextDue(after now: Instant) -> Instant? {
        Instant.earlier(states.indices.lazy.compactMap(dueTime).min(), announceAt).map { max(now, $0) }
    }

    /// Nil if the page has no unpublished changes.
    private func dueTime(of page: Int) -> Instant? {
        let earliest = states[page].publishedAt + HostedReplicas.progressInterval
        return switch states[page].urgency {
        case .news?: Instant(nanoseconds: 0)
        case .progress?: earliest
        case .growth?: max(earliest, growthAt)
        case nil: nil
        }
    }
}

extension ReplicaPage {
    /// The bytes of its replicas.
    fileprivate var bytes: UInt64 { elements.reduce(0) { $0 + min($1.bytes, ReplicaTable.Row.largestSize) } }
}
