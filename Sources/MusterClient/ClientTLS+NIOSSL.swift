#if TLS
    import Foundation
    import NIOCore
    import NIOSSL
    import SystemCalls

    extension ClientTLS {
        /// - Parameter caFile: the only CAs to trust; nil for those in `SSL_CERT_FILE`, or else for those of the system.
        init(caFile: String?) throws(MusterClientError) {
            let variable: String? = ProcessInfo.processInfo.environment["SSL_CERT_FILE"]
            let caFile: String? = caFile ?? (variable == "" ? nil : variable)
            var configuration = TLSConfiguration.makeClientConfiguration()
            configuration.minimumTLSVersion = .tlsv12
            configuration.certificateVerification = .fullVerification
            // The default lacks P-521 and Ed25519, which the agent serves.
            configuration.verifySignatureAlgorithms = [
                .ecdsaSecp256R1Sha256, .ecdsaSecp384R1Sha384, .ecdsaSecp521R1Sha512, .ed25519, .rsaPssRsaeSha256,
                .rsaPssRsaeSha384, .rsaPssRsaeSha512, .rsaPkcs1Sha256, .rsaPkcs1Sha384, .rsaPkcs1Sha512,
            ]
            // A closed connection is not read, so the agent's confirmation would never arrive.
            configuration.shutdownTimeout = .zero
            let context: NIOSSLContext
            do {
                if let caFile {
                    configuration.trustRoots = .certificates(try NIOSSLCertificate.fromPEMBytes(Files.read(caFile)))
                }
                context = try NIOSSLContext(configuration: configuration)
            } catch let error as FileError {
                throw .badAddress(error.description)
            } catch {
                throw .badAddress("there is no PEM certificate in \(caFile ?? "the system's CA bundle")")
            }
            self.init { channel, address in
                let name = (try? SocketAddress(ipAddress: address.host, port: 0)) == nil ? address.host : nil
                let tls = try NIOSSLClientHandler._makeSSLClientHandler(context: context, serverHostname: name) {
                    certificate, channel in
                    channel.eventLoop.makeCompletedFuture {
                        if let name, !certificate.covers(name) { throw NIOSSLExtraError.failedToValidateHostname }
                    }
                }
                try channel.pipeline.syncOperations.addHandlers(tls, TLSErrorHandler(address: address, caFile: caFile))
            }
        }
    }

    extension NIOSSLCertificate {
        /// A check on top of NIOSSL's. That alone also accepts a certificate for the IP address that the name has resolved
        /// to, and so would trust the name server.
        fileprivate func covers(_ host: String) -> Bool {
            let labels = host.lowercased().split(separator: ".")
            let accepted = [labels, ["*"] + labels.dropFirst()].map { $0.joined(separator: ".") }
            return _subjectAlternativeNames().contains {
                $0.nameType == .dnsName && accepted.contains(String(decoding: $0.contents, as: UTF8.self).lowercased())
            }
        }
    }

    /// Replaces NIOSSL's errors by ones that name the cause.
    private final class TLSErrorHandler: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        private let address: AgentAddress
        private let caFile: String?

        init(address: AgentAddress, caFile: String?) {
            self.address = address
            self.caFile = caFile
        }

        func errorCaught(context: ChannelHandlerContext, error: any Error) {
            let certificate = try? context.pipeline.syncOperations.nioSSL_peerCertificate()
            context.fireErrorCaught(explain(error, certificate))
        }

        private func explain(_ error: any Error, _ certificate: NIOSSLCertificate?) -> any Error {
            switch error {
            case let error as NIOSSLExtraError where error == .failedToValidateHostname:
                MusterClientError.tls(
                    "its certificate has no subject alternative name for \(address.host)", at: address)
            case let error as NIOSSLExtraError where error == .serverHostnameImpossibleToMatch:
                MusterClientError.tls(
                    "no certificate can be verified for \(address.host): use its IP address, or a name of only letters, "
                        + "digits, hyphens and dots", at: address)
            case NIOSSLError.handshakeFailed(.sslError(let stack)) where stack.contains(.eofDuringHandshake):
                MusterClientError.disconnected(detail: "\(address) closed it during the TLS handshake")
            case NIOSSLError.handshakeFailed(let failure):
                MusterClientError.tls(cause(of: "\(failure)", certificate), at: address)
            case NIOSSLError.uncleanShutdown:
                HTTPExchange.Failure.closed
            default:
                error
            }
        }

        /// BoringSSL reports every bad chain alike.
        private func cause(of failure: String, _ certificate: NIOSSLCertificate?) -> String {
            if failure.contains("WRONG_VERSION_NUMBER") { return "it does not serve TLS; set its api.tls_cert_file" }
            guard failure.contains("CERTIFICATE_VERIFY_FAILED") else { return "the TLS handshake failed: \(failure)" }
            let validity = certificate.map { CertificateValidity(from: $0.notValidBefore, to: $0.notValidAfter) }
            if let fault = validity?.fault(at: time(nil)) { return "its certificate \(fault)" }
            let trusted: String? = caFile.map {
                "a CA in \($0); the file must contain the root CA, self-signed and with CA:TRUE, not only an intermediate"
            }
            return "its certificate is from an unknown CA: it has no valid server chain to "
                + (trusted ?? "a CA of this system, and no CA file is given")
        }
    }
#endif
