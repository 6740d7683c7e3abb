import SWIM

/// The members that occur in recordings, in the order of their first occurrence.
struct MemberDirectory: Sendable {
    private(set) var members: [Timeline.Member] = []
    /// For a member whose name is unknown, the first digits of its identity.
    private(set) var names: [String] = []
    /// Never iterated.
    private var numbers: [MemberID: Int] = [:]

    /// The number of a member. A new member gets the next one.
    ///
    /// - Parameter name: its name, if known.
    mutating func number(of id: MemberID, name: String? = nil) -> Int {
        let number = numbers[id] ?? members.count
        if number == members.count {
            names.append(self.name(of: id))
            members.append(Timeline.Member(id: id.description))
            numbers[id] = number
        }
        // At first only its identity may have been known.
        if let name { (members[number].name, names[number]) = (name, name) }
        return number
    }

    /// Records the failure domain of a member, once it is known.
    mutating func place(_ number: Int, in domain: [String]) { if !domain.isEmpty { members[number].place = domain } }

    /// The name of a member, or the first digits of its identity if the name is unknown.
    func name(of id: MemberID) -> String { numbers[id].map { names[$0] } ?? String(id.description.prefix(8)) }
}
