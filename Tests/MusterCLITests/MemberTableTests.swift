import MusterAPI
import Testing

@testable import MusterCLI

@Suite struct MemberTableTests {
    private func table(_ versions: [Int?]) -> [Substring] {
        let members = versions.enumerated().map { number, version in
            var member = MemberRecord(
                id: "", name: "n\(number)", address: "192.0.2.\(number):7946", state: .alive, incarnation: "1.0")
            member.protocolVersion = version
            return member
        }
        return MemberTable.render(members, isColoured: false).split(separator: "\n")
    }

    /// Protocol versions matter only while a cluster is upgraded.
    @Test func versionsAreShownWhileTheyDiffer() {
        #expect(!table([2, 2, nil])[0].contains("PROTOCOL"))
        let mixed = table([2, 1, nil])
        #expect(mixed[0].contains("PROTOCOL"))
        #expect(mixed[1].hasSuffix("2  -") && mixed[2].hasSuffix("1  -") && mixed[3].hasSuffix("-  -"))
    }

    @Test func loadsAreShownOnceTheyAreKnown() {
        var member = MemberRecord(id: "", name: "n1", address: "192.0.2.1:7946", state: .alive, incarnation: "1.0")
        #expect(!MemberTable.render([member], isColoured: false).contains("WRITES"))
        (member.bytes, member.traffic, member.leaderTraffic, member.hottest) = (3 << 30, 2 << 20, 1 << 20, "orders/3")
        let lines = MemberTable.render([member], isColoured: false).split(separator: "\n")
            .map { $0.split(separator: " ").joined(separator: " ") }
        #expect(lines[0].hasSuffix("BYTES WRITES AS LEADER HOTTEST TAGS"))
        #expect(lines[1].hasSuffix("3.0 GiB 2.0 MiB/s 1.0 MiB/s orders/3 -"))
    }

    @Test func theWideTableHasWhatIdentifiesAMember() {
        var member = MemberRecord(
            id: "0a1b", name: "n1", address: "192.0.2.1:7946", state: .alive, incarnation: "17.0")
        (member.version, member.keys, member.protocolVersion) = ("0.2.0", ["3f2a91c0-7be4d155", "other"], 3)
        let wide = MemberTable.render([member], isWide: true, isColoured: false).split(separator: "\n")
        #expect(wide[0].contains("VERSION") && wide[0].contains("PROTOCOL"))
        #expect(wide[1].contains("0.2.0") && wide[1].contains("3f2a91c0-7be4d155") && wide[1].contains("0a1b"))
        #expect(!MemberTable.render([member], isColoured: false).contains("0.2.0"))
    }
}
