/// A change of the member list, as one observer sees it.
public struct MembershipEvent: Hashable, Sendable {
    /// What happened to the member.
    public enum Kind: String, Sendable, CaseIterable {
        /// A member appeared, or came back after it was dead or had left.
        case joined
        /// A member did not answer a probe of this observer or of another member.
        case suspected
        /// A suspected member proved that it is alive.
        case refuted
        /// A suspicion ran out, here or elsewhere.
        case died
        /// A member has left, which is not a failure.
        case left
        /// A member restarted or moved before it was suspected: same identity, new boot epoch, endpoint or name.
        case updated
        /// A member was dropped from the list. A member that is dead or has left is dropped after the retention time. A
        /// present one is dropped if an older member has its name.
        case forgotten
        /// Two present members have the same name. The event carries the one that is rejected, once per retention time.
        case nameConflict
    }

    /// What happened.
    public var kind: Kind
    /// The member after the change.
    public var member: Member

    /// Creates an event.
    public init(kind: Kind, member: Member) {
        self.kind = kind
        self.member = member
    }
}
