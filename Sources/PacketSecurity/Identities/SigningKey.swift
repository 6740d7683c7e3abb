import CSodium
import MusterText

/// A pair of Ed25519 keys: the identity of a node, or the key with which an operator admits nodes.
package final class SigningKey: @unchecked Sendable {
    /// The bytes of a public key, and of a signature.
    package static let publicKeySize = 32
    package static let signatureSize = 64

    package let publicKey: [UInt8]
    /// The private key for signatures, then the same key for X25519. Written once, and only read after that.
    private let secrets = SecretBuffer(capacity: 96)

    /// Derives the pair from 32 random bytes.
    package init(seed: SecretKey) {
        var publicKey = [UInt8](repeating: 0, count: SigningKey.publicKeySize)
        let memory = secrets.bytes.octets
        seed.withUnsafeBytes { _ = crypto_sign_seed_keypair(&publicKey, memory, $0.octets) }
        _ = crypto_sign_ed25519_sk_to_curve25519(memory + 64, memory)
        self.publicKey = publicKey
    }

    /// Signs a message.
    func sign(_ message: [UInt8]) -> [UInt8] {
        var signature = [UInt8](repeating: 0, count: SigningKey.signatureSize)
        _ = crypto_sign_detached(&signature, nil, message, UInt64(message.count), secrets.bytes.octets)
        return signature
    }

    /// Up to 64 bytes that only this key can derive from a message. Without the key they look random.
    func derive(_ count: Int, from message: [UInt8]) -> [UInt8] {
        var derived = [UInt8](repeating: 0, count: count)
        // The seed. Signatures only use a hash of it.
        let seed = UnsafeRawBufferPointer(rebasing: secrets.bytes[..<32])
        message.withUnsafeBytes { message in
            derived.withUnsafeMutableBytes { Sodium.hash(message, key: seed, into: $0) }
        }
        return derived
    }

    /// Whether the holder of a public key has signed a message.
    static func verify(_ signature: [UInt8], of message: [UInt8], by publicKey: [UInt8]) -> Bool {
        guard signature.count == signatureSize, publicKey.count == publicKeySize else { return false }
        return crypto_sign_verify_detached(signature, message, UInt64(message.count), publicKey) == 0
    }

    /// Computes 32 bytes that only the holders of these two keys can compute. Returns false if the other key is
    /// invalid.
    func agree(with other: [UInt8], into shared: UnsafeMutableRawBufferPointer) -> Bool {
        guard other.count == SigningKey.publicKeySize else { return false }
        var curve = [UInt8](repeating: 0, count: 32)
        guard crypto_sign_ed25519_pk_to_curve25519(&curve, other) == 0 else { return false }
        let product = SecretBuffer(capacity: 32)
        guard crypto_scalarmult(product.bytes.octets, secrets.bytes.octets + 64, curve) == 0 else { return false }
        let message = SecretBuffer(capacity: 96)
        // Both sides have to hash the same bytes, so the smaller public key comes first.
        let isFirst = publicKey.lexicographicallyPrecedes(other)
        message.bytes.copyMemory(from: UnsafeRawBufferPointer(product.bytes))
        UnsafeMutableRawBufferPointer(rebasing: message.bytes[32...]).copyBytes(
            from: isFirst ? publicKey + other : other + publicKey)
        Sodium.hash(UnsafeRawBufferPointer(message.bytes), into: shared)
        return true
    }
}

extension SigningKey: CustomReflectable {
    /// Shows the public key alone.
    package var customMirror: Mirror { Mirror(self, children: ["publicKey": Hexadecimal.text(publicKey)]) }
}
