import ArgumentParser
import Foundation
import TestSupport
import Testing

@testable import MusterCLI

/// The same option means the same in every command.
@Suite struct ConventionTests {
    /// A command in the program's own description.
    private struct Command: Decodable {
        struct Argument: Decodable {
            struct Name: Decodable { var name: String }

            var kind: String
            var isRepeating: Bool
            var preferredName: Name?
            var valueName: String?
        }

        var commandName: String
        var discussion: String?
        var subcommands: [Command]?
        var arguments: [Argument]?

        subscript(name: String) -> Argument? { arguments?.first { $0.preferredName?.name == name } }

        /// The commands below it that do something, each named by its whole path.
        var leaves: [Command] {
            (subcommands ?? []).flatMap { child -> [Command] in
                guard child.subcommands?.isEmpty == false else { return [child] }
                return child.leaves.map { leaf in
                    var leaf = leaf
                    leaf.commandName = "\(child.commandName) \(leaf.commandName)"
                    return leaf
                }
            }
        }
    }

    private struct Tool: Decodable { var command: Command }

    /// What a command needs besides the option under test.
    private static let required = [
        "sim replay": "file", "identity token": "--config file", "partitions who": "t/0", "partitions explain": "t/0",
        "roll": "--exec {node}", "ok-to-stop": "n1", "maintenance": "n1 --for 1h", "cordon": "n1", "uncordon": "n1",
        "drain": "n1", "replace": "n1 n2", "remove": "n1", "plan cancel": "--all", "topics delete": "t",
        "topics set": "t --partitions 1 --replicas 1", "voters set": "n1", "adapter check": "-- program",
        "events": "--exec true", "members": "--exec true", "join": "n1", "tags set": "a=b", "tags delete": "a",
        "tags reset": "a",
    ]

    /// The commands that are no queries: they run something, write a file, or answer with their exit status.
    private static let withoutJSON: Set = [
        "agent", "init", "sidecar run", "sidecar stop", "sidecar copy", "keys generate", "keys rotate",
        "identity generate",
        "identity admit", "identity token", "topics delete", "debug bundle", "sim init", "sim shrink", "sim verify",
        "sim check", "playground",
    ]

    /// Starts at the named command, because a debug build checks all commands below the root for each line.
    private func read(_ line: String) throws -> any ParsableCommand {
        var words = line.split(separator: " ").map(String.init)
        var command: any ParsableCommand.Type = MusterCommand.self
        while let next = command.configuration.subcommands.first(where: { $0._commandName == words.first }) {
            command = next
            words.removeFirst()
        }
        return try command.read(words)
    }

    private func read<Parsed>(_ line: String, as _: Parsed.Type) throws -> Parsed {
        let command = try read(line)
        return try #require(command as? Parsed)
    }

    @Test(.long) func everyCommandKeepsTheConventions() throws {
        let commands = try JSONDecoder().decode(Tool.self, from: Data(MusterCommand._dumpHelp().utf8)).command.leaves
        #expect(commands.count > 50)
        for command in commands where command.commandName != "help" {
            let name = command.commandName
            #expect(command.discussion?.contains("EXIT STATUS") == true, "\(name)")
            #expect(command["json"] != nil || Self.withoutJSON.contains(name), "\(name)")
            #expect(command["socket"] == nil || command["timeout"] != nil, "\(name)")
            let nodes = command.arguments?.first { $0.kind == "positional" && $0.valueName == "node" }
            if let nodes, name != "replace" { #expect(nodes.isRepeating && command["rack"] != nil, "\(name)") }

            var forms = command["wait"] == nil ? [] : ["--wait", "--wait 2h", "--wait=2h"]
            let wait = command["wait"] == nil ? "" : "--wait "
            if command["timeout"] != nil { forms.append(wait + "--timeout 30s") }
            var times: [String] = []
            for option in command.arguments ?? [] {
                #expect(!["seconds", "duration"].contains(option.valueName), "\(name)")
                guard option.valueName == "time", let word = option.preferredName?.name, word != "wait" else {
                    continue
                }
                times.append("--\(word) 2h")
            }
            if !times.isEmpty { forms.append(wait + times.joined(separator: " ")) }
            for form in forms {
                let line = "\(name) \(form) \(Self.required[name] ?? "")"
                #expect(throws: Never.self, "\(line)") {
                    try read(line)
                }
            }
        }
    }

