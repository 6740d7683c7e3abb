package import Cluster
package import SWIM

/// Connects a node with a broker: carries out the coordinator's steps there, and reports the broker's replicas.
package protocol BrokerDriver: Sendable {
    /// Serves one node until the task is cancelled.
    ///
    /// Take steps from `context.steps`. Call `context.report` at the start, and whenever the broker's replicas have
    /// changed. An error that this method throws ends the node. So do not throw if a step fails: the next report shows
    /// it.
    func run(_ context: BrokerContext) async throws

    /// Whether the broker ends with the node. If so, its partitions get other leaders as soon as the node leaves. True
    /// by default.
    var endsWithNode: Bool { get }
}

extension BrokerDriver {
    /// The broker ends with the node.
    package var endsWithNode: Bool { true }
}

/// What Muster hands to a ``BrokerDriver``.
package struct BrokerContext: Sendable {
    /// The node that the broker belongs to.
    package let member: LocalMember
    /// The steps for this broker. A newer step for a partition replaces an older one that the driver has not taken yet.
    package let steps: ReplicaSteps
    /// The same steps as a whole: all that are desired now, again after each change.
    package let desired: DesiredSteps
    /// Reports all replicas that the broker holds. Never blocks.
    package let report: @Sendable ([ReplicaReport]) -> Void
    /// Reports that the broker is gone. Until the next report its replicas count as out of sync, and the node gets no
    /// new ones. Never blocks.
    package let reportAbsence: @Sendable () -> Void
    /// The name of a member, dead ones included; nil if it is not in the member list.
    package let name: @Sendable (MemberID) -> String?
    /// Passes on what the broker says about its node, after a report.
    package let announce: @Sendable (BrokerRules) -> Void
    /// Passes looks and answers to the node, for a broker that does not know Muster. Nil if the node is not running.
    package let adapterInput: @Sendable (AdapterInput) async -> AdapterOutput?

    /// Creates a context.
    package init(
        member: LocalMember, steps: ReplicaSteps, desired: DesiredSteps,
        report: @escaping @Sendable ([ReplicaReport]) -> Void, reportAbsence: @escaping @Sendable () -> Void,
        name: @escaping @Sendable (MemberID) -> String?,
        announce: @escaping @Sendable (BrokerRules) -> Void = { _ in },
        adapterInput: @escaping @Sendable (AdapterInput) async -> AdapterOutput? = { _ in nil }
    ) {
        self.member = member
        self.steps = steps
        self.desired = desired
        self.report = report
        self.reportAbsence = reportAbsence
        self.name = name
        self.announce = announce
        self.adapterInput = adapterInput
    }
}
