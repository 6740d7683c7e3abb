import Placement
import SWIM

/// The members whose settings differ from this node's, although they should be equal.
struct DifferingSettings: Codable {
    /// A member's settings.
    struct Entry: Hashable, Codable {
        var member: MemberID
        var settings: SharedSettings
    }

    /// This node's.
    let own: SharedSettings
    /// The members that differ, in the order of their identities.
    private(set) var entries: [Entry] = []

    /// Records a member's settings. Returns whether that changes anything.
    mutating func note(_ settings: SharedSettings, of member: MemberID) -> Bool {
        let place = entries.firstIndex { $0.member >= member } ?? entries.count
        let isKnown = place < entries.count && entries[place].member == member
        guard haveOtherVoters(settings) || haveOtherTopics(settings) || haveOtherModes(settings) else {
            if isKnown { entries.remove(at: place) }
            return isKnown
        }
        let entry = Entry(member: member, settings: settings)
        guard isKnown else {
            entries.insert(entry, at: place)
            return true
        }
        defer { entries[place] = entry }
        return entries[place] != entry
    }

    /// A member was dropped from the list.
    mutating func forget(_ member: MemberID) {
        entries.removeAll { $0.member == member }
    }

    /// Whether a member has another voter list. A member without a list, or one that does not publish it, does not
    /// differ. Nor does one with an earlier or a later list: the later one is adopted.
    func haveOtherVoters(_ settings: SharedSettings) -> Bool {
        !settings.voters.isEmpty && settings.voters != own.voters
            && settings.statement?.list.stamp == own.statement?.list.stamp
    }

    private func haveOtherTopics(_ settings: SharedSettings) -> Bool {
        own.topics != nil && settings.topics != nil && settings.topics != own.topics
    }

    private func haveOtherModes(_ settings: SharedSettings) -> Bool {
        settings.act != own.act || settings.balance != own.balance
    }

    /// The warnings for the operator.
    ///
    /// - Parameter name: a member's name; nil if it is not present.
    func warnings(name: (MemberID) -> String?) -> [Reason] {
        var lists: [(voters: [String], names: [String])] = []
        var (others, unlike): ([String], [String]) = ([], [])
        for entry in entries {
            guard let name = name(entry.member) else { continue }
            if haveOtherTopics(entry.settings) { others.append(name) }
            if haveOtherModes(entry.settings), own.voters.contains(name) { unlike.append(name) }
            guard !own.voters.isEmpty, haveOtherVoters(entry.settings) else { continue }
            if let index = lists.firstIndex(where: { $0.voters == entry.settings.voters }) {
                lists[index].names.append(name)
            } else {
                lists.append((entry.settings.voters, [name]))
            }
        }
        var warnings = lists.map { ClusterWarning.votersDiffer(NameList($0.names), voters: $0.voters, own: own.voters) }
        if !others.isEmpty { warnings.append(.topicsDiffer(NameList(others))) }
        if !unlike.isEmpty { warnings.append(.placementDiffers(NameList(unlike))) }
        return warnings.map(\.reason)
    }
}
