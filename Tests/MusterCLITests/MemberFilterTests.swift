import ArgumentParser
import MusterAPI
import Testing

@testable import MusterCLI

@Suite struct MemberFilterTests {
    private let members = [
        MemberRecord(
            id: "1", name: "n1", address: "", state: .alive, incarnation: "", domain: ["a", "r1"],
            tags: ["role": "gateway", "v": "a=b"]),
        MemberRecord(
            id: "2", name: "n2", address: "", state: .dead, incarnation: "", domain: ["b", "r1"],
            tags: ["role": "store", "ports": "80,443"]),
        MemberRecord(id: "3", name: "n3", address: "", state: .alive, incarnation: "", domain: ["b", "r10"]),
    ]

    @Test(arguments: [
        ("", "n1 n2 n3"), ("--tag role", "n1 n2"), ("--tag role=gateway", "n1"), ("--tag role=gate", ""),
        ("--tag v=a=b", "n1"), ("--tag role=gateway,v=a=b", "n1"), ("--tag role,v", "n1"), ("--tag role=store,v", ""),
        ("--tag ports=80,443", "n2"), ("--tag ports=80,443,role=store", "n2"), ("--tag ports=80", ""),
        ("--tag role=store --tag v", ""), ("--rack r1", "n1 n2"), ("--rack b", "n2 n3"), ("--rack b/r1", "n2"),
        ("--rack a --rack r10", "n1 n3"), ("--rack a,r10", "n1 n3"), ("--rack b --state alive", "n3"),
        ("--rack a --state left,alive", "n1"),
    ])
    func filtersSelect(options: String, names: String) throws {
        let command = try MembersCommand.parse(options.split(separator: " ").map(String.init))
        #expect(members.filter(command.selects).map(\.name).joined(separator: " ") == names)
    }

    @Test func kindsSelectEvents() throws {
        let command = try EventsCommand.parse(["--kind", "present,died", "--kind", "tags"])
        #expect(command.tags && !command.partitions)
        var line = UpdateRecord(.change)
        let selected = EventRecord.Change.allCases.filter { change in
            line.change = change
            return line.selecting(command.kind) != nil
        }
        #expect(selected == [.died] && UpdateRecord(.snapshot).selecting(command.kind) != nil)
        #expect(EventHandler.variables(for: line, staleness: "cut off")["MUSTER_STALE"] == "cut off")

        let some = [EventRecord.Member(id: "1", name: "n1", address: "", state: .dead, incarnation: "")]
        let removal = ChangeRecord.change(removed: some, added: [], revision: 1)
        #expect(ChangeRecord.change(removed: some, added: some, revision: 1).selecting(["removed"]) == removal)
        #expect(removal.selecting(["added"]) == nil)
    }
}
