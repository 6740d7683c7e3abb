/// Why a datagram was dropped, in the order of the checks. Each is counted, and none is answered.
package enum DropReason: UInt8, Error, Hashable, CaseIterable, Sendable {
    /// Fewer bytes than the smallest packet.
    case short
    /// More bytes than any packet.
    case long
    /// Does not begin like a packet of this protocol: another program sends to this port.
    case magic
    /// A format version that this program does not support.
    case version
    /// A combination of flags without a meaning in this version.
    case flags
    /// A length that no packet has, between the smallest and the largest: probably cut off.
    case length
    /// Sealed with a key that is not in the keyring.
    case unknownKey
    /// From the receiver's own present process: sent to itself, or returned by the network.
    case own
    /// From a former process of the sender, while others like it wait for confirmation.
    case stale
    /// Received before, or too old to tell.
    case replay
    /// Cannot be opened: altered, forged, from another cluster, or for another member.
    case authentication
    /// Opened, but its contents are not valid.
    case malformed
    /// Opened, but it answers no recent question: a late, repeated or replayed challenge or echo.
    case unsolicited
    /// Held until its sender would confirm it, and displaced by newer packets.
    case pendingFull
    /// Held until its sender would confirm it, and not confirmed in time.
    case pendingExpired

    /// The stable name for metrics, in snake case.
    package var name: String {
        switch self {
        case .short: "short"
        case .long: "long"
        case .magic: "magic"
        case .version: "version"
        case .flags: "flags"
        case .length: "length"
        case .unknownKey: "unknown_key"
        case .own: "self"
        case .stale: "stale"
        case .replay: "replay"
        case .authentication: "auth"
        case .malformed: "malformed"
        case .unsolicited: "unsolicited"
        case .pendingFull: "pending_full"
        case .pendingExpired: "pending_expired"
        }
    }
}
