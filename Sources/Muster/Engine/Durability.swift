import Cluster
import SWIM

/// State that is not on disk yet, and the packets that have to wait for it. A plain value.
///
/// One write runs at a time, and the next one takes everything that has changed since. A slow disk delays neither acks,
/// nor gossip, nor the replicated state. Only these packets wait:
///
/// - the answer to a candidate, until this node's promise to it is on disk: a voter that forgets a promise could
///   vote for another candidate;
/// - everything that this node sends as a coordinator, until its promise to itself is on disk. If that has failed and
///   the node was not elected, only its candidacy waits: the cluster still needs its broker's reports;
/// - everything, until the number of this start is on disk: the next start needs a higher one.
///
/// If the write fails, the packets that wait for it are lost, as on a network.
struct Durability {
    /// What one write makes durable.
    struct Write: Equatable, Sendable {
        var state: PersistedState?
        var bootEpoch: UInt64?
        var origin: StateOrigin?
        /// Whether it also tests that there is room for another operation.
        var isProbe: Bool = false
    }

    /// A packet that waits.
    struct Held {
        var endpoint: Endpoint
        var receiver: MemberID?
        var bytes: [UInt8]
    }

    /// How soon a failed write is tried again.
    static let retryInterval: Nanoseconds = .seconds(1)
    /// If a write takes longer than this, the disk has a fault.
    static let patience: Nanoseconds = .seconds(5)
    /// The most packets that wait. Any more are lost.
    static let largestBacklog = 256

    private let local: MemberID
    /// The promise that is durable.
    private var promised: PersistedState
    /// Whether this node has promised itself an epoch since the last write, and so may coordinate.
    private var isOwnPromiseOpen = false
    /// Whether this node has been elected.
    var isCoordinator: Bool = false
    /// How many writes have begun.
    private(set) var writeCount: Int = 0
    /// Changes that no write has taken yet.
    private var waiting = Write()
    /// What is being written, and since when.
    private var current: (write: Write, since: Instant)?
    private(set) var held: [Held] = []
    /// Why the last write failed; nil if it did not.
    private(set) var failure: String?
    /// When to try again; nil unless a write has failed.
    private(set) var retryAt: Instant?

    /// - Parameters:
    ///   - local: this node.
    ///   - restored: what is durable.
    init(local: MemberID, restored: PersistedState) {
        self.local = local
        promised = restored
    }

    /// Whether everything is durable.
    var isComplete: Bool { current == nil && !isAnythingWaiting }

    private var isAnythingWaiting: Bool { waiting != Write() }

    // MARK: - Writing

    /// Takes a new state.
    mutating func note(_ state: PersistedState) {
        waiting.state = state
        if isPromiseOpen, state.promisedTo == local { isOwnPromiseOpen = true }
    }

    /// Records a new number of this start.
    mutating func note(bootEpoch: UInt64) { waiting.bootEpoch = bootEpoch }

    /// Records the cluster that the state belongs to.
    mutating func note(_ origin: StateOrigin) { waiting.origin = origin }

    /// Makes the next write test the disk, even if nothing has changed.
    mutating func noteProbe() { waiting.isProbe = true }

    /// Ends the wait after a failed write. Returns the number of the write that covers all changes so far; nil if they
    /// are durable.
    mutating func hurry() -> Int? {
        retryAt = nil
        return isComplete ? nil : isAnythingWaiting ? writeCount + 1 : writeCount
    }

    /// The next write; nil if there is none, or one is under way, or the last one has just failed.
    mutating func next(at now: Instant) -> Write? {
        guard current == nil, isAnythingWaiting, retryAt ?? now <= now else { return nil }
        defer { waiting = Write() }
        current = (waiting, now)
        writeCount += 1
        retryAt = nil
        return waiting
    }

    /// Changes that no write has taken yet, even if a write is under way.
    mutating func takeRest() -> Write? {
        defer { waiting = Write() }
        return isAnythingWaiting ? waiting : nil
    }

    /// The write under way has ended.
    ///
    /// - Parameter failure: why it failed; nil if it did not.
    mutating func complete(failure: String?, at now: Instant) {
        guard let write = current?.write else { return }
        current = nil
        self.failure = failure
        if failure == nil {
            if let state = write.state { promised = state }
            if !isPromiseOpen { isOwnPromiseOpen = false }
        } else {
            waiting.state = waiting.state ?? write.state
            waiting.bootEpoch = waiting.bootEpoch ?? write.bootEpoch
            waiting.origin = waiting.origin ?? write.origin
            waiting.isProbe = waiting.isProbe || write.isProbe
            retryAt = now + Durability.retryInterval
        }
    }

    /// Why state cannot be saved: the last failure, or a disk that has not answered for long; nil if there is no
    /// problem.
    func fault(at now: Instant) -> String? { failure ?? hang(at: now) }

    /// Nil unless the disk has not answered for long.
    func hang(at now: Instant) -> String? {
        guard let current, now - min(now, current.since) >= Durability.patience else { return nil }
        return "a disk write has been pending for \((now - current.since) / 1_000_000_000) s"
    }

    // MARK: - Waiting packets and steps

    /// Whether the newest promise is not on disk.
    private var isPromiseOpen: Bool {
        guard let state = waiting.state ?? current?.write.state else { return false }
        return state.promisedEpoch != promised.promisedEpoch || state.promisedTo != promised.promisedTo
    }

    /// Whether the number of this start is not on disk.
    private var isStartOpen: Bool { waiting.bootEpoch != nil || current?.write.bootEpoch != nil }

    /// Whether the steps for the local broker have to wait: this node may have made them as a coordinator.
    var holdsSteps: Bool { isStartOpen || isOwnPromiseOpen && (failure == nil || isCoordinator) }

    /// Whether a packet has to wait.
    ///
    /// - Parameter kind: its first byte.
    func holds(kind: UInt8) -> Bool {
        if holdsSteps { return isStartOpen || kind >= ClusterMessageKind.first }
        if kind == ClusterMessageKind.promiseRequest.rawValue { return isOwnPromiseOpen }
        return kind == ClusterMessageKind.promiseReply.rawValue && isPromiseOpen
    }

    /// Keeps a packet that has to wait. Returns false if there is no room.
    mutating func hold(_ packet: Held) -> Bool {
        guard held.count < Durability.largestBacklog else { return false }
        held.append(packet)
        return true
    }

    /// Takes out the packets that have waited, once all promises are on disk or the write has failed.
    mutating func takeHeld() -> [Held] {
        guard failure != nil || !isStartOpen && !isPromiseOpen else { return [] }
        defer { held = [] }
        return held
    }
}
