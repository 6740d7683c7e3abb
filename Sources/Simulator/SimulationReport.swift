/// The result of a run.
///
/// Encodes to the keys `scenario`, `seed`, `trace_hash`, `events`, `simulated_seconds`, `wall_seconds`, `passed` and
/// `expectations`, each of the last with `name`, `passed` and `detail`; `faults`, if there are any; and
/// `without_muster`, if the run was compared with one in which Muster does nothing.
public struct SimulationReport: Hashable, Sendable {
    /// The result of one expectation.
    public struct Result: Hashable, Sendable, Codable {
        /// What was expected.
        public var name: String
        /// Whether it held.
        public var passed: Bool
        /// When it came true, or the first case in which it failed.
        public var detail: String
    }

    /// The scenario's name.
    public var scenario: String
    /// The seed of the run.
    public var seed: UInt64
    /// A hash of the whole run, as 16 hexadecimal digits. It covers every delivered datagram, every membership event
    /// and every step. The same seed gives the same hash on every platform, as long as the code is the same.
    public var traceHash: String
    /// The number of events that the simulator handled.
    public var events: UInt64
    /// The length of the run in virtual time.
    public var simulatedSeconds: Double
    /// How long the run took in real time.
    public var wallSeconds: Double
    /// Whether all expectations hold.
    public var passed: Bool
    /// The result of each expectation, in the order of the file.
    public var expectations: [Result]
    /// What each line of the timeline after the warm-up did to the partitions. Empty if there are no partitions.
    public var faults: [FaultImpact] = []
    /// The hash of the run so far at the end of each simulated second. Not encoded.
    ///
    /// Two runs first differ in the second that ends with the first different hash.
    public var secondHashes: [UInt64]
    /// What this run contributes to the expectations about all runs. Not encoded.
    var evidence = Evidence()
    /// The failed expectations, each with what the nodes knew at that moment. Not encoded.
    var breaches: [Breach] = []
    /// The same run with `act: never`; nil unless the scenario has the rule `never-worse`.
    package var idleRun: IdleRun?
    /// What the preflight has said to each operation of the timeline. Not encoded.
    var answers: [OperationAnswer] = []
}

extension SimulationReport: Encodable {
    private enum CodingKeys: String, CodingKey {
        case scenario, seed, events, passed, expectations, faults
        case traceHash = "trace_hash"
        case simulatedSeconds = "simulated_seconds"
        case wallSeconds = "wall_seconds"
        case idleRun = "without_muster"
    }

    /// Writes the keys that apply.
    public func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(scenario, forKey: .scenario)
        try container.encode(seed, forKey: .seed)
        try container.encode(traceHash, forKey: .traceHash)
        try container.encode(events, forKey: .events)
        try container.encode(simulatedSeconds, forKey: .simulatedSeconds)
        try container.encode(wallSeconds, forKey: .wallSeconds)
        try container.encode(passed, forKey: .passed)
        try container.encode(expectations, forKey: .expectations)
        if !faults.isEmpty { try container.encode(faults, forKey: .faults) }
        try container.encodeIfPresent(idleRun, forKey: .idleRun)
    }
}

extension SimulationReport: CustomStringConvertible {
    /// A line for the run and one for each expectation.
    public var description: String {
        ([summary] + expectations.map(SimulationReport.line)).joined(separator: "\n")
    }

    private var summary: String {
        "\(passed ? "pass" : "FAIL")  \(scenario)  seed \(seed)  trace \(traceHash)  \(events) events"
    }

    static func line(_ result: Result) -> String {
        "  \(result.passed ? "ok  " : "FAIL")  \(result.name): \(result.detail)"
    }
}
