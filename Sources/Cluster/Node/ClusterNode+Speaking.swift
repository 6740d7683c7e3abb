import SWIM

extension ClusterNode {
    /// Whether every present member reads a version of the protocol; members that have not published theirs yet do not
    /// count. What is new in a version is sent only then, because a node of an earlier release would drop it.
    func everybodyReads(version: Int) -> Bool { firstReader(below: version) == nil }

    /// The protocol version in which this node publishes: the newest that every present member reads.
    var commonVersion: Int {
        everybodyReads(version: ProtocolVersion.acceptance) ? ProtocolVersion.acceptance : ProtocolVersion.oldest
    }

    /// The name of a present member that reads only earlier versions; nil if there is none.
    func firstReader(below version: Int) -> String? {
        for slot in 0..<membership.slotCount {
            guard let member = membership.member(at: slot), member.state.isPresent,
                let attributes = replication.state.attributes(of: member.id)
            else { continue }
            if attributes.protocolVersion ?? NodeAttributes.firstProtocolVersion < version { return member.name }
        }
        return nil
    }
}
