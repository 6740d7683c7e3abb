import Placement
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct GroupNameTests {
    @Test(arguments: [
        (["/", "orders"], "orders/0"), (["orders"], "orders/0"), (["shop", "orders"], "shop/orders/0"),
        (["/", "mail:retry"], "mail:retry/0"), (["/", "Kunden-Aufträge"], "Kunden-Aufträge/0"),
        (["/", "audit/2026"], "audit~2F2026/0"), (["audit", "2026"], "audit/2026/0"), (["/", "a b"], "a b/0"),
        (["/", " a "], "~20a~20/0"), (["/", "-x"], "~2Dx/0"), (["/", "a~2Fb"], "a~7E2Fb/0"), (["/"], "~2F/0"),
        (["/", "/", "a"], "~2F/a/0"), (["/", "a\u{1B}[31m\n"], "a~1B[31m~0A/0"),
        (["/", "a\u{202E}b"], "a~E2~80~AEb/0"),
        (["/", "100%"], "100%/0"),
    ])
    func aNameCanBeReadAndTyped(key: [String], name: String) {
        let partition = GroupName.partition(of: key)
        #expect(partition.description == name && PartitionID(name) == partition)
    }

    /// Swift treats these two texts as equal.
    @Test func accentsThatAreEncodedDifferentlyAreDifferent() {
        let names = ["\u{E9}", "e\u{301}"].map { GroupName.partition(of: ["/", $0]) }
        #expect(names.map(\.description) == ["\u{E9}/0", "e~CC~81/0"] && names[0] != names[1])
    }

    @Test func longNamesAreCutAndStayDifferent() {
        let long = String(repeating: "ü/", count: 127)
        let keys = [
            ["/", long], ["/", long + "1"], ["/", long + "2"], [long, "1"], [long, long], ["/", "/", long],
        ]
        let names = keys.map { GroupName.partition(of: $0).description }
        #expect(Set(names).count == keys.count)
        for name in names { #expect((200...255).contains(name.utf8.count) && name.contains("~~"), "\(name)") }
        #expect(GroupName.partition(of: ["/", String(repeating: "x", count: 253)]).topic.contains("~~") == false)
    }
}
