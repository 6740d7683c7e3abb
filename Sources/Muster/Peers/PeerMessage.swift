import PacketSecurity
import SWIM

/// Messages between agents outside of the protocol, sent because an operator asks or for an ``OriginCheck``.
///
/// | size | field |
/// |-----:|-------|
/// | 1 | ``first`` |
/// | 1 | the kind: 1 a question, 2 its answer; 3 to 8 about keys, in the order of the cases; 9 no answer yet; 10 to 12 about saving |
/// | 8 | the number of the question, or the fingerprint of the key |
/// | | an answer: |
/// | 8 | milliseconds since 1970 by the wall clock |
/// | 2 | how many bytes the question had |
/// | 7/19 | the address from which it came |
/// | 32 | the agent wants the key: a public key |
/// | 80 | the agent grants the key: the key, encrypted for that public key |
/// | 1+n | the agent refuses, or cannot save: the reason |
/// | 8 | a voter is to save operations: their digest |
///
/// The rest is padding.
enum PeerMessage: Hashable {
    /// Asks whether a member is there, and whether packets of this size reach it.
    case question(UInt64)
    case answer(Answer)
    /// Offers a key that the receiver may lack.
    case keyOffer(KeyFingerprint)
    /// Asks for the key, encrypted for this public key.
    case keyWanted(KeyFingerprint, publicKey: [UInt8])
    case keyGranted(KeyFingerprint, sealed: [UInt8])
    /// Asks the receiver to encrypt with this key from now on.
    case keyInUse(KeyFingerprint)
    /// Asks the receiver to delete this key.
    case keyRetired(KeyFingerprint)
    /// Refuses what was asked about this key.
    case keyRefused(KeyFingerprint, reason: String)
    /// Takes the place of an answer while the node checks which cluster its state belongs to.
    case checkingOrigin(UInt64)
    /// Asks a voter whether it has room for another operation. Only `ClusterNode.savingVoters` read this and the next.
    case roomWanted(UInt64)
    /// Asks a voter to save the sender's operations, once its copy of them has this digest.
    case saveWanted(UInt64, digest: UInt64)
    /// Answers either of these: with the reason if the write has failed.
    case written(UInt64, failure: String?)

    struct Answer: Hashable {
        var number: UInt64
        var clock: UInt64
        var size: Int
        var source: Endpoint
    }

    /// The first byte of these messages. The protocol's own messages have lower ones.
    static let first: UInt8 = 0x80

    init(from packet: borrowing RawSpan) throws(WireError) {
        var reader = PacketReader(copy packet)
        guard try reader.read(UInt8.self) == PeerMessage.first else { throw .unknownKind }
        let kind = try reader.read(UInt8.self)
        let number = try reader.read(UInt64.self)
        let key = KeyFingerprint(rawValue: number)
        switch kind {
        case 1:
            self = .question(number)
        case 2:
            self = .answer(
                Answer(
                    number: number, clock: try reader.read(), size: Int(try reader.read(UInt16.self)),
                    source: try reader.readEndpoint()))
        case 3: self = .keyOffer(key)
        case 4: self = .keyWanted(key, publicKey: try reader.readBytes(KeyHandover.publicKeySize))
        case 5: self = .keyGranted(key, sealed: try reader.readBytes(KeyHandover.sealedSize))
        case 6: self = .keyInUse(key)
        case 7: self = .keyRetired(key)
        case 8: self = .keyRefused(key, reason: try reader.readText())
        case 9: self = .checkingOrigin(number)
        case 10: self = .roomWanted(number)
        case 11: self = .saveWanted(number, digest: try reader.read())
        case 12:
            let failure = try reader.readText()
            self = .written(number, failure: failure.isEmpty ? nil : failure)
        default: throw .unknownKind
        }
    }

    /// Writes the message.
    func write(to writer: inout PacketWriter) {
        writer.write(PeerMessage.first)
        switch self {
        case .question(let number):
            writer.write(1 as UInt8)
            writer.write(number)
        case .answer(let answer):
            writer.write(2 as UInt8)
            writer.write(answer.number)
            writer.write(answer.clock)
            writer.write(UInt16(clamping: answer.size))
            writer.write(answer.source)
        case .keyOffer(let key): PeerMessage.write(3, key, to: &writer)
        case .keyWanted(let key, let publicKey):
            PeerMessage.write(4, key, to: &writer)
            writer.write(bytes: publicKey)
        case .keyGranted(let key, let sealed):
            PeerMessage.write(5, key, to: &writer)
            writer.write(bytes: sealed)
        case .keyInUse(let key): PeerMessage.write(6, key, to: &writer)
        case .keyRetired(let key): PeerMessage.write(7, key, to: &writer)
        case .keyRefused(let key, let reason):
            PeerMessage.write(8, key, to: &writer)
            writer.write(String(decoding: reason.utf8.prefix(250), as: UTF8.self))
        case .checkingOrigin(let number):
            writer.write(9 as UInt8)
            writer.write(number)
        case .roomWanted(let number):
            writer.write(10 as UInt8)
            writer.write(number)
        case .saveWanted(let number, let digest):
            writer.write(11 as UInt8)
            writer.write(number)
            writer.write(digest)
        case .written(let number, let failure):
            writer.write(12 as UInt8)
            writer.write(number)
            writer.write(String(decoding: (failure ?? "").utf8.prefix(250), as: UTF8.self))
        }
    }

    private static func write(_ kind: UInt8, _ key: KeyFingerprint, to writer: inout PacketWriter) {
        writer.write(kind)
        writer.write(key.rawValue)
    }
}
