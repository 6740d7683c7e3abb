import Placement
import SWIM

/// The directives that this node knows of: for each subject the last one.
///
/// A register per subject in which the last writer wins. Copies can be merged in any order and any number of times, and
/// become equal. An ending belongs to one record, so it does not end another directive that is given at the same
/// moment. Ended records are kept until their room is needed, so that no late copy revives them. Source: Shapiro et
/// al., "A comprehensive study of convergent and commutative replicated data types" (2011), 3.2.1.
struct DirectiveRegister: Codable {
    /// The most records.
    static let largestCount = 4_096
    /// No stamp is ever made beyond this.
    static let largestStamp: UInt64 = 1 << 56
    /// How far a stamp may be above the highest known one: as with epochs, no single message can use them all up.
    static let largestJump: UInt64 = 1 << 20

    /// How many stamps a node skips if it may not know the highest one: more than it can have missed.
    static let leap: UInt64 = 1 << 16

    /// In the order of their subjects, one for each.
    private(set) var records: [DirectiveEntry] = []
    /// The highest stamp known.
    private(set) var highestStamp: UInt64 = 0
    /// Copies that were refused because their stamp is implausible, or because there is no room.
    private(set) var refused: UInt64 = 0
    /// Whether every record has a time of this process's clock.
    private(set) var isAnchored = true

    init() {}

    /// The register of a restarted node.
    init(restored: [DirectiveEntry]) {
        for record in restored { highestStamp = max(highestStamp, record.stamp) }
        for record in restored { _ = merge(record, at: nil) }
    }

    // MARK: - Reading

    /// The last record about a subject.
    subscript(subject: DirectiveSubject) -> DirectiveEntry? { records.element(subject, sortedBy: \.subject) }

    /// The record about a subject, if it still applies.
    func active(_ subject: DirectiveSubject) -> DirectiveEntry? {
        guard let record = self[subject], record.isActive else { return nil }
        return record
    }

    /// The directive in force for a node: its maintenance, or, without one, the last other directive.
    func order(for node: String, at now: Instant) -> Directive? { record(for: node, at: now)?.directive }

    /// The record of the directive in force for a node.
    func record(for node: String, at now: Instant) -> DirectiveEntry? {
        guard !records.isEmpty else { return nil }
        return window(of: node, at: now) ?? active(.node(node))
    }

    /// The maintenance of a node, if its time is not over.
    func window(of node: String, at now: Instant) -> DirectiveEntry? {
        guard !records.isEmpty, let window = active(.window(node)), window.remaining(at: now) != 0 else { return nil }
        return window
    }

    /// Whether any directive for a node still applies.
    func hasOrder(for node: String) -> Bool { active(.node(node)) != nil || active(.window(node)) != nil }

    /// Whether a node was drained, replaced or put into maintenance after another directive.
    func isRelieved(_ node: String, since record: DirectiveEntry) -> Bool {
        [active(.window(node)), emptying(of: node)].contains { $0?.isNewer(than: record) ?? false }
    }

    /// The directive that empties a node, even if a maintenance comes first; nil if there is none.
    func emptying(of node: String) -> DirectiveEntry? {
        guard let record = active(.node(node)) else { return nil }
        switch record.directive {
        case .drain, .replace: return record
        default: return nil
        }
    }

    /// Whether a member's loss was confirmed.
    func isConfirmed(_ id: MemberID) -> Bool { !records.isEmpty && active(.loss(id)) != nil }

    /// Whether the loss of a member's ``SoleCopies`` was accepted.
    func acceptsLoss(of id: MemberID) -> Bool { !records.isEmpty && active(.acceptedLoss(id)) != nil }

    /// The first protocol version in which members read all records.
    var firstVersion: Int { records.lazy.map(\.firstVersion).max() ?? ProtocolVersion.oldest }

    /// The topics that the members agree on.
    var topics: [TopicDeclaration] { records.compactMap { $0.isActive ? $0.topic : nil } }

    /// The failbacks that have not ended.
    var failbacks: [DirectiveEntry] {
        records[position(of: .failback("", page: 0))..<position(of: .resize(""))].filter(\.isActive)
    }

    /// The orders for other numbers of replicas that have not ended, the newest first.
    var resizes: [DirectiveEntry] {
        records[position(of: .resize(""))..<position(of: .rivalry)].filter(\.isActive).sorted { $0.isNewer(than: $1) }
    }

