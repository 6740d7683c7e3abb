import ArgumentParser
import InputDiagnostics

/// A duration on the command line, from a millisecond to a hundred days: `90s`, `1.5h`, `1h30m`, `1500ms`.
struct Span: ExpressibleByArgument, Hashable, CustomStringConvertible {
    private static let range: ClosedRange<UInt64> = 1_000_000...100 * 86_400_000_000_000

    static let longest = Span(argument: "100d")!

    let nanoseconds: UInt64

    var seconds: Double { Double(nanoseconds) / 1e9 }

    var duration: Duration { .nanoseconds(nanoseconds) }

    /// The duration as it is typed: `1s`, `1h30m`.
    var description: String {
        var text = ""
        var rest = nanoseconds
        for unit in WrittenQuantity.timeUnits {
            if rest >= unit.factor { text += "\(rest / unit.factor)\(unit.name)" }
            rest %= unit.factor
        }
        return text
    }

    /// Accepts leading zeros. Options that refuse them do so in ``PlainNumber``.
    init?(argument: String) {
        guard let nanoseconds = WrittenQuantity.duration(LeadingZeros.removed(from: argument) ?? argument),
            Span.range.contains(nanoseconds)
        else { return nil }
        self.nanoseconds = nanoseconds
    }

    static var allValueStrings: [String] { [] }
}
