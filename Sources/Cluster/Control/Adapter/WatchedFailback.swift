import SWIM

/// The watched groups that this node has handed over before a stop, and takes back afterwards.
///
/// The coordinator does not know watched groups, so it cannot keep a ``Failback`` for them. The node saves this one itself.
struct WatchedFailback: Codable {
    private struct Item: Codable {
        var mark: Failback.Mark
        /// How often the broker was asked to return the group.
        var attempts = 0
    }

    /// After so many requests the broker's choice of another leader stands.
    private static let mostAttempts = 3
    /// How long a change of leaders may take to show in a poll.
    private static let pause: Nanoseconds = .seconds(5)

    /// In the order of their marks.
    private var items: [Item]
    private var askedAt: Instant?

    init(marks: [Failback.Mark] = []) { items = Set(marks).sorted().map { Item(mark: $0) } }

    var marks: [Failback.Mark] { items.map(\.mark) }
    var count: Int { items.count }

    mutating func add(_ failbackMarks: [Failback.Mark], at now: Instant) {
        self = WatchedFailback(marks: marks + failbackMarks)
        askedAt = now
    }

    /// The groups to ask for now. Forgets those that are back, or that cannot come back.
    ///
    /// - Complexity: O(watched groups × log items)
    mutating func takeDue(in look: Look, polledAt: Instant, at now: Instant) -> [WatchedGroup.ID] {
        if let askedAt, polledAt < askedAt + Self.pause { return [] }
        var due: [WatchedGroup.ID] = []
        var open: [Item] = []
        for group in look.watched where group.leader != look.heading.node {
            guard var item = item(for: group.id.mark), item.attempts < Self.mostAttempts else { continue }
            // An election is safe only while every member is in sync.
            if group.isPlainlyWhole {
                guard group.members.contains(where: { $0.name == look.heading.node }) else { continue }
                item.attempts += 1
                due.append(group.id)
            }
            open.append(item)
        }
        items = open.sorted { $0.mark < $1.mark }
        if !due.isEmpty { askedAt = now }
        return due
    }

    private func item(for mark: Failback.Mark) -> Item? { items.element(mark, sortedBy: \.mark) }
}

extension WatchedGroup.ID {
    /// Stands for the group in a ``WatchedFailback``.
    var mark: Failback.Mark { Failback.Mark(truncatingIfNeeded: RandomGenerator.mix(description.digest)) }
}
