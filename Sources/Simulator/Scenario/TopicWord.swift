import Foundation
import MusterText

/// A topic's name as one word of a scenario's table.
package enum TopicWord {
    /// Percent-encodes all that could end the word or its line, or make it a comment.
    package static func encoded(_ name: String) -> String {
        var word = ""
        for scalar in name.unicodeScalars {
            let isPlain =
                scalar.isASCII
                ? (0x21...0x7E).contains(scalar.value) && scalar != "%" && scalar != "#"
                : scalar.properties.isAlphabetic
            guard !isPlain else {
                word.unicodeScalars.append(scalar)
                continue
            }
            word += Hexadecimal.escaped(scalar.utf8, mark: "%")
        }
        return word
    }

    /// Nil if the word is not well encoded.
    static func decoded(_ word: String) -> String? {
        word.utf8.contains(UInt8(ascii: "%")) ? word.removingPercentEncoding : word
    }
}
