import MusterAPI
import NIOCore
import NIOHTTP1

/// Where a client connects to one agent.
enum AgentEndpoint: Hashable, Sendable {
    case socket(path: String)
    case tcp(AgentAddress)

    /// How errors name it: by its path or its URL.
    var name: String {
        switch self {
        case .socket(let path): path
        case .tcp(let address): address.url
        }
    }

    /// The value of the Host header.
    var authority: String {
        switch self {
        case .socket: "localhost"
        case .tcp(let address): address.authority
        }
    }

    /// How long a stream may be silent. An agent that hangs closes no connection, nor does a host that loses power.
    ///
    /// - Parameter head: the head of the stream.
    func longestSilence(of head: HTTPResponseHead) -> TimeAmount? {
        if let seconds = head.headers.first(name: KeepAlive.header).flatMap(UInt16.init), seconds > 0 {
            return .seconds(Int64(seconds) * Int64(KeepAlive.missedSigns))
        }
        // A proxy may have removed the header.
        return switch self {
        case .socket: nil
        case .tcp: .seconds(35)
        }
    }
}
