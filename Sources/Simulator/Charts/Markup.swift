import InputDiagnostics
import MusterText

/// Text and numbers for HTML and SVG.
package enum Markup {
    /// Escapes a text for use between tags and in attributes.
    package static func escape(_ text: String) -> String {
        var result = ""
        for scalar in text.printable.unicodeScalars {
            switch scalar {
            case "&": result += "&amp;"
            case "<": result += "&lt;"
            case ">": result += "&gt;"
            case "\"": result += "&quot;"
            case "'": result += "&#39;"
            // These are not allowed in XML.
            case "\u{FFFE}", "\u{FFFF}": result += "?"
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }

    /// A length with one decimal.
    static func number(_ value: Double) -> String { NumberText.fixed(value, 1) }
}
