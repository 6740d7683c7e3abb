import CSodium

/// An Ed25519 key in NATS's notation: a prefix for its kind, the key and a checksum, in base 32.
struct NKey {
    private static let base32 = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".utf8)
    private static let base64 = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_".utf8)

    let publicKey: String
    private let secretKey: [UInt8]

    /// Returns nil for a text that is no seed.
    init?(seed: ArraySlice<UInt8>) {
        guard seed.count == 58, sodium_init() >= 0 else { return nil }
        let digits = seed.compactMap { Self.base32.firstIndex(of: $0).map(UInt8.init) }
        let raw = Array(Self.regroup(digits, from: 5, to: 8).prefix(36))
        guard digits.count == 58, Self.withChecksum(Array(raw[..<34])) == raw else { return nil }
        var (open, secret) = ([UInt8](repeating: 0, count: 32), [UInt8](repeating: 0, count: 64))
        crypto_sign_seed_keypair(&open, &secret, Array(raw[2..<34]))
        // A seed begins with five bits that say "seed", and then the prefix of its public key.
        let prefix = raw[0] << 5 | raw[1] >> 3
        publicKey = Self.text(Self.withChecksum([prefix] + open), bits: 5, alphabet: Self.base32)
        secretKey = secret
    }

    func signature(of nonce: String) -> String {
        var signature = [UInt8](repeating: 0, count: 64)
        crypto_sign_detached(&signature, nil, Array(nonce.utf8), UInt64(nonce.utf8.count), secretKey)
        return Self.text(signature, bits: 6, alphabet: Self.base64)
    }

    /// Appends the CRC-16 of XMODEM, low byte first.
    private static func withChecksum(_ bytes: [UInt8]) -> [UInt8] {
        var sum: UInt16 = 0
        for byte in bytes {
            sum ^= UInt16(byte) << 8
            for _ in 0..<8 { sum = sum << 1 ^ (sum & 0x8000 == 0 ? 0 : 0x1021) }
        }
        return bytes + [UInt8(sum & 0xFF), UInt8(sum >> 8)]
    }

    private static func text(_ bytes: [UInt8], bits: Int, alphabet: [UInt8]) -> String {
        String(decoding: regroup(bytes, from: 8, to: bits).map { alphabet[Int($0)] }, as: UTF8.self)
    }

    /// The same bits in digits of another width. Zeros fill the last digit.
    private static func regroup(_ digits: [UInt8], from old: Int, to new: Int) -> [UInt8] {
        var (result, pending, count) = ([UInt8](), 0, 0)
        for digit in digits {
            (pending, count) = (pending << old | Int(digit), count + old)
            while count >= new {
                count -= new
                result.append(UInt8(pending >> count))
                pending &= (1 << count) - 1
            }
        }
        return count > 0 ? result + [UInt8(pending << (new - count))] : result
    }
}
