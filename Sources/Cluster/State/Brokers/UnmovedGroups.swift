import SWIM

/// The groups on a node that Muster only watches. They stay there when the node is emptied.
struct UnmovedGroups: Codable {
    /// How long a list is kept. Clients may create such groups all the time, and every publication delays plans.
    private static let lifetime: Nanoseconds = .seconds(60)
    /// The most bytes of one name, and what is kept for the number of the other groups.
    private static let (longestName, ending) = (100, 20)

    /// `classic queue postbox, stream journal and 4 more`; nil if there are none.
    let text: String?
    private let madeAt: Instant

    /// Names the groups with the fewest members first, because they suffer most if the node goes.
    ///
    /// - Complexity: O(*n* log *n*) in the watched groups
    init(of look: Look, at now: Instant) {
        let own = look.watched.filter { $0.members.contains { $0.name == look.heading.node } }
        var names: [String] = []
        var size = Self.ending
        for group in own.sorted(by: { ($0.members.count, $0.id) < ($1.members.count, $1.id) }) {
            let name = group.id.description.printable(atMost: Self.longestName)
            size += name.utf8.count + 2
            guard size <= BrokerFacts.longestText else { break }
            names.append(name)
        }
        let rest = own.count > names.count ? " and \(own.count - names.count) more" : ""
        text = own.isEmpty || StateMutant.leavesInSilence.isActive ? nil : names.joined(separator: ", ") + rest
        madeAt = now
    }

    func isDue(at now: Instant) -> Bool { now - madeAt >= Self.lifetime }
}
