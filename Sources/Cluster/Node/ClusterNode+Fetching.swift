import CPrefetch
package import SWIM

/// Prefetches data into the processor's cache, as ``Membership`` does, for itself and for the simulator.
extension ClusterNode {
    /// ``Membership/fetchPlace(of:)``
    package mutating func fetchPlace(of member: MemberID) { membership.fetchPlace(of: member) }

    /// ``Membership/fetchPage(of:)``
    package mutating func fetchPage(of member: MemberID) -> Int { membership.fetchPage(of: member) }

    /// ``Membership/fetchRecord(of:)``
    package mutating func fetchRecord(of slot: Int) { membership.fetchRecord(of: slot) }

    /// ``Membership/fetchProbe(at:)``
    package mutating func fetchProbe(at now: Instant) -> Int { membership.fetchProbe(at: now) }

    /// ``Membership/endpoint(of:)``
    package mutating func endpoint(of slot: Int) -> Endpoint { membership.endpoint(of: slot) }

    /// Fetches the data that every call needs.
    package mutating func fetch() {
        withUnsafeMutablePointer(to: &isLeaving) { muster_prefetch($0) }
        election.fetch()
        replication.fetch()
        membership.fetch()
    }

    /// Fetches the stored entries that a packet names.
    mutating func fetch(_ references: [StateEntry.Reference]) {
        replication.fetch(references)
        membership.fetch(references.map(\.owner))
    }
}
