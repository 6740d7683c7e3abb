// swift-format-ignore-file

import MusterClient

/// `Sources/watch/main.swift` in Muster.md of 0.8.0.
func watch() async throws {
    let client = MusterClient()
    var routes = RoutingTable()
    for try await update in client.updates(including: [.tags, .partitions]) {
        routes.apply(update)
        switch update {
        case .snapshot(let members, let partitions): print("here:", members.map(\.name), partitions.count, "partitions")
        case .member(.left, let member): print(member.name, "left", member.departure == .forGood ? "permanently" : "temporarily")
        case .member(let change, let member): print(member.name, change, member.domain, member.tags)
        case .tags(let member): print(member.name, "has", member.tags)
        case .partitions(let changed, _): for each in changed { print(each.id, "is led by", each.leader ?? "nobody") }
        case .interrupted(let reason): print("waiting:", reason)
        }
        if let leader = routes.leader(of: "orders", 3) { print("orders/3 goes to", leader.name, leader.tags) }
    }
}
