package import SWIM

extension Instant {
    /// The monotonic clock when the host starts: more than a year. So events before the start of the host have a time,
    /// too: for example a death that others report just after it.
    package static let hostStart: Instant = Instant(nanoseconds: 1 << 55)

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
