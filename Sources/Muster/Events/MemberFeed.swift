import MusterAPI
import SWIM

/// Makes one subscriber's lines about members, from the events of the member list and the views after them. A plain
/// value.
///
/// A member's tags and the word that it leaves for good travel apart from the member list. So an event that needs them
/// waits for them, and the events of other members go ahead. Tags that come too late for it follow as `updated`.
struct MemberFeed {
    /// How long an event waits at most. Tags usually come within three rounds of gossip.
    static let patience: Nanoseconds = .seconds(2)

    /// A member as the subscriber is told of it.
    private struct Description {
        var member: Member
        var labels: Edition.Labels?
        var isGoneForGood = false

        var record: EventRecord.Member {
            var record = EventRecord.Member(member, labels: labels)
            if member.state == .left { record.departure = isGoneForGood ? .forGood : .forNow }
            return record
        }
    }

    private struct Waiting {
        var event: MembershipEvent
        var revision: UInt64
        /// The labels before the event: a view no longer has those of a member that was removed.
        var labels: Edition.Labels?
        var until: Instant
    }

    private let tellsTags: Bool
    /// The revision of the last event or snapshot; nil before the first.
    private var revision: UInt64?
    /// The members of the last view that was compared, and its number.
    private var compared: (members: [MemberID: Edition.Entry], number: UInt64) = ([:], 0)
    /// At most one event for each member.
    private var waiting: [MemberID: Waiting] = [:]
    /// The members that are dead or have left, as they were told.
    private var absent: [MemberID: Description] = [:]
    /// The present members that were told without the labels of their process, and with which ones instead.
    private var provisional: [MemberID: Edition.Labels?] = [:]
    /// The states of the brokers, as they were told. Only a line of its own changes one, so that no handler misses that.
    private var brokers: [MemberID: MemberBrokerState] = [:]
    private var lines: [UpdateRecord] = []

    init(tellsTags: Bool) {
        self.tellsTags = tellsTags
    }

    /// When a waiting event has to be told.
    var deadline: Instant? { waiting.values.lazy.map(\.until).min() }

    /// Whether a view can cause a line without an event.
    var needsViews: Bool {
        tellsTags || !waiting.isEmpty || !provisional.isEmpty
            || absent.values.contains { $0.member.state == .left && !$0.isGoneForGood }
    }

    /// Returns the lines for what has happened since the last call. They have no revisions yet.
    ///
    /// - Parameter edition: the newest view.
    mutating func take(_ elements: [MembershipEvents.Element], _ edition: Edition, at now: Instant) -> [UpdateRecord] {
        // The view takes its place among the events.
        compare(edition)
        for element in elements {
            revision = element.revision
            switch element {
            case .snapshot(let members, _): restart(with: members, edition)
            case .change(let event, let revision): take(event, revision: revision, edition, at: now)
            }
            compare(edition)
        }
        tellWaiting(edition) { $0.until <= now }
        defer { lines = [] }
        return lines
    }

    /// Returns the lines of all events that still wait, because no other view will come.
    mutating func finish(_ edition: Edition) -> [UpdateRecord] {
        tellWaiting(edition) { _ in true }
        defer { lines = [] }
        return lines
    }

    // MARK: - Events

    private mutating func restart(with members: [Member], _ edition: Edition) {
        tellWaiting(edition) { $0.event.kind == .died }
        (waiting, absent, provisional, compared) = ([:], [:], [:], (edition.members, edition.number))
        brokers = [:]
        var line = UpdateRecord(.snapshot)
        line.members = members.map { member in
            let description = describe(member, revision: revision ?? 0, edition)
            if !member.state.isPresent { absent[member.id] = description }
            noteProvisional(description, edition)
            brokers[member.id] = edition.members[member.id]?.brokerState
            var record = description.record
            record.brokerState = brokers[member.id]
            return record
        }
        lines.append(line)
    }

    private mutating func take(_ event: MembershipEvent, revision: UInt64, _ edition: Edition, at now: Instant) {
        let id = event.member.id
        // The events of one member stay in their order.
        if let earlier = waiting.removeValue(forKey: id) { tell(earlier, edition) }
        let next = Waiting(
            event: event, revision: revision, labels: labels(of: id, edition), until: now + MemberFeed.patience)
        let hasLastLabels = edition.members[id].map { $0.areLabelsCurrent && !$0.areLabelsAwaited } ?? false
        switch event.kind {
        case .joined, .updated, .left: waiting[id] = next
        case .died where !hasLastLabels: waiting[id] = next
        case .suspected, .refuted, .died, .forgotten, .nameConflict: tell(next, edition)
        }
    }

    private mutating func tellWaiting(_ edition: Edition, where isDue: (Waiting) -> Bool) {
        for due in waiting.values.filter(isDue).sorted(by: { $0.revision < $1.revision }) {
            waiting[due.event.member.id] = nil
            tell(due, edition)
        }
    }

    private mutating func tell(_ due: Waiting, _ edition: Edition) {
        let member = due.event.member
        var description = describe(member, revision: due.revision, edition)
        description.labels = description.labels ?? due.labels
        switch due.event.kind {
        case .forgotten: description.isGoneForGood = absent.removeValue(forKey: member.id)?.isGoneForGood ?? false
        case .nameConflict: break
        case .joined, .suspected, .refuted, .died, .left, .updated:
            absent[member.id] = member.state.isPresent ? nil : description
        }
        if due.event.kind != .nameConflict { noteProvisional(description, edition) }
        append(.change, EventRecord.Change(due.event.kind), description, edition)
    }

