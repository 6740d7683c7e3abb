import Foundation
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

    /// The API tokens that the package creates.
    private static let tokens = [
        (setting: "api.token_file", name: "api.token", comment: "for operators; the same on every host"),
        (setting: "api.read_token_file", name: "api-read.token", comment: "only reads; for Prometheus"),
    ]

    /// Adds the tokens that lie beside the configuration, and an address for them.
    func addTokens(to draft: inout ConfigurationDraft) {
        for token in Self.tokens where Files.exists(beside(token.name)) {
            draft.propose("api.listen", "127.0.0.1:7947", "the API, the status page and the metrics")
            draft.propose(token.setting, token.name, token.comment)
        }
    }

    /// The absolute paths of a draft's tokens.
    func tokenPaths(in draft: ConfigurationDraft) -> [String] {
        Self.tokens.compactMap { draft.value($0.setting) }.map { $0.hasPrefix("/") ? $0 : beside($0) }
    }

    private func beside(_ name: String) -> String {
        URL(filePath: Files.parent(of: configuration) + "/" + name).standardizedFileURL.path
    }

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
                    throw CommandFailure("\(path) contains a different key; replace it with --force")
                }
                try keyring.save(to: path)
                return keyring
            case .expected(let first):
                throw CommandFailure(
                    """
                    this host needs the cluster key, which 'muster init' generates on \(first). Run it there first, and then
                    run here the command that it prints. That also copies the API tokens, whereas this copies only the key:
                      ssh root@\(first) cat \(path) | muster init --key -
                    If no host has a key yet and this is the first, add --new-key.
                    """)
            }
        } catch let failure as CommandFailure {
            throw failure
        } catch {
            throw CommandFailure("\(error)")
        }
    }

    /// The file with the adapter's variables.
    var environment: String { Files.parent(of: configuration) + "/adapter.env" }

    /// Writes the configuration. Every user may read it, because it holds no secret.
    func write(_ text: String) throws { try write(text, to: configuration, mode: 0o644) }

    /// Writes the adapter's variables, which may hold secrets.
    func write(variables: [String: String]) throws {
        try write(EnvironmentFile.text(of: variables), to: environment, mode: 0o600)
    }

    /// Throws if the file for the adapter's variables is in the way.
    func checkRoom(for variables: [String: String]) throws {
        guard !variables.isEmpty, !isReplacing, Files.exists(environment) else { return }
        throw CommandFailure(
            "\(environment) exists; replace it with --force, or use it with --driver-adapter-environment-file")
    }

    /// Whether the configuration is that of the package's service, and systemd runs.
    var isForService: Bool { configuration == AgentSockets.configuration && Files.exists("/run/systemd/system") }

    /// Writes the file for systemd, or removes that of an earlier run if none is needed. Returns its path if there is one.
    func write(_ unit: ServiceUnit, for kind: BrokerKind) throws -> String? {
        let file = "/etc/systemd/system/muster.service.d/\(kind.rawValue).conf"
        let isOwn = (try? Files.read(file))?.starts(with: ServiceUnit.mark.utf8)
        guard let text = unit.text else {
            if isOwn == true { try? Files.remove(file) }
            return nil
        }
        guard isOwn != false || isReplacing else { throw CommandFailure("\(file) exists; replace it with --force") }
        try write(text, to: file, mode: 0o644)
        return file
    }

    private func write(_ text: String, to path: String, mode: mode_t) throws {
        do throws(FileError) {
            try makeFolder(of: path)
            try Files.replace(path, with: Array(text.utf8), mode: mode)
            // A strict umask of root's shell would keep the service out.
            chmod(path, mode)
        } catch {
            throw CommandFailure("\(error)")
        }
    }

    private func makeFolder(of path: String) throws(FileError) {
        let folder = Files.parent(of: path)
        guard !Files.exists(folder) else { return }
        try Files.createDirectory(folder)
        // The service's user has to read files in it.
        chmod(folder, 0o755)
    }
}
