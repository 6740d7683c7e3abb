import NIOPosix
import SWIM
import SidecarConfiguration

#if canImport(Glibc)
    import Glibc
#elseif canImport(Musl)
    import Musl
#elseif canImport(Darwin)
    import Darwin
#endif

/// Finds this host's address among others. Asks the system to look names up, and sends nothing itself.
package enum HostPlace {
    /// Whether a name or an address leads to this host.
    package static func isHere(_ host: String) -> Bool {
        let own = HostAddresses.current()
        let endpoints = endpoints(of: host)
        return !endpoints.isEmpty && endpoints.allSatisfy { isLoopback($0) || own.contains($0.withPort(0)) }
    }

    /// The address from which this host sends to others: to the first of them that is on another host and that it has a
    /// route to. Without one, this host's only address, or its only private one. Container bridges do not count.
    ///
    /// - Throws: `NodeError.ambiguousAddress` if this host has several addresses and none can be preferred.
    package static func address(towards hosts: [String], port: UInt16) throws(NodeError) -> String {
        for host in hosts {
            for endpoint in endpoints(of: host) where !isLoopback(endpoint) {
                if let own = source(towards: endpoint) { return "\(own.withPort(port))" }
            }
        }
        let reachable: [Endpoint] = HostAddresses.current { !HostAddresses.isGuestBridge($0) }
        let addresses = reachable.filter { $0.ipv4 != nil && !$0.isLinkLocal }
        if addresses.count == 1 { return "\(addresses[0].withPort(port))" }
        return "\(try HostAddresses.advertised(for: Endpoint(ipv4: 0, port: port), among: reachable))"
    }

    private static func endpoints(of host: String) -> [Endpoint] {
        let isIPv6 = host.contains(":") && !host.hasPrefix("[")
        guard let seed = Seed((isIPv6 ? "[\(host)]" : host) + ":1") else { return [] }
        return SeedResolver().resolve([seed], excluding: Endpoint(ipv4: 0, port: 0)).lookups.flatMap(\.endpoints)
    }

    private static func isLoopback(_ endpoint: Endpoint) -> Bool {
        endpoint.ipv4.map { $0 >> 24 == 127 } ?? (endpoint.high == 0 && endpoint.low == 1)
    }

    /// The source address of packets to an endpoint. Connecting a datagram socket makes the system choose a route, and
    /// sends nothing.
    private static func source(towards endpoint: Endpoint) -> Endpoint? {
        let family = endpoint.ipv4 == nil ? AF_INET6 : AF_INET
        let descriptor = socket(family, Int32(SOCK_DGRAM.rawValue), 0)
        guard descriptor >= 0 else { return nil }
        defer { close(descriptor) }
        let result =
            endpoint.withIPv4Address { connect(descriptor, $0, $1) }
            ?? endpoint.withIPv6Address { connect(descriptor, $0, $1) }
        guard result == 0 else { return nil }
        var storage = sockaddr_storage()
        var size = socklen_t(MemoryLayout<sockaddr_storage>.size)
        return withUnsafeMutablePointer(to: &storage) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                getsockname(descriptor, address, &size) == 0 ? Endpoint(UnsafePointer(address)) : nil
            }
        }
    }
}
