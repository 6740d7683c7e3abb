import ArgumentParser
import Cluster
import Foundation
import Glibc
import InputDiagnostics
import MusterAPI
import MusterText
import PlacementFiles
import Simulator
import SystemCalls

extension SimReplay {
    /// The largest bundle that is read, in bytes.
    private static let sizeLimit = 1 << 30

    /// Replays what agents have recorded.
    func playRecordings() throws {
        let files = try recording.map { (name: $0, bytes: try SimReplay.read($0)) }
        SimReplay.explainTraps()
        let run: RecordedRun
        do {
            run = try RecordedRun(files, release: MusterVersion.current)
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
        if let unknown = node.first(where: { !run.names.contains($0) }) {
            throw CommandFailure("there is no node '\(unknown)' in the recordings", status: Exit.usage)
        }
        if html != nil || svg != nil {
            let history = run.history()
            if let html { try NewFile.write(history.html(), to: html) }
            if let svg { try NewFile.write(history.svg(), to: svg) }
        } else {
            for line in run.lines(about: node) {
                Terminal.print(json ? try OutputFormat.json(line, isPretty: false) : line.description.printable)
            }
        }
        for outcome in run.outcomes {
            Terminal.print(json ? try OutputFormat.json(outcome, isPretty: false) : outcome.description.printable)
        }
        if !run.isSame { throw ExitCode(Exit.failure) }
    }

    /// Reads a scenario, and recognizes a bundle that is given in its place.
    func readScenario(_ path: String) throws -> Scenario {
        do {
            return try sealing.read(path)
        } catch {
            // A pipe can be read only once.
            guard FileStatus(of: path)?.kind == .file, (try? Self.read(path)) != nil else { throw error }
            throw CommandFailure(
                "\(path) is a recording, not a scenario; use: muster sim replay --recording \(ShellWord.quoted(path))",
                status: Exit.usage)
        }
    }

    private static func read(_ path: String) throws -> [UInt8] {
        let data: Data
        do {
            data = try InputFile(path, limit: sizeLimit).data
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
        guard let bundle = try? JSONDecoder().decode(RecordedBundle.self, from: data) else {
            throw CommandFailure("\(path) was not written by 'muster debug bundle'", status: Exit.usage)
        }
        guard let bytes = bundle.recording else {
            throw CommandFailure("\(path) has no recording: 'log.recording' was 0", status: Exit.usage)
        }
        return Array(bytes)
    }

    /// Prints a message if the replay crashes. A damaged recording can hold an impossible state, on which the core traps as on a bug.
    private static func explainTraps() {
        for number in [SIGILL, SIGTRAP, SIGSEGV, SIGABRT] {
            signal(number) { _ in
                let text: StaticString = "muster: the replay crashed: the recording is damaged, or muster has a bug\n"
                _ = write(STDERR_FILENO, text.utf8Start, text.utf8CodeUnitCount)
                _exit(1)
            }
        }
    }
}
