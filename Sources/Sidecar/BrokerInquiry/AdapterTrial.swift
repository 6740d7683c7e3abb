import Cluster
import Dispatch
import Foundation
import Glibc
import InputDiagnostics
import MusterAPI
import MusterText
import SidecarConfiguration
import SystemCalls

/// Holds an adapter against the contract in the article <doc:Adapters>, without changing its broker.
///
/// Every change that it asks for concerns a group that does not exist.
package struct AdapterTrial: Sendable {
    private let command: BrokerCommand
    private let asksForChanges: Bool
    private let secrets: Secrets

    /// The agent's defaults.
    private static let defaults = AdapterConfiguration(command: [])

    /// - Parameters:
    ///   - command: the program's path and its arguments.
    ///   - timeout: how long an answer may take.
    ///   - asksForChanges: false: it only looks and checks.
    package init(command: [String], environment: [String: String], timeout: Duration, asksForChanges: Bool) {
        self.command = BrokerCommand(
            path: command[0], arguments: Array(command.dropFirst()), environment: environment, timeout: timeout,
            outputLimit: Self.defaults.outputLimit)
        self.asksForChanges = asksForChanges
        let name = command[0].split(separator: "/").last.map(String.init)
        secrets = Secrets(of: self.command, broker: name.flatMap(BrokerKind.init))
    }

    /// Runs the trial. It ends after the first finding if the program does not answer a look.
    package func run() async -> [AdapterFinding] {
        signal(SIGPIPE, SIG_IGN)
        let findings = await DispatchQueue(label: "muster.trial").waiting { _ in
            let shared = SharedAdapter()
            var looker = AdapterProgram(command: command, role: .polls(shared))
            var changer = AdapterProgram(command: command, role: .changes(shared))
            defer {
                looker.stop()
                changer.stop()
            }
            return run(&looker, &changer)
        }
        return findings.map { finding in
            var finding = finding
            finding.text = secrets.hidden(in: finding.text).legible
            return finding
        }
    }

    private struct Fault: Error {
        var text: String

        init(_ text: String) { self.text = text }
    }

    private func run(_ looker: inout AdapterProgram, _ changer: inout AdapterProgram) -> [AdapterFinding] {
        var findings: [AdapterFinding] = []
        func trying(_ subject: String, _ body: () throws(Fault) -> String) {
            do throws(Fault) {
                findings.append(AdapterFinding(.ok, subject, try body()))
            } catch {
                findings.append(AdapterFinding(.wrong, subject, error.text))
            }
        }
        var first: BrokerLook?
        trying("look") { () throws(Fault) in
            let look = try look(&looker, AdapterRequest.look.line)
            first = look
            return "node \(look.node), \(Units.count(look.groups.count, "group")), \(look.watched.count) watched"
        }
        guard let first else { return findings }
        trying("fresh-look") { () throws(Fault) in try lookAgain(&looker, after: first) }
        trying("unknown-key") { () throws(Fault) in
            _ = try look(&looker, Self.line(#"{"contract":\#(AdapterRequest.contract),"do":"look","later":{"a":[1]}}"#))
            return "unknown keys in a request are ignored"
        }
        trying("names") { () throws(Fault) in try Self.checkNames(in: first) }
        trying("second-instance") { () throws(Fault) in
            var second = AdapterProgram(command: command)
            defer { second.stop() }
            _ = try look(&second, AdapterRequest.look.line)
            _ = try look(&looker, AdapterRequest.look.line)
            return "two instances can run concurrently"
        }
        findings.append(overview(&looker, after: first))
        // A broker with one disk reports none, so their absence is no gap.
        if let disks = first.disks { trying("disks") { () throws(Fault) in try Self.check(disks, in: first) } }
        if first.checks { trying("check") { () throws(Fault) in try check(&looker) } }

        // A key must have as many texts as the broker's keys have.
        let name = "muster-check-" + String(UInt64.random(in: 0...UInt64.max), radix: 36)
        if !asksForChanges {
            findings.append(AdapterFinding(.skipped, "change", "only polls were requested"))
        } else if let group = first.groups.first {
            trying("change") { () throws(Fault) in try change(&changer, name, like: group, in: first) }
        } else {
            findings.append(AdapterFinding(.skipped, "change", "the broker has no group; create one, and try again"))
        }
        // A program need not read the key of the quorum, since there is only one.
        if asksForChanges, let group = first.watched.first(where: { $0.handsOver && $0.kind != WatchedGroup.quorum }) {
            trying("hand-over") { () throws(Fault) in
                let names = [AdapterRequest.WatchedName(kind: group.kind, key: group.key.dropLast() + [name])]
                _ = try answers(&changer, to: .handOver(names), count: 1)
                if first.takesOver { _ = try answers(&changer, to: .takeOver(names), count: 1) }
                return "a leadership transfer for a nonexistent \(group.kind) gets a response"
            }
        }
        return findings + AdapterFinding.gaps(in: first)
    }

    // MARK: - Looks

    private func lookAgain(_ program: inout AdapterProgram, after first: BrokerLook) throws(Fault) -> String {
        let start = ContinuousClock.now
        let later = try look(&program, AdapterRequest.freshLook.line)
        let milliseconds = Int(start.duration(to: .now) / .milliseconds(1))
        guard later.node == first.node else { throw Fault("\"node\" was \(first.node), and is \(later.node) now") }
        if let before = first.rules.cluster, let now = later.rules.cluster, before != now {
            throw Fault("\"cluster\" was \(before), and is \(now) now; it must not change")
        }
        return "responded in \(milliseconds) ms"
    }

    private func overview(_ program: inout AdapterProgram, after first: BrokerLook) -> AdapterFinding {
        do throws(Fault) {
            guard let overview = try look(&program, AdapterRequest.overview.line).overview else {
                return AdapterFinding(.missing, "overview", "'muster inspect' sees only what this node sees")
            }
            // A node that is about to end need not be among those that run.
            guard overview.nodes[first.node] != nil || first.isDrained else {
                throw Fault("\"overview.nodes\" lacks \(first.node); name the nodes as \"node\" and the groups do")
            }
            return AdapterFinding(.ok, "overview", Units.count(overview.nodes.count, "node"))
        } catch {
            return AdapterFinding(.wrong, "overview", error.text)
        }
    }

    private static func checkNames(in look: BrokerLook) throws(Fault) -> String {
        if !look.rules.nodes.isEmpty, !look.rules.nodes.contains(look.node) {
            throw Fault("\"nodes\" lacks \(look.node); name the nodes as \"node\" and the groups do")
        }
        if let command = look.rules.forget, !command.contains("{node}") {
            throw Fault("\"forget\" has no {node}, which the agent replaces with the node's name")
        }
        let strays = look.groups.filter { group in
            group.leader.map { leader in !group.members.contains { $0.name == leader } } ?? false
        }
        // A single leader may just be leaving its group.
        if let stray = strays.first, strays.count == look.groups.count(where: { $0.leader != nil }) {
            throw Fault(
                "no leader is among the members of its group, such as \(stray.leader ?? ""); use the same names for both"
            )
        }
        return "nodes, leaders and members use the same names"
    }

    /// It asks for no move, because even a request without one would remove Muster's throttle.
    private static func check(_ disks: BrokerLook.Disks, in look: BrokerLook) throws(Fault) -> String {
        let own: [BrokerLook.Group] = look.groups.filter { $0.members.contains { $0.name == look.node } }
        let hasFailed: Bool = disks.list.contains(where: \.isFailed)
        guard own.isEmpty || hasFailed || own.contains(where: { $0.disks[look.node] != nil }) else {
            throw Fault("no group has \"disks\" for \(look.node), so Muster cannot tell which disk holds a replica")
        }
        return Units.count(disks.list.count, "disk")
            + (disks.hazard.map { "; agents move nothing between them: \($0)" } ?? "")
    }

    private func check(_ program: inout AdapterProgram) throws(Fault) -> String {
        let answer = try Self.read(BrokerCheckAnswer.self, from: ask(&program, AdapterRequest.check.line))
        guard answer.problems.isEmpty else { throw Fault(answer.problems.joined(separator: " ")) }
        guard answer.warnings.isEmpty else { return "with warnings: \(answer.warnings.joined(separator: "; "))" }
        return "the adapter has everything it needs to move replicas"
    }

    // MARK: - Changes

    private func change(
        _ program: inout AdapterProgram, _ name: String, like group: BrokerLook.Group, in look: BrokerLook
    ) throws(Fault) -> String {
        var change = BrokerChange(
            key: group.key.dropLast() + [name], now: [look.node], replicas: [look.node], leader: look.node,
            next: .lead(look.node))
        (change.partition, change.wants) = (group.partition.map { _ in 0 }, 1)
        var other = change
        other.key = group.key.dropLast() + [name + "-2"]
        // An agent sends only `changes` to a program with `batch`.
        let (request, count): (AdapterRequest, Int) =
            look.batch > 1 ? (.changes([change, other]), 2) : (.change(change), 1)
        for answer in try answers(&program, to: request, count: count) where answer.refused == nil {
            throw Fault(
                answer.failure.map { "a change to a nonexistent group failed: \($0); expected \"refused\"" }
                    ?? "a change to a nonexistent group was reported as begun; refuse a change unless the group has "
                    + "the members in \"now\"")
        }
        if look.cancels {
            (change.next, change.becomes) = (.cancellation, change.now)
            _ = try answers(&program, to: look.batch > 1 ? .changes([change]) : .change(change), count: 1)
        }
        return "a change to a nonexistent group is refused"
    }

    // MARK: - One request

    private func answers(
        _ program: inout AdapterProgram, to request: AdapterRequest, count: Int
    ) throws(Fault) -> [BrokerChangeAnswer] {
        let output = try ask(&program, request.line)
        do throws(ContractViolation) {
            return try request.answers(in: Data(output), count: count)
        } catch {
            throw Fault(error.description)
        }
    }

    private func look(_ program: inout AdapterProgram, _ request: [UInt8]) throws(Fault) -> BrokerLook {
        try Self.look(in: ask(&program, request))
    }

    /// Reads a look as strictly as an agent does.
    private static func look(in answer: [UInt8]) throws(Fault) -> BrokerLook {
        let look = try read(BrokerLook.self, from: answer)
        if let reason = look.failure { throw Fault("the poll failed: \(reason)") }
        do throws(ContractViolation) {
            _ = try ClusterSurvey(look)
        } catch {
            throw Fault(error.description)
        }
        return look
    }

    private func ask(_ program: inout AdapterProgram, _ request: [UInt8]) throws(Fault) -> [UInt8] {
        let run = program.ask(request, isCancelled: { false })
        switch run.output {
        case .success(let answer): return answer
        case .failure(let failure): throw Fault(failure.description(with: secrets.hidden(in: run.errors)))
        }
    }

    private static func read<Answer: Decodable>(_ type: Answer.Type, from answer: [UInt8]) throws(Fault) -> Answer {
        do throws(ContractViolation) {
            return try ContractMessage.read(type, from: Data(answer))
        } catch {
            throw Fault(error.description)
        }
    }

    private static func line(_ text: String) -> [UInt8] { Array((text + "\n").utf8) }
}
