import Testing

@testable import NATSAdapter

@Suite struct UsersTests {
    private func parse(_ text: String) -> Login? { Login(Array(text.utf8)[...]) }

    @Test(arguments: ["pw", "Tr0ubador#9", "12/a", "12?a", "a@b", "a:b", "100%", "a+b", ""])
    func aPasswordNeedsNoEscapes(password: String) throws {
        let login = try #require(parse("nats://sys:\(password)@h:1?creds=/a@b"))
        #expect(login.user == "sys" && login.password == password && login.host == "h" && login.port == 1)
        #expect(login.options == [.creds: "/a@b"])
    }

    @Test func aListOfAddressesIsSplitOnlyBeforeAScheme() {
        let logins = Login.addresses(in: Array("nats://u:a,b@h1:1, tls://u:c@h2".utf8)[...]).map { Login($0.trimmed) }
        #expect(logins.map { $0?.password } == ["a,b", "c"] && logins.map { $0?.host } == ["h1", "h2"])
    }

    @Test func everyPartOfAnAddressIsRead() throws {
        let full = try #require(parse("TLS://a%20b%2F@[::1]:5/?ca=a+b&cert=c%26&key=&tls_name=n&handshake_first=true"))
        #expect(full.user == "a b/" && full.password == nil && full.host == "::1" && full.port == 5)
        #expect(full.requiresTLS && full.shakesHandsFirst && !full.hasUnknownOption)
        #expect(full.tls == TLSSettings(name: "n", authorities: "a b", certificate: "c&", key: nil))
        let bare = try #require(parse("nats://?other=1"))
        #expect(bare.host == "127.0.0.1" && bare.port == 4222 && bare.tls.name == bare.host && bare.hasUnknownOption)
    }

    @Test(arguments: [
        ("ca=f", true), ("cert=c&key=k", true), ("tls_name=n", true), ("creds=creds", false),
        ("handshake_first=false", false),
    ])
    func anyOptionForTLSRequiresIt(options: String, isEncrypted: Bool) {
        let host = FakeHost()
        host.files["users"] = "nats://sys:pw@h?\(options)"
        _ = host.look()
        #expect(host.sockets.map { $0.encryptedAfter != nil } == [isEncrypted])
    }

    @Test(arguments: ["h:4222", "ws://h", "nats://h:70000", "nats://sys:pw", "nats://[::1", "SYS nats://h"])
    func aWrongAddressIsRefused(text: String) { #expect(parse(text) == nil) }

    @Test func commentsEmptyLinesAndAByteOrderMarkDoNotCount() throws {
        let text = "\u{FEFF}# who\r\n\r\n nats://sys:pw@h\r\n  # APP\nAPP \t nats://app:p w@h \r\n"
        let file = try UsersFile(path: "f", bytes: Array(text.utf8))
        #expect(file.system.place == "line 3 of f" && file.system.login?.host == "h")
        #expect(file.accounts.mapValues(\.login?.password) == ["APP": "p w"])
    }

    @Test func utf16IsNamed() {
        let error = #expect(throws: (any Error).self) {
            try UsersFile(path: "f", bytes: "nats://sys:pw@h\n".utf8.flatMap { [$0, 0] })
        }
        #expect(error.map { "\($0)" }?.contains("UTF-16") == true)
    }

    @Test(arguments: [
        "nats://sys:secret", "nats://sys:secret#9@h", "secret", "nats://h\nnats://app:secret@h",
        "nats://h\nnats://app:secret word@h", "nats://h\nsecret", "nats://secret",
    ]) func noMessageQuotesTheFile(text: String) {
        let host = FakeHost()
        (host.files["users"], host.isRefusing) = (text, true)
        var said: String
        do {
            var adapter = try Adapter(users: "users", host: host)
            said = String(decoding: adapter.answer(Array(#"{"do":"check"}"#.utf8)), as: UTF8.self)
        } catch {
            said = error.description
        }
        #expect(said.contains(" of users: ") && !said.contains("secr"), "\(said)")
    }

    /// Without that right, a stream whose servers are all away would not be missed.
    @Test func theCheckNamesAUserThatMayNotListItsStreams() {
        let host = FakeHost()
        (host.reports, host.forbidden) = (["n1", "n2", "n3"].map { report($0) }, ["$JS.API.STREAM.NAMES"])
        #expect(
            host.ask(["do": "check"])["problems"] as? [String]
                == ["line 2 of users: its user may not publish to $JS.API.STREAM.NAMES; grant that permission"])
    }

    /// The seed is the bytes 0 to 31.
    private static let seed = "SUAAAAICAMCAKBQHBAEQUCYMBUHA6EARCIJRIFIWC4MBSGQ3DQOR4H776Y"
    private static let signed =
        #""sig":"-HTq4d6DDHVNb8MsTRAZtSIa0vXA_yuZblwTA7JT5wYzmKBxJ2wpYfjHh7hcptZlidbVw_6ZLyubjm_yDk-OCQ"}"#

    @Test(arguments: [
        ("nats://u:p@h", #""user":"u","pass":"p"}"#), ("nats://t@h", #""auth_token":"t"}"#),
        ("nats://h", #""name":"muster"}"#),
        ("nats://h?nkey=seed", #""nkey":"UAB2CB576PHBBPQ5ODORRZ2LYCMWPZGWGCN2KDK7DXOIMZASKUY3RLKK","# + signed),
        ("nats://h?creds=creds", #""jwt":"a.b-c","# + signed),
    ]) func eachKindOfUserLogsIn(address: String, end: String) throws {
        let host = FakeHost()
        host.files["seed"] = Self.seed + "\n"
        host.files["creds"] = """
            -----BEGIN NATS USER JWT-----\r
            a.b-c\r
            ------END NATS USER JWT------

            *** IMPORTANT ***
            -----BEGIN USER NKEY SEED-----
            \(Self.seed)
            ------END USER NKEY SEED------
            """
        let identity = try #require(parse(address)).identity(nonce: "nonce", files: host)
        #expect(String(decoding: identity.encoded, as: UTF8.self).hasSuffix(end))
    }

    @Test func aSeedWithATypingErrorIsRefused() {
        var seed = Array(Self.seed.utf8)
        seed[20] = UInt8(ascii: "7")
        #expect(NKey(seed: seed[...]) == nil)
    }
}
