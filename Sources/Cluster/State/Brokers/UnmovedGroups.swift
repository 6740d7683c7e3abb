import MusterText
import SWIM

/// The groups on a node that Muster only watches. They stay there when the node is emptied.
struct UnmovedGroups: Codable {
    /// How long a list is kept. Clients may create such groups all the time, and every publication delays plans.
    private static let lifetime: Nanoseconds = .seconds(60)
    /// The most bytes of one name, and what is kept for the number of the other groups.
    private static let (longestName, ending) = (100, 20)

    /// `classic queue postbox, stream journal and 4 more`; nil if there are none.
    let text: String?
    /// The same for those that a drain leaves without another member, but the broker's own quorum.
    let onlyCopies: String?
    private let madeAt: Instant

    /// Names the groups with the fewest members first, because they suffer most if the node goes.
    ///
    /// - Complexity: O(*n* log *n*) in the watched groups
    init(of look: Look, at now: Instant) {
        let listed = look.watched.filter { $0.members.contains { $0.name == look.heading.node } }
        // A stream's consumers follow it, although a poll may still show them where it was. Never iterated.
        let moved = listed.isEmpty ? [] : Set(look.groups.lazy.map(\.key))
        let own = listed.filter { $0.id.key.count == 1 || !moved.contains(Array($0.id.key.dropLast())) }
        text = Self.list(own, atMost: BrokerFacts.longestText)
        let only = look.onlyCopies(on: look.heading.node, afterDrain: true).filter { $0.id.kind != WatchedGroup.quorum }
        onlyCopies = Self.list(only, atMost: Self.longestName + 2 * Self.ending)
        madeAt = now
    }

    private static func list(_ own: [WatchedGroup], atMost limit: Int) -> String? {
        var names: [String] = []
        var size = Self.ending
        for group in own.sorted(by: { ($0.members.count, $0.id) < ($1.members.count, $1.id) }) {
            let name = group.id.description.printable(atMost: Self.longestName)
            size += name.utf8.count + 2
            guard size <= limit else { break }
            names.append(name)
        }
        let rest = own.count > names.count ? " and \(own.count - names.count) more" : ""
        return own.isEmpty ? nil : names.joined(separator: ", ") + rest
    }

    func isDue(at now: Instant) -> Bool { now - madeAt >= Self.lifetime }
}

extension Look {
    /// The watched groups that have no member but one node.
    ///
    /// - Parameter afterDrain: whether to leave out those that move with a group on that node, as a stream's consumers do.
    func onlyCopies(on node: String, afterDrain: Bool) -> [WatchedGroup] {
        let lone = watched.filter { $0.members.map(\.name) == [node] }
        guard afterDrain, !lone.isEmpty else { return lone }
        // Never iterated.
        let moving = Set(groups.lazy.filter { $0.member(node) != nil }.map(\.key))
        return lone.filter { !moving.contains(Array($0.id.key.dropLast())) }
    }
}
