import ArgumentParser
import Foundation
import Logging
import Sidecar

extension SidecarCommand {
    /// `muster sidecar run`.
    struct Run: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Run the agent, and keep running whatever happens to it.",
            discussion: """
                Kubernetes starts no broker while its sidecar fails, and takes the Pod out of its Services. So this command ends only \
                on SIGTERM or SIGINT. It starts 'muster agent' as soon as the configuration and the keyring are right. It restarts an \
                agent that ends, or that does not answer for 30 seconds.

                While no agent runs, the log and 'muster health' say why, and the metric muster_ready is 0. Set MUSTER_API_LISTEN, so \
                that the metrics have their address even if the file cannot be read.

                EXAMPLES
                  muster sidecar run --config /etc/muster/muster.yaml
                  muster sidecar run --config muster.yaml --guard-key --copy-to /opt/muster
                """)

        @Option(
            help: ArgumentHelp("The configuration file.", valueName: "file"),
            completion: .file(extensions: ["yaml", "yml"]))
        var config: String

        @Flag(help: "Start no agent with a keyring that has none of the keys that this node had before.")
        var guardKey = false

        @Option(
            help: ArgumentHelp(
                "First do what 'muster sidecar copy' does. A failure is only logged.", valueName: "directory"),
            completion: .directory)
        var copyTo: String?

        @Option(help: .hidden)
        var patience: Span?

        @Argument(
            parsing: .allUnrecognized, help: ArgumentHelp("Settings, as for 'muster agent'.", valueName: "setting"))
        var settings: [String] = []

        func run() async throws {
            let supervisor = Supervisor(
                file: config, settings: settings, guardsKey: guardKey, patience: patience?.duration ?? .seconds(30))
            let log = AgentLog(level: .info, isJSON: (try? supervisor.read())?.logsJSON ?? false)
            LoggingSystem.bootstrap { log.makeHandler(label: $0) }
            defer { _ = log.flush() }
            let logger = Logger(label: "muster")
            await supervisor.run(logger: logger) { [copyTo] in
                do {
                    if let copyTo { try PortableCopy(directory: copyTo).make() }
                } catch {
                    logger.error("the program cannot be copied", metadata: ["error": "\(error)"])
                }
            }
        }
    }
}
