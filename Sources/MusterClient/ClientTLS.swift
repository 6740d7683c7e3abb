import NIOCore

/// How a client verifies its agents.
struct ClientTLS: Sendable {
    /// Adds TLS to a new connection.
    let secure: @Sendable (any Channel, AgentAddress) throws -> Void

    /// Nil for plain HTTP. Either all agents use TLS or none does, so that no failover exposes the token.
    static func make(for addresses: [AgentAddress], caFile: String?) throws(MusterClientError) -> ClientTLS? {
        guard caFile != nil || addresses.contains(where: \.usesTLS) else { return nil }
        if let plain = addresses.first(where: { !$0.usesTLS }) {
            throw .badAddress("\(plain) would use plain HTTP: with TLS, every address must begin with https://")
        }
        #if TLS
            return try ClientTLS(caFile: caFile)
        #else
            throw .badAddress(
                "this build of Muster has no TLS: install the package, use 'swift build --traits TLS', or add "
                    + "'traits: [\"TLS\"]' to your package's dependency on Muster")
        #endif
    }
}
