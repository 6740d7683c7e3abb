import Cluster
import Testing

@testable import Simulator

/// A scenario accepts what operators write elsewhere.
@Suite struct UsualFormsTests {
    private func scenario(config: String = "", brokers: String = "", limit: String = "< 1m") throws -> Scenario {
        let text = """
            format: 1
            name: x
            run: {until: 10s}
            nodes: {count: 3, config: {\(config)}}
            brokers: {\(brokers)}
            expect: {measure: {detect: "\(limit)"}}
            """
        return try Scenario(parsing: text, file: "x")
    }

    @Test(arguments: ["1Gbit", "1Gbit/s", "1 Gbps", "1000Mbps", "125MB/s"])
    func ratesAreBitsOrBytes(text: String) throws {
        #expect(try scenario(brokers: "bandwidth: \(text)").brokers.bandwidth == 125_000_000)
        #expect(Quantity.bitRate(text) == 1_000_000_000)
    }

    @Test(arguments: ["1G", "1gb/s", "0bit", "9EB/s"])
    func ambiguousAndImpossibleRatesAreRefused(text: String) { #expect(Quantity.bitRate(text) == nil) }

    @Test func aRackCanBeDrained() throws {
        func directives(_ nodes: String) throws -> [Directive] {
            let text = """
                format: 1
                name: x
                run: {until: 10s}
                nodes: {count: 6, racks: 3}
                voters: [n1, n2, n3]
                expect: {never: [{member: healthy, is: dead}]}
                timeline: [{at: 5s, direct: {drain: \(nodes)}}]
                """
            let action = try Scenario(parsing: text, file: "x").timeline[0].action
            guard case .order(.directives(let directives), _, _) = action else { return [] }
            return directives
        }
        #expect(try directives("rack(r1)") == ["n1", "n4"].map { .drain(node: $0, within: nil) })
        let unknown = #expect(throws: ScenarioError.self) { try directives("rack(r9)") }
        #expect(unknown?.message == "no rack 'r9': there are r1, r2, r3")
    }

    @Test func spacesAndCapitalsAreOptional() throws {
        #expect(try scenario(limit: "<1m").expectations.map(\.claim) == scenario().expectations.map(\.claim))
        #expect(try scenario(brokers: "like: Kafka").brokers.likeness == .kafka)
    }

    @Test func settingsHaveTheirNamesFromTheAgentsFile() throws {
        #expect(try scenario(config: "maximum_bytes_per_second: 5kB/s").configuration.maximumBytesPerSecond == 5_000)
        let twice = #expect(throws: ScenarioError.self) { try scenario(config: "moves: 1, maximum_moves: 2") }
        #expect(twice?.message == "'maximum_moves' and 'moves' are the same setting: remove one")
        let wrong = #expect(throws: ScenarioError.self) { try scenario(config: "probe_interval: 2") }
        #expect(wrong?.message.hasPrefix("probe_interval must be a time") == true)
    }
}
