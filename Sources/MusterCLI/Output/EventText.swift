import InputDiagnostics
import MusterAPI
import MusterText

/// The lines of `muster events` for people.
struct EventText {
    let isColoured: Bool

    static func heading(forChanges: Bool) -> String {
        "TIME  REVISION  EVENT  MEMBER  ADDRESS" + (forChanges ? "" : "  STATE OR INCARNATION") + "  DETAILS"
    }

    func lines(_ record: ChangeRecord) -> [String] {
        func line(_ word: String, _ style: Style, _ member: EventRecord.Member) -> String {
            self.line(record.revision, style.apply(word, isColoured), member, [])
        }
        return (record.members ?? []).map { line("present", .plain, $0) }
            + (record.removed ?? []).map { line("removed", $0.state == .left ? .dim : .red, $0) }
            + (record.added ?? []).map { line("added", .green, $0) }
    }

    func lines(_ record: UpdateRecord) -> [String] {
        switch record.type {
        case .snapshot:
            return (record.members ?? []).map { member in
                let state = MemberTable.style(member.state).apply(member.state.rawValue, isColoured)
                return line(record.revision, "present", member, [state] + broker(of: member))
            }
        case .change, .tags:
            guard let member = record.member else { return [] }
            guard member.formerBrokerState == nil else {
                let word = MemberTable.style(member.brokerState).apply(record.kind, isColoured)
                return [line(record.revision, word, member, [member.incarnation])]
            }
            let word = EventText.style(record.change).apply(record.kind, isColoured)
            return [line(record.revision, word, member, [member.incarnation] + broker(of: member))]
        case .partitions:
            let start = "\(record.revision)  partition  "
            return (record.partitions ?? []).map { start + text($0) }
                + (record.removed ?? []).map { start + "\($0)".printable + "  removed" }
        }
    }

    private func line(_ revision: UInt64, _ word: String, _ member: EventRecord.Member, _ details: [String]) -> String {
        let departure = member.departure.map { $0 == .forGood ? "permanently" : "temporarily" } ?? ""
        let domain = (member.domain ?? []).joined(separator: "/")
        let tags = (member.tags ?? [:]).sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        let more = [departure, domain.printable, tags.joined(separator: ",").printable].filter { !$0.isEmpty }
        return (["\(revision)", word, member.name, member.address] + details + more).joined(separator: "  ")
    }

    private func broker(of member: EventRecord.Member) -> [String] {
        guard let state = member.brokerState, state != .noBroker else { return [] }
        return [MemberTable.style(state).apply("broker \(state.rawValue)", isColoured)]
    }

    private func text(_ route: RouteRecord) -> String {
        func list(_ names: [String]) -> String { names.isEmpty ? "-" : names.joined(separator: ",").printable }
        let leader = route.leader.map { "leader \($0.printable)" } ?? Style.red.apply("leader -", isColoured)
        return "\(route.id.description.printable)  \(leader)  replicas \(list(route.replicas))  "
            + "in sync \(list(route.inSync))"
    }

    private static func style(_ change: EventRecord.Change?) -> Style {
        switch change {
        case .joined, .refuted, .updated: .green
        case .suspected, .nameConflict: .yellow
        case .died: .red
        case .left, .forgotten: .dim
        case nil: .plain
        }
    }
}
