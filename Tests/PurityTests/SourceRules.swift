import Foundation

/// The restrictions on pure modules, as rules for their source text.
///
/// The rules only search the text for typical mistakes, unlike a compiler. Comments are ignored.
struct SourceRules {
    /// A line that breaks a rule.
    struct Violation: Hashable, CustomStringConvertible {
        var line: Int
        var rule: String
        var text: String

        var description: String { "\(line): \(rule): \(text)" }
    }

    /// The modules that may be imported.
    var allowedImports: Set<String>

    /// Names of clocks, threads, system randomness, and seeds that differ between processes.
    private static let forbidden: [(rule: String, pattern: String)] = [
        ("async", #"\b(async|await|Task|actor|AsyncStream|DispatchQueue)\b"#),
        ("clock", #"\b(ContinuousClock|SuspendingClock|Date|DispatchTime|clock_gettime|gettimeofday)\b"#),
        ("random", #"\.random\(|\.shuffled\(\)|\.shuffle\(\)|\.randomElement\(|\bSystemRandomNumberGenerator\b"#),
        // Conforming to Hashable is allowed.
        ("hash seed", #"(?<!inout )\bHasher\b|\.hashValue\b|\bObjectIdentifier\b"#),
        ("floating point", #"\b(Double|Float|Float32|Float64|CGFloat)\b"#),
        ("output", #"\b(print|debugPrint|dump|Logger)\("#),
    ]

    func violations(in source: String) throws -> [Violation] {
        let uncommented = try Pattern(#"(?m)^(.*?)(?://.*)?$"#).matches(in: source, group: 1)
        let code = uncommented.joined(separator: "\n")
        let allowed = allowedImports.map { #"(?!\#($0)\b)"# }.joined()
        let imports = #"(?m)^ *(?:@\w+ +)?(?:\w+ +)?import +(?:\w+ +(?=\w))?+\#(allowed)\w"#
        let iterations = try Self.hashedNames(in: code).map { ("iterates a hash table", Self.iteration(of: $0)) }
        var found: [Violation] = []
        for (rule, text) in [("import", imports)] + Self.forbidden + iterations {
            let pattern = try Pattern(text)
            guard !pattern.matches(in: code).isEmpty else { continue }
            for (index, line) in uncommented.enumerated() where !pattern.matches(in: line).isEmpty {
                found.append(Violation(line: index + 1, rule: rule, text: line.trimmingCharacters(in: .whitespaces)))
            }
        }
        return found
    }

    /// The names of variables, parameters and properties that are declared as a Dictionary or a Set.
    private static func hashedNames(in code: String) throws -> Set<String> {
        let annotated = #"\b(\w+) *: *(?:inout +|borrowing +)?(?:\[[^\[\]()\n]*:[^\[\]()\n]*\]|Set<|Dictionary<)"#
        let types = #"\[ *\: *\]|\[[\w<>?.]+ *: *[\w<>?.\[\]]+\]\(|Set[<(]|Dictionary[<(]"#
        let assigned = #"(?:var|let) +(\w+) *= *(?:\#(types))"#
        return Set(try [annotated, assigned].flatMap { try Pattern($0).matches(in: code, group: 1) })
    }

    private static func iteration(of name: String) -> String {
        #"(?m)\bin\s+(self\.)?\#(name)\s*(\{|$|\.|where)|\b\#(name)\.(keys|values|map|compactMap|flatMap|filter"#
            + #"|forEach|reduce|sorted|first|min|max|enumerated|lazy|makeIterator|randomElement|popFirst|allSatisfy)\b"#
    }
}
