/// Finds one name for the host of each server, the same on all of these hosts. `muster init` chooses the voters by them.
struct HostMap {
    /// The server beside the agent.
    var own: String
    /// How many servers the meta group has.
    var expected: UInt64
    /// The servers that answer, each with the IP addresses at which the others see it.
    var addresses: [String: Set<String>] = [:]
    /// The hosts that any server's configuration names as routes.
    var routes: Set<String> = []

    /// All hosts, sorted, and by name the host of each server that answers.
    ///
    /// - Parameter resolve: the IP addresses of a name.
    func hosts(resolving resolve: (String) -> [String]) throws(Failure) -> (all: [String], ofServers: [String: String])
    {
        guard !routes.isEmpty || addresses.count > 1 else { return (["localhost"], [:]) }
        guard !addresses.isEmpty, !addresses.values.contains([]) else {
            throw Failure("\(own) has no route to another server")
        }
        var titles: [String: String] = [:]
        var unmatched: [String] = []
        // A name is preferred to an address.
        for route in routes.sorted(by: { ($0.isIPAddress ? 1 : 0, $0) < ($1.isIPAddress ? 1 : 0, $1) }) {
            let found = route.isIPAddress ? [route] : resolve(route)
            var servers = addresses.filter { !$0.value.isDisjoint(with: found) }.map(\.key)
            // Debian gives a host's own name the address 127.0.1.1.
            if servers.isEmpty, found.contains(where: \.isLoopbackAddress) {
                guard !route.isIPAddress, route != "localhost" else { continue }
                servers = [own]
            }
            if servers.isEmpty { unmatched.append(route) }
            // A name that leads to several hosts names none of them.
            guard Set(servers.map { addresses[$0] }).count == 1 else { continue }
            for server in servers where titles[server] == nil { titles[server] = route }
        }
        let present = addresses.compactMapValues { $0.min() }.merging(titles) { _, title in title }
        // The other routes are those of the servers that are down, unless some are left over from former servers.
        let absent = addresses.count + unmatched.count == expected ? unmatched : []
        return (Set(present.values + absent).sorted(), present)
    }
}
