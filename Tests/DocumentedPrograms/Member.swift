// swift-format-ignore-file

import Logging
import Muster
import ServiceLifecycle

/// `Sources/member/main.swift` in Muster.md of 0.8.0.
func member() async throws {
    let node = try MusterNode(configurationFile: "member.yaml")
    let group = ServiceGroup(services: [node], gracefulShutdownSignals: [.sigterm, .sigint], logger: Logger(label: "member"))
    async let running: Void = group.run()
    for await update in node.updates() {
        if case .snapshot(let members, _) = update { print("here:", members.map(\.name)) }
        if case .member(let change, let member) = update { print(member.name, change, member.tags) }
    }
    try await running
}
