/// How unwelcome a new replica is on a node. The node gets it only if the partition would lack a replica otherwise, or
/// keep one that has to leave. Less unwelcome nodes come first, whatever their failure domains.
package enum Reluctance: UInt8, Hashable, Codable, Sendable, CaseIterable {
    /// The copy would have to wait for the node.
    case delayed = 1
    /// The copy may fail, or the node soon after it.
    case doubtful
    /// The copy will probably be refused.
    case refused
}
