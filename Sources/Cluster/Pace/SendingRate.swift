import SWIM

/// The bytes per second that one node may send for copies.
///
/// The rate doubles until the copies stay behind it: then the node's link is full, and what it carried is its capacity.
/// From then on the copies leave a part of that to the applications, and half of the rest again whenever followers fall
/// behind. The search is repeated from time to time. Followers alone would not do, because Kafka's stay in sync while
/// writes wait for half a minute.
struct SendingRate: Codable {
    /// What the node's copies do now.
    struct Sample {
        /// The bytes that they lack; and those that the recoveries among them lack.
        var lacking: UInt64 = 0
        var lackingForRecovery: UInt64 = 0
        /// Their bytes per second together; nil unless each one that is under way was measured.
        var achieved: UInt64?
        /// When any of them last came closer to its end; nil if none could.
        var gainedAt: Instant?
        /// Whether one of them repairs a group that cannot bear another failure.
        var isUrgent = false
    }

    /// The rate before anything is known.
    static let first: UInt64 = 32_000_000
    private static let (least, most): (UInt64, UInt64) = (1_000_000, 1 << 36)
    /// About this much of a link is left to the applications: 30 % of 100 Mbit/s, and 4 % of 1 Gbit/s.
    private static let margin: UInt64 = 5_000_000
    /// Another copy starts once those under way would end within this many seconds.
    private static let horizon: UInt64 = 2
    /// The time between two changes for followers, and between two steps of a search.
    private static let (lagInterval, searchInterval): (Nanoseconds, Nanoseconds) = (.seconds(10), .seconds(3))
    /// The least share, and for how long followers may stay behind at it before the copies no longer count as the cause.
    private static let (leastShare, patience): (UInt64, Nanoseconds) = (32, .seconds(120))
    /// How long copies may come no closer to their ends before the rate is doubled.
    private static let starvation: Nanoseconds = .seconds(20)

    /// The rate that is being tried; nil while the capacity is taken as known.
    private var trial: UInt64? = SendingRate.first
    /// The rate that the copies did not reach in the last search.
    private var missed = UInt64.max
    /// The most that the copies have achieved. Each search forgets an eighth of it.
    private var capacity: UInt64 = 0
    /// When the search takes its next step, or begins again.
    private var searchAt: Instant
    private var searchPause: Nanoseconds = .seconds(30)
    /// How much of the rate the followers allow, in thousandths, and when that changed.
    private var share: UInt64 = 1_000
    private var sharedAt = Instant(nanoseconds: 0)
    /// How many followers are behind for another reason than the copies.
    private var otherLaggards = 0
    /// Since when the copies have kept to the least share.
    private var yieldingSince = Instant(nanoseconds: 0)
    private var floor = SendingRate.least
    private var flooredAt = Instant(nanoseconds: 0)
    /// When there was a copy last.
    private(set) var busyAt: Instant
    private var sample = Sample()
    /// Spaces the starts of copies that the broker cannot slow down.
    private var budget: ByteBudget

    init(at now: Instant) {
        (searchAt, busyAt) = (now, now)
        budget = ByteBudget(rate: 0, at: now)
    }

    /// Whether it is lower because followers were behind.
    var isReduced: Bool { share < 1_000 }

    /// The rate for a copy that is not urgent.
    var usual: UInt64 { max(floor, (trial ?? spare) / 1_000 * share) }

    private var spare: UInt64 {
        (capacity + Self.margin).dividingFullWidth(capacity.multipliedFullWidth(by: capacity)).quotient
    }

    /// The limit for a broker that can slow its copies down. A slow link is measured too coarsely to stay just below
    /// its capacity, so there the adapter's pauses leave room for the applications.
    var throttle: UInt64 {
        // An urgent copy does not wait for the next search: it may always take more than it has achieved.
        let urgent = Mutant.repairsAtKnownRate.isActive ? capacity : max(trial ?? 0, 2 * capacity)
        return max(usual, isReduced ? 0 : Self.first, sample.isUrgent ? urgent : 0)
    }

    // MARK: - Starts

    /// Whether another copy may start. Few at a time keep the rounds short in which followers fetch.
    ///
    /// - Parameter isThrottled: whether the broker keeps to the rate by itself.
    func permitsStart(in lane: MoveLane, isUrgent: Bool, isThrottled: Bool) -> Bool {
        let lacking = lane == .recovery ? sample.lackingForRecovery : sample.lacking
        guard !isUrgent else { return lacking < 4 * Self.horizon * max(usual, trial ?? capacity) }
        // A rate that is only being tried may be far too high, and the first one most of all.
        let ahead = trial == nil ? Self.horizon * usual : trial == Self.first ? usual / 4 : usual
        return lacking < ahead && (isThrottled || budget.hasRoom(in: lane)) || Mutant.startsWithoutPause.isActive
    }

