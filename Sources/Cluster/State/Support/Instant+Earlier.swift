import SWIM

extension Instant {
    /// The earlier of two deadlines; nil means that there is none.
    @inline(__always)
    static func earlier(_ lhs: Instant?, _ rhs: Instant?) -> Instant? {
        guard let lhs else { return rhs }
        return rhs.map { min(lhs, $0) } ?? lhs
    }

    /// The instant a number of nanoseconds earlier, or the clock's zero.
    func earlier(by time: Nanoseconds) -> Instant {
        Instant(nanoseconds: nanoseconds > time ? nanoseconds - time : 0)
    }
}
