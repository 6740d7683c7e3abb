import MusterText

/// The names of failure domains: printable text in any script. Different texts get different names.
package enum DomainName {
    /// The most bytes of a name that members send to each other.
    static let longest = 63

    /// The text itself, if it is short enough. Otherwise its beginning, and a digest of the whole.
    package static func fitting(_ text: String) -> String {
        text.utf8.count <= longest ? text : marked(text, asMadeOf: text)
    }

    /// A name of at most 63 bytes that has lost something of a text, with a digest of that text at its end.
    package static func marked(_ name: String, asMadeOf text: String) -> String {
        let digest = Hexadecimal.text(text.digest >> 16, digits: 12)
        return name.printable(atMost: longest - 1 - digest.utf8.count) + "-" + digest
    }
}
