import Foundation
import LocalCluster
import MusterAPI
import MusterClient
import TestSupport
import Testing

@Suite(.realTime) struct TLSTests {
    private static let token = "0123456789abcdef0123"

    /// Returns the agent's port.
    private func configure(_ name: String, in cluster: LocalCluster) throws -> UInt16 {
        let port = try LoopbackSocket.freePorts(1)[0]
        try cluster.write(
            """
            cluster: {name: c}
            node: {name: \(name), bind: "127.0.0.1:\(port)", state_directory: \(name).state}
            security: {keyring: keyring.json}
            api: {socket: \(name).sock, listen: "127.0.0.1:\(port)", token_file: token, tls_cert_file: \(name).crt, tls_key_file: \(name).key}
            """, to: "\(name).yaml")
        try cluster.write(Self.token, to: "token")
        chmod(cluster.path("token"), 0o600)
        return port
    }

    private func install(_ certificate: String, key: String? = nil, on name: String, in cluster: LocalCluster) throws {
        for (source, target) in [("\(certificate).crt", "\(name).crt"), ("\(key ?? certificate).key", "\(name).key")] {
            unlink(cluster.path(target))
            try cluster.makeCopy(of: source, as: target)
        }
    }

    /// Starts n1, n2 and so on with these certificates, and returns their URLs.
    private func start(_ certificates: [String], in cluster: LocalCluster) async throws -> [String] {
        let made = try await Program.run(
            executable: Repository.path("Tests/Integration/Shared/make-certificates"),
            [cluster.directory.path, "DNS:localhost,IP:127.0.0.1"])
        try #require(made.status == 0, "\(made)")
        var urls: [String] = []
        for certificate in certificates {
            let name = "n\(urls.count + 1)"
            urls.append("https://localhost:\(try configure(name, in: cluster))")
            try install(certificate, on: name, in: cluster)
            let client = try cluster.start(name).client
            try await cluster.wait(for: name, within: .seconds(10)) {
                (try? await client.readiness().ready) == true
                    && cluster.logTail(name, lines: 50).joined().contains("listening for")
            }
        }
        return urls
    }

    /// The name of the agent that answers, or the error.
    private func ask(_ urls: [String], caFile: String?, token: String = TLSTests.token) async -> String {
        do {
            return try await MusterClient.withClient(
                connectingTo: urls, token: token, caFile: caFile, timeout: .seconds(60)
            ) {
                try await $0.status().name
            }
        } catch {
            return "\(error)"
        }
    }

    @Test(.needs("a build with TLS=1", isMet: Program.hasTLS))
    func clientsVerifyChainsAndNames() async throws {
        try await LocalCluster.with { cluster in
            let urls = try await start(["expired", "valid"], in: cluster)
            let (ca, first) = (cluster.path("ca.crt"), cluster.agent("n1").client)
            #expect(await ask([urls[0]], caFile: ca).contains("its certificate expired on"))
            #expect(try await first.status().warnings.map(\.rule) == ["certificate-expiry"])
            #expect(await ask(urls, caFile: ca) == "n2")
            #expect(await ask([urls[1].replacing("localhost", with: "127.0.0.1")], caFile: ca) == "n2")
            #expect(await ask([urls[1]], caFile: nil).contains("unknown CA"))
            #expect(await ask([urls[1]], caFile: cluster.path("intermediate.crt")).contains("must contain the root CA"))
            #expect(await ask([urls[1]], caFile: cluster.path("token")).contains("no PEM certificate"))
            for (certificate, host, cause) in [
                ("foreign", "localhost", "unknown CA"), ("misnamed", "localhost", "name for localhost"),
                ("misnamed", "127.0.0.1", "name for 127.0.0.1"), ("nameless", "localhost", "name for localhost"),
            ] {
                try install(certificate, on: "n1", in: cluster)
                _ = try await first.reload()
                let answer = await ask([urls[0].replacing("localhost", with: host)], caFile: ca)
                #expect(answer.contains(cause), "\(certificate)")
            }
            try install("strong", on: "n1", in: cluster)
            _ = try await first.reload()
            #expect(await ask([urls[0]], caFile: ca) == "n1")
            let variables = ["MUSTER_ADDRESS": urls[1], "MUSTER_CA_FILE": ca, "MUSTER_API_TOKEN": Self.token]
            let members = try await Program.run("members", environment: variables)
            #expect(members.status == 0 && members.output.contains("n2"), "\(members)")
            let trusting = try await Program.run(
                "members",
                environment: ["MUSTER_ADDRESS": urls[1], "SSL_CERT_FILE": ca, "MUSTER_API_TOKEN": Self.token])
            #expect(trusting.status == 0, "\(trusting)")
            let plain = try await Program.run(
                ["members", "--address", urls[1].replacing("https://", with: "")], environment: variables)
            #expect(plain.status == 2 && plain.errors.contains("would use plain HTTP"), "\(plain)")
        }
    }

