import ArgumentParser
import Placement
import PlacementFiles

/// The cluster to plan for, and changes of its nodes.
struct PlanInput: ParsableArguments {
    @Option(help: ArgumentHelp("The cluster file, or '-' for standard input.", valueName: "file"))
    var cluster: String?

    @Option(
        help: ArgumentHelp(
            "A file with the brokers, from kafka-broker-api-versions or with one 'ID RACK' per line.",
            valueName: "file"))
    var brokers: String?

    @Option(
        help: ArgumentHelp(
            "With Kafka's formats: a file with the replicas' sizes and the failed disks, from kafka-log-dirs --describe.",
            valueName: "file"))
    var logDirs: String?

    @Option(parsing: .upToNextOption, help: ArgumentHelp("Drain these nodes.", valueName: "id"))
    var drain: [String] = []

    @Option(parsing: .upToNextOption, help: ArgumentHelp("Place no new replicas on these nodes.", valueName: "id"))
    var cordon: [String] = []

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp(
            "Set node weights: a node of weight 2 gets twice the replicas, one of weight 0 gets none.",
            valueName: "id=weight"))
    var weight: [String] = []

    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Set node capacities, for example 3=2TiB.", valueName: "id=bytes"))
    var capacity: [String] = []

    func validate() throws {
        guard cluster != nil else {
            throw ValidationError(
                "specify --cluster FILE; for the plan of a running cluster, run 'muster plan' without these options")
        }
        for (option, value) in changes where ClusterEvent("\(option):\(value)") == nil {
            throw ValidationError("--\(option) \(value): expected \(Self.forms[option] ?? "the id of a node")")
        }
    }

    private static let forms = ["weight": "ID=WEIGHT, from 0 to 1000", "capacity": "ID=BYTES, such as 3=2TiB"]

    /// The changes of single nodes: the option, and its value.
    private var changes: [(option: String, value: String)] {
        [("weight", weight), ("capacity", capacity), ("cordon", cordon), ("drain", drain)].flatMap { option, values in
            values.flatMap { $0.split(separator: ",") }.map { (option, String($0)) }
        }
    }

    /// Reads the cluster.
    ///
    /// - Parameter warns: whether warnings about the files go to standard error. A plan shows them itself.
    func read(warns: Bool = true) throws -> ClusterFile {
        var cluster = try Self.read(cluster ?? "-", brokers: brokers, logDirs: logDirs)
        for warning in cluster.warnings where warns { Terminal.say("muster: \(warning.text)") }
        for (option, value) in changes {
            guard let event = ClusterEvent("\(option):\(value)") else { continue }
            do throws(ClusterEventError) {
                try cluster.apply(event)
            } catch {
                throw CommandFailure("--\(option) \(value): \(error)")
            }
        }
        return cluster
    }

    /// Reads a cluster in any format.
    static func read(_ path: String, brokers: String?, logDirs: String? = nil) throws -> ClusterFile {
        do throws(ClusterFileError) {
            let list = try brokers.map { path throws(ClusterFileError) in
                try InputFile(path, limit: KafkaBrokers.sizeLimit)
            }
            let file = try InputFile(path)
            var cluster = try ClusterFile(anyForm: file.data, file: file.name) { nodes throws(ClusterFileError) in
                guard let list else { return nil }
                return try KafkaBrokers(parsing: list.text(), file: list.name, cluster: nodes)
            }
            if list == nil, cluster.isKafkas {
                Terminal.say("muster: without --brokers, all brokers are assumed to be alive and without a rack")
            }
            if let logDirs {
                let file = try InputFile(logDirs)
                try cluster.adopt(KafkaLogDirs(parsing: file.data, file: file.name), file: file.name)
            }
            return cluster
        } catch {
            throw CommandFailure("\(error)")
        }
    }

    /// Reads which nodes hold which partitions, from a cluster in any format or from a plan in JSON.
    static func readAssignment(_ path: String) throws -> [Partition] {
        do throws(ClusterFileError) {
            let file = try InputFile(path)
            if PlannedAssignment.isPlan(file.data) {
                return try PlannedAssignment(parsing: file.data, file: file.name).partitions
            }
            return try ClusterFile(anyForm: file.data, file: file.name, brokers: nil).partitions
        } catch {
            throw CommandFailure("\(error)")
        }
    }
}

/// The plan's goals, the planner's effort, and limits on the moves.
struct PlanChoice: ParsableArguments {
    /// The purposes of moves.
    enum Goal: String, CaseIterable, ExpressibleByArgument {
        case recover, spread, drain, balance, leaders, all

        var classes: Set<Move.Class> {
            switch self {
            case .recover: [.recover]
            case .spread: [.spread]
            case .drain: [.drain]
            case .balance: [.balance]
            case .leaders: [.leader]
            case .all: Set(Move.Class.allCases)
            }
        }
    }

    /// What a plan evens out.
    enum Balance: String, CaseIterable, ExpressibleByArgument {
        case counts, load
    }

    /// How far a node's load may be above its share, unless `--balance-load` says otherwise.
    private static let usualLoadPercent: Double = 5

    @Flag(help: .advanced("Find the plan with the fewest moves, however long that takes."))
    var exact = false

    @Option(
        help: """
            Balance replica and leader counts, or disk usage and write throughput. (default: counts; load for \
            'muster inspect')
            """)
    var balance: Balance?

