/// What a call has changed, for the parts that depend on it.
struct StateChanges: OptionSet, Codable {
    let rawValue: UInt8
    /// Which members are present.
    static let presence = StateChanges(rawValue: 1)
    /// The attributes of nodes, or which nodes have reported.
    static let attributes = StateChanges(rawValue: 2)
    /// Which replicas there are, or the membership of a group.
    static let groups = StateChanges(rawValue: 4)
    /// How far copies are.
    static let progress = StateChanges(rawValue: 8)
    /// The coordinator, the plan or the steps.
    static let plan = StateChanges(rawValue: 16)
    /// Which members are suspect.
    static let suspicion = StateChanges(rawValue: 32)
    /// The directives of operators.
    static let directives = StateChanges(rawValue: 64)
    /// Which members the voters miss.
    static let observations = StateChanges(rawValue: 128)
    /// Everything that the coordinator's ``Situation`` depends on.
    static let surveyed: StateChanges = [.presence, .attributes, .groups, .suspicion, .observations]
}