    @Test(.needs("a build with TLS=1", isMet: Program.hasTLS))
    func aReloadRenewsTheFilesAndKeepsSubscribers() async throws {
        try await LocalCluster.with { cluster in
            let urls = try await start(["valid"], in: cluster)
            let (ca, agent, next) = (cluster.path("ca.crt"), cluster.agent("n1").client, "another-token-0123456789")
            let subscriber = try MusterClient(connectingTo: urls, token: Self.token, caFile: ca, timeout: .seconds(60))
            var lines = subscriber.updateRecords(including: .tags).makeAsyncIterator()
            #expect(try await lines.next()?.type == .snapshot)

            try cluster.write(next, to: "token")
            for file in ["junk.crt", "junk.key"] { try cluster.makeCopy(of: "token", as: file) }
            try cluster.makeCopy(of: "valid.key", as: "public.key")
            chmod(cluster.path("public.key"), 0o644)
            for (certificate, key, cause) in [
                ("junk", "valid", "no certificate"), ("valid", "junk", "no private key"),
                ("foreign", "valid", "does not match"),
                ("expired", "expired", "expired on"), ("orphaned", "orphaned", "expired on"),
                ("valid", "public", "every user"),
            ] {
                try install(certificate, key: key, on: "n1", in: cluster)
                let error = await #expect(throws: MusterClientError.self) { try await agent.reload() }
                #expect(error?.description.contains(cause) == true, "\(cause)")
                #expect(await ask(urls, caFile: ca) == "n1")
            }

            try install("foreign", on: "n1", in: cluster)
            #expect(try await agent.reload().applied == ["api.token_file", "api.tls_cert_file"])
            #expect(await ask(urls, caFile: cluster.path("other-ca.crt"), token: next) == "n1")
            #expect(await ask(urls, caFile: cluster.path("other-ca.crt")).contains("permission denied"))
            try await agent.updateTags(set: ["still": "there"])
            #expect(try await lines.next()?.member?.tags?["still"] == "there")
            await subscriber.shutdown()

            let settings = try String(contentsOfFile: cluster.path("n1.yaml"), encoding: .utf8)
            try cluster.write(
                settings.replacing(", tls_cert_file: n1.crt, tls_key_file: n1.key", with: ""), to: "n1.yaml")
            let error = await #expect(throws: MusterClientError.self) { try await agent.reload() }
            #expect(error?.description.contains("only a restart turns TLS off") == true)
        }
    }

    @Test(.long, .needs("a build with TLS=1", isMet: Program.hasTLS))
    func aRenewedCertificateIsServedWithoutAReload() async throws {
        try await LocalCluster.with { cluster in
            let urls = try await start(["expired"], in: cluster)
            func expiry() async throws -> Double {
                let lines = try await cluster.agent("n1").client.metrics().split(separator: "\n")
                let line = try #require(lines.first { $0.hasPrefix("muster_certificate_expiry_timestamp_seconds ") })
                return try #require(Double(line.split(separator: " ")[1])) - Date().timeIntervalSince1970
            }
            #expect(try await expiry() < 0)

            try install("valid", key: "foreign", on: "n1", in: cluster)
            try await cluster.wait(for: "the wrong key to be logged", within: .seconds(60)) {
                cluster.logTail("n1", lines: 50).joined().contains("does not match")
            }
            #expect(await ask(urls, caFile: cluster.path("ca.crt")).contains("expired on"))
            func rules() async throws -> [String] { try await cluster.agent("n1").client.status().warnings.map(\.rule) }
            #expect(try await rules().contains("certificate-refused"))

            for suffix in ["crt", "key"] {
                unlink(cluster.path("n1.\(suffix)"))
                try #require(symlink("valid.\(suffix)", cluster.path("n1.\(suffix)")) == 0)
            }
            try await cluster.wait(for: "the new certificate", within: .seconds(60)) {
                await ask(urls, caFile: cluster.path("ca.crt")) == "n1"
            }
            #expect(try await expiry() > 29 * 86_400)
            #expect(try await rules() == [])
        }
    }

    @Test(.needs("a build with TLS=1", isMet: Program.hasTLS))
    func everyCipherHasForwardSecrecy() async throws {
        try await LocalCluster.with { cluster in
            let address = try await start(["rsa"], in: cluster)[0].replacing("https://localhost", with: "127.0.0.1")
            for (cipher, isAccepted) in [("ECDHE-RSA-AES128-GCM-SHA256", true), ("AES128-SHA", false)] {
                let result = try await Program.run(
                    executable: "/bin/sh",
                    ["-c", "openssl s_client -tls1_2 -cipher \(cipher) -connect \(address) </dev/null"])
                #expect(result.output.contains("Cipher is \(cipher)") == isAccepted, "\(result)")
            }
        }
    }

    @Test func noAddressIsDroppedOrFallsBackToPlainHTTP() async throws {
        try await LocalCluster.with { cluster in
            let plain = "127.0.0.1:\(try configure("n1", in: cluster))"
            let mixed = ["https://" + plain, plain]
            #expect(await ask(mixed, caFile: nil).contains("would use plain HTTP"))
            #expect(await ask([plain], caFile: "ca.crt").contains("would use plain HTTP"))
            #expect(await ask([plain, "n2:"], caFile: nil).contains("address 2 is invalid"))
            let client = MusterClient(addresses: mixed.compactMap(AgentAddress.init), token: Self.token)
            let error = await #expect(throws: MusterClientError.self) { try await client.status() }
            #expect(error?.description.contains("would use plain HTTP") == true)

            guard !Program.hasTLS else { return }
            #expect(await ask([mixed[0]], caFile: nil).contains("--traits TLS"))
            let agent = try await Program.run("agent", "--config", cluster.path("n1.yaml"))
            #expect(agent.status == 2 && agent.errors.contains("--traits TLS"), "\(agent)")
        }
    }
}
