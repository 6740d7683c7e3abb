import ArgumentParser
import Foundation
import Glibc
import Muster
import Placement
import PlacementFiles
import Sidecar
import SidecarConfiguration

/// `muster inspect`.
struct InspectCommand: AsyncParsableCommand {
    enum Format: String, CaseIterable, ExpressibleByArgument {
        case table, json
        /// What `muster plan --cluster` and `muster sim init --cluster` read.
        case cluster
    }

    static let configuration = CommandConfiguration(
        commandName: "inspect",
        abstract: "Report the risks in a \(BrokerKind.titles) cluster, and what Muster would move.",
        discussion: """
            This is read-only, and needs no agent, key or configuration. Without options, it detects the local broker as 'muster \
            init' does.

            EXAMPLES
              muster inspect
              \(BrokerKind.allCases.map(\.profile.remoteInspection).joined(separator: "\n  "))
              muster inspect --html cluster.html
              muster inspect --output cluster | muster plan --cluster - --drain 3

            EXIT STATUS
              0 the report is complete, whatever the risks
              1 the broker did not respond
              2 invalid option
              3 no broker was found
            """)

    @Option(
        name: [.short, .long],
        help: "The output format; 'cluster' is for --cluster of 'muster plan' and 'muster sim init'.")
    var output: Format = .table

    @Flag(help: "Same as --output json.")
    var json = false

    @Option(help: ArgumentHelp("Also write the report as an HTML page.", valueName: "file"))
    var html: String?

    @Option(
        help: ArgumentHelp(
            "Write files for Kafka's tools into this directory: for each wave, a reassignment and its rollback.",
            valueName: "path"))
    var kafkaDir: String?

    @Flag(help: "Show all failures and all moves, not just the first few.")
    var all = false

    @OptionGroup
    var kafka: BootstrapOptions

    @OptionGroup(title: "The plan")
    var choice: PlanChoice

    @Argument(
        parsing: .allUnrecognized,
        help: ArgumentHelp(
            "The driver's settings and --placement-manage, as options of 'muster agent'.", valueName: "setting"))
    var settings: [String] = []

    func run() async throws {
        let source = try InspectionSource(settings: kafka.settings + settings, on: .current())
        if kafkaDir != nil, let kind = source.kind, kind != .kafka {
            throw ValidationError("--kafka-dir requires Kafka, but this is \(kind.title)")
        }
        let cluster = try await source.read()
        if let text = cluster.look.heading.unsafeMoves { Terminal.say("warning: Muster moves nothing: \(text)") }
        let format = json ? .json : output
        if format == .cluster {
            let (file, kept) = cluster.clusterFile()
            if !kept.isEmpty {
                let names = kept.map(\.description).listed(most: 3)
                Terminal.say("muster: the file cannot express that these must not be moved: \(names)")
            }
            Terminal.print(file.json)
            if html == nil, kafkaDir == nil { return }
        }
        let inspection = try Inspection(cluster, choice: choice, configuration: source.configuration.node.cluster)
        switch format {
        case .table:
            Terminal.print(
                InspectionTable(inspection, showsAll: all, isColoured: Terminal.hasColour(STDOUT_FILENO)).text)
        case .json: Terminal.print(try OutputFormat.json(inspection))
        case .cluster: break
        }
        if let html {
            try NewFile.write(InspectionPage(inspection, showsAll: all, time: Date()).html, to: html)
            Terminal.say("wrote \(html)")
        }
        guard let kafkaDir else { return }
        do throws(ClusterFileError) {
            let waves = try KafkaWaves(inspection.plan)
            if let omission = waves.omission { Terminal.say("muster: \(omission)") }
            try WaveFiles.write(waves, to: kafkaDir)
        } catch {
            throw CommandFailure("\(error)")
        }
    }
}
