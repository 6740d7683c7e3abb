import SWIM

/// Delays what is due while datagrams arrive: the answers to this node's probes may be among them. A plain value.
struct DeadlineDelay {
    /// For how long datagrams that keep coming can delay a deadline.
    static let longest: Nanoseconds = .milliseconds(100)

    private var beganAt: Instant?

    /// Whether to do now what is due at a deadline.
    ///
    /// - Parameter hadInput: whether the node has just handled datagrams or other work. Then more datagrams may wait,
    ///   and the socket is looked at first.
    mutating func isOver(for deadline: Instant, at now: Instant, hadInput: Bool) -> Bool {
        guard deadline <= now else {
            beganAt = nil
            return false
        }
        let start = beganAt ?? now
        let isOver = !hadInput || now - start >= DeadlineDelay.longest
        beganAt = isOver ? nil : start
        return isOver
    }

    /// How late a deadline is handled. The time 0 means "at once", so that one is due only since the loop last waited.
    static func lag(of deadline: Instant, waitingSince: Instant, at now: Instant) -> Nanoseconds {
        now - (deadline.nanoseconds == 0 ? waitingSince : deadline)
    }
}
