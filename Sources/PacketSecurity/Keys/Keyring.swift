/// The keys of a cluster: one that seals packets, and up to three more that only open them. So keys can be replaced
/// while the cluster runs.
///
/// It is a value. Its copies share the keys in memory, which are wiped when the last copy is gone. Its descriptions
/// contain no key.
package struct Keyring: Sendable {
    /// The most keys in a keyring.
    package static let maximumKeyCount = 4

    /// What a key is used for.
    package enum KeyState: String, Hashable, Sendable, CaseIterable {
        /// Seals every packet that is sent, and opens packets. Each keyring has exactly one primary key.
        case primary
        /// Only opens packets.
        case accept
    }

    /// A key without its secret, as `muster keys show` prints it.
    package struct Entry: Hashable, Sendable {
        /// Identifies the key.
        package let fingerprint: KeyFingerprint
        /// What the key is used for.
        package let state: KeyState
    }

    /// In the order of the file.
    package let keys: [SecretKey]
    /// The index in ``keys`` of the key that seals.
    package let primaryIndex: Int

    /// Makes a keyring in memory.
    ///
    /// - Throws: ``KeyringError/Problem/noKeys``, `tooManyKeys`, `noPrimary`, `severalPrimaries` or `duplicateKey`.
    package init(_ keys: [(key: SecretKey, state: KeyState)]) throws(KeyringError.Problem) {
        guard !keys.isEmpty else { throw .noKeys }
        guard keys.count <= Keyring.maximumKeyCount else { throw .tooManyKeys }
        for (position, (key, _)) in keys.enumerated() {
            for (earlier, _) in keys.prefix(position) {
                guard !key.isSameKey(as: earlier) else { throw .duplicateKey(key.fingerprint) }
                // This happens for one in four thousand million pairs of keys. Packets could not tell the two apart.
                guard key.fingerprint.keyID != earlier.fingerprint.keyID else { throw .sameKeyID(key.fingerprint) }
            }
        }
        let primaries = keys.indices.filter { keys[$0].state == .primary }
        guard let primary = primaries.first else { throw .noPrimary }
        guard primaries.count == 1 else { throw .severalPrimaries }
        self.keys = keys.map(\.key)
        primaryIndex = primary
    }

    /// Makes a keyring with one key.
    package init(primary: SecretKey) {
        keys = [primary]
        primaryIndex = 0
    }

    /// Makes a keyring with one new key that is in no file. Its cluster ends with the process.
    package static func ephemeral() -> Keyring {
        Keyring(primary: .random())
    }

    /// The keys without their secrets, in the order of the file.
    package var entries: [Entry] {
        keys.indices.map { Entry(fingerprint: keys[$0].fingerprint, state: $0 == primaryIndex ? .primary : .accept) }
    }

    /// The key that seals.
    package var primary: SecretKey { keys[primaryIndex] }

    /// The index of the key that a packet names; `nil` if it is not in the keyring.
    func index(of id: KeyID) -> Int? {
        keys.firstIndex { $0.fingerprint.keyID == id }
    }
}

extension Keyring: CustomStringConvertible, CustomReflectable {
    /// Fingerprints and states.
    package var description: String {
        "keyring [" + entries.map { "\($0.fingerprint) \($0.state.rawValue)" }.joined(separator: ", ") + "]"
    }

    /// Fingerprints and states.
    package var customMirror: Mirror { Mirror(self, children: ["entries": entries]) }
}
