import MusterAPI

/// A line of `muster events`, as `--kind` and `--exec` see it.
protocol SelectableEvent: StreamRecord {
    /// The words that `--kind` accepts for this stream.
    static var kinds: [String] { get }

    var kind: String { get }
    var revision: UInt64 { get }
    /// Nil unless the line is about one member.
    var member: EventRecord.Member? { get }

    /// The part of the line that has one of these kinds; nil if there is none.
    func selecting(_ kinds: [String]) -> Self?
}

extension UpdateRecord: SelectableEvent {
    private static let brokerKinds: [MemberBrokerState: String] = [
        .up: "brokerUp", .down: "brokerDown", .unknown: "brokerUnknown",
    ]

    static var kinds: [String] {
        ["snapshot"] + EventRecord.Change.allCases.map(\.rawValue) + brokerKinds.values.sorted() + [
            "tags", "partitions",
        ]
    }

    var kind: String {
        let broker = member?.formerBrokerState == nil ? nil : member?.brokerState
        return broker.flatMap { Self.brokerKinds[$0] } ?? change?.rawValue ?? type.rawValue
    }

    func selecting(_ kinds: [String]) -> Self? { kinds.contains(kind) ? self : nil }
}

extension ChangeRecord: SelectableEvent {
    static var kinds: [String] { ["snapshot", "added", "removed"] }

    var kind: String { type.rawValue }
    var member: EventRecord.Member? { nil }

    func selecting(_ kinds: [String]) -> Self? {
        guard !isSnapshot else { return kinds.contains(kind) ? self : nil }
        var part = self
        if !kinds.contains("added") { part.added = [] }
        if !kinds.contains("removed") { part.removed = [] }
        return part.added?.isEmpty == false || part.removed?.isEmpty == false ? part : nil
    }
}
