/// The connections with which one request searches for consumers.
struct AccountConnections {
    private let servers: Servers
    private var connections: [String: Connection] = [:]
    /// The accounts whose users may not list consumers.
    private var restricted: Set<String> = []

    init(_ servers: Servers) { self.servers = servers }

    mutating func findings(of search: ConsumerSearch, names: inout ServerNames) throws(Failure) -> [ConsumerSearch
        .Finding]
    {
        let account = search.key.account
        // A connection that fails is not used again.
        var connection = connections.removeValue(forKey: account)
        if connection == nil { connection = try servers.account(account) }
        guard let connection else { return [search.unknown] }
        do throws(Failure) {
            let findings = try search.findings(
                through: connection, mayList: !restricted.contains(account), names: &names)
            connections[account] = connection
            return findings
        } catch {
            guard error.isForbidden, restricted.insert(account).inserted else { throw error }
            return try findings(of: search, names: &names)
        }
    }
}
