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
    /// The time between two pages whose replicas have only grown. It is shorter if a round would take over twenty
    /// minutes.
    private var growthInterval: Nanoseconds { min(.seconds(40), .seconds(1_200) / UInt64(max(1, states.count))) }

    private struct PageState: Codable {
        /// When it was published last, and the bytes of its replicas then.
        var publishedAt = Instant(nanoseconds: 0)
        var bytes: UInt64 = 0
        /// Nil if it has no unpublished changes.
        var urgency: Urgency?
    }

    private(set) var pager = Pager<ReplicaPage>(empty: ReplicaPage())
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
    private var publishedCount: Int?
    /// The version below which pages are of an earlier run; nil before the first report.
    private var floor: UInt64?

    /// Handles a complete report of the broker.
    mutating func update(_ reports: [ReplicaReport], at now: Instant) {
        isBrokerAbsent = false
        take(reports, at: now)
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
            if reports[index].votesAtOnce, !Mutant.keepsSilentLeaders.isActive { reports[index].group.index = 0 }
        }
        take(reports, at: now)
    }

    private mutating func take(_ reports: [ReplicaReport], at now: Instant) {
        hasReported = true
        // Most reports are equal to the last one.
        guard !pager.holds(reports) else { return deadline = nextDue(after: now) }
        var sorted = reports
        if !zip(sorted, sorted.dropFirst()).allSatisfy({ $0.partition < $1.partition }) {
            sorted.sort { $0.partition < $1.partition }
        }
        var accepted: [ReplicaReport] = []
        accepted.reserveCapacity(sorted.count)
        for report in sorted {
            guard report.isWellFormed, accepted.last?.partition != report.partition, pager.accepts(report) else {
                rejected += 1
                continue
            }
            accepted.append(report)
        }
        let changes = pager.update(accepted)
        states.removeLast(max(0, states.count - pager.pages.count))
        while states.count < pager.pages.count { states.append(PageState()) }
        for change in changes {
            states[change.page].urgency = max(states[change.page].urgency ?? .growth, change.urgency)
        }
        deadline = nextDue(after: now)
    }

    /// The bytes of the replicas, at most 2^62. Growth counts only once other members can know of it. O(replicas).
    var bytes: UInt64 {
        zip(pager.pages, states).reduce(0) { sum, page in
            min(sum + min(page.0.bytes, page.1.urgency == .growth ? page.1.bytes : .max), 1 << 62)
        }
    }

    /// Publishes what is due.
    ///
    /// - Parameter force: publish everything again, because other members hold higher versions than this process has
    ///   made.
    mutating func publish(into state: inout ReplicatedState, at now: Instant, force: Bool = false) -> [StateEntry] {
        guard hasReported else { return [] }
        var entries: [StateEntry] = []
        let count = pager.pages.count + (isBrokerAbsent ? 1 : 0)
        if publishedCount != count || force {
            publishedCount = count
            // Pages of earlier runs of the process are void.
            let floor = force ? state.lastVersion : self.floor ?? state.lastVersion
            self.floor = floor
            let inventory = StatePayload.Inventory(pages: count, floor: floor)
            entries.append(
                state.publish(StateKey(.inventory), .inventory(inventory), value: inventory.encoded()))
        }
        let grown = states.indices.lazy.filter { [states] in states[$0].urgency == .growth }
            .min { states[$0].publishedAt < states[$1].publishedAt }
        for page in pager.pages.indices {
            guard force || dueTime(of: page).map({ $0 <= now }) ?? false else { continue }
            if states[page].urgency == .growth, !force {
                guard page == grown else { continue }
                growthAt = now + growthInterval
            }
            states[page] = PageState(publishedAt: now, bytes: pager.pages[page].bytes)
            entries.append(
                state.publish(
                    StateKey(.replicas, page: UInt16(page)), .replicas(pager.pages[page].elements),
                    value: pager.pages[page].encoded()))
        }
        deadline = nextDue(after: now)
        return entries
    }

    private func nextDue(after now: Instant) -> Instant? {
        states.indices.lazy.compactMap(dueTime).min().map { max(now, $0) }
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
