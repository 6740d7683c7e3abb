import SWIM

/// Texts that come from brokers.
extension String {
    /// A hash that is the same in every process.
    var digest: UInt64 { utf8.reduce(0) { RandomGenerator.mix($0 &+ UInt64($1) &+ 1) } }
}
