import NIOCore

/// Where a client connects to one agent.
enum AgentEndpoint: Hashable, Sendable {
    case socket(path: String)
    case tcp(AgentAddress)

    /// How errors name it: by its path or its URL.
    var name: String {
        switch self {
        case .socket(let path): path
        case .tcp(let address): AgentAddress.scheme + address.description
        }
    }

    /// The value of the Host header.
    var authority: String {
        switch self {
        case .socket: "localhost"
        case .tcp(let address): address.description
        }
    }

    /// How long a stream may be silent. A host that loses power closes no connection, but agents send a keep-alive every
    /// 15 seconds.
    var longestSilence: TimeAmount? {
        switch self {
        case .socket: nil
        case .tcp: .seconds(35)
        }
    }
}
