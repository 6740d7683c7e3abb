import SWIM

/// This node's entries that it sends to every member itself, once.
///
/// A rumour reaches each member about six times, and all members together pass on ten pages a second. That suits a few
/// updates. But a large plan changes thousands of pages, and the counters of a copy are out of date a second later. The
/// comparison of states repairs what gets lost.
struct Broadcast: Codable {
    /// With more entries waiting, rumours would take seconds.
    private static let largestBacklog = 32
    /// With more listeners, one sender would take longer than rumours do.
    private static let mostListeners = 128
    private static let interval: Nanoseconds = .milliseconds(40)
    /// The most datagrams of one lane in a round: to all members together, and to each. So no member receives more than
    /// 2,400 pages of reports a second, however many members there are.
    private static let (datagramsPerRound, packetsPerRound) = (96, 16)
    /// How long further entries take this way after many have.
    private static let afterglow: Nanoseconds = .seconds(1)

    /// Entries that do not hold each other up.
    private enum Lane: Int, CaseIterable {
        case reports, steps, plan

        init?(_ kind: StateKey.Kind) {
            switch kind {
            case .inventory, .replicas: self = .reports
            case .tenure, .steps: self = .steps
            case .moves, .refusals, .proposal: self = .plan
            case .attributes, .directives, .directivePages, .observations, .observationPages, .holds, .existence,
                .existencePages, .agentless, .agentlessPages:
                return nil
            }
        }
    }

    /// How many other members are present.
    var listeners = 0
    /// By lane, oldest first. An entry keeps its place when it gets a new version.
    private var lanes = [[StateKey]](repeating: [], count: Lane.allCases.count)
    /// The same keys. Never iterated.
    private var waiting: Set<StateKey> = []
    private var busyUntil = Instant(nanoseconds: 0)
    private var nextRound = Instant(nanoseconds: 0)
    /// When the next round is due; nil if nothing waits.
    private(set) var deadline: Instant?

    /// Whether the cluster has a size for it.
    var isPossible: Bool { (1...Self.mostListeners).contains(listeners) }

    /// Whether new entries should take this way.
    ///
    /// - Parameter backlog: how many entries would wait as rumours otherwise.
    mutating func takesOver(backlog: Int, at now: Instant) -> Bool {
        guard isPossible else { return false }
        if backlog > Self.largestBacklog { busyUntil = now + Self.afterglow }
        return now < busyUntil
    }

    /// Adds an entry. Returns false if entries of its kind are always rumours.
    mutating func add(_ key: StateKey, at now: Instant) -> Bool {
        guard let lane = Lane(key.kind)?.rawValue else { return false }
        deadline = deadline ?? max(now, nextRound)
        guard waiting.insert(key).inserted else { return true }
        // Steps count only once the tenure announces them. A report counts as complete once its inventory is there.
        let end = lanes[lane].count - (lanes[lane].last?.kind == .inventory ? 1 : 0)
        lanes[lane].insert(key, at: key.kind == .tenure ? 0 : end)
        return true
    }

    /// Takes the entries for the next round: a list per packet, to be sent to all listeners.
    mutating func takeRound(from state: ReplicatedState, at now: Instant) -> [[StateEntry]] {
        let most = min(max(1, Self.datagramsPerRound / max(1, listeners)), Self.packetsPerRound)
        let packets = lanes.indices.flatMap { take(most, from: $0, state) }
        nextRound = now + Self.interval * UInt64(1 + listeners / Self.datagramsPerRound)
        deadline = waiting.isEmpty ? nil : nextRound
        if !waiting.isEmpty { busyUntil = now + Self.afterglow }
        return packets
    }

    private mutating func take(_ most: Int, from lane: Int, _ state: ReplicatedState) -> [[StateEntry]] {
        var packets: [[StateEntry]] = []
        var (taken, left) = (0, 0)
        for key in lanes[lane] {
            // A page may have become void.
            if let entry = state.entry(StateEntry.Reference(owner: state.local, key: key)) {
                let size = StateEntry.overhead + entry.value.count
                if size > left {
                    guard packets.count < most else { break }
                    packets.append([])
                    left = EntriesMessage.room
                }
                left -= size
                packets[packets.count - 1].append(entry)
            }
            waiting.remove(key)
            taken += 1
        }
        lanes[lane].removeFirst(taken)
        return packets
    }
}
