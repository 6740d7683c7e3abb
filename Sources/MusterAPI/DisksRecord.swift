/// The disks of a member whose broker has several.
public struct DisksRecord: Hashable, Codable, Sendable {
    /// One disk.
    public struct Disk: Hashable, Codable, Sendable {
        /// The broker's directory on it.
        public var path: String
        /// Its size in bytes.
        public var capacity: UInt64
        /// The used bytes, with what running copies still bring. They are accurate to one percent of the capacity.
        public var used: UInt64
        /// `open`, `cordoned`, `draining` or `failed`; `shared` for a further directory on the file system of an open one.
        public var state: String
        /// Whether it has no replica, and no controller's metadata log. A failed disk's replicas count until they are
        /// rebuilt elsewhere. A disk that is being drained is not empty until the broker enforces its cordon.
        public var empty: Bool
        /// `voter` if it holds a controller's metadata log, `copy` if it holds that of a broker, and `unknown` if it may
        /// hold either. Nil if it does not.
        public var metadata: String?
        /// True if only the metadata log keeps it from being empty.
        public var onlyMetadata: Bool?

        /// Creates a record.
        public init(path: String, capacity: UInt64, used: UInt64, state: String, empty: Bool) {
            (self.path, self.capacity, self.used, self.state, self.empty) = (path, capacity, used, state, empty)
        }
    }

    /// In the order of their paths.
    public var list: [Disk]
    /// How far the moves between them are: `idle`, `settling`, `proposed`, `urgent`, `waiting`, `running`, or
    /// `resting` after a failure.
    public var work: String
    /// How many such moves are proposed or left.
    public var moves: UInt64
    /// The bytes of these moves.
    public var bytes: UInt64
    /// Why such moves fail, or why the cordon of a disk has no effect; nil if nothing is known against them.
    public var problem: String?

    /// Creates a record.
    public init(list: [Disk], work: String, moves: UInt64, bytes: UInt64) {
        (self.list, self.work, self.moves, self.bytes) = (list, work, moves, bytes)
    }
}

/// An operation on one disk of a node.
public struct DiskRequest: Hashable, Codable, Sendable {
    /// What happens to the disk.
    public enum Action: String, Hashable, Codable, Sendable {
        /// It is cordoned and emptied.
        case drain
        /// It takes replicas again.
        case uncordon
    }

    /// What happens to the disk.
    public var action: Action
    /// The node's name.
    public var node: String
    /// The disk's ``DisksRecord/Disk/path``.
    public var disk: String
    /// True if the operation is only checked.
    public var dryRun: Bool?

    /// Creates a request.
    public init(_ action: Action, node: String, disk: String, dryRun: Bool? = nil) {
        (self.action, self.node, self.disk, self.dryRun) = (action, node, disk, dryRun)
    }
}