    @Option(
        name: .customLong("balance-load"),
        help: .advanced("Like --balance load, to within this many percent instead of 5.", valueName: "percent"),
        transform: PlainNumber.read)
    var loadPercent: Double?

    @Flag(help: .advanced("Also spread each topic evenly over the nodes, even if data has to move for that."))
    var balanceTopics = false

    @Option(parsing: .upToNextOption, help: .advanced("Plan only moves for these purposes."))
    var goal: [Goal] = [.all]

    @Option(
        help: ArgumentHelp(
            "Copy at most this many replicas, the most urgent first. (default: no limit)", valueName: "n"),
        transform: PlainNumber.read)
    var maxMoves: Int?

    @Option(
        help: ArgumentHelp("Copy at most this much, for example 500GB. (default: no limit)", valueName: "bytes"),
        transform: { try NodeQuantity.bytes($0) ?? PlainNumber.read($0) })
    var maxBytes: UInt64?

    @Option(
        parsing: .upToNextOption,
        help: .advanced("Do not change topic:NAME, node:ID, rack:NAME or rack:ZONE/NAME."))
    var freeze: [String] = []

    @Option(
        help: .advanced("Change at most this many partitions in one wave. (default: 1000)", valueName: "n"),
        transform: PlainNumber.read)
    var waveSize: Int = 1_000

    @Option(
        help: .advanced(
            "Copy at most this many replicas to a node in one wave. (default: no limit)", valueName: "n"),
        transform: PlainNumber.read)
    var maxIn: Int?

    @Option(
        help: .advanced(
            "Copy at most this many replicas from a node in one wave. (default: no limit)", valueName: "n"),
        transform: PlainNumber.read)
    var maxOut: Int?

    func validate() throws {
        if let maxMoves, maxMoves < 0 { throw ValidationError("--max-moves must be 0 or more") }
        for (name, value) in [("--wave-size", waveSize), ("--max-in", maxIn ?? 1), ("--max-out", maxOut ?? 1)]
        where value < 1 {
            throw ValidationError("\(name) must be 1 or more")
        }
        if let loadPercent, !(loadPercent >= 0 && loadPercent <= 1_000) {
            throw ValidationError("--balance-load must be from 0 to 1000")
        }
        if balance == .counts, loadPercent != nil {
            throw ValidationError("--balance counts and --balance-load cannot be combined")
        }
        if balanceTopics, loadTolerance != nil {
            throw ValidationError("--balance-topics and \(loadOption) cannot be combined")
        }
        if balanceTopics, !purposes.contains(.balance) {
            throw ValidationError("--balance-topics needs --goal balance")
        }
        for text in freeze where PlanSelection.Frozen(text) == nil {
            throw ValidationError("--freeze \(text): expected topic:NAME, node:ID or rack:NAME")
        }
    }

    /// Whether an option says what is evened out.
    var namesBalance: Bool { balance != nil || loadPercent != nil || balanceTopics || exact }

    /// Whether an option asks for a plan that no setting of the agents gives.
    var isBeyondAgents: Bool {
        let isLimited = maxMoves != nil || maxBytes != nil || !freeze.isEmpty || goal != [.all]
        return isLimited || exact || balanceTopics || loadPercent != nil
    }

    var limits: Waves.Limits { Waves.Limits(partitions: waveSize, incoming: maxIn ?? .max, outgoing: maxOut ?? .max) }

    private var purposes: Set<Move.Class> { goal.reduce(into: []) { $0.formUnion($1.classes) } }

    /// In thousandths; `nil` for a plan by counts.
    private var loadTolerance: UInt32? {
        (loadPercent ?? (balance == .load ? Self.usualLoadPercent : nil)).map { UInt32(($0 * 10).rounded()) }
    }

    /// The option that asks for a plan by load.
    private var loadOption: String { loadPercent == nil ? "--balance load" : "--balance-load" }

    var policy: Policy {
        Policy(
            solver: exact ? .exact : .fast, loadTolerance: loadTolerance, balancesTopics: balanceTopics,
            purposes: purposes)
    }

    /// Plans for a cluster.
    ///
    /// - Parameter policy: replaces that of the options.
    func plan(for cluster: ClusterFile, policy: Policy? = nil) throws -> PlanResult {
        var frozen: [PlanSelection.Frozen] = []
        for text in freeze {
            do throws(ClusterEventError) {
                if let named = PlanSelection.Frozen(text) { frozen.append(try cluster.resolve(named)) }
            } catch {
                throw CommandFailure("--freeze \(text): \(error)")
            }
        }
        if !cluster.partitions.isEmpty {
            // If all sizes are 0, these limits would have no effect.
            if maxBytes != nil, cluster.partitions.allSatisfy({ $0.bytes == 0 }) {
                throw CommandFailure("--max-bytes: partition sizes are unknown; use --max-moves")
            }
            if loadTolerance != nil, cluster.partitions.allSatisfy({ $0.bytes == 0 && ($0.load ?? 0) == 0 }) {
                throw CommandFailure("\(loadOption): partition sizes and loads are unknown")
            }
        }
        let selection = PlanSelection(
            maximumMoves: maxMoves, maximumBytes: maxBytes, frozen: frozen)
        do {
            return try PlanResult(
                cluster, policy: policy ?? self.policy, selection: selection,
                limits: limits)
        } catch {
            throw CommandFailure("\(error)")
        }
    }
}
