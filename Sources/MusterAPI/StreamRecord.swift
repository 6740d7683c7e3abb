/// A line of a stream that begins with a snapshot.
package protocol StreamRecord: Codable, Sendable {
    var isSnapshot: Bool { get }
    /// Only in a snapshot: why it and the following lines may be wrong.
    var stale: String? { get }
}

extension UpdateRecord: StreamRecord {
    package var isSnapshot: Bool { type == .snapshot }
}

extension ChangeRecord: StreamRecord {
    package var isSnapshot: Bool { type == .snapshot }
}
