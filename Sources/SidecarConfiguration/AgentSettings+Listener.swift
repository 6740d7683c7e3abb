import SWIM

extension AgentSettings {
    /// The TCP address of the API, besides its Unix socket; nil: none.
    ///
    /// - Parameter path: resolves a setting that names a file.
    static func listener(
        _ settings: ConfigurationSettings, path: (String) throws(ConfigurationError) -> String?
    ) throws(ConfigurationError) -> Listener? {
        let requirements =
            ConfigurationKey.listenerFiles.map { ($0, "api.listen") }
            + [("api.tls_cert_file", "api.tls_key_file"), ("api.tls_key_file", "api.tls_cert_file")]
        for (key, needed) in requirements where settings.isGiven(key) && !settings.isGiven(needed) {
            throw ConfigurationError(
                settings.origin(key), "\"\(key)\" is set, but \"\(needed)\" is missing", expected: "both, or neither")
        }
        guard let address = try settings.endpoint("api.listen") else { return nil }
        func file(_ key: String) throws(ConfigurationError) -> NamedFile? {
            try path(key).map { NamedFile(path: $0, origin: settings.origin(key)) }
        }
        return try Listener(
            address: address, tokenFile: file("api.token_file"), readTokenFile: file("api.read_token_file"),
            certificateFile: file("api.tls_cert_file"), keyFile: file("api.tls_key_file"))
    }
}

extension ConfigurationKey {
    /// The settings with the files that protect `api.listen`.
    static let listenerFiles = ["api.token_file", "api.read_token_file", "api.tls_cert_file", "api.tls_key_file"]
}
