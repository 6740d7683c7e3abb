import Placement
package import SWIM

/// What a directive is about. Of several directives about the same subject, the last one applies.
enum DirectiveSubject: Hashable {
    /// Where the replicas of a node may be.
    case node(String)
    /// The maintenance of a node. While it lasts, it overrides the directive about the node's replicas. Afterwards that
    /// one applies again.
    case window(String)
    /// Whether plans are made and carried out.
    case flow
    /// The move of a partition; nil: all moves.
    case cancellation(PartitionID?)
    /// The loss of a member.
    case loss(MemberID)
    /// A topic that the members agree on.
    case topic(String)
    /// What a node is to get after an event.
    case backfill(String)
    /// The proposal that an operator has approved.
    case approval
    /// Who the voters are to be.
    case voters
    /// The rolling restart.
    case roll
    /// A part of the leaders that a node gets back.
    case failback(String, page: Int)
    /// The number of replicas of the topics that fit a pattern.
    case resize(String)
    /// Whether rebalancing is suspended, because of another balancer or a new rack.
    case rivalry
    /// The last restart of a node by a roll.
    case restart(String)
    /// Whether one disk of a node is emptied.
    case disk(String, path: String)
    /// Whether what only a member holds may be erased.
    case acceptedLoss(MemberID)

    private var rank: Int {
        switch self {
        case .node: 0
        case .window: 1
        case .flow: 2
        case .cancellation: 3
        case .loss: 4
        case .topic: 5
        case .backfill: 6
        case .approval: 7
        case .voters: 8
        case .roll: 9
        case .failback: 10
        case .resize: 11
        case .rivalry: 12
        case .restart: 13
        case .disk: 14
        case .acceptedLoss: 15
        }
    }
}

extension DirectiveSubject: Comparable {
    static func < (lhs: DirectiveSubject, rhs: DirectiveSubject) -> Bool {
        switch (lhs, rhs) {
        case (.node(let first), .node(let second)), (.window(let first), .window(let second)),
            (.topic(let first), .topic(let second)), (.backfill(let first), .backfill(let second)),
            (.resize(let first), .resize(let second)), (.restart(let first), .restart(let second)):
            first.utf8.lexicographicallyPrecedes(second.utf8)
        case (.failback(let first, let page), .failback(let second, let otherPage)):
            first == second ? page < otherPage : first.utf8.lexicographicallyPrecedes(second.utf8)
        case (.disk(let first, let path), .disk(let second, let otherPath)):
            (first == second ? path : first).utf8.lexicographicallyPrecedes((first == second ? otherPath : second).utf8)
        case (.cancellation(let first), .cancellation(let second)):
            // All moves come before a partition's.
            second.map { second in first.map { $0 < second } ?? true } ?? false
        case (.loss(let first), .loss(let second)), (.acceptedLoss(let first), .acceptedLoss(let second)):
            first < second
        default: lhs.rank < rhs.rank
        }
    }
}

extension Directive {
    /// What it is about. A confirmation is split into one record for each lost member before it is kept.
    var subject: DirectiveSubject {
        switch self {
        case .drain(let node, _), .cordon(let node), .uncordon(let node), .replace(let node, _): .node(node)
        case .maintenance(let node, _): .window(node)
        case .pause, .resume, .rollback: .flow
        case .cancel(let partition): .cancellation(partition)
        case .confirm: .loss(MemberID(high: 0, low: 0))
        }
    }

    /// How long it lasts, or how long it may take.
    package var duration: Nanoseconds? {
        switch self {
        case .drain(_, let within): within
        case .maintenance(_, let duration): duration
        default: nil
        }
    }
}
