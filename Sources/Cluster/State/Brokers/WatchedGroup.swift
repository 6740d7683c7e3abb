/// A group of a broker that Muster watches and never moves, in the broker's own names.
package struct WatchedGroup: Hashable, Codable, Sendable {
    /// What tells one watched group from the others.
    package struct ID: Hashable, Comparable, Codable, Sendable {
        /// A noun in lower case, such as `consumer` or `classic queue`.
        package var kind: String
        /// The broker's name for the group, which a hand-over repeats. Its texts need not be printable.
        package var key: [String]
        /// The key as people read it: `orders/billing`, `meta group`.
        package var name: String

        package init(kind: String, key: [String], name: String) {
            self.kind = kind
            self.key = key
            self.name = name
        }

        package static func < (first: ID, second: ID) -> Bool {
            // The name leaves out a first text that is only a slash.
            (first.kind, first.name, first.key.count) < (second.kind, second.name, second.key.count)
        }
    }

    /// The kind of the group with which the broker decides about its own cluster.
    package static let quorum = "quorum"

    package var id: ID
    /// The leader; nil if there is none.
    package var leader: String?
    /// The members, sorted by name; at least one. They need not have agents.
    package var members: [Look.Member]
    /// Whether the members are shown as the leader sees them, even if this broker does not lead the group.
    package var isRelayed = false
    /// How many members must be in sync for the group to work; nil: a majority.
    package var needs: Int?
    /// How many members it should have; nil: those that it has.
    package var wants: Int?
    /// Whether the adapter can make the leader step down.
    package var handsOver = false

    package init(_ id: ID, leader: String?, members: [Look.Member]) {
        self.id = id
        self.leader = leader
        self.members = members
    }
}

extension WatchedGroup.ID: CustomStringConvertible {
    /// `consumer orders/billing`
    package var description: String { "\(kind) \(name)" }
}
