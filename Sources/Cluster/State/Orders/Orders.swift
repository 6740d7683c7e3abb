import Placement
import SWIM

/// The operators' orders and the topics that should exist, as far as this node knows.
///
/// Voters keep and publish all orders, so an order is safe as soon as a voter has heard of it. Other nodes keep only
/// the orders that they took themselves.
struct Orders: ~Copyable {
    /// The stamp of a committed request for other voters is a multiple of this. It is far below
    /// ``DirectiveRegister/largestJump``, so that a node can miss many changes.
    private static let commitStride: UInt64 = 1 << 11
    /// How many identities of absent voters are remembered.
    private static let mostAbsentVoters = 4

    private let inPlace = InPlace()
    private let local: MemberID
    var isVoter: Bool

    /// The last directive for each subject.
    private(set) var directives: DirectiveRegister
    private var pages = DirectivePages()
    /// The topics that this node's file declares.
    private(set) var declaredTopics: [TopicDeclaration]
    /// When to check again which records the members can read, and which they need.
    private var readersAt: Instant?
    /// When orders that others took have to be made durable; nil if they are.
    private var saveAt: Instant?
    /// The voters that this process has seen, the latest last.
    private var knownVoters: [MemberID] = []
    /// When a voter last appeared that may lack the dormant records, for example with an empty disk.
    private(set) var newVoterAt: Instant?

    /// - Parameter restored: ``kept`` of an earlier run, as ``RunningTimes`` has saved it.
    init(local: MemberID, isVoter: Bool, declaredTopics: [TopicDeclaration], restored: [UInt8]) {
        self.local = local
        self.isVoter = isVoter
        self.declaredTopics = declaredTopics
        directives = DirectiveRegister(restored: DirectivePages.restored(restored))
    }

    /// When something has to be published or made durable; nil if nothing has.
    var deadline: Instant? { Instant.earlier(Instant.earlier(pages.refreshAt, saveAt), readersAt) }

    /// The topics in force: those that this node's file declares, overridden by those on which the members agree.
    var topics: [TopicDeclaration] { topics(agreeingOn: directives.topics) }

    func topics(agreeingOn agreed: [TopicDeclaration]) -> [TopicDeclaration] {
        guard !agreed.isEmpty else { return declaredTopics }
        let names = Set(agreed.map(\.name))
        return declaredTopics.filter { !names.contains($0.name) } + agreed
    }

    /// Reads or writes everything in a checkpoint.
    mutating func exchange(with parts: inout CheckpointParts) throws {
        try parts.exchange(&directives)
        try parts.exchange(&pages)
        try parts.exchange(&declaredTopics)
        try parts.exchange(&readersAt)
        try parts.exchange(&saveAt)
        try parts.exchange(&isVoter)
        try parts.exchange(&knownVoters)
        try parts.exchange(&newVoterAt)
    }

    // MARK: - What happens

    /// Sets the time at the first call after a restart. Returns whether any order has waited for that.
    mutating func anchor(at now: Instant) -> Bool {
        guard !directives.isAnchored else { return false }
        directives.anchor(at: now)
        return true
    }

    /// This node's file declares other topics.
    mutating func declare(_ topics: [TopicDeclaration]) { declaredTopics = topics }

    /// Takes an order. If it takes effect at once, it also ends at once.
    ///
    /// - Parameter isInformed: whether this node has heard what the others know. Otherwise it may not know the highest
    ///   stamp.
    mutating func take(_ directive: Directive, isInformed: Bool, at now: Instant) {
        var ending: Reason?
        switch directive {
        case .uncordon, .resume: ending = EndingCode.done.reason("it took effect immediately")
        case .drain, .cordon, .maintenance, .replace, .pause, .cancel, .rollback, .confirm: break
        }
        take([.directive(directive.rounded)], ending: ending, isInformed: isInformed, at: now)
    }

    /// Records that members are lost, as one confirmation.
    mutating func confirmLoss(of members: [MemberID], isInformed: Bool, at now: Instant) {
        take(members.map { .loss(of: $0) }, ending: nil, isInformed: isInformed, at: now)
    }

    mutating func take(
        _ contents: [DirectiveEntry.Content], ending: Reason? = nil, isInformed: Bool, at now: Instant
    ) {
        let stamp = directives.nextStamp + (isInformed ? 0 : DirectiveRegister.leap)
        for content in contents {
            var record = DirectiveEntry(content, stamp: stamp, author: local, elapsed: 0, asOf: now)
            record.ending = ending
            _ = directives.merge(record, at: now)
        }
    }

    /// Records this node's restart, and has it saved at once.
    mutating func keep(_ record: RestartRecord, at now: Instant) {
        // No other node writes about this subject, so the stamp need not leap.
        take([.restart(record)], ending: EndingCode.done.reason(""), isInformed: true, at: now)
        saveAt = now
    }

