import Glibc
import Muster
import MusterAPI
import SWIM
import SidecarConfiguration
import SystemCalls

/// The address of `api.listen`, and what protects it.
struct ListenerConfiguration: Sendable {
    var address: Endpoint
    /// The token for the whole API. Without any token, other hosts only get health checks and metrics.
    var token: APIToken?
    var readToken: APIToken?
    /// Nil for plain HTTP.
    var certificate: ServerCertificate?
    /// Why the certificate's files, which have changed since, cannot be served.
    var certificateRefusal: String?
    /// Whether the agent has nothing to protect, so that programs on this host need no token for operations.
    var isThrowaway: Bool = false

    var access: APIAccess {
        guard token == nil, readToken == nil else { return .tokens(full: token, readOnly: readToken) }
        guard address.isLoopback else { return .healthOnly }
        return isThrowaway ? .development : .loopback
    }

    /// Nil unless tokens cross the network unencrypted.
    var plaintextWarning: ReasonRecord? {
        guard case .tokens = access, certificate == nil, !address.isLoopback else { return nil }
        return ReasonRecord(
            rule: "token-unencrypted",
            text: "API tokens are accepted unencrypted at \(address): set api.tls_cert_file and api.tls_key_file")
    }

    /// Empty unless clients reject the certificate or will soon, or its renewal has failed.
    var certificateWarnings: [ReasonRecord] {
        let refusal: ReasonRecord? = certificateRefusal.map {
            ReasonRecord(
                rule: "certificate-refused",
                text: "the API's new certificate cannot be served, so the former one stays in use: \($0)")
        }
        let expiry: ReasonRecord? = certificate?.validity.warning(at: time(nil)).map {
            ReasonRecord(rule: "certificate-expiry", text: "the API's certificate chain \($0): renew api.tls_cert_file")
        }
        return [refusal, expiry].compactMap(\.self)
    }

    /// The settings whose files have new contents.
    ///
    /// - Throws: if the certificate is gone, or if clients would reject a new one. At the start that is only a warning, because
    ///   the agent has more to do than to serve this address.
    func renewals(since former: ListenerConfiguration) throws(Problem) -> [String] {
        guard certificate != nil || former.certificate == nil else {
            throw Problem(
                type: "bad-configuration", title: "invalid configuration", status: 422,
                detail: "api.tls_cert_file is missing, and only a restart turns TLS off")
        }
        let isRenewed = certificate?.chain != former.certificate?.chain
        if isRenewed, let fault = certificate?.validity.fault(at: time(nil)) {
            throw Problem(
                type: "bad-configuration", title: "invalid configuration", status: 422,
                detail: "the certificate chain in api.tls_cert_file \(fault)")
        }
        let files = [
            ("api.token_file", token != former.token), ("api.read_token_file", readToken != former.readToken),
            ("api.tls_cert_file", isRenewed),
        ]
        return files.filter(\.1).map(\.0)
    }
}

extension ListenerConfiguration {
    /// Reads the files.
    init(_ settings: AgentSettings.Listener) throws(ConfigurationError) {
        self.init(address: settings.address)
        if let file = settings.tokenFile { token = try APIToken(contentsOf: file) }
        if let file = settings.readTokenFile {
            readToken = try APIToken(contentsOf: file)
            guard readToken != token else {
                throw ConfigurationError(
                    file.origin, "the read-only token is the same as that in \"api.token_file\"",
                    expected: "two different tokens")
            }
        }
        if let chain = settings.certificateFile, let key = settings.keyFile {
            certificate = try ServerCertificate(chainFile: chain, keyFile: key)
        }
    }
}
