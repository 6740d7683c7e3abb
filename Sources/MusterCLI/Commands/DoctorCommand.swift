import ArgumentParser
import MusterAPI
import MusterClient

/// `muster doctor`.
struct DoctorCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Test the network between this host's agent and the others, and say what to fix.",
        discussion: """
            Sends small and large packets to up to 100 members. From the answers it finds wrong addresses, a small MTU, packet loss, \
            clocks that differ, and members with another key or release.

            EXAMPLES
              muster doctor
              muster doctor --json | jq -r '.[] | select(.faults != []) | .member'

            EXIT STATUS
              0 nothing is wrong
              5 something is wrong
            """)

    @OptionGroup
    var place: SocketPath

    @OptionGroup
    var answer: AnswerTimeout

    @OptionGroup
    var output: OutputOptions

    func run() async throws {
        let records = try await place.withClient(timeout: answer.duration(or: .seconds(15))) {
            try await $0.examination()
        }
        if output.isJSON {
            Terminal.print(try OutputFormat.json(records))
        } else {
            Terminal.print(DoctorTable.render(records, isColoured: Terminal.hasColour(1)))
        }
        if records.contains(where: { !$0.faults.isEmpty }) { throw ExitCode(Exit.unhealthy) }
    }
}
