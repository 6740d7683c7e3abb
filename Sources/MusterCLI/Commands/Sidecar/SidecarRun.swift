import ArgumentParser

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

                With the variable MUSTER_SIDECAR=DIRECTORY, 'muster agent' does the same as this command with --copy-to.

                EXAMPLES
                  muster sidecar run --config /etc/muster/muster.yaml
                  muster sidecar run --config muster.yaml --guard-key --copy-to /opt/muster

                EXIT STATUS
                  0 stopped by SIGTERM or SIGINT
                """)

        @Option(
            help: ArgumentHelp("The configuration file.", valueName: "file"),
            completion: .file(extensions: ["yaml", "yml"]))
        var config: String

        @Flag(help: "Start no agent with a keyring that has none of the keys that this node had before.")
        var guardKey = false

        @Option(
            help: ArgumentHelp(
                "First do what 'muster sidecar copy' does. A failure is logged, and the copy is tried again.",
                valueName: "directory"),
            completion: .directory)
        var copyTo: String?

        @Option(help: .hidden)
        var patience: Span?

        @Argument(
            parsing: .allUnrecognized, help: ArgumentHelp("Settings, as for 'muster agent'.", valueName: "setting"))
        var settings: [String] = []

        func run() async throws {
            await Supervisor(file: config, settings: settings, guardsKey: guardKey, patience: patience?.duration)
                .run(copyingTo: copyTo)
        }
    }
}
