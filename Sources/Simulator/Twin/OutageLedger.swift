/// When each partition of a run refused writes, and which replicas the faults hit. Times are in nanoseconds.
struct OutageLedger {
    /// A time in which a partition refused writes.
    struct Outage: Equatable {
        var times: Range<UInt64>
        /// Whether the only cause was that its leadership was being transferred.
        var isTransfer: Bool = false
        /// Whether it is a risk that Muster may take: see ``Engine/isRiskAccepted(for:)``.
        var isAccepted: Bool = false
    }

    /// The members of a partition at some moment.
    struct Members: Equatable {
        /// The nodes that have held all its data, sorted.
        var replicas: [Int]
        /// The nodes that are copying it for the first time.
        var receivers: [Int] = []
        var leader: Int?
        /// Whether Muster has made that node the leader.
        var isLeaderChosen: Bool = false
    }

    /// A moment at which faults began.
    struct Hit {
        var at: UInt64
        var nodes: [Int]
        /// Those of them that have caught Muster out more often than a node may.
        var relapsed: [Int] = []
        /// By group.
        var members: [Members]
    }

    /// By group, in the order of time. An outage that lasts ends at the largest time.
    var outages: [[Outage]]
    var hits: [Hit] = []

    init(groups: Int) { outages = Array(repeating: [], count: groups) }

    /// Notes whether a group takes writes from now on.
    mutating func note(_ group: Int, takesWrites: Bool, isTransfer: Bool, isAccepted: Bool = false, at time: UInt64) {
        if let last = outages[group].last, last.times.upperBound == .max {
            guard takesWrites || last.isTransfer != isTransfer || last.isAccepted != isAccepted else { return }
            outages[group][outages[group].count - 1].times = last.times.lowerBound..<max(last.times.lowerBound, time)
        }
        if !takesWrites {
            outages[group].append(Outage(times: time..<UInt64.max, isTransfer: isTransfer, isAccepted: isAccepted))
        }
    }

    /// For how long a group refused writes within some time.
    ///
    /// - Parameter withExcused: whether leader transfers and accepted risks count.
    func refusedTime(of group: Int, in times: Range<UInt64>, withExcused: Bool = false) -> UInt64 {
        outages[group].reduce(0) { sum, outage in
            let shared: Range<UInt64> = outage.times.clamped(to: times)
            return (outage.isTransfer || outage.isAccepted) && !withExcused
                ? sum : sum + (shared.upperBound - shared.lowerBound)
        }
    }
}
