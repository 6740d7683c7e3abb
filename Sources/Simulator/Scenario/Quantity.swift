import InputDiagnostics

/// Numbers with units, as scenario files write them. Exact decimal arithmetic, no floating point.
enum Quantity {
    /// Nanoseconds: `0.4ms`, `20s`, `1m30s`.
    static func duration(_ text: String) -> UInt64? { WrittenQuantity.duration(text) }

    /// Bytes: `500B`, `64kB`, `2GiB`.
    static func bytes(_ text: String) -> UInt64? { WrittenQuantity.bytes(text) }

    /// Bytes per second: `100MB/s`, or a number of bits that is rounded up to bytes.
    static func rate(_ text: String) -> UInt64? { WrittenQuantity.rate(text) ?? bitRate(text).map { ($0 - 1) / 8 + 1 } }

    /// Bits per second, at least one: `64kbit`, `1Gbit/s`, `10Gbps`, `100MB/s`.
    static func bitRate(_ text: String) -> UInt64? {
        let fromBytes = WrittenQuantity.rate(text).flatMap { $0 <= UInt64.max / 8 ? 8 * $0 : nil }
        guard let rate = fromBytes ?? WrittenQuantity.scaled(text, units: bitUnits), rate > 0 else { return nil }
        return rate
    }

    private static let bitPrefixes: [WrittenQuantity.Unit] = [
        ("", 1), ("k", 1_000), ("K", 1_000), ("M", 1_000_000), ("G", 1_000_000_000),
    ]
    private static let bitUnits: [WrittenQuantity.Unit] = bitPrefixes.flatMap { prefix in
        ["bit", "bit/s", "bps"].map { (name: prefix.name + $0, factor: prefix.factor) }
    }

    /// How many times as much, in thousandths: `50x`, `1.5x`.
    static func factor(_ text: String) -> UInt64? {
        WrittenQuantity.scaled(text, units: [("x", 1_000)])
    }

    /// A share of the whole: `20%`, `0.1%`, at most `100%`.
    static func probability(_ text: String) -> Probability? {
        guard let millionths = WrittenQuantity.scaled(text, units: [("%", 10_000)]), millionths <= 1_000_000 else {
            return nil
        }
        return Probability(partsPerMillion: millionths)
    }

    /// A plain number in thousandths: `30`, `2.05`.
    static func thousandths(_ text: String) -> UInt64? {
        WrittenQuantity.scaled(text, units: [("", 1_000)])
    }

    /// A number of things: `30`.
    static func count(_ text: String) -> UInt64? { LeadingZeros.removed(from: text) == nil ? UInt64(text) : nil }

    /// A seed: decimal, or hexadecimal with the prefix `0x`.
    static func seed(_ text: String) -> UInt64? {
        let digits = text.utf8.filter { $0 != UInt8(ascii: "_") }
        let plain = String(decoding: digits, as: UTF8.self)
        guard let first = plain.utf8.first, first != UInt8(ascii: "+"), first != UInt8(ascii: "-") else { return nil }
        if plain.hasPrefix("0x") || plain.hasPrefix("0X") { return UInt64(plain.dropFirst(2), radix: 16) }
        return count(plain)
    }

    /// The shortest exact text of a duration.
    static func describe(duration nanoseconds: UInt64) -> String {
        let units: [(String, UInt64)] = [("s", 1_000_000_000), ("ms", 1_000_000), ("us", 1_000)]
        for (name, factor) in units where nanoseconds.isMultiple(of: factor) { return "\(nanoseconds / factor)\(name)" }
        return "\(nanoseconds)ns"
    }

    /// Seconds with three decimals, for reports.
    static func seconds(_ nanoseconds: UInt64) -> String {
        describe(thousandths: nanoseconds / 1_000_000) + " s"
    }

    /// A decimal number with three decimals.
    static func describe(thousandths: UInt64) -> String {
        let fraction = String(thousandths % 1_000)
        return "\(thousandths / 1_000)." + String(repeating: "0", count: 3 - fraction.utf8.count) + fraction
    }
}
