import MusterClient
import TestSupport
import Testing

@Suite(.realTime) struct RoutingTableTests {
    private func member(_ id: String, _ name: String, _ state: MemberRecordState = .alive) -> ClusterUpdate.Member {
        ClusterUpdate.Member(id: id, name: name, address: "", state: state, incarnation: "1")
    }

    private func route(_ index: Int, _ leader: String?) -> RouteRecord {
        RouteRecord(topic: "orders", index: index, leader: leader, replicas: [], inSync: [])
    }

    @Test func updatesChangeLeadersAndTheirTags() {
        var table = RoutingTable()
        var second = member("b", "n2")
        table.apply(.snapshot(members: [member("a", "n1"), second], partitions: [route(2, "n1"), route(3, "n1")]))
        #expect(table.leader(of: "orders", 3)?.id == "a")
        second.tags = ["broker": "n2:9092"]
        table.apply(.tags(second))
        table.apply(.partitions(changed: [route(3, "n2"), route(4, nil)], removed: [route(2, nil).id]))
        #expect((2...4).map { table.leader(of: "orders", $0) } == [nil, second, nil])
    }

    @Test func routesSurviveAnInterruptionUntilTheNextSnapshot() {
        var table = RoutingTable()
        table.apply(.snapshot(members: [member("a", "n1")], partitions: [route(3, "n1")]))
        table.apply(.member(.left, member("a", "n1", .left)))
        table.apply(.interrupted(reason: ""))
        #expect(!table.isCurrent && table.leader(of: "orders", 3)?.state == .left)
        table.apply(.snapshot(members: [], partitions: []))
        #expect(table.isCurrent && table.members.isEmpty && table.partitions.isEmpty)
    }

    @Test func aReplacementTakesOverTheName() {
        var table = RoutingTable()
        table.apply(.snapshot(members: [member("new", "n1"), member("old", "n1", .dead)], partitions: []))
        let updates: [ClusterUpdate] = [
            .member(.nameConflict, member("rival", "n1")), .member(.left, member("new", "n1", .left)),
            .member(.left, member("old", "n1", .left)), .member(.forgotten, member("old", "n1", .left)),
        ]
        for update in updates {
            table.apply(update)
            #expect(table.member(named: "n1")?.id == "new")
        }
        #expect(table.members.count == 1)
    }
}
