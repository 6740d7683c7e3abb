public import MusterAPI

/// Why a call to the agent has failed. Over TCP, `path` is the agent's URL.
public enum MusterClientError: Error, Hashable, Sendable {
    /// There is no socket at the path, or no process accepts connections on it.
    case noAgent(path: String)
    /// This user may not use the socket, or the agent does not accept the token.
    case notPermitted(path: String)
    /// The agent did not answer in time.
    case timedOut(path: String)
    /// The agent has refused the request. Or the client has not sent it: the problem's type is `bad-address` if the client's
    /// arguments are wrong, and `tls` if the agent's identity cannot be verified.
    case refused(Problem)
    /// This version of the client does not understand the answer.
    case unexpectedAnswer(status: Int, detail: String)
    /// The connection broke.
    case disconnected(detail: String)
}

extension MusterClientError: CustomStringConvertible {
    /// One line for people.
    public var description: String {
        switch self {
        case .noAgent(let path) where AgentAddress.isURL(path): "cannot connect to an agent at \(path)"
        case .notPermitted(let path) where AgentAddress.isURL(path):
            "permission denied for \(path): the token is missing or wrong, or that agent has no api.token_file"
        case .noAgent(let path) where path.utf8.count > MusterClient.longestSocketPath:
            "no agent can listen at \(path), which is \(path.utf8.count) bytes long: the limit for a socket path is "
                + "\(MusterClient.longestSocketPath)"
        case .noAgent(let path): "no agent is listening at \(path)"
        case .notPermitted(let path): "permission denied for \(path); run as the agent's user or in its group"
        case .timedOut(let path): "the agent at \(path) did not respond in time"
        case .refused(let problem): problem.description
        case .unexpectedAnswer(let status, let detail):
            "cannot parse the agent's response (status \(status)): \(detail)"
        case .disconnected(let detail): "lost the connection to the agent: \(detail)"
        }
    }
}

extension MusterClientError {
    static func badAddress(_ detail: String) -> Self {
        .refused(Problem(type: "bad-address", title: "invalid address", status: 400, detail: detail))
    }

    static func tls(_ cause: String, at address: AgentAddress) -> Self {
        .refused(
            Problem(type: "tls", title: "TLS has failed", status: 495, detail: "cannot connect to \(address): \(cause)")
        )
    }

    /// Nil unless a TLS handshake has failed. Nothing was sent then, and another agent may have a valid certificate.
    var tlsProblem: Problem? {
        if case .refused(let problem) = self, problem.type == "tls" { problem } else { nil }
    }

    /// Whether the agent may have carried out the request.
    var leavesOutcomeUnknown: Bool {
        switch self {
        case .timedOut, .disconnected, .unexpectedAnswer: true
        case .noAgent, .notPermitted, .refused: false
        }
    }

    /// Whether a later question may be answered.
    package var isTemporary: Bool {
        switch self {
        case .noAgent, .timedOut, .disconnected: true
        // The node is starting or stopping.
        case .refused(let problem): problem.status == 503
        case .notPermitted, .unexpectedAnswer: false
        }
    }
}
