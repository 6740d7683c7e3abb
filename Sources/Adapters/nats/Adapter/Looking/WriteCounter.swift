/// Counts the bytes that are written to a stream.
///
/// NATS has no such counter. But each message raises the stream's last sequence number, which neither retention nor a
/// purge lowers. So each new number counts with the mean size of the messages that the stream holds.
struct WriteCounter {
    /// The size of a message until the stream is seen to hold one. A work queue may always be empty.
    private static let nominalSize: UInt64 = 1024

    /// The bytes since the first listing with a leader.
    private(set) var total: UInt64 = 0
    private var end: UInt64?
    private var size = Self.nominalSize

    /// Counts the messages since the last call.
    ///
    /// - Parameter copies: the stream's replicas. All of them count: a new leader may not have stored everything yet.
    mutating func note(_ copies: [ServerReport.Stream]) {
        guard let newest = copies.max(by: { $0.end < $1.end }),
            let fullest = copies.max(by: { $0.messages < $1.messages })
        else { return }
        if fullest.messages > 0 { size = fullest.bytes / fullest.messages }
        defer { end = newest.end }
        // The numbers of a stream that was deleted and created again start over.
        guard let end, newest.end > end else { return }
        // A mirror begins with the numbers of its origin.
        let count = newest.isMirror && end == 0 ? min(newest.end, fullest.messages) : newest.end - end
        total &+= count &* size
    }
}
