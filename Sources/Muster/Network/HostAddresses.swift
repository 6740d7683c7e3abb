import SWIM

#if canImport(Glibc)
    import Glibc
#elseif canImport(Musl)
    import Musl
#elseif canImport(Darwin)
    import Darwin
#endif

/// The addresses of this host's network interfaces.
enum HostAddresses {
    /// The addresses of all interfaces that are up, loopback excepted, in ascending order, with port 0.
    ///
    /// - Parameter includes: whether the interface with a name counts.
    static func current(where includes: (String) -> Bool = { _ in true }) -> [Endpoint] {
        var list: UnsafeMutablePointer<ifaddrs>?
        guard getifaddrs(&list) == 0 else { return [] }
        defer { freeifaddrs(list) }
        var found: [Endpoint] = []
        var next = list
        while let entry = next?.pointee {
            next = entry.ifa_next
            let flags = Int32(truncatingIfNeeded: entry.ifa_flags)
            guard flags & up != 0, flags & loopback == 0, let address = entry.ifa_addr else { continue }
            guard includes(String(cString: entry.ifa_name)) else { continue }
            if let endpoint = Endpoint(UnsafePointer(address)), !found.contains(endpoint) { found.append(endpoint) }
        }
        return found.sorted()
    }

    /// The address to advertise for a node that listens on all addresses: the only private one of its family.
    ///
    /// - Parameter bound: the unspecified address that the node listens on. If it is `[::]`, which serves both
    ///   families, IPv4 is preferred.
    static func advertised(for bound: Endpoint, among addresses: [Endpoint]) throws(NodeError) -> Endpoint {
        let candidates = addresses.filter(\.isPrivate)
        let ipv4 = candidates.filter { $0.ipv4 != nil }
        let choice = bound.ipv4 != nil || !ipv4.isEmpty ? ipv4 : candidates
        guard choice.count == 1 else { throw .ambiguousAddress(candidates: choice.map(\.host)) }
        return choice[0].withPort(bound.port)
    }

    /// Whether an interface leads only to this host's containers or virtual machines, by the names that their tools use.
    static func isGuestBridge(_ name: String) -> Bool {
        let prefixes: [String] = ["docker", "podman", "cni", "virbr", "lxcbr", "lxdbr", "incusbr"]
        // Docker names the bridge of a network after its ID.
        return prefixes.contains { name.hasPrefix($0) }
            || name.hasPrefix("br-") && name.count == 15 && name.dropFirst(3).allSatisfy(\.isHexDigit)
    }

    private static let up = Int32(IFF_UP)
    private static let loopback = Int32(IFF_LOOPBACK)
}
