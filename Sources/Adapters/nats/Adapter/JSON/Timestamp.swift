import Glibc

/// A time as NATS writes it: `2026-01-31T09:41:45.123Z`.
enum Timestamp {
    /// The whole seconds since 1970; nil for an earlier time, or one that is not in UTC.
    static func seconds(of text: String) -> UInt64? {
        let numbers = text.split { !$0.isNumber }.prefix(6).compactMap { Int16($0) }.map(Int32.init)
        guard numbers.count == 6, text.hasSuffix("Z") else { return nil }
        var time = tm()
        (time.tm_year, time.tm_mon, time.tm_mday) = (numbers[0] - 1900, numbers[1] - 1, numbers[2])
        (time.tm_hour, time.tm_min, time.tm_sec) = (numbers[3], numbers[4], numbers[5])
        return UInt64(exactly: timegm(&time))
    }
}
