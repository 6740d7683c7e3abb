import SWIM

/// A stream of random words that is independent of all other streams of the same run.
///
/// The *n*th word depends only on the seed, the stream's key and *n*. So removing a fault or a node from a scenario
/// does not change the draws for the others, and runs that differ in one thing stay comparable.
struct RandomStream: Hashable {
    /// What a stream is for. Streams for different purposes never coincide.
    enum Purpose: UInt64 {
        /// The random numbers of one node, and the time of its start.
        case node = 1
        /// Loss, latency and duplication on one link.
        case link = 2
        /// What a line of the timeline picks.
        case fault = 3
        /// Reordering and corruption on one link.
        case linkFaults = 4
        /// How late the timers of one node fire.
        case timer = 5
        /// The faults that a generator draws.
        case generator = 6
        /// Keys and nonces.
        case seal = 7
        /// The courses that an exploration picks.
        case exploration = 8
        /// A whole scenario.
        case scenario = 9
        /// Steps that no coordinator has made.
        case strayStep = 10
    }

    private let key: UInt64
    private var counter: UInt64 = 0

    init(seed: UInt64, _ purpose: Purpose, _ first: UInt64 = 0, _ second: UInt64 = 0) {
        key = RandomStream.key(seed: seed, purpose, first, second)
    }

    /// The key of a stream, for callers that keep the counter themselves.
    @inline(__always)
    static func key(seed: UInt64, _ purpose: Purpose, _ first: UInt64, _ second: UInt64) -> UInt64 {
        let base = RandomGenerator.mix(seed &+ purpose.rawValue &* 0xD1B5_4A32_D192_ED03)
        return RandomGenerator.mix(RandomGenerator.mix(base ^ first) &+ second &* 0x9E37_79B9_7F4A_7C15)
    }

    /// The word at a position of the stream with this key.
    @inline(__always)
    static func word(key: UInt64, at counter: UInt64) -> UInt64 {
        RandomGenerator.mix(key ^ RandomGenerator.mix(counter &+ 0x9E37_79B9_7F4A_7C15))
    }

    /// The next word.
    mutating func next() -> UInt64 {
        counter += 1
        return RandomStream.word(key: key, at: counter)
    }

    /// A number in `0..<bound`, with a bias of less than `bound` / 2⁶⁴. `bound` must not be 0.
    mutating func below(_ bound: UInt64) -> UInt64 {
        precondition(bound > 0, "an empty range has no member")
        return next().multipliedFullWidth(by: bound).high
    }
}

extension RandomStream {
    /// One of some values, each as likely as the others.
    mutating func pick<Value>(_ values: some Collection<Value>) -> Value {
        values[values.index(values.startIndex, offsetBy: Int(below(UInt64(values.count))))]
    }
}
