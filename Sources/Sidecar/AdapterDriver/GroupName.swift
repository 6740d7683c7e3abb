import Foundation
import MusterText
import PacketSecurity
import Placement
import SWIM

/// A group's name for people, derived from the group's key in its broker.
///
/// `["/", "orders"]` becomes `orders/0` and `["shop", "orders"]` becomes `shop/orders/0`: the parts are joined by
/// slashes, without a first part that is a slash itself. Two groups never have the same name. Characters that would be
/// ambiguous, invisible or impossible to type are written as `~` and two hexadecimal digits for each byte. All agents
/// derive the same name.
enum GroupName {
    /// The longest topic name in bytes. With it, a partition's name has at most 255.
    static let longest = 253
    /// How many digits of its checksum replace the end of a name that is too long.
    private static let digits = 32

    /// - Parameter number: the partition's number, if the key names only its topic.
    static func partition(of key: [String], number: UInt64? = nil) -> PartitionID {
        PartitionID(topic: topic(of: key), index: Int(number ?? 0))
    }

    /// The name without a partition's number.
    static func topic(of key: [String]) -> String {
        let parts = key.count > 1 && key[0] == "/" ? key[1...] : key[...]
        if parts.count <= 3, parts.allSatisfy(isPlain) { return parts.joined(separator: "/") }
        let pieces = pieces(of: parts, isASCII: false)
        let name = pieces.joined()
        // Swift treats texts as equal if they differ only in how their accents are encoded.
        guard name.precomposedStringWithCanonicalMapping.utf8.elementsEqual(name.utf8) else {
            return shortened(Self.pieces(of: parts, isASCII: true))
        }
        return shortened(pieces)
    }

    /// Whether a part is short and consists of letters, digits, `-`, `_` and `.`. Nearly all do.
    private static func isPlain(_ part: String) -> Bool { Member.isValidName(part.utf8) && part.utf8.first != 0x2D }

    /// The characters of the name, escaped where necessary.
    private static func pieces(of parts: ArraySlice<String>, isASCII: Bool) -> [String] {
        var pieces: [String] = []
        for part in parts {
            if !pieces.isEmpty { pieces.append("/") }
            let scalars = part.unicodeScalars
            for index in scalars.indices {
                let scalar = scalars[index]
                let isAtEdge = index == scalars.startIndex || scalars.index(after: index) == scalars.endIndex
                let isEscaped =
                    mustBeEscaped(scalar) || isASCII && !scalar.isASCII || isAtEdge && scalar == " "
                    // A name must not look like an option.
                    || pieces.isEmpty && scalar == "-"
                pieces.append(isEscaped ? escaped(scalar) : String(scalar))
            }
        }
        return pieces
    }

    private static func mustBeEscaped(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        // The slash separates parts, and the tilde begins an escape.
        case 0x2F, 0x7E: true
        // Control characters, invisible characters, and characters that change the direction of the text.
        case 0xAD, 0x200B...0x200F, 0x2028...0x202E, 0x2060...0x206F, 0xFEFF: true
        default: scalar.isControl
        }
    }

    private static func escaped(_ scalar: Unicode.Scalar) -> String {
        Hexadecimal.escaped(String(scalar).utf8, mark: "~")
    }

    /// The name, or its beginning and a checksum of the whole name if it is too long. No other name contains two tildes
    /// in a row.
    private static func shortened(_ pieces: [String]) -> String {
        let name = pieces.joined()
        guard name.utf8.count > longest else { return name }
        var beginning = ""
        for piece in pieces {
            guard beginning.utf8.count + piece.utf8.count + 2 + digits <= longest else { break }
            beginning += piece
        }
        return beginning + "~~" + BLAKE2b.digest(of: Array(name.utf8)).prefix(digits)
    }
}
