import HummingbirdCore
import Logging
import NIOCore
import SidecarConfiguration
import SystemCalls

#if TLS
    import HummingbirdTLS
    import NIOSSL
#endif

/// The certificate and the private key of `api.listen`.
struct ServerCertificate: Sendable {
    /// The text of the certificate file.
    let chain: String
    /// When all certificates of the chain are valid.
    let validity: CertificateValidity
    /// Adds TLS to a new connection.
    let secure: @Sendable (any Channel, Logger) -> EventLoopFuture<Void>

    init(chainFile: AgentSettings.NamedFile, keyFile: AgentSettings.NamedFile) throws(ConfigurationError) {
        #if TLS
            chain = try AgentSettings.read(chainFile.path, for: chainFile.origin)
            guard let certificates = try? NIOSSLCertificate.fromPEMBytes(Array(chain.utf8)),
                let own = certificates.first
            else {
                throw ConfigurationError(
                    chainFile.origin, "there is no certificate chain in \(chainFile.path)",
                    expected: "PEM certificates, this agent's first")
            }
            let keyText = try keyFile.readSecret()
            guard let key = try? NIOSSLPrivateKey(bytes: Array(keyText.utf8), format: .pem) else {
                throw ConfigurationError(
                    keyFile.origin, "there is no private key in \(keyFile.path)",
                    expected: "a PEM key without a passphrase")
            }
            var configuration = TLSConfiguration.makeServerConfiguration(
                certificateChain: certificates.map { .certificate($0) }, privateKey: .privateKey(key))
            configuration.minimumTLSVersion = .tlsv12
            // The default for TLS 1.2 includes suites without forward secrecy.
            configuration.cipherSuites = "ECDHE+AESGCM:ECDHE+CHACHA20"
            // A subscriber that does not read must not hold up the agent's end.
            configuration.shutdownTimeout = .seconds(1)
            guard let tls = try? TLSChannel(BareChannel(), tlsConfiguration: configuration) else {
                throw ConfigurationError(
                    keyFile.origin,
                    "the key in \(keyFile.path) does not match the first certificate in \(chainFile.path)")
            }
            validity = certificates.reduce(own.validity) { $0.intersection($1.validity) }
            secure = { tls.setup(channel: $0, logger: $1).map { _ in } }
        #else
            throw ConfigurationError(
                chainFile.origin,
                "this build of Muster has no TLS: install the package, or use 'swift build --traits TLS'")
        #endif
    }
}

#if TLS
    extension NIOSSLCertificate {
        fileprivate var validity: CertificateValidity { CertificateValidity(from: notValidBefore, to: notValidAfter) }
    }
#endif

/// What TLS wraps: nothing. ``APIChannel`` adds HTTP, which outlives a certificate.
private struct BareChannel: ServerChildChannel {
    struct Value: ServerChildChannelValue {
        let channel: any Channel
    }

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        channel.eventLoop.makeSucceededFuture(Value(channel: channel))
    }

    @concurrent
    func handle(value: Value, logger: Logger) async {}
}
