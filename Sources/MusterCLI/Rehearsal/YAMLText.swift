import MusterText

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
            return "\\U" + Hexadecimal.text(UInt64(scalar.value), digits: 8).uppercased()
        }
        return "\"" + parts.joined() + "\""
    }

    static func comment(_ text: String) -> String {
        "# "
            + text.unicodeScalars.map { $0.properties.isAlphabetic || (" "..."~").contains($0) ? String($0) : "?" }
            .joined()
    }

    static func list(_ texts: [String]) -> String { "[" + texts.map(word).joined(separator: ", ") + "]" }
}
