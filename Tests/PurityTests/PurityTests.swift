import Foundation
import Testing

/// The modules that make decisions are pure. So the simulator can run them unchanged, and every run can be repeated.
@Suite struct PurityTests {
    static let modules: [(name: String, imports: Set<String>)] = [
        ("MusterText", []),
        ("SWIM", ["MusterText", "CPrefetch", "HeapModule"]),
        ("Placement", []),
        ("Cluster", ["SWIM", "Placement", "MusterText", "CPrefetch"]),
    ]

    @Test(arguments: modules) func aPureModuleBreaksNoRule(name: String, imports: Set<String>) throws {
        let files = try PurityTests.sources(of: name)
        #expect(files.count > 3, "found no source files in \(name)")
        let rules = SourceRules(allowedImports: imports)
        for (file, text) in files { #expect(try rules.violations(in: text).isEmpty, "\(file)") }
    }

    /// The released program has no data about languages and time zones: see `CLocaleData`. Code that asks Foundation
    /// for such data would only work in these tests.
    @Test func nothingNeedsWhatTheReleasedProgramLacks() throws {
        let lacking = #"(Formatter|\b(Calendar|Locale|TimeZone|URLComponents|localized\w*Compare))\b|\bURL\(string:"#
        let files = try PurityTests.sources(of: "")
        #expect(files.count > 500, "found no source files")
        let pattern = try Pattern(lacking)
        for (file, text) in files { #expect(pattern.matches(in: text) == [], "\(file)") }
    }

    /// A new kind of broker is added in one folder, beside its adapter. Kafka is not searched for, because `muster plan` also reads its files.
    /// The simulator's models of brokers are optional: a new kind can be simulated as the one that it resembles.
    @Test func oneFolderKnowsTheKindsOfBrokers() throws {
        let models = try ["Simulator", "Adapters"].flatMap(PurityTests.sources).map(\.text)
        let mention = try Pattern(#"(?m)^(?!.*// ).*(NATS|(?i:rabbitmq))"#)
        let knowing = try PurityTests.sources(of: "").filter {
            !models.contains($0.text) && !mention.matches(in: $0.text).isEmpty
        }
        let kinds = try PurityTests.sources(of: "SidecarConfiguration/Kinds").map(\.name)
        #expect(
            knowing.map(\.name).filter { !kinds.contains($0) }.isEmpty
                && knowing.contains { $0.name == "BrokerKind.swift" })
    }

    /// The files of a module, with their texts.
    private static func sources(of module: String) throws -> [(name: String, text: String)] {
        let root = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
            .deletingLastPathComponent()
        let folder = root.appending(path: "Sources/\(module)")
        return try #require(FileManager.default.enumerator(at: folder, includingPropertiesForKeys: nil))
            .compactMap { $0 as? URL }.filter { $0.pathExtension == "swift" }
            .map { ($0.lastPathComponent, try String(contentsOf: $0, encoding: .utf8)) }
    }

    /// Tests of the rules: each of these lines must be found.
    @Test(arguments: [
        ("import", "import Foundation"), ("import", "public import NIOCore"), ("import", "@testable import Logging"),
        ("async", "func probe() async {}"), ("async", "let task = Task { }"),
        ("clock", "let now = ContinuousClock().now"),
        ("random", "let x = Int.random(in: 0..<3)"), ("random", "members.shuffled()"),
        ("random", "members.shuffle()"), ("hash seed", "var hasher = Hasher()"), ("hash seed", "id.hashValue % 3"),
        ("floating point", "let x: Double = 1"), ("output", "print(member)"),
        ("iterates a hash table", "var slots: [MemberID: Int] = [:]; for slot in slots {}"),
        ("iterates a hash table", "let seen = Set<Int>(); seen.sorted()"),
        ("iterates a hash table", "var index = [String: Int](); index.values.max()"),
        ("iterates a hash table", "func f(_ names: Set<String>) { names.forEach(g) }"),
    ]) func aPlantedViolationIsFound(rule: String, line: String) throws {
        let found = try SourceRules(allowedImports: []).violations(in: line)
        #expect(found.map(\.rule).contains(rule))
    }

    /// Similar lines that are allowed.
    @Test(arguments: [
        "slots[id] = nil", "var slots: [MemberID: Int32] = [:]", "for slot in order {}", "// import Foundation",
        "random.shuffle(&slots)", "if let slot = slots[id] {}", "let printed = description",
        "func hash(into hasher: inout Hasher) {",
    ]) func whatIsAllowedIsNotFound(line: String) throws {
        #expect(try SourceRules(allowedImports: []).violations(in: line).isEmpty)
    }
}