    /// The orders for single disks that have not ended.
    var diskOrders: [DirectiveEntry] {
        records[position(of: .disk("", path: ""))...].filter { $0.isActive && $0.diskOrder != nil }
    }

    /// Equal for registers with the same orders. Restarts and later subjects are left out, as in 0.8.0.
    var digest: UInt64 {
        records[..<position(of: .restart(""))].reduce(0) {
            RandomGenerator.mix($0 ^ $1.author.low &+ 2 &* $1.stamp &+ ($1.isActive ? 1 : 0))
        }
    }

    private func position(of subject: DirectiveSubject) -> Int {
        records.partitioningIndex { $0.subject >= subject }
    }

    // MARK: - Writing

    /// The stamp of the next directive.
    var nextStamp: UInt64 { highestStamp + 1 }

    /// Merges a copy. Returns whether anything changed that others should hear of.
    mutating func merge(_ copy: DirectiveEntry, at now: Instant?) -> Bool {
        // While no stamp is known, there is nothing to compare with.
        let limit =
            highestStamp == 0
            ? DirectiveRegister.largestStamp / 2
            : min(DirectiveRegister.largestStamp - 1, highestStamp + DirectiveRegister.largestJump)
        guard copy.stamp > 0, copy.stamp <= limit else {
            refused &+= 1
            return false
        }
        var record = copy
        record.asOf = now
        if now == nil { isAnchored = false }
        let position = position(of: record.subject)
        guard position < records.count, records[position].subject == record.subject else {
            guard makeRoom(for: record) else {
                refused &+= 1
                return false
            }
            highestStamp = max(highestStamp, record.stamp)
            records.insert(record, at: self.position(of: record.subject))
            endWindow(after: record)
            return true
        }
        let held = records[position]
        if record.isNewer(than: held) {
            highestStamp = max(highestStamp, record.stamp)
            records[position] = record
            endWindow(after: record)
            return true
        }
        guard record.isCopy(of: held), record.directive == held.directive else { return false }
        // The longest elapsed time is the right one. It alone is no reason to publish the record.
        if let now, record.elapsed > held.age(at: now) {
            records[position].elapsed = record.elapsed
            records[position].asOf = now
        }
        guard held.ending == nil, record.ending != nil else { return false }
        records[position].ending = record.ending
        records[position].endedAt = now
        return true
    }

    /// A later directive for a node ends its maintenance, in whatever order the two arrive.
    private mutating func endWindow(after record: DirectiveEntry) {
        let node: String
        switch record.subject {
        case .node(let name), .window(let name): node = name
        case .flow, .cancellation, .loss, .topic, .backfill, .approval, .voters, .roll, .failback, .resize, .rivalry,
            .restart, .disk, .acceptedLoss:
            return
        }
        guard let order = self[.node(node)], let window = self[.window(node)], order.isNewer(than: window) else {
            return
        }
        _ = end(window, because: EndingCode.superseded.reason("a later operation on \(node) replaced it"))
    }

    /// Drops the oldest record that is over, if there is no room left. Returns whether there is room.
    private mutating func makeRoom(for record: DirectiveEntry) -> Bool {
        guard records.count >= DirectiveRegister.largestCount else { return true }
        let over = records.indices.filter { !records[$0].isActive }
        guard let oldest = over.min(by: { records[$0].stamp < records[$1].stamp }),
            record.isActive || records[oldest].stamp < record.stamp
        else { return false }
        records.remove(at: oldest)
        return true
    }

    /// Whether there is room for more subjects.
    func hasRoom(for count: Int) -> Bool {
        records.count { $0.isActive } + count <= DirectiveRegister.largestCount
    }

    /// Ends a record if it is still the last one about its subject. Returns whether that changed anything.
    mutating func end(_ record: DirectiveEntry, because reason: Reason, at now: Instant? = nil) -> Bool {
        let position = position(of: record.subject)
        guard position < records.count, records[position].isCopy(of: record), records[position].isActive else {
            return false
        }
        records[position].ending = reason
        records[position].endedAt = now
        return true
    }

    /// Gives restored records a time of this process's clock.
    mutating func anchor(at now: Instant) {
        guard !isAnchored else { return }
        isAnchored = true
        for index in records.indices where records[index].asOf == nil { records[index].asOf = now }
    }
}
