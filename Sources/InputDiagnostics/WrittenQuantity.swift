/// Reads durations and sizes, for settings, options, scenarios and cluster files alike.
///
/// It accepts every form that commands print. The arithmetic is exact, without floating point. A text with leading zeros, a sign or a
/// value beyond 64 bits is refused.
package enum WrittenQuantity {
    /// A unit's name, and how many of the smallest unit it has.
    package typealias Unit = (name: String, factor: UInt64)

    /// The units of time in nanoseconds, the largest first. A year has 365 days.
    package static let timeUnits: [Unit] = [
        ("y", 31_536_000_000_000_000), ("d", 86_400_000_000_000), ("h", 3_600_000_000_000), ("m", 60_000_000_000),
        ("s", 1_000_000_000), ("ms", 1_000_000), ("us", 1_000), ("ns", 1),
    ]

    /// Other names of the units of time.
    private static let timeWords = [
        "y": ["year", "years"], "d": ["day", "days"], "h": ["hr", "hrs", "hour", "hours"],
        "m": ["min", "mins", "minute", "minutes"], "s": ["sec", "secs", "second", "seconds"], "us": ["µs", "μs"],
    ]
    private static let writtenTimeUnits: [Unit] = timeUnits.flatMap { unit in
        [unit] + (timeWords[unit.name] ?? []).map { ($0, unit.factor) }
    }

    /// The units of size in bytes. `B`, with which others end, comes last.
    ///
    /// `G` is none, because it is 10⁹ in Kubernetes and 2³⁰ in Java and Docker. `Gi` is the same everywhere.
    package static let sizeUnits: [Unit] = [
        ("Ki", 1 << 10), ("Mi", 1 << 20), ("Gi", 1 << 30), ("Ti", 1 << 40), ("Pi", 1 << 50), ("Ei", 1 << 60),
        ("KiB", 1 << 10), ("MiB", 1 << 20), ("GiB", 1 << 30), ("TiB", 1 << 40), ("PiB", 1 << 50), ("EiB", 1 << 60),
        ("kB", 1_000), ("KB", 1_000), ("MB", 1_000_000), ("GB", 1_000_000_000), ("TB", 1_000_000_000_000),
        ("PB", 1_000_000_000_000_000), ("EB", 1_000_000_000_000_000_000), ("B", 1),
    ]
    private static let writtenSizeUnits: [Unit] = sizeUnits.flatMap { unit in
        [unit, (unit.name.lowercased(), unit.factor), (unit.name.uppercased(), unit.factor)]
    }

    /// Nanoseconds: a number with a unit (`250us`, `0.4ms`, `5 min`), or whole numbers with several units, the largest
    /// first (`3m05s`, `1h 30m`).
    package static func duration(_ text: String) -> UInt64? {
        if let duration = scaled(text, units: writtenTimeUnits) { return duration }
        guard LeadingZeros.removed(from: text) == nil, text.last != " " else { return nil }
        var (total, rest, last) = (UInt64(0), text[...], UInt64.max)
        repeat {
            let digits = rest.prefix { $0.isASCII && $0.isNumber }
            let name = rest[digits.endIndex...].drop { $0 == " " }.prefix { !$0.isNumber && $0 != " " }
            guard let count = UInt64(digits), let unit = writtenTimeUnits.first(where: { $0.name == name })?.factor,
                unit < last
            else { return nil }
            let (part, isTooLarge) = count.multipliedReportingOverflow(by: unit)
            let (sum, isStillTooLarge) = total.addingReportingOverflow(part)
            if isTooLarge || isStillTooLarge { return nil }
            (total, rest, last) = (sum, rest[name.endIndex...].drop { $0 == " " }, unit)
        } while !rest.isEmpty
        return total
    }

    /// Bytes: `500B`, `64kB`, `500Gi`, `10gb`, `4.1 KiB`. A fraction of a byte is rounded, because commands print sizes
    /// with one decimal.
    package static func bytes(_ text: String) -> UInt64? { scaled(text, units: writtenSizeUnits, isRounded: true) }

    /// Bytes per second: `100MB/s`. The capitals count, because `100mb/s` may be bits.
    package static func rate(_ text: String) -> UInt64? {
        text.hasSuffix("/s") ? scaled(String(text.dropLast(2)), units: sizeUnits, isRounded: true) : nil
    }

    /// A decimal number with one of the units, converted to the smallest unit. Spaces may stand before the unit.
    ///
    /// - Parameter isRounded: whether a fraction of the smallest unit is rounded. Otherwise it is refused.
    package static func scaled(_ text: String, units: [Unit], isRounded: Bool = false) -> UInt64? {
        guard LeadingZeros.removed(from: text) == nil else { return nil }
        func digits(_ bytes: Substring.UTF8View) -> Substring.UTF8View { bytes.prefix { (0x30...0x39).contains($0) } }
        let bytes = text[...].utf8
        let whole = digits(bytes)
        var rest = bytes[whole.endIndex...]
        var fraction = rest.prefix(0)
        if rest.first == UInt8(ascii: ".") {
            fraction = digits(rest.dropFirst())
            guard (1...mostDecimals).contains(fraction.count) else { return nil }
            rest = rest[fraction.endIndex...]
        }
        let name = rest.drop { $0 == UInt8(ascii: " ") }
        guard !whole.isEmpty, let unit = units.first(where: { $0.name.utf8.elementsEqual(name) }),
            let number = UInt64(String(decoding: Array(whole) + fraction, as: UTF8.self))
        else { return nil }
        let divisor = fraction.reduce(UInt128(1)) { power, _ in power * 10 }
        let product = UInt128(number) * UInt128(unit.factor)
        guard isRounded || product.isMultiple(of: divisor) else { return nil }
        return UInt64(exactly: (product + divisor / 2) / divisor)
    }

    private static let mostDecimals = 18
}
