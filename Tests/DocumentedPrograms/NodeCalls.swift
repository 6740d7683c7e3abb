import Logging
import Muster

/// The calls of an embedded member that the text of Muster.md of 0.8.0 mentions.
func callNode(configuration: NodeConfiguration, logger: Logger) async throws {
    let node = try MusterNode(configuration: configuration, logger: logger)
    try await node.updateTags(set: ["role": "web"])
    try await node.join(["n1"])
    _ = (node.partition("orders", 3), node.view)
    for await update in node.updates(including: [.tags, .partitions]) { print(update) }
    for await event in node.events() { print(event) }
    for await change in node.changes() { print(change) }
    await node.leave()
}