    mutating func noteStart(of bytes: UInt64, in lane: MoveLane, isUrgent: Bool) {
        sample.add(bytes, lane: lane, isUrgent: isUrgent)
        if !isUrgent { budget.take(bytes, lane: lane) }
    }

    /// A copy is complete. If it was too quick to be measured, the link has room for more.
    ///
    /// - Parameter duration: for how long reports have found it under way.
    mutating func noteEnd(of bytes: UInt64, after duration: Nanoseconds) {
        floor = Self.least
        let wasQuick = duration < .seconds(Self.horizon) || Mutant.hurriesAfterSlowCopies.isActive
        guard wasQuick, !isReduced, !Mutant.staysSlow.isActive else { return }
        trial = trial.map { min($0 + 2 * min(bytes, Self.most), Self.most) }
    }

    /// A copy was given up.
    mutating func refund(_ bytes: UInt64) { budget.refund(bytes) }

    // MARK: - Measurements

    mutating func note(_ sample: Sample, at now: Instant) {
        self.sample = sample
        let takesMore = (sample.isUrgent || sample.achieved ?? 0 > 2 * usual) && !Mutant.excusesWithoutYielding.isActive
        if share > Self.leastShare || takesMore { yieldingSince = now }
        budget.advance(to: now)
        defer { budget.rate = trial == nil || isReduced ? usual : 0 }
        guard sample.lacking > 0 else {
            if now - busyAt >= Self.lagInterval { floor = Self.least }
            // A rate that was measured during a stall would hold the next copy up for minutes.
            if !budget.hasRoom(in: .other), !Mutant.waitsOutDebts.isActive { searchAgain(at: now) }
            return
        }
        busyAt = now
        if let gainedAt = sample.gainedAt, now - max(gainedAt, flooredAt) >= Self.starvation,
            !Mutant.starvesCopies.isActive
        {
            (floor, flooredAt) = (min(2 * usual, Self.most), now)
        }
        searchAgain(at: now)
        guard let achieved = sample.achieved.map({ min($0, Self.most) }) else { return }
        capacity = max(capacity, achieved)
        if trial == nil, !isReduced, capacity >= missed / 4 * 3, !Mutant.trustsFirstMeasurements.isActive {
            (trial, searchAt) = (missed, now)
        }
        guard let tried = trial, searchAt <= now else { return }
        if capacity < tried / 4 * 3 {
            searchPause = min(2 * searchPause, .seconds(600))
            // Links as slow as that are rarer than a broker that has stalled for a moment.
            (trial, searchAt) = (nil, now + (capacity < Self.margin ? searchPause / 8 : searchPause))
            missed = tried
            // What has been charged before is part of this.
            budget = ByteBudget(rate: usual, at: now)
            budget.take(sample.lacking, lane: .other)
        } else if !Mutant.staysSlow.isActive {
            (trial, searchAt) = (min(2 * max(tried, capacity), Self.most), now + Self.searchInterval)
        }
    }

    /// Begins the next search, if that is due.
    private mutating func searchAgain(at now: Instant) {
        guard trial == nil, searchAt <= now, !isReduced, !Mutant.staysSlow.isActive else { return }
        // The link may have become slower. The next measurement has to be about the higher rate.
        (trial, capacity) = (min(2 * max(usual, capacity), Self.most), capacity - capacity / 8)
        searchAt = now + Self.searchInterval
    }

    /// Only a lower rate shows whether the copies are the cause: they may have begun under another leader or coordinator.
    mutating func note(laggards: Int, at now: Instant) {
        let isInVain = now - yieldingSince >= Self.patience && !Mutant.yieldsForEver.isActive
        otherLaggards = isInVain ? laggards : min(otherLaggards, laggards)
        guard now - sharedAt >= Self.lagInterval else { return }
        if laggards > otherLaggards, now - busyAt < Self.lagInterval, !Mutant.ignoresLag.isActive {
            if share > Self.leastShare { (share, sharedAt) = (max(Self.leastShare, share / 2), now) }
        } else if isReduced {
            (share, sharedAt) = (min(1_000, share + share / 2), now)
        }
    }
}

extension SendingRate.Sample: Codable {
    mutating func add(_ bytes: UInt64, lane: MoveLane, isUrgent: Bool) {
        lacking = min(lacking + min(bytes, 1 << 60), 1 << 62)
        if lane == .recovery { lackingForRecovery = min(lackingForRecovery + min(bytes, 1 << 60), 1 << 62) }
        if isUrgent, bytes > 0 { self.isUrgent = true }
    }
}
