package import SWIM

extension ClusterNode {
    /// Publishes the local broker's own name, which may become known long after the node's start, and whether the
    /// broker is drained: then it leads nothing and takes no replicas.
    package mutating func announce(
        brokerName: String, isDrained: Bool = false, at now: Instant, into effects: inout ClusterEffects
    ) {
        if isRecorded { record(.announceBroker(name: brokerName, isDrained: isDrained), at: now) }
        defer { if isRecorded { record(effects) } }
        guard !isSilent, let attributes = replication.state.attributes(of: local),
            attributes.brokerName != brokerName || attributes.isBrokerDrained != isDrained
        else { return }
        beginInput(at: now, effects)
        describeItself(at: now) { attributes in
            attributes.brokerName = brokerName
            attributes.isBrokerDrained = isDrained
        }
        endInput(at: now, into: &effects)
    }

    /// Publishes the fingerprints of this node's keys, beginning with the one that encrypts.
    package mutating func announce(keys: [String], at now: Instant, into effects: inout ClusterEffects) {
        if isRecorded { record(.announceKeys(keys), at: now) }
        defer { if isRecorded { record(effects) } }
        guard !isSilent else { return }
        beginInput(at: now, effects)
        configuration.attributes.keys = keys
        describeItself(at: now) { $0.keys = keys }
        endInput(at: now, into: &effects)
    }

    /// Changes the attributes that this node publishes. Publishes nothing if they stay the same.
    mutating func describeItself(at now: Instant, _ change: (inout NodeAttributes) -> Void) {
        let reference = StateEntry.Reference(owner: local, key: StateKey(.attributes))
        guard configuration.publishesAttributes, let former = replication.state.attributes(of: local) else { return }
        var attributes = former
        change(&attributes)
        if isSilent, attributes.troubles != former.troubles || attributes.facts != former.facts { return }
        let value = attributes.encoded()
        guard value != replication.state.entry(reference)?.value,
            let payload = try? StatePayload(.attributes, from: value)
        else {
            return
        }
        replication.publish([(StateKey(.attributes), payload, value)], at: now)
    }
}