    @Test(arguments: ["--wait 5m", "--wait=5m", "--wait --timeout 5m", "--timeout=5m --wait"])
    func allFormsLimitTheWait(form: String) throws {
        let limit = Span(argument: "5m")
        let drain = try read("drain n4,n5 n6 \(form)", as: DrainCommand.self)
        #expect(drain.waiting.wait && drain.waiting.limit == limit && drain.choice.node == ["n4", "n5", "n6"])
        #expect(try read("health \(form)", as: HealthCommand.self).wait == limit)
        #expect(try read("leave \(form)", as: LeaveCommand.self).wait == limit)
        #expect(try read("topics set t --replicas 2 \(form)", as: TopicsCommand.Set.self).limit == limit)
    }

    @Test(arguments: [
        "roll --exec {node}", "ok-to-stop n1", "maintenance n1 --for 1h --wait", "leave", "drain n1", "replace n1 n2",
        "remove n1", "topics set t --replicas 2", "plan confirm", "apply plan.json --bootstrap-server k1:9092",
    ])
    func eachRiskHasTheSameFlagInEveryCommand(line: String) throws {
        for flag in ["accept-stalls", "accept-data-loss", "accept-unseen"] {
            let groups = Mirror(reflecting: try read("\(line) --\(flag)")).children
            let risks = groups.compactMap { $0.value as? OptionGroup<RiskOptions> }
            #expect(risks.map { $0.wrappedValue.flags() } == [[flag]])
        }
    }

    @Test func aRepeatedFilterDoesNotReplaceTheFirst() throws {
        #expect(try read("partitions list --topic a --topic b", as: PartitionsCommand.List.self).topic == ["a", "b"])
        #expect(
            try read("partitions explain t/0 --node a --node b", as: PartitionsCommand.Explain.self).node == ["a", "b"])
    }

    @Test func releasedFormsKeepTheirMeaning() throws {
        #expect(try read("drain --wait 3", as: DrainCommand.self).choice.node == ["3"])
        #expect(try read("drain --wait 1d", as: DrainCommand.self).choice.node == ["1d"])
        #expect(try read("replace 1c --wait 1d", as: ReplaceCommand.self).successor == "1d")
        #expect(try read("health --wait 5m --timeout 2s", as: HealthCommand.self).wait?.seconds == 300)
        #expect(try read("sidecar stop -- hook --wait", as: SidecarCommand.Stop.self).command == ["hook", "--wait"])
    }

    @Test(arguments: [
        "members --timeout 0", "members --timeout nan", "members --timeout 1e30", "health --wait soon", "cordon n1,",
        "ok-to-stop --self --rack r1 --hand-over", "remove n1 --json", "ok-to-stop n1 --wait 30",
        "events --kind dead", "events --kind added", "events --changes --kind died", "events --exec-timeout 1s",
    ])
    func wrongFormsAreRefused(line: String) {
        #expect(throws: (any Error).self) { try read(line) }
    }

    @Test(arguments: [
        "drain n2 --wait 30", "drain --wait=30 n2", "leave --wait 30", "topics set t --replicas 2 --wait 30",
        "topics set t --replicas 2 --wait --timeout 30", "members --timeout 30", "plan wait --timeout 30",
        "plan --timeout 30",
    ])
    func aTimeNeedsItsUnit(line: String) throws {
        let error = try #require(#expect(throws: (any Error).self) { try read(line) })
        #expect(MusterCommand.message(for: error).contains("a time needs its unit, such as 30s"))
    }

    @Test func planShowsThePlanUnlessItGetsAFile() throws {
        #expect(try read("plan") is PlanCommand.Show && read("plan --json --all") is PlanCommand.Show)
        #expect(try read("plan --json --cluster c.json") is PlanCommand.Make)
        let lines = ["plan --clutser c", "plan diff a", "plan wait --cluster c", "plan shwo", "drain --cluster c"]
        #expect(PlanCommand.readsFile(["plan", "--cluster", "c", "--watch"]))
        let verdicts = lines.map { PlanCommand.readsFile($0.split(separator: " ").map(String.init)) }
        #expect(verdicts == [true, true, false, false, false])
    }

    @Test func simListBeginsWithADozenScenarios() throws {
        let files = try ScenarioSearch.files(in: Repository.path("Simulations"))
        let first = try SimList.parse([]).selection(from: files)
        let all = try SimList.parse(["--all"]).selection(from: files)
        #expect(first.count == 12 && all.starts(with: first) && all.sorted() == files.sorted())
        #expect(try SimList.parse(["--json"]).selection(from: files) == files)
        #expect(try SimList.parse(["Simulations"]).selection(from: files) == files)
    }
}
