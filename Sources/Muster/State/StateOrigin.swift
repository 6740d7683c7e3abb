import PacketSecurity
import SWIM

/// The cluster that a state directory belongs to.
///
/// Two clusters may have the same name, and a cluster's keys change while a host is away. So the members are recorded,
/// too: see ``OriginCheck``.
struct StateOrigin: Equatable, Sendable {
    /// The most members that are recorded.
    static let memberLimit = 64

    var clusterName: String
    var keys: [KeyFingerprint]
    /// Other members that the node has known.
    var members: [MemberID]
    /// False if all of them had left, and none had a replica.
    var expectsOthers: Bool

    /// Whether a keyring has one of the recorded keys. Each step of a rotation keeps a key of the step before.
    func sharesKey(with keyring: Keyring) -> Bool { keyring.entries.contains { keys.contains($0.fingerprint) } }
}

extension StateOrigin {
    /// Nil if the payload is malformed.
    init?(payload: [UInt8]) {
        var reader = PacketReader(payload.span.bytes)
        (keys, members) = ([], [])
        do {
            expectsOthers = try reader.read(UInt8.self) != 0
            for _ in 0..<(try reader.read(UInt8.self)) { keys.append(KeyFingerprint(rawValue: try reader.read())) }
            for _ in 0..<(try reader.read(UInt8.self)) {
                members.append(MemberID(high: try reader.read(), low: try reader.read()))
            }
        } catch {
            return nil
        }
        clusterName = String(decoding: payload.suffix(reader.remaining), as: UTF8.self)
    }

    /// 1 byte for ``expectsOthers``, 1 byte of count and 8 bytes for each key, 1 byte of count and 16 bytes for each
    /// member, and the cluster's name.
    var payload: [UInt8] {
        var bytes = [expectsOthers ? 1 : 0, UInt8(keys.count)]
        for key in keys { bytes.append(bigEndian: key.rawValue) }
        bytes.append(UInt8(members.count))
        for member in members {
            bytes.append(bigEndian: member.high)
            bytes.append(bigEndian: member.low)
        }
        return bytes + clusterName.utf8
    }
}
