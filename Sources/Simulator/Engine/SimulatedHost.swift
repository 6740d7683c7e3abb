import Cluster
import SWIM

/// The simulated machine of a node.
struct SimulatedHost {
    /// The state of the node's process.
    enum State {
        /// It has never run.
        case absent
        /// It runs.
        case up
        /// It crashed.
        case crashed
        /// It left the cluster and ended.
        case left
    }

    // The fields that every event reads are next to each other.

    /// The node's identity; it survives restarts. Only twins and clones share one.
    var id: MemberID
    /// The number of the node's address. It survives restarts, but not moves.
    var address: Int
    /// The machine's monotonic clock at virtual time 0. It differs at each start, as with real clocks.
    var clockZero: UInt64 = 0
    /// The highest incarnation that the node has reached, or that an injected packet has claimed for its present boot.
    var issued = Incarnation(rawValue: 0)
    /// Until when the process is paused.
    var pausedUntil: UInt64 = 0
    /// How many datagrams have arrived during a pause, and when that pause ends.
    var backlog: (count: Int, until: UInt64) = (0, 0)
    /// When its broker crashed, alone or with the host; nil if it runs, or has ended in another way.
    var brokerCrashedAt: UInt64?
    /// Until when datagrams wait in both directions while the process runs on.
    var heldUntil: UInt64 = 0
    /// When the timer is due. It may fire later.
    var timerTime = UInt64.max
    /// The index of the node whose identity this one shares.
    var original: Int32?
    /// The state of the node's process.
    var state = State.absent
    /// Whether datagrams and timers go through the inbox, because something is waiting there or the process needs time
    /// for its work.
    var usesInbox = false
    /// Whether a timer waits in the inbox.
    var isTimerWaiting = false
    /// Whether the machine's monotonic clock differs from virtual time by more than ``clockZero``.
    private var hasDrifted = false
    /// How often in a row the timer fired at the same virtual time.
    var timerRepeats: UInt16 = 0

    // Other fields.

    /// By how many millionths the machine's monotonic clock is too fast.
    private(set) var drift = 0
    /// When the clock began to run at this rate: in virtual time, and on the clock itself, counted from ``clockZero``.
    private(set) var driftBase: (time: UInt64, clock: UInt64) = (0, 0)
    /// The factor by which the processor is slower than usual, in thousandths.
    var slowness: UInt64 = 1_000
    /// The node's name.
    let name: String
    /// Whether a line of the timeline has named this node.
    var wasTouched = false
    /// Whether a cut has named this node. `*` does not count.
    var wasCutOff = false
    /// When the process was started last.
    var startedAt: UInt64 = 0
    /// Whether only answers to its own datagrams reach it.
    var isDeaf = false
    /// How often the process was started.
    var boots: UInt64 = 0
    /// How often a roll has rebooted the machine.
    var reboots = 0
    /// What the operating system reports; nil until a roll depends on it.
    var status: HostStatus?
    /// The boot epoch of the last start.
    var bootEpoch: UInt64 = 0
    /// The state that the process saved last, and when.
    var persisted = PersistedState()
    var persistedAt: UInt64 = 0
    /// The addresses of members that it saved last.
    var remembered: [Endpoint] = []
    /// The members that it listed when it last stopped, unless they had left.
    var formerMembers: [FormerMember] = []
    var stoppedAt: UInt64 = 0
    /// By how many seconds the machine's wall clock is wrong. It matters only at starts.
    var wallOffset = 0
    /// Datagrams (by their handles) and timers (``timerJob``) that wait for the process.
    var inbox: [UInt32] = []
    /// How many of them are datagrams.
    var waitingPackets = 0
    /// Whether a service event is scheduled.
    var isServiceArmed = false
    /// Whether the first job of the inbox is in progress.
    var isWorking = false
    /// The number of the valid service event.
    var serviceNumber: UInt32 = 0
    /// Whether the broker beside the process runs.
    var isBrokerUp = false
    /// Whether the broker keeps running when the process leaves.
    var keepsBroker = false
    /// Whether the broker starts with the process, because it has never run or went down together with it.
    var startsBroker = true
    /// The node's configured weight (share of the load), in thousandths.
    var weight: UInt32 = 1_000
    /// The node's configured voters; nil: those of the scenario.
    var voters: [String]?
    /// Its `placement.act`, if that was changed.
    var act: ClusterConfiguration.Act?
    /// The number of the valid broker event.
    var brokerNumber: UInt32 = 0
    /// The last session of its broker that the agent has seen.
    var session: UInt64 = 0
    /// When its broker last started or stopped, and whether the agent had a connection to it at that stop.
    var brokerChange: (at: UInt64, isSeen: Bool) = (0, false)
    /// What a roll without agents has last noted in its broker, and how often that had started then.
    var rollMark: (mark: RollMark, starts: UInt64) = (.unmarked, 0)

    init(index: Int, name: String, seed: UInt64) {
        self.name = name
        var stream = RandomStream(seed: seed, .node, UInt64(index), 0)
        id = MemberID(high: stream.next(), low: stream.next())
        address = index
    }

    /// Stands for a timer in the inbox.
    static let timerJob = UInt32.max

    /// The address at which the process receives datagrams.
    var endpoint: Endpoint { SimulatedHost.endpoint(of: address) }

    /// Whether the process runs. A paused process counts as running.
    var isUp: Bool { state == .up }

    /// The time on the machine's monotonic clock.
    @inline(__always)
    func clock(at now: UInt64) -> Instant {
        guard hasDrifted else { return Instant(nanoseconds: now + clockZero) }
        let elapsed = now - driftBase.time
        return Instant(
            nanoseconds: clockZero + driftBase.clock + SimulatedHost.scaled(elapsed, 1_000_000 + drift, 1_000_000))
    }

    /// The virtual time at which the machine's clock reaches a time; 0 if that has passed.
    @inline(__always)
    func time(of instant: Instant) -> UInt64 {
        let reading = instant.nanoseconds > clockZero ? instant.nanoseconds - clockZero : 0
        guard hasDrifted else { return reading }
        guard reading > driftBase.clock else { return 0 }
        // Rounded up, so that the clock has reached the deadline at the returned time.
        return driftBase.time + SimulatedHost.scaled(reading - driftBase.clock, 1_000_000, 1_000_000 + drift) + 1
    }

    /// Changes the rate of the machine's clock.
    mutating func setDrift(_ millionths: Int, at now: UInt64) {
        driftBase = (now, clock(at: now).nanoseconds - clockZero)
        drift = millionths
        hasDrifted = drift != 0 || driftBase.clock != driftBase.time
    }

    private static func scaled(_ value: UInt64, _ factor: Int, _ divisor: Int) -> UInt64 {
        let (high, low) = value.multipliedFullWidth(by: UInt64(factor))
        return UInt64(divisor).dividingFullWidth((high, low)).quotient
    }

    /// The address of the machine with an index, counting from 10.0.0.1.
    static func endpoint(of index: Int) -> Endpoint {
        Endpoint(ipv4: 0x0A00_0001 + UInt32(index), port: 7400)
    }

    /// The index of the machine with an address; nil if it is outside the simulated network.
    static func index(of endpoint: Endpoint, count: Int) -> Int? {
        guard let address = endpoint.ipv4, endpoint.port == 7400, address > 0x0A00_0000 else { return nil }
        let index = Int(address - 0x0A00_0001)
        return index < count ? index : nil
    }
}
