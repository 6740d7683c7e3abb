import ArgumentParser
import Simulator

/// `muster sim replay`.
struct SimReplay: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Show a scenario or agent recordings event by event.",
        discussion: """
            Each line is a change that a node publishes: the time in seconds, the node, the change and the affected member. It \
            ends with that member's state and incarnation, the size of the node's member list, and the number of known accusers.

            --html writes a page that plays the run: the cluster at each moment, what each node believed, and a timeline with \
            faults, suspicions, deaths, plans and copies. Open the file in a browser. --svg draws only the timeline.

            --recording replays bundles from 'muster debug bundle' by feeding the recorded inputs to this binary. Times are in \
            UTC, from the hosts' clocks. If a node now behaves differently, the output shows where. Of another release's bundle, \
            it shows the stored timeline, or the contents if there is none.

            SYMBOLS
              >  started    #  crashed    <  ended      =  timeline, or an operation
              +  joined     ?  suspected  !  refuted    x  died
              -  left       ^  updated    .  forgotten  ~  rejected name
              &  accused: the node's own probe failed, or it learned that another's did
              :  planned    *  reconfigured: a partition's replicas or leader changed
              |  held: the reason why moves are blocked

            EXAMPLES
              muster sim replay single-crash --seed 7
              muster sim replay single-crash --seed 7 --node n5
              muster sim replay single-crash --seed 7 --log --until 2s
              muster sim replay single-crash --seed 7 --html crash.html
              muster sim replay --recording n1.json --recording n2.json --html night.html
              muster sim replay single-crash --seed 7 --json |
                jq 'select(.event == "died")'

            EXIT STATUS
              0 the run passes
              1 the run fails, or a recorded node now behaves differently
              2 a file cannot be read
            """)

    @Argument(help: ArgumentHelp(ScenarioSearch.help), completion: .file(extensions: ["yaml"]))
    var file: String?

    @Option(
        help: ArgumentHelp(
            "Replay a bundle from 'muster debug bundle'. Can be repeated.", valueName: "file"
        ),
        completion: .file(extensions: ["json"]))
    var recording: [String] = []

    @Option(help: "The seed of the run. (default: the file's first seed)", transform: PlainNumber.read)
    var seed: UInt64?

    @OptionGroup var sealing: SealingOption

    @Option(help: ArgumentHelp("Stop at this time, for example 90s or 1500ms.", valueName: "time"))
    var until: String?

    @Option(
        help: ArgumentHelp(
            "Show only changes that this node publishes or that concern it. Can be repeated.", valueName: "name")
    )
    var node: [String] = []

    @Option(
        help: ArgumentHelp("Draw the run as a self-contained HTML page.", valueName: "file"),
        completion: .file(extensions: ["html"]))
    var html: String?

    @Option(
        help: ArgumentHelp("Draw the run as an SVG image.", valueName: "file"),
        completion: .file(extensions: ["svg"]))
    var svg: String?

    @Flag(help: "Show every packet and timer, too.")
    var log = false

    @Flag(help: "Print one JSON object per line.")
    var json = false

    mutating func validate() throws {
        node = node.splitAtCommas
        if recording.isEmpty {
            if file == nil { throw ValidationError("Missing expected argument '<file>'") }
        } else if file != nil || seed != nil || until != nil || log {
            throw ValidationError(
                "--recording cannot be combined with a scenario file, --seed, --until and --log")
        }
        if let until, Simulation.duration(until) == nil {
            throw ValidationError("--until must be a time with a unit, for example 90s, not '\(until)'")
        }
        if html != nil || svg != nil, log || !node.isEmpty {
            throw ValidationError("--html and --svg always show all nodes: omit --node and --log")
        }
    }

    func run() throws {
        guard let file = try file.map(ScenarioSearch().file) else { return try playRecordings() }
        let scenario = try readScenario(file)
        var options = Simulation.ReplayOptions()
        options.showsSteps = log
        options.nodes = node
        options.until = until.flatMap { Simulation.duration($0) } ?? options.until
        if let unknown = Simulation.unknownNode(among: node, in: scenario) {
            throw CommandFailure("there is no node '\(unknown)' in \(file)", status: Exit.usage)
        }
        if html != nil || svg != nil { return try draw(scenario, until: options.until) }
        let report = try Simulation.replay(scenario, seed: seed ?? scenario.seeds[0], options) { line in
            Terminal.print(json ? try OutputFormat.json(line, isPretty: false) : line.description)
        }
        try conclude(report)
    }

    private func draw(_ scenario: Scenario, until: UInt64?) throws {
        let end = min(until ?? scenario.until, scenario.until)
        let isWatched = Terminal.isTerminal(2)
        var (history, report) = Simulation.history(of: scenario, seed: seed ?? scenario.seeds[0], until: end) { time in
            guard isWatched else { return }
            Terminal.write("\r\u{1B}[K\(Progress.bar(time, of: end)) \(scenario.name)", to: 2, isEssential: false)
        }
        if isWatched { Terminal.write("\r\u{1B}[K", to: 2, isEssential: false) }
        history.accounts = report?.faults.map(ImpactText.account) ?? []
        if let html { try NewFile.write(history.html(), to: html) }
        if let svg { try NewFile.write(history.svg(), to: svg) }
        try conclude(report)
    }

    /// Prints which expectations hold, if the run went to its end.
    private func conclude(_ report: SimulationReport?) throws {
        guard let report else { return }
        Terminal.print(json ? try OutputFormat.json(report, isPretty: false) : report.description)
        if !json, let text = ImpactText.text(of: report.faults) { Terminal.print("\n" + text) }
        if !report.passed { throw ExitCode(Exit.failure) }
    }
}
