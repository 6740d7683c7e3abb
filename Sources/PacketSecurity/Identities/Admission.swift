import MusterText

/// An operator's signed statement that a member of a cluster has a certain key and name, for a certain time.
///
/// Nothing in it is secret. It is useless without the member's private key.
package struct Admission: Hashable, Sendable {
    /// The admitted member.
    package var member: PeerID
    /// The member's public key.
    package var key: [UInt8]
    /// When it was signed, in seconds since 1970. A later admission overrides an earlier one.
    package var issued: UInt64
    /// When it expires.
    package var end: UInt64
    /// The member's name.
    package var name: String
    /// The operator's signature over all of this and the cluster.
    private var signature: [UInt8] = []

    /// The longest name, as for members.
    package static let longestName = 63
    /// The bytes of an admission in a packet.
    static let size = 128 + SigningKey.signatureSize

    /// An admission without a signature, which a member shows while it has no other.
    package init(member: PeerID, key: [UInt8], name: String, issued: UInt64 = 0, end: UInt64 = 0) {
        precondition(
            key.count == SigningKey.publicKeySize && name.utf8.count <= Admission.longestName,
            "no key or name of a member")
        (self.member, self.key, self.name, self.issued, self.end) = (member, key, name, issued, end)
        signature = [UInt8](repeating: 0, count: SigningKey.signatureSize)
    }

    /// The same, signed by an operator for a cluster.
    package func signed(by key: SigningKey, for cluster: ClusterID) -> Admission {
        var admission = self
        admission.signature = key.sign(message(cluster))
        return admission
    }

    /// Whether one of these operators has signed it for a cluster. Does not check the time.
    package func isSigned(by operators: [[UInt8]], for cluster: ClusterID) -> Bool {
        let message = message(cluster)
        return operators.contains { SigningKey.verify(signature, of: message, by: $0) }
    }

    private func message(_ cluster: ClusterID) -> [UInt8] {
        Array("muster admission 1".utf8) + Admission.bytes(cluster.high, cluster.low) + claims
    }

    private var claims: [UInt8] {
        Admission.bytes(member.high, member.low) + key + Admission.bytes(issued, end) + [UInt8(name.utf8.count)]
            + name.utf8 + [UInt8](repeating: 0, count: Admission.longestName - name.utf8.count)
    }

    /// Numbers in the format of packets.
    static func bytes(_ words: UInt64...) -> [UInt8] {
        words.flatMap { word in withUnsafeBytes(of: word.bigEndian) { Array($0) } }
    }
}

extension Admission {
    /// The format in packets: member (16), key (32), issued (8), end (8), length of the name (1), name and zeros (63),
    /// signature (64).
    var bytes: [UInt8] { claims + signature }

    /// Reads the format of packets.
    init(_ bytes: UnsafeRawBufferPointer) throws(DropReason) {
        func word(_ offset: Int) -> UInt64 {
            UInt64(bigEndian: bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self))
        }
        guard bytes.count == Admission.size else { throw .malformed }
        self.init(
            member: PeerID(high: word(0), low: word(8)), key: Array(bytes[16..<48]),
            name: try Admission.name(UnsafeRawBufferPointer(rebasing: bytes[64..<128])), issued: word(48),
            end: word(56))
        signature = Array(bytes[128...])
    }

    /// A name in the format of packets: its length, then the name padded with zeros.
    static func name(_ bytes: UnsafeRawBufferPointer) throws(DropReason) -> String {
        guard bytes[0] <= longestName else { throw .malformed }
        let text = bytes[1..<1 + Int(bytes[0])]
        let name = String(decoding: text, as: UTF8.self)
        // A name that is not UTF-8 would be written differently than it was read.
        guard name.utf8.elementsEqual(text), bytes[text.endIndex...].allSatisfy({ $0 == 0 }) else { throw .malformed }
        return name
    }

    /// One line for a file: name, member and key, when it was issued, when it ends, signature.
    package var text: String { "\(name) \(holder) \(issued) \(end) \(Hexadecimal.text(signature))" }

    /// Member and key in one word, which people pass to an operator.
    package var holder: String { "\(member)\(Hexadecimal.text(key))" }

    /// Reads the line; nil if it is not an admission.
    package init?(text: String) {
        let words = text.split(whereSeparator: \.isWhitespace).map(String.init)
        guard words.count == 5, let issued = UInt64(words[2]), let end = UInt64(words[3]),
            let signature = Hexadecimal.bytes(words[4]), signature.count == SigningKey.signatureSize
        else { return nil }
        self.init(holder: words[1], name: words[0], issued: issued, end: end)
        self.signature = signature
    }

    /// An unsigned admission for the member and key in a word like ``holder``; nil if the word is invalid.
    package init?(holder: String, name: String, issued: UInt64, end: UInt64) {
        guard let bytes = Hexadecimal.bytes(holder), bytes.count == 16 + SigningKey.publicKeySize,
            name.utf8.count <= Admission.longestName
        else { return nil }
        func word(_ offset: Int) -> UInt64 { bytes[offset..<offset + 8].reduce(0) { $0 << 8 | UInt64($1) } }
        self.init(
            member: PeerID(high: word(0), low: word(8)), key: Array(bytes[16...]), name: name, issued: issued, end: end)
    }
}