    /// A subscriber that follows tags gets them anyway.
    private mutating func noteProvisional(_ description: Description, _ edition: Edition) {
        let (member, entry) = (description.member, edition.members[description.member.id])
        let isCurrent =
            entry?.areLabelsCurrent == true && entry?.member.incarnation.bootEpoch == member.incarnation.bootEpoch
        provisional[member.id] = tellsTags || isCurrent || !member.state.isPresent ? nil : .some(description.labels)
    }

    private mutating func append(
        _ kind: UpdateRecord.Kind, _ change: EventRecord.Change?, _ description: Description, _ edition: Edition
    ) {
        var line = UpdateRecord(kind)
        let id = description.member.id
        (line.change, line.member) = (change, description.record)
        line.member?.brokerState = brokers[id] ?? edition.members[id]?.brokerState
        brokers[id] = change == .forgotten || change == .nameConflict ? nil : line.member?.brokerState
        lines.append(line)
    }

    // MARK: - Views

    private func labels(of id: MemberID, _ edition: Edition) -> Edition.Labels? {
        edition.members[id]?.labels ?? compared.members[id]?.labels ?? absent[id]?.labels
    }

    /// - Parameter revision: the revision of the member list at which the member had this state.
    private func describe(_ member: Member, revision: UInt64, _ edition: Edition) -> Description {
        var description = Description(member: member, labels: labels(of: member.id, edition))
        guard member.state == .left else { return description }
        if let entry = edition.members[member.id] {
            // A slow subscriber's view may show a later departure.
            description.isGoneForGood =
                entry.isGoneForGood && entry.member.incarnation.bootEpoch == member.incarnation.bootEpoch
        } else {
            // A view leaves out the members that an operator has removed.
            description.isGoneForGood = edition.revision >= revision
        }
        return description
    }

    /// Tells what a view adds to the events, if it shows the member list as of the last event.
    private mutating func compare(_ edition: Edition) {
        guard edition.revision == revision else { return }
        if edition.number != compared.number {
            if tellsTags { tellTags(edition) }
            tellDeparturesForGood(edition)
        }
        tellLateLabels(edition)
        tellWaiting(edition) { due in
            guard let entry = edition.members[due.event.member.id] else { return true }
            return due.event.member.state.isPresent ? entry.areLabelsCurrent : !entry.areLabelsAwaited
        }
        tellBrokers(edition)
        compared = (edition.members, edition.number)
    }

    private mutating func tellBrokers(_ edition: Edition) {
        let changed = edition.members.values.filter { entry in
            let id = entry.member.id
            // A view also has members that only groups name.
            guard let state = entry.brokerState, entry.member.state.isPresent || absent[id] != nil else { return false }
            // A stop must not wait for the tags of a member that the subscriber knows.
            return state != brokers[id] && (waiting[id] == nil || state == .down && brokers[id] != nil)
        }
        for entry in changed.sorted(by: { $0.member.name < $1.member.name }) {
            let id = entry.member.id
            if let earlier = waiting.removeValue(forKey: id) { tell(earlier, edition) }
            let former = brokers.updateValue(entry.brokerState ?? .unknown, forKey: id)
            // Where there is no broker, the line with the tags says so.
            guard former != nil || entry.brokerState != .noBroker && entry.brokerState != .unknown else { continue }
            append(.change, .updated, absent[id] ?? Description(member: entry.member, labels: entry.labels), edition)
            lines[lines.count - 1].member?.formerBrokerState = former ?? .unknown
        }
    }

    private mutating func tellLateLabels(_ edition: Edition) {
        let arrived = provisional.keys.compactMap { edition.members[$0] }
            .filter { $0.areLabelsCurrent && waiting[$0.member.id] == nil }
        for entry in arrived.sorted(by: { $0.member.name < $1.member.name }) {
            guard let told = provisional.removeValue(forKey: entry.member.id), told != entry.labels else { continue }
            append(.change, .updated, Description(member: entry.member, labels: entry.labels), edition)
        }
    }

    private mutating func tellTags(_ edition: Edition) {
        let changed = edition.members.values.filter { entry in
            let id = entry.member.id
            guard waiting[id] == nil, entry.labels != nil else { return false }
            guard entry.member.state.isPresent else { return absent[id].map { $0.labels != entry.labels } ?? false }
            return entry.labels != compared.members[id]?.labels
        }
        for entry in changed.sorted(by: { $0.member.name < $1.member.name }) {
            absent[entry.member.id]?.labels = entry.labels
            append(
                .tags, nil, absent[entry.member.id] ?? Description(member: entry.member, labels: entry.labels), edition)
        }
    }

    /// Repeats `left` for members that seemed to have left only for now. Their last word was late, or an operator has
    /// removed them since.
    private mutating func tellDeparturesForGood(_ edition: Edition) {
        let stopped = absent.values.filter { !$0.isGoneForGood && waiting[$0.member.id] == nil }
        let gone = stopped.map { describe($0.member, revision: edition.revision, edition) }.filter(\.isGoneForGood)
        for description in gone.sorted(by: { $0.member.name < $1.member.name }) {
            absent[description.member.id] = description
            append(.change, .left, description, edition)
        }
    }
}
