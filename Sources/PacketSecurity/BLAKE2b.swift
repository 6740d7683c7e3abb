import CSodium
import MusterText

/// A BLAKE2b-256 digest of bytes that are added piece by piece.
package struct BLAKE2b: ~Copyable {
    /// The library's state. It must be aligned to 64 bytes.
    private let state = UnsafeMutableRawPointer.allocate(byteCount: crypto_generichash_statebytes(), alignment: 64)

    package init() {
        Sodium.prepare()
        crypto_generichash_init(OpaquePointer(state), nil, 0, 32)
    }

    deinit { state.deallocate() }

    /// Adds bytes.
    package mutating func update(_ bytes: [UInt8]) {
        crypto_generichash_update(OpaquePointer(state), bytes, UInt64(bytes.count))
    }

    /// The digest of all bytes added, as 64 hexadecimal digits.
    package consuming func finish() -> String {
        var digest = [UInt8](repeating: 0, count: 32)
        crypto_generichash_final(OpaquePointer(state), &digest, 32)
        return Hexadecimal.text(digest)
    }

    /// The digest of some bytes, as 64 hexadecimal digits.
    package static func digest(of bytes: [UInt8]) -> String {
        var hasher = BLAKE2b()
        hasher.update(bytes)
        return hasher.finish()
    }
}
