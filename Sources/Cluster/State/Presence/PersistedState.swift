public import SWIM

/// What a node must remember over a restart, beyond its identity. Written before anything that depends on it is sent.
public struct PersistedState: Hashable, Codable, Sendable {
    /// The highest epoch that this node promised as a voter. It never promises the same one to another coordinator.
    public var promisedEpoch: UInt64
    /// The coordinator to which it was promised.
    public var promisedTo: MemberID?

    /// The operators' directives that this node keeps. After them, the members that a voter misses, and for how long.
    /// In this module's own format. They may be lost as long as another voter keeps them.
    public var directives: [UInt8]

    /// What this node remembers as a voter for the coordinator: the members that groups name, and the partitions that
    /// exist or once existed. In this module's own format. It may be lost as long as another voter keeps it.
    public var memory: [UInt8]

    /// Creates the state of a node that promised nothing yet.
    public init(promisedEpoch: UInt64 = 0, promisedTo: MemberID? = nil, directives: [UInt8] = [], memory: [UInt8] = [])
    {
        self.promisedEpoch = promisedEpoch
        self.promisedTo = promisedTo
        self.directives = directives
        self.memory = memory
    }
}

extension PersistedState {
    /// The members that it names.
    package var namedMembers: [MemberID] {
        var reader = PacketReader(memory.span.bytes)
        let remembered = VoterMemory.members(from: &reader).members.map(\.id)
        let authors = RunningTimes(restored: directives).directives.map(\.author)
        return remembered + authors + [promisedTo].compactMap(\.self)
    }

    /// Whether it has operations for one node, and nothing about the rest of the cluster.
    package func concernsOnly(node name: String) -> Bool {
        let times: RunningTimes = RunningTimes(restored: directives)
        return memory.isEmpty && times.voters == nil && times.observations.isEmpty && !times.directives.isEmpty
            && times.directives.allSatisfy {
                switch $0.directive {
                case .cordon(name), .uncordon(name), .drain(name, _), .maintenance(name, _): true
                default: false
                }
            }
    }
}
