import Placement
import SWIM

/// An order as it is kept: which node took it, after which others, how long ago, and whether it is over.
struct DirectiveEntry: Hashable, Codable {
    /// What it says.
    enum Content: Hashable, Codable {
        case directive(Directive)
        /// A member is lost. A confirmation is kept as one such record for each member.
        case loss(of: MemberID)
        /// A topic on which the members agree. The record ends when the files' declarations apply again.
        case topic(TopicDeclaration)
        /// What a node is to get after an event. The coordinator makes and ends such records.
        case backfill(Backfill)
        /// An operator has approved a proposal.
        case approval(Approval)
        /// The voters that an operator wants, sorted. The record ends once they are the voters.
        case voters([String])
        /// Whose turn it is in a rolling restart.
        case roll(Roll)
        /// Leaders that a node gets back. The coordinator makes and ends such records.
        case failback(Failback)
        /// Topics get another number of replicas. The record ends once they have it.
        case resize(Resize)
        /// Another balancer undoes Muster's moves, such as that of this partition.
        case rivalry(PartitionID)
        /// The author's adapter has inferred another rack. Like a rivalry, it makes rebalancing wait for approval.
        case newRack
        /// A node's last restart by a roll. That node makes such records. They order nothing, so they end at once.
        case restart(RestartRecord)
        case disk(DiskOrder)
        /// An operator accepts the loss of an absent member's ``SoleCopies``.
        case acceptedLoss(of: MemberID)
    }

    let content: Content
    /// One above the highest stamp that the author knew of. With the author it names the order.
    var stamp: UInt64
    /// The node that took it.
    var author: MemberID
    /// How old it was at ``asOf``.
    var elapsed: Nanoseconds
    /// A time of this node's clock; nil if the record was restored and no call has set the time yet.
    var asOf: Instant?
    /// Why it ended; nil while it applies.
    var ending: Reason?
    /// When this node learnt that it ended; nil if it had ended before this node heard of it.
    var endedAt: Instant?

    init(_ content: Content, stamp: UInt64, author: MemberID, elapsed: Nanoseconds, asOf: Instant?) {
        self.content = content
        self.stamp = stamp
        self.author = author
        self.elapsed = elapsed
        self.asOf = asOf
    }

    /// What an operator has ordered; nil if it is no directive.
    var directive: Directive? {
        switch content {
        case .directive(let directive): directive
        case .loss: .confirm
        case .topic, .backfill, .approval, .voters, .roll, .failback, .resize, .rivalry, .newRack, .restart, .disk,
            .acceptedLoss:
            nil
        }
    }

    /// The first protocol version in which members read it.
    var firstVersion: Int {
        switch content {
        case .directive, .loss, .topic, .backfill, .approval, .voters, .failback, .resize, .rivalry, .newRack, .restart:
            ProtocolVersion.oldest
        case .roll(let roll): roll.firstVersion
        case .disk(let order): order.acceptsStalls ? ProtocolVersion.acceptance : ProtocolVersion.oldest
        case .acceptedLoss: ProtocolVersion.acceptance
        }
    }

    var backfill: Backfill? {
        if case .backfill(let backfill) = content { backfill } else { nil }
    }

    var approval: Approval? {
        if case .approval(let approval) = content { approval } else { nil }
    }

    var voters: [String]? {
        if case .voters(let names) = content { names } else { nil }
    }

    var roll: Roll? {
        if case .roll(let roll) = content { roll } else { nil }
    }

    var failback: Failback? {
        if case .failback(let failback) = content { failback } else { nil }
    }

    var resize: Resize? {
        if case .resize(let resize) = content { resize } else { nil }
    }

    var diskOrder: DiskOrder? {
        if case .disk(let order) = content { order } else { nil }
    }

    /// The lost member, if it is about one.
    var lost: MemberID? {
        if case .loss(let member) = content { member } else { nil }
    }

    /// The agreed topic, if it is about one.
    var topic: TopicDeclaration? {
        if case .topic(let topic) = content { topic } else { nil }
    }

    /// What it is about.
    var subject: DirectiveSubject {
        switch content {
        case .directive(let directive): directive.subject
        case .loss(let member): .loss(member)
        case .topic(let topic): .topic(topic.name)
        case .backfill(let backfill): .backfill(backfill.node)
        case .approval: .approval
        case .voters: .voters
        case .roll: .roll
        case .failback(let failback): .failback(failback.node, page: failback.page)
        case .resize(let resize): .resize(resize.pattern)
        case .rivalry, .newRack: .rivalry
        case .restart(let record): .restart(record.node)
        case .disk(let order): .disk(order.disk.node, path: order.disk.path)
        case .acceptedLoss(let member): .acceptedLoss(member)
        }
    }

    /// Whether it still applies, as far as is known.
    var isActive: Bool { ending == nil }

    /// How long ago it was given.
    func age(at now: Instant) -> Nanoseconds { elapsed.addingSaturating(asOf.map { now - $0 } ?? 0) }

    /// The time that is left; nil if it has no limit.
    func remaining(at now: Instant) -> Nanoseconds? {
        directive?.duration.map { $0 - min($0, age(at: now)) }
    }

    /// Whether it overrides another one about the same subject.
    func isNewer(than other: DirectiveEntry) -> Bool {
        stamp != other.stamp ? stamp > other.stamp : author > other.author
    }

    /// Whether both are copies of the same record.
    func isCopy(of other: DirectiveEntry) -> Bool { stamp == other.stamp && author == other.author }
}
