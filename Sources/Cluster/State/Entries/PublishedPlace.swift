import Placement

/// A move's place in the plan and its cause, as one number.
///
/// Release 0.1.0 (protocol 1) published only the place, and uses nothing but the order of these numbers. So it can read
/// this format, too.
struct PublishedPlace: Hashable {
    /// Above every place of 0.1.0 (protocol 1): its plans had 10,000 moves at the most.
    private static let flag = 1 << 18
    private static let bits = 4

    var ordinal: Int
    /// Nil if 0.1.0 (protocol 1) has published the move, or if this release does not know the cause.
    var cause: Move.Cause?

    init(_ ordinal: Int, _ cause: Move.Cause) {
        self.ordinal = ordinal
        self.cause = cause
    }

    init(rawValue: Int) {
        guard rawValue >= PublishedPlace.flag else {
            ordinal = rawValue
            return
        }
        let (causes, number) = (Move.Cause.allCases, rawValue & (1 << PublishedPlace.bits - 1))
        ordinal = (rawValue - PublishedPlace.flag) >> PublishedPlace.bits
        cause = number < causes.count ? causes[number] : nil
    }

    var rawValue: Int {
        guard let cause else { return ordinal }
        return PublishedPlace.flag + ordinal << PublishedPlace.bits + Move.Cause.allCases.firstIndex(of: cause)!
    }
}

extension Move.Cause {
    /// The cause of a move that 0.1.0 (protocol 1) has published. That release gave the cause only in the reasons.
    init(firstRelease move: Move) {
        func tells(_ code: MoveReasonCode) -> Bool { move.reasons.contains { $0.rule == code.rawValue } }
        self =
            if tells(.rollback) {
                .rollback
            } else if tells(.unfinished) {
                .unfinished
            } else if tells(.replacement) {
                .succession
            } else {
                move.cause
            }
    }
}
