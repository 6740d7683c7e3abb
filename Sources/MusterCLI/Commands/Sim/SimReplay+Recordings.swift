import ArgumentParser
import Cluster
import Glibc
import InputDiagnostics
import MusterText
import Simulator
import SystemCalls

extension SimReplay {
    /// Shows the timelines of bundles, and the contents of those that have none.
    func playRecordings() throws {
        let bundles = try recording.map(SavedBundle.init)
        SimReplay.explainTraps()
        var parts: [(name: String, timeline: Timeline, isStored: Bool)] = []
        for bundle in bundles {
            switch try bundle.past() {
            case .replayed(let timeline): parts.append((bundle.path, timeline, false))
            case .stored(let timeline): parts.append((bundle.path, timeline, true))
            case .unknown(let reason): try outline(bundle, because: reason)
            }
        }
        guard !parts.isEmpty else { return }
        let run: RecordedRun
        do {
            run = try RecordedRun(parts)
        } catch {
            throw CommandFailure("\(error)", status: Exit.usage)
        }
        try show(run)
    }

    private func outline(_ bundle: SavedBundle, because reason: String) throws {
        guard html == nil, svg == nil else {
            throw CommandFailure(
                "\(bundle.path) cannot be drawn: \(reason). Without --html and --svg, this release shows its contents",
                status: Exit.usage)
        }
        Terminal.print(try json ? BundleOutline.json(of: bundle) : BundleOutline.text(of: bundle))
        Terminal.say("muster: \(bundle.path) shows only one moment: \(reason)".printable)
    }

    private func show(_ run: RecordedRun) throws {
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
            let text = outcome.lines.map(\.printable).joined(separator: "\n")
            Terminal.print(json ? try OutputFormat.json(outcome, isPretty: false) : text)
        }
        if !run.isSame { throw ExitCode(Exit.failure) }
    }

    /// Reads a scenario, and recognizes a bundle that is given in its place.
    func readScenario(_ path: String) throws -> Scenario {
        do {
            return try sealing.read(path)
        } catch {
            // A pipe can be read only once.
            guard FileStatus(of: path)?.kind == .file, (try? SavedBundle(path: path)) != nil else { throw error }
            throw CommandFailure(
                "\(path) is a recording, not a scenario; use: muster sim replay --recording \(ShellWord.quoted(path))",
                status: Exit.usage)
        }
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
