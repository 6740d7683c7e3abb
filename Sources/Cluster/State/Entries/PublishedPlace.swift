import Placement

/// A move's place in the plan and its cause, as one number on the wire.
struct PublishedPlace: Hashable {
    /// Added to every number.
    private static let offset = 1 << 18
    private static let bits = 4

    var ordinal: Int
    /// Nil if this release does not know the cause.
    var cause: Move.Cause?

    init?(rawValue: Int) {
        guard rawValue >= Self.offset else { return nil }
        let (causes, number) = (Move.Cause.allCases, rawValue & (1 << Self.bits - 1))
        ordinal = (rawValue - Self.offset) >> Self.bits
        cause = number < causes.count ? causes[number] : nil
    }

    static func rawValue(_ ordinal: Int, _ cause: Move.Cause) -> Int {
        offset + ordinal << bits + Move.Cause.allCases.firstIndex(of: cause)!
    }
}
