public import SWIM

/// What a call to a ``ClusterNode`` asks its driver to do.
///
/// The order matters: first make ``persisted`` durable, then send the datagrams of ``network``, then hand ``steps`` to
/// the broker, then publish the events.
public struct ClusterEffects: ~Copyable {
    /// Datagrams to send and membership events to publish.
    public var network = Effects()
    /// The state to make durable before any datagram of this round is sent; nil if it did not change.
    public var persisted: PersistedState?
    /// Steps for the local broker.
    public private(set) var steps: [ReplicaStep] = []
    /// Whether ``ClusterNode/desiredSteps`` changed: a step came, changed or went.
    public private(set) var desiredChanged = false
    /// Whether replicated state, the plan or the coordinator changed, so that published snapshots are out of date.
    public private(set) var viewChanged = false
    /// The moves that are over, if this node coordinates. The driver need not act on them.
    package private(set) var endedMoves: [EndedMove] = []
    /// The coordinator's work. Run it on another thread, and pass its result to ``ClusterNode/endTick(_:at:into:)``.
    package internal(set) var tick: CoordinatorTick?
    /// What the ledger has made of steps. The caller of the ledger gets them, too.
    private(set) var turns: [Turn] = []
    /// The node has left and may be shut down.
    public private(set) var leaveCompleted = false

    /// Creates an empty collection of effects.
    public init() {}

    /// Empties the collection and keeps its memory.
    public mutating func removeAll() {
        network.removeAll()
        if persisted != nil { persisted = nil }
        if !steps.isEmpty { steps.removeAll(keepingCapacity: true) }
        if !endedMoves.isEmpty { endedMoves = [] }
        if !turns.isEmpty { turns = [] }
        if tick != nil { tick = nil }
        desiredChanged = false
        viewChanged = false
        leaveCompleted = false
    }

    package mutating func perform(_ step: ReplicaStep) { steps.append(step) }
    package mutating func report(_ moves: [EndedMove]) { endedMoves += moves }
    mutating func note(_ turns: [Turn]) { self.turns += turns }
    package mutating func markDesiredChanged() { desiredChanged = true }
    package mutating func markViewChanged() { viewChanged = true }
    package mutating func completeLeave() { leaveCompleted = true }
}
