import Glibc
import PacketSecurity
import SidecarConfiguration
import SystemCalls

/// The files that `muster init` writes.
struct InitFiles {
    /// Where the keyring comes from.
    enum Key {
        /// From this file; `/dev/stdin` is standard input.
        case copy(String)
        /// A new key is made: this is the first host, or the command line says so.
        case new
        /// The keyring has to exist already. If it does not, the error says to copy the key from this host, the first one.
        case expected(on: String)
    }

    let configuration: String
    /// Whether existing files may be replaced.
    var isReplacing = false

    /// Whether the package has installed a token for the HTTP interface over TCP.
    var hasToken: Bool { Files.exists(Files.parent(of: configuration) + "/api.token") }

    /// Makes sure that there is a keyring. An existing one stays, unless the command line names a source.
    ///
    /// - Parameter isAsked: whether the command line says where the key comes from.
    func putKey(_ key: Key, at path: String, isAsked: Bool) throws -> Keyring {
        do {
            try makeFolder(of: path)
            if !isAsked, Files.exists(path) { return try Keyring(contentsOf: path) }
            switch key {
            case .new: return try Keyring.generate(at: path, replacing: isReplacing)
            case .copy(let source):
                let keyring = try Keyring(contentsOf: source)
                if let present = try? Keyring(contentsOf: path), present.entries == keyring.entries { return present }
                guard isReplacing || !Files.exists(path) else {
                    throw CommandFailure("\(path) holds another key; replace it with --force")
                }
                try keyring.save(to: path)
                return keyring
            case .expected(let first):
                throw CommandFailure(
                    """
                    this host needs the cluster's key, which 'muster init' makes on \(first). Run it there first, then here:
                      ssh root@\(first) cat \(path) | muster init --key -
                    If no host has a key and this is to be the first, add --new-key.
                    """)
            }
        } catch let failure as CommandFailure {
            throw failure
        } catch {
            throw CommandFailure("\(error)")
        }
    }

    /// Writes the configuration. Every user may read it, because it holds no secret.
    func write(_ text: String) throws {
        do throws(FileError) {
            try makeFolder(of: configuration)
            try Files.replace(configuration, with: Array(text.utf8), mode: 0o644)
        } catch {
            throw CommandFailure("\(error)")
        }
    }

    /// Writes a file for systemd that gives the agent a copy of a secret that only the broker's user may read. Does
    /// nothing if the configuration is not the service's, or if systemd does not run.
    ///
    /// - Returns: the path of the file.
    func handOver(_ credential: BrokerProfile.Credential, at path: String, of kind: BrokerKind) throws -> String? {
        guard configuration == AgentSockets.configuration, Files.exists("/run/systemd/system") else { return nil }
        let file = "/etc/systemd/system/muster.service.d/\(kind.rawValue).conf"
        let text = """
            # Written by 'muster init'. Only \(kind.title)'s user may read \(credential.title), so the agent gets a copy.
            [Service]
            LoadCredential=\(credential.name):\(path.replacing("%", with: "%%"))

            """
        do throws(FileError) {
            try makeFolder(of: file)
            try Files.replace(file, with: Array(text.utf8), mode: 0o644)
        } catch {
            throw CommandFailure("\(error)")
        }
        return file
    }

    private func makeFolder(of path: String) throws(FileError) {
        let folder = Files.parent(of: path)
        guard !Files.exists(folder) else { return }
        try Files.createDirectory(folder)
        // The service's user has to read files in it.
        chmod(folder, 0o755)
    }
}
