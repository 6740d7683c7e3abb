/// A line of a stream that begins with a snapshot.
package protocol StreamRecord: Codable, Sendable {
    var isSnapshot: Bool { get }
    /// Why the line may be wrong. In a snapshot, that holds for the following lines, too.
    var stale: String? { get }
}

extension UpdateRecord: StreamRecord {
    package var isSnapshot: Bool { type == .snapshot }
}

extension ChangeRecord: StreamRecord {
    package var isSnapshot: Bool { type == .snapshot }
}
