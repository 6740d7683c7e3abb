import ArgumentParser
import Foundation
import MusterAPI
import MusterClient
import SidecarConfiguration

/// The options for agents on other hosts.
struct RemoteOptions {
    static let addressVariable = "MUSTER_ADDRESS"
    static let caFileVariable = "MUSTER_CA_FILE"
    static let tokenVariable = "MUSTER_API_TOKEN"
    static let tokenFileVariable = "MUSTER_API_TOKEN_FILE"

    private let addresses: [String]
    /// The option or the variable that has given the addresses.
    private let source: String
    private let tokenFile: String?
    private let caFile: String?
    private let environment = ProcessInfo.processInfo.environment

    /// Nil for the agent on this host.
    init?(_ options: SocketPath) {
        let variable = environment[Self.addressVariable] ?? ""
        guard !options.address.isEmpty || options.socket == nil && !variable.isEmpty else { return nil }
        let (texts, origin) =
            options.address.isEmpty ? ([variable], Self.addressVariable) : (options.address, "--address")
        addresses = texts.splitAtCommas.map { $0.trimmingCharacters(in: .whitespaces) }
        (source, tokenFile, caFile) = (origin, options.tokenFile, options.caFile)
    }

    private var usesTLS: Bool { addresses.contains { AgentAddress($0)?.usesTLS == true } }

    func validate() throws {
        guard addresses.contains(where: { AgentAddress($0) == nil }) else { return }
        // The text is not repeated, because a URL may contain a secret.
        throw ValidationError(
            "\(source) expects HOST, HOST:PORT or https://HOST:PORT, such as n1,10.0.0.2:7947,[fd00::3]:7947")
    }

    /// Calls a function with a client for these agents.
    func withClient<Result>(timeout: Duration, _ body: (MusterClient) async throws -> Result) async throws -> Result {
        try validate()
        let token = try token()
        let caFile = caFile ?? environment[Self.caFileVariable].flatMap { $0.isEmpty ? nil : $0 }
        do {
            return try await MusterClient.withClient(
                connectingTo: addresses, token: token, caFile: caFile, timeout: timeout, body)
        } catch let error as MusterClientError {
            switch error {
            case .noAgent:
                throw CommandFailure("\(error); check \(source), the agent's api.listen, and firewalls")
            case .notPermitted where token == nil:
                throw CommandFailure("\(error); give --token-file, or set \(Self.tokenVariable)")
            case .disconnected where !usesTLS:
                throw CommandFailure("\(error); if the agent serves TLS, its address must begin with https://")
            case .refused(let problem) where ["several-agents", "bad-address"].contains(problem.type):
                throw CommandFailure("\(error)", status: Exit.usage)
            default:
                throw error
            }
        }
    }

    /// Nil if none is given: an agent on loopback may need none.
    private func token() throws -> String? {
        if let tokenFile {
            return try Self.token(in: AgentSettings.read(tokenFile, for: .option("--token-file")), from: tokenFile)
        }
        if let path = environment[Self.tokenFileVariable], !path.isEmpty {
            return try Self.token(in: AgentSettings.read(path, for: .environment(Self.tokenFileVariable)), from: path)
        }
        guard let text = environment[Self.tokenVariable], !text.isEmpty else { return nil }
        return try Self.token(in: text, from: Self.tokenVariable)
    }

    /// Rejects the content of other files, so that a wrong path does not send a private key.
    private static func token(in text: String, from source: String) throws -> String {
        let token = text.trimmingCharacters(in: .whitespacesAndNewlines)
        guard !token.isEmpty, token.utf8.allSatisfy({ (0x21...0x7E).contains($0) }) else {
            throw ValidationError("there is no token in \(source): expected one line without spaces")
        }
        return token
    }
}
