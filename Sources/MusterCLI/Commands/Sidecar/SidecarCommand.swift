import ArgumentParser

/// `muster sidecar`.
struct SidecarCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sidecar", abstract: "Run the agent in a broker's Pod, so that the broker does not depend on it.",
        subcommands: [Run.self, Stop.self, Copy.self])
}
