import MusterText

/// Identifies a key for people. It cannot open packets.
///
/// The first eight bytes of BLAKE2b-256 over the five bytes `keyid`, keyed with the key. The first four of them are
/// the `KeyID` on the wire, so that a packet capture and `muster keys show` can be compared by eye. Written as
/// `3f2a91c0-7be4d155`.
package struct KeyFingerprint: Hashable, Sendable, CustomStringConvertible {
    /// The eight bytes, big-endian.
    package let rawValue: UInt64

    package init(rawValue: UInt64) {
        self.rawValue = rawValue
    }

    package var keyID: KeyID { KeyID(rawValue: UInt32(truncatingIfNeeded: rawValue >> 32)) }

    /// Two groups of eight lower-case hexadecimal digits.
    package var description: String {
        Hexadecimal.text(rawValue >> 32, digits: 8) + "-" + Hexadecimal.text(rawValue & 0xFFFF_FFFF, digits: 8)
    }
}
