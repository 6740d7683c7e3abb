import CSodium
import MusterText

/// Admits one node, once, without an operator's help at that moment.
///
/// Its secret is derived from its terms with an operator's key. So a member with this key can check a token that it has
/// never seen, and no list of issued tokens is needed. The secret stays on the node, which proves with a
/// ``TokenRequest`` that it has it.
///
/// A token is worthless once it was used or has expired. So its secret is in normal memory, without guard pages.
package struct AdmissionToken: Sendable {
    /// The conditions of a token.
    package struct Terms: Hashable, Sendable {
        /// Identifies the token.
        package var number: UInt64
        /// Until when it can be used, in seconds since 1970.
        package var deadline: UInt64
        /// When the admission that it gives expires.
        package var end: UInt64
        /// The only node that it admits; empty: any node.
        package var name: String

        package init(number: UInt64, deadline: UInt64, end: UInt64, name: String = "") {
            precondition(name.utf8.count <= Admission.longestName, "no name of a member")
            (self.number, self.deadline, self.end, self.name) = (number, deadline, end, name)
        }
    }

    package let terms: Terms
    private let secret: [UInt8]

    private static let secretSize = 32

    /// Makes the token with these terms for a cluster.
    package init(_ terms: Terms, by key: SigningKey, for cluster: ClusterID) {
        self.terms = terms
        secret = key.derive(
            AdmissionToken.secretSize,
            from: Array("muster token 1".utf8) + Admission.bytes(cluster.high, cluster.low) + terms.bytes)
    }

    /// One word for a file. Anyone who has it can use the token.
    package var text: String {
        Hexadecimal.text(Admission.bytes(terms.number, terms.deadline, terms.end) + secret + terms.name.utf8)
    }

    /// Reads the word; nil if it is not a token.
    package init?(text: String) {
        let fixed = 24 + AdmissionToken.secretSize
        guard let bytes = Hexadecimal.bytes(text), (fixed...fixed + Admission.longestName).contains(bytes.count),
            let name = String(validating: bytes[fixed...], as: UTF8.self)
        else { return nil }
        func word(_ offset: Int) -> UInt64 { bytes[offset..<offset + 8].reduce(0) { $0 << 8 | UInt64($1) } }
        terms = Terms(number: word(0), deadline: word(8), end: word(16), name: name)
        secret = Array(bytes[24..<fixed])
    }

    /// Makes a request for an admission.
    package func request(_ admission: Admission, to cluster: ClusterID) -> TokenRequest {
        TokenRequest(terms: terms, admission: admission, proof: proof(for: admission, to: cluster))
    }

    /// A proof for an admission that only the token's secret can make.
    func proof(for admission: Admission, to cluster: ClusterID) -> [UInt8] {
        var proof = [UInt8](repeating: 0, count: TokenRequest.proofSize)
        let message =
            Array("muster token request 1".utf8) + Admission.bytes(cluster.high, cluster.low) + admission.bytes
        message.withUnsafeBytes { message in
            secret.withUnsafeBytes { secret in
                proof.withUnsafeMutableBytes { Sodium.hash(message, key: secret, into: $0) }
            }
        }
        return proof
    }
}

extension AdmissionToken: CustomStringConvertible, CustomReflectable {
    /// Without the secret.
    package var description: String { "token \(terms.word)" }
    package var customMirror: Mirror { Mirror(self, children: ["terms": terms]) }
}

extension AdmissionToken.Terms {
    /// The number in the form that people compare.
    package var word: String { Hexadecimal.text(number, digits: 16) }

    /// The format in packets: number (8), deadline (8), end (8), length of the name (1), name and zeros (63).
    var bytes: [UInt8] {
        Admission.bytes(number, deadline, end) + [UInt8(name.utf8.count)] + name.utf8
            + [UInt8](repeating: 0, count: Admission.longestName - name.utf8.count)
    }
    static let size = 88
}
