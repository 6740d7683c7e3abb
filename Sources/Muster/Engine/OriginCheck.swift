import Cluster
import PacketSecurity
import SWIM

/// Finds out whether a node's state belongs to the cluster that it is about to join. A plain value.
///
/// A node with none of its former keys has missed a rotation, or was moved to another cluster with the same name. Only
/// the members can tell which, so the node asks its seeds and its former peers who they are, and exchanges nothing else
/// meanwhile. One member that it knew confirms the state. Peers that are checking their own state confirm nothing,
/// because they may have been moved as well. But if most of them are, the whole cluster has got a new key.
struct OriginCheck {
    enum Verdict: Equatable {
        case confirmed
        /// Only strangers have responded, such as this one.
        case refuted(by: Endpoint)
    }

    /// How long a former member has to respond once any other node has.
    static let patience: Nanoseconds = .seconds(2)
    private static let quickInterval: Nanoseconds = .milliseconds(200)
    private static let slowInterval: Nanoseconds = .seconds(2)
    private static let quickRounds = 25

    private let members: Set<MemberID>
    /// Earlier releases have recorded only the addresses of their peers.
    private let addresses: Set<Endpoint>
    /// How many former members must be checking, too, if no other node responds.
    private let quorum: Int
    private var checking: Set<MemberID> = []
    private var stranger: Endpoint?
    /// Whether the seeds are being asked. Their names take a while to look up.
    private var knowsSeeds = false
    private var decideAt: Instant?
    private var askAt: Instant
    private var rounds = 0
    /// Nodes that have asked this one. It may have no other way to find them.
    private(set) var askers: [Endpoint] = []

    /// Nil if the keys prove the origin, or if the node has known neither another member nor an order.
    init?(_ origin: StateOrigin, keyring: Keyring, hasOrders: Bool, at now: Instant) {
        guard !origin.sharesKey(with: keyring), !origin.members.isEmpty || hasOrders else { return nil }
        (members, addresses, askAt) = (Set(origin.members), [], now)
        quorum = max(1, (origin.members.count + 1) / 2)
    }

    /// For state without a recorded origin. Nil if it has nothing that could spread.
    init?(unrecorded state: PersistedState, of local: MemberID, peers: [Endpoint], hasOrders: Bool, at now: Instant) {
        members = Set(state.namedMembers).subtracting([local])
        let hasState = !state.directives.isEmpty || !state.memory.isEmpty
        guard hasOrders || hasState && !(members.isEmpty && peers.isEmpty) else { return nil }
        addresses = Set(peers)
        (quorum, askAt) = (1, now)
    }

    var deadline: Instant { min(askAt, decideAt ?? askAt) }

    /// Whether to ask now.
    mutating func takeRound(at now: Instant) -> Bool {
        guard askAt <= now else { return false }
        rounds += 1
        askAt = now + (rounds < Self.quickRounds ? Self.quickInterval : Self.slowInterval)
        return true
    }

    /// Notes that the seeds have been looked up.
    mutating func noteSeeds(at now: Instant) {
        guard !knowsSeeds else { return }
        (knowsSeeds, askAt) = (true, now)
        beginLastRounds(at: now)
    }

    /// Notes a node that has asked who this one is.
    mutating func note(asker: Endpoint, at now: Instant) {
        guard !askers.contains(asker), askers.count < StateOrigin.memberLimit else { return }
        askers.append(asker)
        (askAt, rounds) = (now, 0)
    }

    /// Notes an authenticated packet.
    ///
    /// - Parameter isChecking: whether its sender is checking its own state.
    mutating func note(_ sender: Sender, isChecking: Bool, at now: Instant) -> Verdict? {
        let isKnown = members.contains(sender.id) || addresses.contains(sender.endpoint)
        switch (isKnown, isChecking) {
        case (true, false): return .confirmed
        case (true, true): checking.insert(sender.id)
        case (false, false): stranger = sender.endpoint
        case (false, true): return nil
        }
        beginLastRounds(at: now)
        return nil
    }

    private mutating func beginLastRounds(at now: Instant) {
        guard decideAt == nil, knowsSeeds, stranger != nil || checking.count >= quorum else { return }
        (decideAt, askAt, rounds) = (now + Self.patience, now, 0)
    }

    /// The verdict if no former member has confirmed the state; nil while one still may.
    func verdict(at now: Instant) -> Verdict? {
        guard let decideAt, decideAt <= now else { return nil }
        // All hosts are being upgraded at once, and a new member was quicker.
        if !addresses.isEmpty, checking.count >= addresses.count { return .confirmed }
        return stranger.map(Verdict.refuted) ?? .confirmed
    }
}
