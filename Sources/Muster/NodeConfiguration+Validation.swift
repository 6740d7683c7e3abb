import Cluster
import SWIM
import SidecarConfiguration

extension NodeConfiguration {
    /// Checks everything that can be checked without the system.
    ///
    /// - Returns: the parsed seeds.
    func validated() throws(NodeError) -> [Seed] {
        guard Member.isValidName(name.utf8) else { throw .invalidName(name) }
        guard !clusterName.isEmpty else { throw .invalidClusterName }
        let membership = cluster.membership
        guard membership.probeTimeout > 0, membership.probeTimeout < membership.probeInterval else {
            throw .contradiction("the probe timeout must be above 0 and shorter than the probe interval")
        }
        if let excess = TopicTotal(cluster.topics).excess() { throw .contradiction("the topics have \(excess)") }
        if let advertise {
            guard Endpoint(high: advertise.high, low: advertise.low, port: 1).isRoutable,
                advertise.ipv4 != nil || !advertise.isLinkLocal
            else {
                throw .unusableAdvertise(advertise)
            }
        }
        var parsed: [Seed] = []
        for seed in seeds {
            guard let address = Seed(seed) else { throw .invalidSeed(seed) }
            if !parsed.contains(address) { parsed.append(address) }
        }
        return parsed
    }

    /// The address that others can send to: the configured one, with the bound port if its port is 0. Otherwise the
    /// bound address, or if that is unspecified the only private address of this host.
    func advertisedEndpoint(bound: Endpoint) throws(NodeError) -> Endpoint {
        if let advertise {
            return advertise.port == 0 ? advertise.withPort(bound.port) : advertise
        }
        return bound.isUnspecified
            ? try HostAddresses.advertised(for: bound, among: HostAddresses.current()) : bound
    }
}
