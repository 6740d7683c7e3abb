/// Something that a broker says is wrong with its node. Its agent tells the other members.
package struct BrokerComplaint: Hashable, Codable, Sendable {
    /// What is wrong. The raw value is the rule that `muster status` names.
    package enum Kind: String, CaseIterable, Codable, Sendable {
        case alarm = "broker-alarm"
        case failedDisk = "disk-failed"
        /// The adapter knows of something that it cannot see.
        case unseen = "not-seen"
        /// A group that Muster only watches has too few members in sync.
        case watchedGroup = "group-down"
    }

    /// The most bytes of a text, because all complaints must fit into one packet with the node's attributes.
    private static let longestText = 100

    package let kind: Kind
    /// What it is about, for people: `disk, memory`.
    package let text: String

    /// Creates a complaint. The text is cut, and loses its control characters.
    package init(_ kind: Kind, text: String) {
        var printable = ""
        for scalar in text.unicodeScalars where scalar.value >= 0x20 && !(0x7F...0x9F).contains(scalar.value) {
            guard printable.utf8.count + UTF8.width(scalar) <= Self.longestText else { break }
            printable.unicodeScalars.append(scalar)
        }
        (self.kind, self.text) = (kind, printable)
    }

    /// What is wrong with a node, and what to do.
    func sentence(about node: String) -> String {
        switch kind {
        case .alarm: "the broker of \(node) has an alarm (\(text)), and gets no new replicas: remove its cause"
        case .failedDisk: "a disk of \(node) has failed (\(text)): replace it, or run 'muster drain \(node)'"
        case .unseen: "the agent of \(node) cannot see \(text): run 'muster agent --check' there"
        case .watchedGroup: "the broker of \(node) shows too few members in sync in \(text): start the missing brokers"
        }
    }
}
