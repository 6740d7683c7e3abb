import ArgumentParser
import Foundation
import MusterAPI
import Simulator
import Synchronization

/// `muster sim explore`.
struct SimExplore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "explore",
        abstract: "Search for new failures of a scenario.",
        discussion: """
            Runs the scenario with new seeds. If its timeline picks faults at random ('pick'), the search also mixes faults in new ways: it \
            returns to moments at which something new happened, and continues differently.

            Each kind of failure is reported once, with the faults that cause it. It is also written as a scenario file that always fails \
            in this way. Expectations about all runs together ('sometimes', 'detect_p99') are not checked.

            EXAMPLES
              muster sim explore Simulations/fault-swarm.yaml --for 10m
              muster sim explore Simulations/fault-swarm.yaml --for 10m --corpus explored
              muster sim explore Simulations/fault-swarm.yaml --for 1h --json | jq .failure

            EXIT STATUS
              0 no failure was found
              1 a failure was found
            """)

    @Argument(help: ArgumentHelp(ScenarioSearch.help), completion: .file(extensions: ["yaml"]))
    var file: String

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("Stop after this time, for example 10m. (default: at Ctrl-C)", valueName: "time"))
    var span: Span?

    @Option(help: "The first seed to try. (default: a random one)", transform: PlainNumber.read)
    var seed: UInt64?

    @Option(
        help: ArgumentHelp(
            "Keep the results in this directory, and continue from those that it has. Failures are written there, too.",
            valueName: "directory"), completion: .directory)
    var corpus: String?

    @Flag(help: "Encrypt all packets, as real nodes do, unless the file has 'sealed: false'.")
    var sealed = false

    @Option(help: "How many runs to make at once. (default: one per core)", transform: PlainNumber.read)
    var jobs: Int?

    @Flag(help: "Print one JSON object per line: one for each failure, and a summary at the end.")
    var json = false

    func validate() throws {
        if let jobs, jobs < 1 { throw ValidationError("--jobs must be 1 or more") }
    }

    func run() async throws {
        let file = try ScenarioSearch().file(file)
        let text = try ScenarioFile.text(of: file)
        _ = try ScenarioFile.parseToRun(text, file)
        let exploration = try Exploration(text, file: file, isSealed: sealed)
        let name = exploration.scenario.name
        let store = try ExplorationStore(directory: corpus, scenario: name)
        let seed = seed ?? .random(in: 1..<1_000_000_000)
        var explorer = Explorer(exploration.scenario, seed: seed, earlier: try store.read())
        if !exploration.scenario.drawsFaults {
            Terminal.say("\(file) draws no faults: only new seeds are tried (see 'pick' in the scenario language)")
        }

        let clock = ContinuousClock()
        let start = clock.now
        let isInterrupted = Mutex(false)
        let isOver = { @Sendable [span] in
            isInterrupted.withLock(\.self) || span.map { clock.now - start >= $0.duration } ?? false
        }
        let interrupt = Interrupt {
            isInterrupted.withLock { isInterrupted in
                // A second Ctrl-C ends the process at once.
                if isInterrupted { Foundation.exit(Exit.failure) }
                isInterrupted = true
            }
        }
        defer { interrupt.cancel() }
        let isWatched = Terminal.isTerminal(2)
        var shown = start

        try await withThrowingTaskGroup(of: (Int, Exploration.Outcome?).self) { tasks in
            var (begun, learnt) = (0, 0)
            var outcomes: [Int: Exploration.Outcome] = [:]
            func begin() {
                let (number, course) = (begun, explorer.next())
                tasks.addTask { (number, exploration.run(course, isCancelled: isOver)) }
                begun += 1
            }
            for _ in 0..<(jobs ?? ProcessInfo.processInfo.activeProcessorCount) { begin() }
            while let (number, outcome) = try await tasks.next() {
                outcomes[number] = outcome
                // Outcomes are used in the order in which the runs began, so that the same seed finds the same failures.
                while let outcome = outcomes.removeValue(forKey: learnt) {
                    learnt += 1
                    if explorer.learn(outcome),
                        let failure = exploration.failure(on: outcome.course, isCancelled: isOver),
                        explorer.add(failure)
                    {
                        if isWatched { Terminal.write("\r\u{1B}[K", to: 2, isEssential: false) }
                        try report(failure, path: store.write(failure))
                        try explorer.corpus.map(store.write)
                    }
                    if !isOver() { begin() }
                }
                guard isWatched, clock.now - shown > .milliseconds(200) else { continue }
                shown = clock.now
                let time = Units.duration((shown - start) / .seconds(1))
                Terminal.write("\r\u{1B}[K\(time)  \(explorer.text)", to: 2, isEssential: false)
            }
        }
        if isWatched { Terminal.write("\r\u{1B}[K", to: 2, isEssential: false) }
        try explorer.corpus.map(store.write)
        let seconds = (clock.now - start) / .seconds(1)
        if json {
            let end = End(
                summary: name, firstSeed: seed, runs: explorer.runs, situations: explorer.situations,
                failures: explorer.failures.count, seconds: seconds)
            Terminal.print(try OutputFormat.json(end, isPretty: false))
        } else {
            Terminal.say("\(name): \(explorer.text), in \(Units.duration(seconds)) from seed \(seed) on")
        }
        if !explorer.failures.isEmpty { throw ExitCode(Exit.failure) }
    }

    /// A failure, for programs.
    private struct Finding: Encodable {
        var failure: String
        var detail: String
        var takes: [String]
        var seed: UInt64
        var file: String
    }

    /// The end, for programs.
    private struct End: Encodable {
        var summary: String
        var firstSeed: UInt64
        var runs: Int
        var situations: Int
        var failures: Int
        var seconds: Double

        private enum CodingKeys: String, CodingKey {
            case summary, runs, situations, failures, seconds
            case firstSeed = "first_seed"
        }
    }

    private func report(_ failure: Exploration.Failure, path: String) throws {
        guard !json else {
            let finding = Finding(
                failure: failure.name, detail: failure.detail, takes: failure.causes, seed: failure.seed, file: path)
            return Terminal.print(try OutputFormat.json(finding, isPretty: false))
        }
        let causes = failure.causes.isEmpty ? "no fault at all" : failure.causes.joined(separator: ", ")
        Terminal.print(
            """
            FAIL  \(failure.name): \(failure.detail)
              caused by: \(causes)
                muster sim replay \(ShellWord.quoted(path))
                muster sim shrink \(ShellWord.quoted(path))
            """)
    }
}

extension Explorer {
    /// The progress.
    fileprivate var text: String {
        [Units.count(runs, "run"), Units.count(situations, "situation"), Units.count(failures.count, "failure")]
            .joined(separator: ", ")
    }
}
