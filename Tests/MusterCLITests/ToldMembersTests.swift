import MusterAPI
import Testing

@testable import MusterCLI

extension UpdateRecord {
    /// A snapshot of members that are written as `name:state`, or `name:state:incarnation`.
    static func snapshot(_ members: String, stale: String? = nil) -> UpdateRecord {
        var line = UpdateRecord(.snapshot)
        (line.members, line.stale) = (members.split(separator: " ").map(member), stale)
        return line
    }

    static func change(_ change: EventRecord.Change, _ text: Substring) -> UpdateRecord {
        var line = UpdateRecord(.change)
        (line.change, line.member) = (change, member(text))
        return line
    }

    private static func member(_ text: Substring) -> EventRecord.Member {
        let parts = text.split(separator: ":").map(String.init)
        return EventRecord.Member(
            id: parts[0], name: parts[0], address: "192.0.2.1:7946", state: MemberRecordState(rawValue: parts[1])!,
            incarnation: parts.count > 2 ? parts[2] : "1.0")
    }
}

@Suite struct ToldMembersTests {
    private func events(_ lines: [UpdateRecord]) -> [String] {
        var told = ToldMembers(followsTags: true)
        return lines.flatMap { told.lines(for: $0) }.filter { $0.type != .snapshot }
            .map { "\($0.kind) \($0.member?.name ?? "")" }
    }

    @Test(arguments: [
        ("a:alive", "a:dead", ["died a"]), ("a:alive", "a:left", ["left a"]), ("a:dead", "a:alive:2.0", ["joined a"]),
        ("a:dead", "a:dead", []), ("a:dead", "a:dead:2.0", ["died a"]), ("a:alive", "a:alive:1.4", []),
        ("a:alive", "a:alive:2.0", ["updated a"]), ("a:suspect", "a:alive:1.1", ["refuted a"]),
        ("a:dead", "b:alive c:dead", ["forgotten a", "died c", "joined b"]),
    ])
    func whatASnapshotChangesIsToldOnce(before: String, after: String, expected: [String]) {
        #expect(events([.snapshot(before), .snapshot(after), .snapshot(after)]) == expected)
    }

    @Test func aBrokersMissedChangeIsAnEventOfItsOwn() {
        var (before, after) = (UpdateRecord.snapshot("a:alive b:alive"), UpdateRecord.snapshot("a:alive b:dead"))
        for index in 0..<2 { (before.members![index].brokerState, after.members![index].brokerState) = (.up, .down) }
        #expect(
            events([before, after, after, before]).sorted() == [
                "brokerDown a", "brokerDown b", "brokerUp a", "brokerUp b", "died b", "joined b",
            ])
    }

    @Test func aStaleSnapshotChangesNothing() {
        #expect(
            events([.snapshot("a:alive b:alive"), .snapshot("a:alive", stale: "alone"), .snapshot("a:alive b:alive")])
                == [])
    }

    @Test func anAgentThatIsBehindRepeatsNoDeath() {
        let failover: [UpdateRecord] = [.snapshot("a:alive"), .change(.died, "a:dead"), .snapshot("a:suspect")]
        #expect(events(failover + [.change(.died, "a:dead")]) == ["died a"])
        #expect(events(failover + [.change(.refuted, "a:alive:1.1")]) == ["died a", "joined a"])
        var told = ToldMembers(followsTags: false)
        #expect(failover.flatMap { told.lines(for: $0) }.last?.members?.map(\.state) == [.dead])
    }

    @Test func changedTagsOfASnapshotAreTold() {
        var next = UpdateRecord.snapshot("a:alive")
        next.members?[0].tags = ["role": "web"]
        #expect(events([.snapshot("a:alive"), next]) == ["tags a"])
    }

    @Test(arguments: [UpdateRecord.snapshot("a:dead"), .snapshot("a:left"), .change(.died, "a:dead")])
    func aDepartureKeepsTheLabelsThatWereTold(next: UpdateRecord) {
        var first = UpdateRecord.snapshot("a:alive")
        first.members?[0].tags = ["role": "web"]
        first.members?[0].domain = ["r1"]
        var told = ToldMembers(followsTags: false)
        _ = told.lines(for: first)
        let member = told.lines(for: next).first?.member
        #expect(member?.tags == ["role": "web"] && member?.domain == ["r1"])
    }

    @Test func oneBatchPrecedesASnapshotOfBatchedChanges() {
        var told = ToldMembers(followsTags: false)
        let lines = ["a:alive b:alive", "b:alive c:alive", "b:alive c:alive"].flatMap {
            told.lines(for: ChangeRecord.snapshot(UpdateRecord.snapshot($0).members ?? [], revision: 0))
        }
        #expect(lines.map(\.type) == [.snapshot, .change, .snapshot, .snapshot])
        let batches = lines.filter { $0.type == .change }
        #expect(batches.map { [$0.removed?.map(\.name), $0.added?.map(\.name)] } == [[["a"], ["c"]]])
    }
}
