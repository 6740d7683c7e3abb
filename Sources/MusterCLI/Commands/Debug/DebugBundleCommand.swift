import ArgumentParser
import Foundation
import MusterClient
import SystemCalls

/// `muster debug bundle`.
struct DebugBundleCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "bundle",
        abstract: "Save the local agent's state and recent inputs to a file.",
        discussion: """
            The bundle contains members, partitions, plans, operations and metrics. It also has a recording of the agent's \
            inputs, which covers a few hours in a small cluster. 'log.recording' sets the size of that buffer. The command \
            replays them and saves the timeline too, so that later releases can show it.

            The file contains names, addresses and topics, but no keys, tokens or passwords.

            'muster sim replay' shows what happened, and whether this binary would behave the same way. Collect bundles from \
            several nodes soon after a failure.

            EXAMPLES
              muster debug bundle                   muster-n1-20260131T021305Z.json
              muster debug bundle n1.json
              muster sim replay --recording n1.json --recording n2.json --html night.html
              jq .status n1.json

            EXIT STATUS
              0 done
              1 no agent is listening, or the file cannot be written
              4 the agent did not respond within --timeout
            """)

    @Argument(
        help: "The file to write, or '-' for standard output. (default: muster-NODE-TIME.json)",
        completion: .file(extensions: ["json"]))
    var file: String?

    @OptionGroup
    var agent: SocketOptions

    func run() async throws {
        var bundle = try await agent.withClient { try await DebugBundle(of: $0) }
        let time = bundle.takenAt.filter { $0 != "-" && $0 != ":" }
        let path = file ?? "muster-\(bundle.node)-\(time).json"
        // The evidence is saved first, in case the replay crashes or is interrupted.
        if path != "-" { try write(bundle, to: path) }
        let lack = bundle.addTimeline()
        guard path != "-" else {
            if let lack { Terminal.say("muster: the bundle is without \(lack)") }
            return Terminal.print(try OutputFormat.json(bundle))
        }
        if lack == nil { try write(bundle, to: path) }
        Terminal.print("wrote \(path)" + (lack.map { ", without \($0)" } ?? ""))
    }

    private func write(_ bundle: DebugBundle, to path: String) throws {
        let text = try OutputFormat.json(bundle)
        do throws(FileError) {
            // Readable for its owner alone, because the file describes the whole cluster.
            try Files.replace(path, with: Array("\(text)\n".utf8))
        } catch {
            throw CommandFailure("\(error)", status: Exit.failure)
        }
    }
}
