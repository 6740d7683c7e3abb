import Muster
import MusterAPI
import SWIM

/// Which requests an address serves, and from which clients.
enum APIAccess: Hashable, Sendable {
    /// The Unix socket: every client that can open it gets the whole API.
    case socket
    /// Every client, but only health checks and metrics.
    case healthOnly
    /// Programs on this host may read, but change nothing. Web pages of other sites are rejected, even if a browser on
    /// this host shows them.
    case loopback
    /// The same with operations, for a throwaway agent of `--dev`.
    case development
    /// Clients with the full token get the whole API, and those with the other one ``readablePaths``.
    case tokens(full: APIToken?, readOnly: APIToken?)

    /// The paths that need no token.
    static let openPaths = [APIPath.live, APIPath.ready, APIPath.metrics]
    /// What the read-only token may get; `*` stands for a name. A new route needs the full token until it is listed here.
    private static let readablePaths = [
        APIPath.status, APIPath.members, APIPath.members + "/*", APIPath.tags, APIPath.events, APIPath.changes,
        APIPath.partitions, APIPath.partitions + "/*/*", APIPath.partitions + "/*/*/" + APIPath.explanation,
        APIPath.topics, APIPath.plan, APIPath.directives, APIPath.resizes, APIPath.voters, APIPath.scale,
        APIPath.scrapeTargets, APIPath.summary, APIPath.history,
    ]

    /// The headers that decide.
    struct Credentials {
        /// The host that the request names.
        var host: String?
        /// The site of the web page that sent the request, if a browser did.
        var origin: String?
        var authorization: String?
    }

    /// Why a request is rejected; nil if it is allowed.
    func objection(to path: String, method: String, _ credentials: Credentials) -> Problem? {
        guard !Self.openPaths.contains(path) else { return nil }
        switch self {
        case .socket:
            return nil
        case .healthOnly:
            return Problem(
                type: "not-served", title: "not served here", status: 404,
                detail: "without a token only \(Self.openPaths.joined(separator: ", ")) are served at this address; "
                    + "see api.token_file in the agent's configuration")
        case .loopback, .development:
            // Another site may use a host name that resolves to this host. A browser would then let that site's pages
            // call the agent.
            guard let host = credentials.host, Self.isLocal(host),
                Self.isOrigin(credentials.origin, of: host)
            else {
                return Problem(
                    type: "foreign-host", title: "not for this host", status: 403,
                    detail: "without a token, only requests from this host to localhost or 127.0.0.1 are served")
            }
            if self == .development || ["GET", "HEAD"].contains(method) || path == APIPath.preflight { return nil }
            return Problem(
                type: "token-required", title: "operations need a token", status: 403,
                detail: "permission denied: without a token, api.listen accepts no operations; use the agent's socket, "
                    + "as commands do without --address, or set api.token_file and send that token")
        case .tokens where path == APIPath.page || path == APIPath.description:
            return nil  // neither tells anything of the cluster, and the page asks for the token
        case .tokens(let full, let readOnly):
            let authorization = credentials.authorization ?? ""
            if full?.opens(authorization) == true { return nil }
            guard readOnly?.opens(authorization) == true else {
                return Problem(
                    type: "no-token", title: "the token is missing or wrong", status: 401,
                    detail: "expected the header 'Authorization: Bearer' with the token in the agent's api.token_file "
                        + "or api.read_token_file")
            }
            if ["GET", "HEAD"].contains(method), Self.isReadable(path) { return nil }
            return Problem(
                type: "read-only-token", title: "the token only reads", status: 403,
                detail:
                    "permission denied: the token is read-only, and this needs the one in the agent's api.token_file")
        }
    }

    /// Whether a client may learn the names of partitions.
    func showsPartitions(to credentials: Credentials) -> Bool {
        objection(to: APIPath.partitions, method: "GET", credentials) == nil
    }

    private static func isReadable(_ path: String) -> Bool {
        let parts = path.utf8.split(separator: UInt8(ascii: "/")).map { Substring($0) }
        return readablePaths.contains { $0.split(separator: "/").elementsEqual(parts) { $0 == "*" || $0 == $1 } }
    }

    private static func isOrigin(_ origin: String?, of host: String) -> Bool {
        guard let origin = origin?.lowercased() else { return true }
        return ["http", "https"].contains { origin == "\($0)://\(host.lowercased())" }
    }

    /// Whether a host, with or without a port, is this one.
    private static func isLocal(_ host: String) -> Bool {
        let hasPort = host.last != "]" && host.contains(":")
        let name = hasPort ? String(host[..<host.lastIndex(of: ":")!]) : host
        return name.lowercased() == "localhost" || Endpoint(name + ":1")?.isLoopback == true
    }
}
