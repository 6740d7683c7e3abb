import NIOCore

/// The TCP address of an agent's API: its setting `api.listen`.
public struct AgentAddress: Hashable, Sendable, LosslessStringConvertible {
    /// The port of an address that names none.
    public static let defaultPort: UInt16 = 7947
    private static let plainScheme = "http://"
    private static let secureScheme = "https://"

    /// A host name, or an IP address without brackets.
    public let host: String
    /// The TCP port.
    public let port: UInt16
    /// Whether the address begins with `https://`.
    public let usesTLS: Bool

    /// Parses `n1`, `10.0.0.1:7947`, `[fd00::1]:7947`, `http://n1:7947` or `https://n1:7947`. Nil for anything else.
    public init?(_ text: String) {
        usesTLS = text.hasPrefix(Self.secureScheme)
        var rest = text.trimmingPrefix(usesTLS ? Self.secureScheme : Self.plainScheme)
        if rest.last == "/" { rest.removeLast() }
        if rest.last != "]", let colon = rest.lastIndex(of: ":") {
            guard let number = UInt16(rest[colon...].dropFirst()), number > 0 else { return nil }
            port = number
            rest = rest[..<colon]
        } else {
            port = Self.defaultPort
        }
        if rest.first == "[", rest.last == "]" {
            host = String(rest.dropFirst().dropLast())
            guard case .v6? = try? SocketAddress(ipAddress: host, port: 0) else { return nil }
        } else {
            host = String(rest)
            guard !rest.isEmpty, rest.allSatisfy(Self.isAllowedInName) else { return nil }
        }
    }

    private static func isAllowedInName(_ character: Character) -> Bool {
        character.isASCII && (character.isLetter || character.isNumber || "-._".contains(character))
    }

    /// `host:port`, or `https://host:port`.
    public var description: String { usesTLS ? url : authority }

    static func isURL(_ text: String) -> Bool { text.hasPrefix(plainScheme) || text.hasPrefix(secureScheme) }

    var url: String { (usesTLS ? Self.secureScheme : Self.plainScheme) + authority }

    var authority: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
}
