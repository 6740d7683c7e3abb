/// Values as a scenario file has them. A text stays one value on one line, whatever it contains.
enum YAMLText {
    static func word(_ text: String) -> String {
        let isLetterOrDigit = { (scalar: Unicode.Scalar) in
            scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
        }
        let scalars = text.unicodeScalars
        if scalars.first.map(isLetterOrDigit) == true,
            scalars.allSatisfy({ isLetterOrDigit($0) || "-_./()".unicodeScalars.contains($0) })
        {
            return text
        }
        let parts = scalars.map { scalar in
            if scalar == "\"" || scalar == "\\" { return "\\\(scalar)" }
            guard !isLetterOrDigit(scalar), !(" "..."~").contains(scalar) else { return String(scalar) }
            let digits = String(scalar.value, radix: 16, uppercase: true)
            return "\\U" + String(repeating: "0", count: 8 - digits.count) + digits
        }
        return "\"" + parts.joined() + "\""
    }

    static func comment(_ text: String) -> String {
        "# "
            + text.unicodeScalars.map { $0.properties.isAlphabetic || (" "..."~").contains($0) ? String($0) : "?" }
            .joined()
    }

    static func list(_ texts: [String]) -> String { "[" + texts.map(word).joined(separator: ", ") + "]" }

    /// Exact, in the largest unit that leaves a whole number.
    static func bytes(_ count: UInt64) -> String {
        let units: [(String, UInt64)] = [
            ("TiB", 1 << 40), ("TB", 1_000_000_000_000), ("GiB", 1 << 30), ("GB", 1_000_000_000), ("MiB", 1 << 20),
            ("MB", 1_000_000), ("KiB", 1 << 10), ("kB", 1_000),
        ]
        let (name, size) = units.first { count > 0 && count.isMultiple(of: $0.1) } ?? ("B", 1)
        return "\(count / size)\(name)"
    }
}
