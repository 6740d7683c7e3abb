import ArgumentParser
import Foundation
import MusterAPI
import MusterClient
import SidecarConfiguration

/// The options for agents on other hosts.
///
/// No environment variable sets the addresses: a forgotten one would apply `leave` or `--self` to another host.
struct RemoteOptions {
    static let tokenVariable = "MUSTER_API_TOKEN"
    static let tokenFileVariable = "MUSTER_API_TOKEN_FILE"

    var address: [String]
    var tokenFile: String?

    var isGiven: Bool { !address.isEmpty }

    func validate() throws {
        if tokenFile != nil, !isGiven { throw ValidationError("--token-file needs --address") }
        _ = try addresses()
    }

    /// Calls a function with a client for these agents.
    func withClient<Result>(timeout: Duration, _ body: (MusterClient) async throws -> Result) async throws -> Result {
        let token = try token(environment: ProcessInfo.processInfo.environment)
        do {
            return try await MusterClient.withClient(addresses: addresses(), token: token, timeout: timeout, body)
        } catch let error as MusterClientError {
            switch error {
            case .noAgent:
                throw CommandFailure("\(error); check the host name, the agent's api.listen, and firewalls")
            case .notPermitted where token == nil:
                throw CommandFailure("\(error); give --token-file, or set \(Self.tokenVariable)")
            case .refused(let problem) where problem.type == "several-agents":
                throw CommandFailure("\(error)", status: Exit.usage)
            default:
                throw error
            }
        }
    }

    private func addresses() throws -> [AgentAddress] {
        try address.splitAtCommas.map { text in
            if let address = AgentAddress(text.trimmingCharacters(in: .whitespaces)) { return address }
            if text.hasPrefix("https:") {
                throw ValidationError("--address does not support TLS: use a tunnel, such as 'ssh -L'")
            }
            // The text is not repeated, because a URL may contain a secret.
            throw ValidationError("--address expects HOST or HOST:PORT, such as n1,10.0.0.2:7947,[fd00::3]:7947")
        }
    }

    /// Nil if none is given: an agent on loopback may need none.
    private func token(environment: [String: String]) throws -> String? {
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
