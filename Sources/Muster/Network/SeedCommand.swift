import Glibc
import MusterText
import SWIM
import SystemCalls

/// A program that prints members to join through, one per line, for example from a cloud's API or an inventory.
struct SeedCommand {
    /// How long it may take.
    static let timeout = Duration.seconds(10)
    /// The most bytes that it may print.
    static let outputLimit = 64 << 10

    /// The program's path and its arguments.
    var words: [String]

    /// Runs the program, and waits for it.
    ///
    /// If there is no other member yet, the program has to print this node's own address. An empty output counts as a
    /// failure, so that a node does not take itself for the first member because the program failed.
    func run() -> Result<[SeedAddress], SeedResolver.LookUpError> {
        let command = BoundedCommand(
            path: words[0], arguments: Array(words.dropFirst()),
            environment: getenv("PATH").map { ["PATH": String(cString: $0)] } ?? [:], timeout: Self.timeout,
            outputLimit: Self.outputLimit)
        let run = command.run()
        do throws(BoundedCommand.Failure) {
            let printed = try run.output.get().split { $0 <= UInt8(ascii: " ") }
                .map { BoundedCommand.Failure.printable(Array($0)) }
            let addresses = printed.compactMap { SeedAddress($0) }
            guard addresses.isEmpty else { return .success(Array(addresses.prefix(SeedResolver.limit))) }
            throw .badOutput(printed.first.map { "\"\($0)\" is not an address with a port" } ?? "it printed no address")
        } catch {
            return .failure(SeedResolver.LookUpError(reason: error.description(with: run.errors)))
        }
    }
}
