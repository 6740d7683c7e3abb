/// How a broker behaves that accepts every step without carrying it out.
enum BrokerLie: String, CaseIterable, Hashable, Sendable {
    /// It reports the truth and does nothing: a leader commits no step, a learner copies nothing.
    case idle
    /// The same, but it reports that it copies, and in the end that it has everything.
    case progress
    /// The same, but a leader reports that it has committed every step.
    case commits
    /// It does nothing and reports no replicas, like a broker that has started but not opened its logs yet.
    case empty
    /// It does nothing, and reports an additional group with unknown members, like a broker that was started with the
    /// backup of another cluster.
    case restored
    /// It does nothing, and reports a group of its own for each partition that it has no replica of, like a broker on
    /// which these partitions were created a second time.
    case rival
}
