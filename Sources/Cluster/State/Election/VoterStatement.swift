/// What a node says of a voter list that a coordinator has written. It says so only once that is on its disk.
struct VoterStatement: Hashable, Codable {
    private static let (othersKey, stampKey) = ("muster.voters-others", "muster.voters-set")

    var list: VoterList
    /// A digest of the orders and partitions that it has saved, while the voters change. Nil if it does not confirm the
    /// list: it is no voter, or has promised a later epoch than the list's.
    var keeps: UInt64?

    init(_ list: VoterList, keeps: UInt64? = nil) { (self.list, self.keeps) = (list, keeps) }

    /// The labels that follow the one with the voters.
    var labels: [NodeAttributes.Tag] {
        let numbers = [list.stamp.epoch, list.stamp.number, list.isJoint ? 1 : 0, UInt64(list.others.count)]
        let stamp = (numbers + (keeps.map { [$0] } ?? [])).map { String($0, radix: 16) }
        return [
            NodeAttributes.Tag(key: Self.othersKey, value: list.others.joined(separator: ",")),
            NodeAttributes.Tag(key: Self.stampKey, value: stamp.joined(separator: ",")),
        ]
    }

    /// Whether a label is one of ``labels``.
    static func isLabel(_ tag: NodeAttributes.Tag) -> Bool { tag.key == othersKey || tag.key == stampKey }

    /// Nil unless all labels are there, and fit together.
    init?(voters: [String], labels: [NodeAttributes.Tag]) {
        func text(_ key: String) -> String { labels.first { $0.key == key }?.value ?? "" }
        let numbers = text(Self.stampKey).split(separator: ",").compactMap { UInt64($0, radix: 16) }
        list = VoterList(voters)
        list.others = VoterList(SharedSettings.voters(in: text(Self.othersKey))).voters
        guard numbers.count >= 4, !voters.isEmpty, numbers[3] == list.others.count,
            (1...EpochVoter.largestEpoch).contains(numbers[0]), numbers[2] == 0 || !list.others.isEmpty
        else { return nil }
        (list.stamp, list.isJoint) = (VoterList.Stamp(epoch: numbers[0], number: numbers[1]), numbers[2] != 0)
        keeps = numbers.dropFirst(4).first
    }
}