    /// Commits the request for other voters, which a majority has saved. Returns false if there is nothing to commit.
    ///
    /// A node that was cut off may hold an earlier request with an equal or higher stamp. So the request skips more
    /// stamps than that node can have used, and only a node that has heard of it can override it.
    mutating func commitVoters(at now: Instant) -> Bool {
        guard var record = directives.active(.voters) else { return false }
        guard !record.stamp.isMultiple(of: Self.commitStride) else { return false }
        record.stamp = (directives.highestStamp / Self.commitStride + 2) * Self.commitStride
        record.elapsed = record.age(at: now)
        return directives.merge(record, at: now)
    }

    /// Merges the orders that other nodes have published, dead or alive. Returns whether any of them is new.
    mutating func adopt(from state: ReplicatedState, at now: Instant) -> Bool {
        var isNew = false
        for owner in state.owners where owner.id != local {
            for entry in owner.pages(.directivePages) {
                guard case .directivePages(let records) = entry.payload else { continue }
                for record in records where directives.merge(record, at: now) { isNew = true }
            }
        }
        return isNew
    }

    /// Ends an order that the coordinator has found to be over. Returns whether that is new.
    mutating func end(_ record: DirectiveEntry, because reason: Reason, at now: Instant) -> Bool {
        directives.end(record, because: reason, at: now)
    }

    /// A member came, went or published its version. What this node publishes may have to change, because a member that
    /// cannot read one entry drops the whole packet.
    mutating func noteReaders(at now: Instant) {
        if directives.firstVersion > ProtocolVersion.oldest { reviewPages(at: now) }
    }

    /// Notes the identities of the voters. Those that this node finds while it catches up are not new.
    mutating func note(voters: [MemberID], isInformed: Bool, at now: Instant) {
        guard !voters.allSatisfy(knownVoters.contains) else { return }
        knownVoters = Array(knownVoters.filter { !voters.contains($0) }.suffix(Self.mostAbsentVoters)) + voters
        if isInformed { newVoterAt = now }
    }

    /// Checks soon whether other records have to be published.
    mutating func reviewPages(at now: Instant) { readersAt = readersAt ?? now + .seconds(1) }

    // MARK: - Publishing and saving

    /// What has to be done now.
    mutating func takeDue(at now: Instant) -> (publish: Bool, persist: Bool) {
        var due = (publish: false, persist: false)
        if let readersAt, readersAt <= now {
            self.readersAt = nil
            due.publish = true
        }
        if let refreshAt = pages.refreshAt, refreshAt <= now {
            due.publish = true
            saveAt = now
        }
        if let saveAt, saveAt <= now {
            self.saveAt = nil
            due.persist = true
        }
        return due
    }

    /// Something changed. Returns whether it has to be made durable at once.
    ///
    /// - Parameter isOwn: whether this node took or ended an order. That has to be durable before others hear of it.
    mutating func mustPersist(isOwn: Bool, at now: Instant) -> Bool {
        if isOwn {
            saveAt = nil
        } else if isVoter, saveAt == nil {
            saveAt = now + DirectivePages.saveInterval
        }
        return isOwn
    }

    /// The orders that this node remembers, and publishes unless they are dormant.
    var kept: [DirectiveEntry] {
        let local = local
        return isVoter ? directives.records : directives.records.filter { $0.author == local }
    }

    /// The pages that have to be published.
    ///
    /// - Parameters:
    ///   - version: the protocol version that all members read.
    ///   - lastVersion: the highest version that this node has made.
    ///   - force: all pages, because others hold versions that this process did not make.
    ///   - dormancy: nil if no record is dormant.
    ///   - now: nil before the first call.
    mutating func takePages(
        readableIn version: Int, lastVersion: UInt64, force: Bool = false, dormancy: Dormancy? = nil, at now: Instant?
    ) -> [Publication] {
        let (local, isVoter) = (local, isVoter)
        let readable = directives.records.filter { $0.firstVersion <= version }
        let isKept = { (record: DirectiveEntry) in isVoter || record.author == local }
        let told = dormancy?.published(among: readable, isKept: isKept) ?? readable.filter(isKept)
        return pages.update(
            told, isTimed: now != nil && told.contains { $0.isActive && $0.directive?.duration != nil },
            lastVersion: lastVersion, force: force, at: now)
    }

    /// Other nodes hold pages of an earlier run of this node.
    mutating func expectIndex() { pages.expectIndex() }
}

extension Directive {
    /// The directive with times in whole milliseconds, as they are published.
    fileprivate var rounded: Directive {
        func rounded(_ time: Nanoseconds) -> Nanoseconds {
            let unit = Nanoseconds.milliseconds(1)
            return max(1, time / unit) * unit
        }
        switch self {
        case .drain(let node, let within): return .drain(node: node, within: within.map(rounded))
        case .maintenance(let node, let duration): return .maintenance(node: node, duration: rounded(duration))
        default: return self
        }
    }
}
