/// Where a server is, and how to log in: `nats://USER:PASSWORD@HOST:PORT?OPTION=VALUE&…`.
struct Login: Equatable {
    enum Option: String, CaseIterable {
        /// The file with a user's JWT and seed.
        case creds
        /// The file with a user's seed.
        case nkey
        case ca
        case cert
        case key
        /// The name in the server's certificate, if it is not the host.
        case tlsName = "tls_name"
        /// `true` if TLS begins before the server's greeting.
        case handshakeFirst = "handshake_first"
    }

    /// Whether the address begins with `tls://`.
    private var hasTLSScheme = false
    /// The user's name, or the token if there is no password.
    var user: String?
    var password: String?
    var host = "127.0.0.1"
    var port: UInt16 = 4222
    var options: [Option: String] = [:]
    /// Whether the address has an option that is not understood. Such an option is ignored.
    var hasUnknownOption = false

    var shakesHandsFirst: Bool { options[.handshakeFirst] == "true" }

    /// Any option for TLS requires it, as in NATS's own clients. Otherwise a server could ask for the password in plain text.
    var requiresTLS: Bool {
        hasTLSScheme || shakesHandsFirst || [Option.ca, .cert, .key, .tlsName].contains { options[$0] != nil }
    }

    var tls: TLSSettings {
        TLSSettings(
            name: options[.tlsName] ?? host, authorities: options[.ca], certificate: options[.cert], key: options[.key])
    }

    /// Returns nil for a text that is no such address. A password may contain `#`, `/`, `?` and `@` without escapes.
    init?(_ text: ArraySlice<UInt8>) {
        guard let separator = text.firstRange(of: "://".utf8) else { return nil }
        let scheme = String(decoding: text[..<separator.lowerBound], as: UTF8.self).lowercased()
        guard scheme == "nats" || scheme == "tls" else { return nil }
        hasTLSScheme = scheme == "tls"
        var rest = text[separator.upperBound...]
        // The user ends at the last @ before the options, whose paths may contain one, too.
        let starts = Option.allCases.flatMap { ["?\($0.rawValue)=", "&\($0.rawValue)="] }
        let firstOption = starts.compactMap { rest.firstRange(of: $0.utf8)?.lowerBound }.min() ?? rest.endIndex
        if let at = rest[..<firstOption].lastIndex(of: UInt8(ascii: "@")) {
            let (name, secret) = rest[..<at].cut(at: ":")
            if !name.isEmpty { (user, password) = (Self.decode(name), secret.map(Self.decode)) }
            rest = rest[(at + 1)...]
        }
        let (place, query) = rest.cut(at: "?")
        guard read(place: place.cut(at: "/").before) else { return nil }
        for pair in (query ?? []).split(separator: UInt8(ascii: "&")) { read(option: pair) }
    }

    /// The addresses in a list. A comma that no scheme follows belongs to a password.
    static func addresses(in list: ArraySlice<UInt8>) -> [ArraySlice<UInt8>] {
        var (addresses, start): ([ArraySlice<UInt8>], Int) = ([], list.startIndex)
        for index in list.indices where list[index] == UInt8(ascii: ",") {
            let rest = list[(index + 1)...].trimmed
            guard ["nats://", "tls://"].contains(where: { rest.starts(with: $0.utf8) }) else { continue }
            addresses.append(list[start..<index])
            start = index + 1
        }
        return addresses + [list[start...]]
    }

    private mutating func read(place: ArraySlice<UInt8>) -> Bool {
        var (name, number) = place.cut(at: ":")
        if place.first == UInt8(ascii: "[") {
            guard case (let address, let rest?) = place.dropFirst().cut(at: "]") else { return false }
            guard rest.isEmpty || rest.first == UInt8(ascii: ":") else { return false }
            (name, number) = (address, rest.dropFirst())
        }
        if !name.isEmpty { host = String(decoding: name, as: UTF8.self) }
        guard let number, !number.isEmpty else { return true }
        guard let value = UInt16(String(decoding: number, as: UTF8.self)) else { return false }
        port = value
        return true
    }

    private mutating func read(option pair: ArraySlice<UInt8>) {
        let (name, text) = pair.cut(at: "=")
        let value = Self.decode((text ?? []).map { $0 == UInt8(ascii: "+") ? UInt8(ascii: " ") : $0 }[...])
        guard let option = Option(rawValue: Self.decode(name)),
            option != .handshakeFirst || value == "true" || value == "false"
        else {
            hasUnknownOption = true
            return
        }
        if !value.isEmpty { options[option] = value }
    }

    /// Replaces `%` and two hexadecimal digits by that byte. Any other `%` stays.
    private static func decode(_ text: ArraySlice<UInt8>) -> String {
        var (rest, bytes) = (text, [UInt8]())
        while let byte = rest.popFirst() {
            let digits = byte == UInt8(ascii: "%") ? rest.prefix(2).compactMap(\.hexadecimalValue) : []
            bytes.append(digits.count == 2 ? digits[0] << 4 | digits[1] : byte)
            if digits.count == 2 { rest.removeFirst(2) }
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension Login {
    /// What the adapter says of itself in `CONNECT`.
    ///
    /// - Parameter nonce: the server's challenge, which users with a seed sign.
    func identity(nonce: String, files: any Host) throws(Failure) -> JSONValue {
        var members: [(String, JSONValue)] = [
            ("verbose", false), ("pedantic", false), ("protocol", .number(1)), ("lang", "swift"), ("version", "1"),
            ("name", "muster"), (password == nil ? "auth_token" : "user", JSONValue(user)),
            ("pass", JSONValue(password)),
        ]
        guard let path = options[.creds] ?? options[.nkey] else { return .object(members) }
        var seed = try files.read(path)[...].trimmed
        if options[.creds] != nil {
            // Each of the two follows a line like -----BEGIN NATS USER JWT-----.
            let lines = seed.split(separator: UInt8(ascii: "\n")).map(\.trimmed).filter { !$0.isEmpty }
            let blocks = zip(lines, lines.dropFirst()).filter { $0.0.firstRange(of: "---BEGIN ".utf8) != nil }.map(\.1)
            guard blocks.count == 2 else { throw Failure("\(path) has no JWT and seed") }
            members.append(("jwt", .text(String(decoding: blocks[0], as: UTF8.self))))
            seed = blocks[1]
        }
        guard let key = NKey(seed: seed) else { throw Failure("\(path) has no NKEY seed") }
        if options[.creds] == nil { members.append(("nkey", .text(key.publicKey))) }
        return .object(members + [("sig", .text(key.signature(of: nonce)))])
    }
}

extension ArraySlice<UInt8> {
    /// The bytes before the first such character, and those after it if there is one.
    func cut(at character: Unicode.Scalar) -> (before: ArraySlice<UInt8>, after: ArraySlice<UInt8>?) {
        guard let index = firstIndex(of: UInt8(ascii: character)) else { return (self, nil) }
        return (self[..<index], self[(index + 1)...])
    }
}
