import ArgumentParser
import Cluster
import Foundation
import MusterAPI
import Simulator
import Synchronization

/// `muster sim explore`.
struct SimExplore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "explore",
        abstract: "Search for failures in a scenario, or in randomly generated ones.",
        discussion: """
            Runs the scenario with new seeds. If its timeline picks faults at random ('pick'), the search also mixes faults in new ways: it \
            returns to moments at which something new happened, and continues differently.

            Without a scenario, each seed generates one: size, racks, broker type, replication factors, faults and operations. A share \
            of these is run twice, and compared with 'act: never'. A file is compared if it lists the rule 'never-worse'.

            With --both-modes, each seed generates a Kafka cluster and one operation, which runs with agents and without. A table lists \
            the differences between their answers. With --corpus, both scenario files of each row are written.

            Each kind of failure is reported once, with the faults that cause it. It is also written as a scenario file that always fails \
            in this way. Expectations about all runs together ('sometimes', 'detect_p99') are not checked.

            EXAMPLES
              muster sim explore --seed 1 --runs 300
              muster sim explore --both-modes --seed 1 --runs 1500
              muster sim explore fault-swarm --for 10m
              muster sim explore fault-swarm --for 10m --corpus explored
              muster sim explore fault-swarm --for 1h --json | jq .failure

            EXIT STATUS
              0 no failure was found
              1 a failure was found
            """)

    @Argument(help: ArgumentHelp(ScenarioSearch.help), completion: .file(extensions: ["yaml"]))
    var file: String?

    @Option(help: "Stop after this many runs.", transform: PlainNumber.read)
    var runs: Int?

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("Stop after this time, for example 10m. (default: at Ctrl-C)", valueName: "time"))
    var span: Span?

    @Option(help: "The first seed to try. (default: a random one)", transform: PlainNumber.read)
    var seed: UInt64?

    @Option(
        help: ArgumentHelp(
            "Store results and failures in this directory, and resume from those already there.",
            valueName: "directory"), completion: .directory)
    var corpus: String?

    @Flag(help: "Encrypt all packets, as real nodes do, unless the file has 'sealed: false'.")
    var sealed = false

    @Flag(help: "Run generated Kafka operations with agents and without, and compare the answers.")
    var bothModes: Bool = false

    @Option(help: "The number of parallel runs. (default: one per core)", transform: PlainNumber.read)
    var jobs: Int?

    @Flag(help: "Print one JSON object per line: one for each failure, and a summary at the end.")
    var json = false

    func validate() throws {
        if let jobs, jobs < 1 { throw ValidationError("--jobs must be 1 or more") }
        if let runs, runs < 1 { throw ValidationError("--runs must be 1 or more") }
        if bothModes, file != nil || sealed {
            throw ValidationError("--both-modes takes neither a scenario nor --sealed")
        }
    }

    func run() async throws {
        let seed = seed ?? .random(in: 1..<1_000_000_000)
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
        var end =
            if let file {
                try await explore(file, from: seed, isOver: isOver)
            } else if bothModes {
                try await compareModes(from: seed, isOver: isOver)
            } else {
                try await exploreDrawn(from: seed, isOver: isOver)
            }
        end.seconds = (clock.now - start) / .seconds(1)
        if json {
            Terminal.print(try OutputFormat.json(end, isPretty: false))
        } else {
            Terminal.say("\(end.summary): \(end.counts), in \(Units.duration(end.seconds)) from seed \(seed) on")
        }
        if end.failures > 0 { throw ExitCode(Exit.failure) }
    }

    /// Explores the scenario of a file.
    private func explore(_ file: String, from seed: UInt64, isOver: @escaping @Sendable () -> Bool) async throws -> End
    {
        let file = try ScenarioSearch().file(file)
        let text = try ScenarioFile.text(of: file)
        _ = try ScenarioFile.parseToRun(text, file)
        let exploration = try Exploration(text, file: file, isSealed: sealed)
        let name = exploration.scenario.name
        let store = try ExplorationStore(directory: corpus, scenario: name)
        var explorer = Explorer(exploration.scenario, seed: seed, earlier: try store.read())
        if !exploration.scenario.drawsFaults {
            Terminal.say("\(file) has no random faults: only new seeds are tried (see 'pick' in the scenario language)")
        }

        let (clock, isWatched, limit) = (ContinuousClock(), Terminal.isTerminal(2), runs ?? .max)
        let start = clock.now
        var shown = start
        func end(_ explorer: Explorer) -> End {
            End(
                summary: name, firstSeed: seed, runs: explorer.runs, situations: explorer.situations,
                failures: explorer.failures.count)
        }

        try await withThrowingTaskGroup(of: (Int, Exploration.Outcome?).self) { tasks in
            var (begun, learnt) = (0, 0)
            var outcomes: [Int: Exploration.Outcome] = [:]
            func begin() {
                let (number, course) = (begun, explorer.next())
                tasks.addTask { (number, exploration.run(course, isCancelled: isOver)) }
                begun += 1
            }
            for _ in 0..<min(limit, jobs ?? ProcessInfo.processInfo.activeProcessorCount) { begin() }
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
                    if !isOver(), begun < limit { begin() }
                }
                guard isWatched, clock.now - shown > .milliseconds(200) else { continue }
                shown = clock.now
                let time = Units.duration((shown - start) / .seconds(1))
                Terminal.write("\r\u{1B}[K\(time)  \(end(explorer).counts)", to: 2, isEssential: false)
            }
        }
        if isWatched { Terminal.write("\r\u{1B}[K", to: 2, isEssential: false) }
        try explorer.corpus.map(store.write)
        return end(explorer)
    }

    /// A failure, for programs.
    private struct Finding: Encodable {
        var failure: String
        var detail: String
        var takes: [String]
        var seed: UInt64
        var file: String
    }

    /// How far an exploration has come.
    struct End: Encodable {
        var summary: String
        var firstSeed: UInt64
        var runs: Int
        /// Nil: the scenarios were drawn, and have no situations in common.
        var situations: Int?
        var failures: Int
        var seconds = 0.0

        /// The progress, for people.
        var counts: String {
            [
                Units.count(runs, "run"), situations.map { Units.count($0, "situation") },
                Units.count(failures, "failure"),
            ]
            .compactMap(\.self).joined(separator: ", ")
        }

        private enum CodingKeys: String, CodingKey {
            case summary, runs, situations, failures, seconds
            case firstSeed = "first_seed"
        }
    }

    /// Prints a failure that was written to `path`.
    func report(_ failure: Exploration.Failure, path: String) throws {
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
