import Cluster
import MusterAPI
import SWIM

/// Makes all lines of one subscriber, and numbers them. A plain value: no lock, no task, no clock.
struct UpdateFeed {
    /// For how long after the node's start a snapshot waits at most until the node has heard the others and the brokers.
    /// Otherwise a program would lose its routes and its brokers whenever its agent restarts.
    static let startPatience: Nanoseconds = .seconds(5)

    /// For how long after the node's start such a snapshot is stale if a broker has never reported.
    static let reportPatience: Nanoseconds = .seconds(60)

    private let subjects: ClusterUpdate.Subjects
    /// Whether the node has addresses of other members.
    private let expectsOthers: Bool
    /// Whether a snapshot is stale while the first reports of brokers are missing.
    private let awaitsReports: Bool
    /// Whether the subscriber may know brokers from an earlier process of the node.
    private let mayKnowBrokers: Bool
    private var members: MemberFeed
    /// Nil before the first snapshot, and if partitions were not asked for.
    private var routes: RouteFeed?
    /// A snapshot that waits, with the events since then.
    private var postponed: (list: MemberList, revision: UInt64, until: Instant)?
    private var lines: ArraySlice<UpdateRecord> = []
    /// Why the last snapshot may be wrong; nil if it was current.
    private var staleness: Staleness?
    /// Until when missing reports make a snapshot stale; nil before the first one.
    private var reportsDueAt: Instant?
    /// Whether the subscriber needs another snapshot, because the node has become stale or current since the last one.
    private(set) var needsSnapshot = false
    /// The revision of the next line.
    private var revision: UInt64 = 0
    /// Whether the node has ended. Lines may still be left.
    private(set) var isEnded = false

    /// - Parameter mayKnowRoutes: whether the subscriber may have routes from an earlier process of the node.
    init(_ subjects: ClusterUpdate.Subjects, expectsOthers: Bool, mayKnowRoutes: Bool = true) {
        awaitsReports = mayKnowRoutes && subjects.contains(.partitions)
        (self.subjects, mayKnowBrokers) = (subjects, mayKnowRoutes)
        self.expectsOthers = expectsOthers
        members = MemberFeed(tellsTags: subjects.contains(.tags))
    }

    /// When to call ``take(_:areLast:_:at:)`` even if nothing happens.
    var deadline: Instant? {
        let reports = staleness == .unreported ? reportsDueAt : nil
        return postponed?.until ?? [members.deadline, routes?.deadline, reports].compactMap(\.self).min()
    }

    /// Whether a view can cause a line without an event.
    var needsViews: Bool { subjects.contains(.partitions) || postponed != nil || members.needsViews }

    /// The next line; nil if everything that was taken has been told.
    mutating func next() -> UpdateRecord? {
        guard var line = lines.popFirst() ?? routes?.nextPage() else { return nil }
        if lines.isEmpty { lines = [] }
        if line.type == .snapshot, !subjects.isEmpty { line.include = subjects.words }
        if line.type == .snapshot { line.stale = staleness?.text }
        line.revision = revision
        revision += 1
        return line
    }

    /// Whether to add a snapshot to the subscription now.
    mutating func takeSnapshotRequest() -> Bool {
        defer { needsSnapshot = false }
        return needsSnapshot
    }

    /// Takes what has happened since the last call. Call it only when there is no line left.
    ///
    /// - Parameters:
    ///   - elements: what waited in the subscription.
    ///   - areLast: whether the node has ended.
    ///   - edition: the newest view, read after the elements.
    mutating func take(_ elements: [MembershipEvents.Element], areLast: Bool, _ edition: Edition, at now: Instant) {
        isEnded = areLast
        // A node that stops before it has caught up would only replace what the subscriber knows by less.
        guard !areLast || reportsDueAt != nil || edition.staleness == nil else { return }
        var elements = elements
        if subjects.contains(.partitions) || postponed != nil || awaitsBrokers(edition.view) {
            elements = elements.filter { !postpone($0, edition.view, at: now) }
            if let (list, revision, until) = postponed {
                guard areLast || until <= now || isInformed(edition.view) else { return }
                (postponed, elements) = (nil, [list.snapshot(revision: revision)])
                if subjects.contains(.partitions) { routes = RouteFeed(edition) }
            } else {
                routes?.take(edition, at: now)
            }
        }
        if case .snapshot(_, let first)? = elements.first { revision = max(revision, first) }
        let wasCurrent = staleness == nil
        noteStaleness(of: edition, hasSnapshot: elements.contains(where: \.isSnapshot), at: now)
        lines = ArraySlice(members.take(elements, edition, at: now))
        if areLast { lines += members.finish(edition) }
        // The snapshot that says so may come only after these lines.
        guard wasCurrent, let reason = edition.staleness?.text else { return }
        for place in lines.indices where lines[place].type == .change { lines[place].stale = reason }
    }

    private mutating func noteStaleness(of edition: Edition, hasSnapshot: Bool, at now: Instant) {
        guard hasSnapshot || reportsDueAt != nil else { return }
        let age = min(edition.view.members.first?.stateAge ?? 0, UpdateFeed.reportPatience)
        let due = reportsDueAt ?? now + (UpdateFeed.reportPatience - age)
        let lacksReports = awaitsReports && now < due && edition.view.lacksFirstReports
        let present = edition.staleness ?? (lacksReports ? .unreported : nil)
        // A member that joins later does not make the routes stale.
        reportsDueAt = present == nil ? now : due
        needsSnapshot = !hasSnapshot && (present == nil) != (staleness == nil)
        if !needsSnapshot { staleness = present }
    }

    /// Keeps a snapshot back, and applies later events to it, so that its partitions can follow it at once. Returns
    /// whether the element was kept.
    private mutating func postpone(_ element: MembershipEvents.Element, _ view: ClusterView, at now: Instant) -> Bool {
        switch element {
        case .snapshot(let all, let revision):
            let age = min(view.members.first?.stateAge ?? 0, UpdateFeed.startPatience)
            postponed = (MemberList(all), revision, postponed?.until ?? now + (UpdateFeed.startPatience - age))
        case .change(let event, let revision):
            postponed?.list.apply(event)
            postponed?.revision = revision
        }
        return postponed != nil
    }

    /// Whether the first snapshot would call a broker unknown only because this node has just started.
    private func awaitsBrokers(_ view: ClusterView) -> Bool {
        mayKnowBrokers && reportsDueAt == nil && view.lacksBrokerStates
            && view.members.first?.stateAge ?? 0 < UpdateFeed.startPatience
    }

    private func isInformed(_ view: ClusterView) -> Bool {
        guard subjects.contains(.partitions) else { return !view.lacksBrokerStates }
        guard !view.isCatchingUp, view.members.count > 1 || !expectsOthers else { return false }
        // If all agents have restarted, they agree at once, because none has polled its broker yet.
        return !view.members.contains {
            $0.member.state.isPresent && $0.attributes?.willReport == true && (!$0.hasReported || $0.isBrokerAbsent)
        }
    }
}

extension ClusterView {
    fileprivate var lacksBrokerStates: Bool {
        members.contains {
            $0.member.state.isPresent && $0.attributes != nil && $0.brokerState == .unknown
                && (!$0.hasReported || $0.isReportFormer)
        }
    }

    /// Whether a present member has a broker of which nothing is known yet.
    fileprivate var lacksFirstReports: Bool {
        members.contains { $0.member.state.isPresent && $0.attributes?.willReport == true && !$0.hasReported }
    }
}

extension MembershipEvents.Element {
    fileprivate var isSnapshot: Bool {
        if case .snapshot = self { true } else { false }
    }
}
