import ArgumentParser
import Glibc
import SystemCalls

/// The entry point of the program `muster`.
@main
enum Main {
    static func main() async {
        // Writing to a closed pager must not kill the process.
        signal(SIGPIPE, SIG_IGN)
        do {
            var command = try MusterCommand.read(Array(CommandLine.arguments.dropFirst()))
            // Before any other thread has a heap.
            if command is AgentCommand { Heap.share() }
            SimCommand.adviseIfSlow(command)
            if var command = command as? any AsyncParsableCommand {
                try await command.run()
            } else {
                try command.run()
            }
        } catch {
            Exit.end(with: error)
        }
    }
}
