import SWIM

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
        /// The broker belongs to another cluster than the brokers of the other members.
        case otherCluster = "other-cluster"
    }

    /// The most bytes of a text, because all complaints must fit into one packet with the node's attributes.
    private static let longestText = 100

    package let kind: Kind
    /// What it is about, for people: `disk, memory`.
    package let text: String

    /// Creates a complaint. The text is cut, and loses its control characters.
    package init(_ kind: Kind, text: String) {
        (self.kind, self.text) = (kind, text.printable(atMost: Self.longestText))
    }

    /// What the complaint keeps Muster from judging, as a noun phrase; nil if nothing.
    var unseen: String? {
        guard !Mutant.stopsBesideTheUnseen.isActive else { return nil }
        return kind == .unseen ? text : kind == .otherCluster ? "the other cluster \(text)" : nil
    }

    /// What is wrong with a node, and what to do.
    func sentence(about node: String) -> String {
        switch kind {
        case .alarm: "the broker of \(node) has an alarm (\(text)), and gets no new replicas: remove its cause"
        case .failedDisk: "a disk of \(node) has failed (\(text)), and the node gets no new replicas: replace the disk"
        case .unseen: "the agent of \(node) cannot see \(text): run 'muster agent --check' there"
        case .watchedGroup: "the broker of \(node) shows too few members in sync in \(text): start the missing brokers"
        case .otherCluster:
            "the broker of \(node) belongs to another cluster (\(text)): let it join the others, or stop its agent"
        }
    }
}

extension BrokerComplaint {
    /// One complaint about some subjects; nil if there are none.
    init?(_ kind: Kind, about subjects: [String]) {
        guard !subjects.isEmpty, !Mutant.ignoresAlarms.isActive else { return nil }
        self.init(kind, text: NameList(subjects).text)
    }
}
