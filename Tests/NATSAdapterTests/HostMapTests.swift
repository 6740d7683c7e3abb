import Testing

@testable import NATSAdapter

@Suite struct HostMapTests {
    static let zone = ["a.example": ["10.0.0.1"], "b.example": ["10.0.0.2"], "c.example": ["10.0.0.3"]]

    /// Each server lists the two others as routes, and Debian gives each host's own name the address 127.0.1.1.
    @Test(arguments: [1, 2, 3]) func everyHostListsTheSameHosts(own: Int) {
        let (host, names) = (FakeHost(), Self.zone.keys.sorted())
        host.greeting["server_name"] = "n\(own)"
        host.names = Self.zone.merging([names[own - 1]: ["127.0.1.1"]]) { $1 }
        host.reports = [report("n1"), report("n2"), report("n3"), report("n4", data: ["disabled": true])]
        host.answers["$SYS.REQ.SERVER.PING.VARZ"] = (1...4).map { number in
            let routes = names.enumerated().filter { $0.offset + 1 != number }.map { $0.element + ":6222" }
            return report("n\(number)", data: ["cluster": ["urls": routes]])
        }
        host.answers["$SYS.REQ.SERVER.PING.ROUTEZ"] = (1...4).map { number in
            let routes = (1...4).filter { $0 != number }.map { ["remote_id": "IDn\($0)", "ip": "10.0.0.\($0)"] }
            return report("n\(number)", data: ["routes": routes])
        }
        #expect(host.ask(["do": "describe"])["hosts"] as? [String] == names)
    }

    @Test(arguments: [
        // c is down.
        (["a.example", "b.example", "c.example"], 3, ["a.example", "b.example", "c.example"]),
        // c is no member any more.
        (["a.example", "b.example", "c.example"], 2, ["a.example", "b.example"]),
        (["all.example"], 2, ["10.0.0.1", "10.0.0.2"]),
        (["10.0.0.1", "a.example"], 2, ["10.0.0.2", "a.example"]),
    ]) func aRouteNamesOneMember(routes: [String], expected: Int, hosts: [String]) throws {
        let map = HostMap(
            own: "n1", expected: UInt64(expected), addresses: ["n1": ["10.0.0.1"], "n2": ["10.0.0.2"]],
            routes: Set(routes))
        #expect(try map.hosts { Self.zone[$0] ?? ["10.0.0.1", "10.0.0.2"] }.all == hosts)
    }

    @Test func aServerIsAloneOnlyWithoutRoutes() throws {
        var map = HostMap(own: "n1", expected: 0, addresses: ["n1": []])
        #expect(try map.hosts { _ in [] }.all == ["localhost"])
        map.routes = ["b.example"]
        #expect(throws: Failure.self) { try map.hosts { Self.zone[$0] ?? [] } }
    }
}
