/// The first byte of a packet that does not belong to the membership protocol: 0x40–0x7F.
package enum ClusterMessageKind: UInt8, CaseIterable, Sendable {
    /// Please promise me this epoch, or promise it again.
    case promiseRequest = 0x40
    /// I promise it, or I promised another one.
    case promiseReply = 0x41
    /// New entries of the replicated state.
    case news = 0x48
    /// Hashes of the sender's replicated state: please send me your versions where we differ.
    case digest = 0x49
    /// Which versions the sender has, where the hashes differ.
    case versions = 0x4A
    /// Please send me these entries.
    case request = 0x4B
    /// Entries of the replicated state that the receiver lacked. They are not passed on.
    case entries = 0x4C

    /// The smallest first byte of a packet that this module reads. Smaller ones belong to the membership protocol.
    package static let first: UInt8 = 0x40

    /// The kind's index in ``ClusterStatistics``.
    package var index: Int { ClusterMessageKind.allCases.firstIndex(of: self)! }
}
