/// What one agent saw and did while it recorded.
///
/// Only the release that made a recording can replay it. A bundle therefore also stores the result of the replay, which
/// every later release shows. **This is a stored format**: add only optional keys, and keep reading every word.
///
/// Times are in nanoseconds since 1970. A number that stands for a member is an index into ``members``.
package struct Timeline: Hashable, Sendable, Codable {
    /// A member that occurs.
    struct Member: Hashable, Sendable, Codable {
        var id: String
        /// Nil if the agent knew only its identity.
        var name: String?
        /// Its failure domains, outermost first.
        var place: [String] = []
    }

    /// Something that happened at the agent. Each kind has only some of the keys.
    struct Event: Hashable, Sendable, Codable {
        var time: UInt64
        /// The kind of a membership event, or `accused`, `reconfigured`, `planned`, `plan-finished`, `held` or `ordered`.
        var kind: String
        /// The member that it is about, with its state and incarnation.
        var subject: Int?
        var state: String?
        var incarnation: UInt64?
        var accuser: Int?
        /// How many members the agent counted.
        var viewSize: Int?
        var partition: String?
        var text: String?
        /// Further members that it concerns, and which of them are learners.
        var others: [Int]?
        var learners: [Int]?
        /// The datagram that the agent had just read: its sender, and its first byte.
        var sender: Int?
        var message: UInt8?
    }

    /// How the agent saw a member from a time on.
    struct Picture: Hashable, Sendable, Codable {
        var time: UInt64
        var member: Int
        var node: ClusterTrack.Node
    }

    var format: Int = 1
    /// The release that made the recording.
    package var release: String
    var from: UInt64
    var to: UInt64
    /// How many datagrams, timers and commands were replayed.
    var inputs: Int = 0
    /// The first of them whose effects differ from the recording. The timeline ends there.
    var difference: String?
    /// The agent itself is the first.
    var members: [Member] = []
    /// The members that were dead or had left at the start.
    var absent: [Int] = []
    var events: [Event] = []
    var pictures: [Picture] = []
    var totals: [ClusterTrack.Totals] = []
}
