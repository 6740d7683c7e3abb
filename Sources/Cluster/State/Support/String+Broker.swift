import SWIM

/// Texts that come from brokers.
extension String {
    /// The text without control characters, cut to a number of bytes.
    func printable(atMost bytes: Int) -> String {
        var printable = ""
        for scalar in unicodeScalars where scalar.value >= 0x20 && !(0x7F...0x9F).contains(scalar.value) {
            guard printable.utf8.count + UTF8.width(scalar) <= bytes else { break }
            printable.unicodeScalars.append(scalar)
        }
        return printable
    }

    /// A hash that is the same in every process.
    var digest: UInt64 { utf8.reduce(0) { RandomGenerator.mix($0 &+ UInt64($1) &+ 1) } }
}
