import MusterClient

/// The client's calls that the text of Muster.md of 0.8.0 mentions.
func callClient(token: String, routes: RoutingTable) async throws {
    _ = MusterClient(socketPath: "/run/muster/api.sock")
    let client = try MusterClient(connectingTo: ["https://n1", "https://n2"], token: token, caFile: "ca.crt")
    _ = try await client.partition("orders", 3)
    try await client.updateTags(set: ["role": "web"])
    try await client.join(["n1"])
    for try await change in client.changes() { print(change) }
    if routes.isCurrent, let route = routes.partition("orders", 3) {
        print(route.leader ?? "", route.replicas, route.inSync)
    }
    for try await update in client.updates() {
        guard case .member(let change, let member) = update else { continue }
        print(member.id, member.address, member.state, member.departure == .forNow)
        switch change {
        case .joined, .suspected, .refuted, .died, .left, .updated, .forgotten, .nameConflict: break
        }
    }
}
