import InputDiagnostics
import Testing

@Suite struct WrittenQuantityTests {
    @Test(
        arguments: [
            ("0s", 0), ("7ns", 7), ("0.4ms", 400_000), ("2.5m", 150_000_000_000), ("20 s", 20_000_000_000),
            ("1d", 86_400_000_000_000), ("2y", 63_072_000_000_000_000), ("1h0m5s250ms", 3_605_250_000_000),
            ("20sec", 20_000_000_000), ("1.5 hours", 5_400_000_000_000), ("1h 30 min", 5_400_000_000_000),
            ("5µs", 5_000), ("3m05s", 185_000_000_000), ("18446744073709551615ns", .max),
            ("1.000000000000000000s", 1_000_000_000),
        ] as [(String, UInt64)])
    func durations(text: String, nanoseconds: UInt64) { #expect(WrittenQuantity.duration(text) == nanoseconds) }

    @Test(arguments: [
        "", "20", "s", "-1s", "+1s", "1.s", ".5s", "1..2s", "1e3s", "0.5ns", "20mo", "1h 30m ", "1S", " 1s", "1s ",
        "１s", "010s",
        "30s1m", "1m1m", "1m30", "1.5m30s", "18446744073709551616ns", "585y", "584y999d", "1s\u{301}",
    ])
    func notDurations(text: String) { #expect(WrittenQuantity.duration(text) == nil) }

    @Test(
        arguments: [
            ("0B", 0), ("512 B", 512), ("64kB", 64_000), ("64KB", 64_000), ("1KiB", 1024), ("1.5 MiB", 1_572_864),
            ("500GB", 500_000_000_000), ("2TiB", 2 << 40), ("3PiB", 3 << 50), ("15.5EiB", 31 << 59),
            ("500Gi", 500 << 30), ("64Ki", 65_536), ("4.1 KiB", 4198), ("4.2 KiB", 4301),
            ("18446744073709551615B", .max),
        ] as [(String, UInt64)])
    func sizes(text: String, bytes: UInt64) {
        #expect(WrittenQuantity.bytes(text) == bytes)
        #expect(WrittenQuantity.rate(text + "/s") == bytes)
        #expect(WrittenQuantity.rate(text) == nil)
    }

    @Test func onlyASizeMayHaveItsUnitInOneCase() {
        #expect(WrittenQuantity.bytes("10gb") == 10_000_000_000 && WrittenQuantity.bytes("2GIB") == 2 << 30)
        #expect(WrittenQuantity.rate("100mb/s") == nil)
    }

    /// A small `b` is a bit in `100Mb/s`.
    @Test(arguments: ["", "64", "MiB", "-1B", "064MiB", "1M", "100Mb", "1mB", "1,5GB", "16EiB", "1GiB1MiB"])
    func notSizes(text: String) { #expect(WrittenQuantity.bytes(text) == nil) }
}
