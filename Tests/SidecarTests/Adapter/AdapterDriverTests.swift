import Foundation
import Glibc
import Muster
import MusterAPI
import Placement
import SWIM
import SidecarConfiguration
import Synchronization
import SystemCalls
import TestSupport
import Testing

@testable import Cluster
@testable import Sidecar

/// The driver with a real program: `config/examples/adapter.py`, whose broker is a file.
@Suite(.realTime) struct AdapterDriverTests {
    private static let script = {
        let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
        return "/\(root)/config/examples/adapter.py"
    }()

    init() { signal(SIGPIPE, SIG_IGN) }

    /// A node whose members n1 to n3 have the brokers r1 to r3. It has the real ledger, and steps that the test sets.
    private final class Node: Sendable {
        static let ids = (1...3).map { MemberID(high: 0, low: $0) }
        private let ledger = Mutex<PolledBroker?>(nil)
        let steps: [ReplicaStep]
        let failures = Atomic(0)
        let overduePolls = Atomic(0)
        let absences = Atomic(0)
        let stops = Atomic(0)

        init(steps: [ReplicaStep] = []) { self.steps = steps }

        var reports: [ReplicaReport] { ledger.withLock { $0?.reports ?? [] } }

        var context: BrokerContext {
            BrokerContext(
                member: LocalMember(id: Self.ids[0], name: "n1", endpoint: Endpoint(ipv4: 1, port: 1), bootEpoch: 7),
                steps: ReplicaSteps(), desired: DesiredSteps(), report: { _ in },
                reportAbsence: { self.absences.add(1, ordering: .relaxed) }, name: { _ in nil },
                adapterInput: { input in self.ledger.withLock { self.take(input, &$0) } })
        }

        private func take(_ input: AdapterInput, _ ledger: inout PolledBroker?) -> AdapterOutput {
            let members = Self.ids.map { id in
                BrokerNames.Candidate(
                    member: Member(
                        id: id, name: "n\(id.low)", endpoint: Endpoint(ipv4: 1, port: 1),
                        incarnation: Incarnation(bootEpoch: 1)), broker: "r\(id.low)")
            }
            let cluster = PolledBroker.Surroundings(
                members: members, evidence: NodeStandings(Self.ids.map { ($0, NodeStanding(agent: .alive)) }),
                table: ReplicaTable(topics: []), nodeCount: 3)
            var output = AdapterOutput()
            switch input {
            case .attach(let memory, let timeout):
                ledger = PolledBroker(local: Self.ids[0], memory: memory, changeTimeout: timeout)
            case .look(let look?, let beganAt, let clock):
                _ = ledger?.take(look, beganAt: beganAt, clock: clock, in: cluster, at: .now())
                (output.reports, output.isLookTaken) = (ledger?.reports, true)
            case .changes(let changes, let beganAt, let clock):
                _ = ledger?.take(changes, beganAt: beganAt, clock: clock, in: cluster, at: .now())
                (output.reports, output.isLookTaken) = (ledger?.reports, true)
            case .look: failures.add(1, ordering: .relaxed)
            case .focus: output.focus = ledger?.focus(on: steps.map(\.partition))
            case .overdue: overduePolls.add(1, ordering: .relaxed)
            case .stopped: stops.add(1, ordering: .relaxed)
            case .throttle, .disksRefused: break
            case .ready: output.turns = ledger?.turns(for: steps, in: cluster, at: .now()) ?? []
            case .answers(let steps, let answers):
                for (step, answer) in zip(steps, answers) { ledger?.end(step, answer, at: .now()) }
            }
            output.memory = ledger?.memory
            return output
        }
    }

    private func driver(
        _ command: [String], in directory: DirectoryBrokerTests.Directory, name: String? = nil,
        interval: Duration = .milliseconds(50), expireAfter: Duration = .seconds(30)
    ) -> AdapterDriver {
        let command = BrokerCommand(
            path: command[0], arguments: Array(command.dropFirst()),
            environment: ["PATH": ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"],
            timeout: .seconds(20),
            outputLimit: 1 << 20)
        let logger = ContractFixture.logger
        return AdapterDriver(
            exchange: BrokerExchange(driver: "adapter", cluster: "c", settings: BrokerSettings(), logger: logger),
            looks: command, changes: command, interval: interval, expireAfter: expireAfter, brokerName: name,
            file: AdapterMemoryFile(path: directory.path + "/adapter.json"), logger: logger)
    }

    /// Runs a driver until a condition holds.
    private func running(
        _ driver: AdapterDriver, _ node: Node, until condition: @Sendable (BrokerRecord) -> Bool
    ) async throws -> BrokerRecord {
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            let context = node.context
            tasks.addTask { try await driver.run(context) }
            driver.exchange.desire(node.steps)
            var record = driver.exchange.record(isDetailed: true)
            while !condition(record) {
                try await Task.sleep(for: .milliseconds(10))
                record = driver.exchange.record(isDetailed: true)
            }
            tasks.cancelAll()
            return record
        }
    }

    @Test func theAdapterReportsAStopBetweenTwoPolls() async throws {
        let (directory, node) = (try DirectoryBrokerTests.Directory(), Node())
        let script = #"read -r x; echo '{"node":"r1","groups":[]}'; sleep 0.2; echo down >&5; read -r x"#
        let driver = driver(["/bin/sh", "-c", script], in: directory, interval: .seconds(3_600))
        let record = try await running(driver, node) { _ in node.stops.load(ordering: .relaxed) == 1 }
        #expect(record.counters["reports"] == 1)
    }

    @Test func anAdapterThatCrashesReportsNoStop() async throws {
        let (directory, node) = (try DirectoryBrokerTests.Directory(), Node())
        let driver = driver(["/bin/sh", "-c", "read -r x; kill -9 $$"], in: directory)
        _ = try await running(driver, node) { _ in node.failures.load(ordering: .relaxed) >= 3 }
        #expect(node.stops.load(ordering: .relaxed) == 0)
    }

    @Test func aNewStepCausesAPollAndItsEndDoesNot() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let script = #"while read -r x; do echo '{"node":"r1","groups":[]}'; done"#
        let driver = driver(["/bin/sh", "-c", script], in: directory, interval: .seconds(3_600))
        let context = Node().context
        let step = ReplicaStep(
            partition: PartitionID(topic: "a", index: 0), epoch: 1, generation: 1, action: .addLearner(Node.ids[1]),
            expectedIndex: 1, expectedVoters: [Node.ids[0]], leader: Node.ids[0])
        func polls() -> Int { Int(driver.exchange.record(isDetailed: false).counters["reports"] ?? 0) }
        let run = Task { try await driver.run(context) }
        defer { run.cancel() }
        while polls() < 1 { try await Task.sleep(for: .milliseconds(10)) }
        context.desired.replace(with: [step])
        while polls() < 2 { try await Task.sleep(for: .milliseconds(10)) }
        context.desired.replace(with: [])
        try await Task.sleep(for: .milliseconds(300))
        #expect(polls() == 2)
        run.cancel()
        try await run.value
    }

    @Test func aMemberIsAddedAndCopies() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let file = directory.path + "/groups.json"
        try #"[{"key":["/","orders"],"wants":2,"leader":"r1","bytes":1000,"members":{"r1":0,"r2":0}}]"#
            .write(toFile: file, atomically: true, encoding: .utf8)
        let node = Node()
        let driver = driver(["/usr/bin/env", "python3", Self.script, file, "r1"], in: directory)
        _ = try await running(driver, node) { $0.replicas == 1 }
        let before = try #require(node.reports.first)
        #expect(before.group.voters == Array(Node.ids[..<2]) && before.isCaughtUp && before.wantedReplicas == 2)
        // After a restart, the agent continues with the same number.
        var step = ReplicaStep(
            partition: before.partition, epoch: 3, generation: 1, action: .addLearner(Node.ids[2]),
            expectedIndex: before.group.index, expectedVoters: before.group.voters, leader: Node.ids[0])
        step.goal = ReplicaStep.Goal(voters: Node.ids)
        let later = Node(steps: [step])
        let again = self.driver(["/usr/bin/env", "python3", Self.script, file, "r1"], in: directory)
        let record = try await running(again, later) { _ in later.reports.first?.group.voters.count == 3 }
        let after = try #require(later.reports.first)
        #expect(after.group.index > before.group.index && after.group.epoch == 3 && after.group.voters == Node.ids)
        #expect(record.words?.first?.op == .addLearner && record.lastProblem == nil)
    }

    @Test(arguments: [
        ("exit 3", "failed_look_status", "the command exited with status 3"),
        (
            "read -r x; echo '{}'; cat", "failed_look_bad_output",
            "cannot parse the command's output: the message: "
        ),
        (
            #"read -r x; echo '{"node":"r2","groups":[]}'; cat"#, "failed_look_bad_output",
            "cannot parse the command's output: node: the broker's name is \"r2\", but \"node.broker\" is \"r1\""
        ),
    ])
    func failuresAreCountedAndShown(script: String, counter: String, problem: String) async throws {
        let node = Node()
        let driver = driver(["/bin/sh", "-c", script], in: try DirectoryBrokerTests.Directory(), name: "r1")
        let record = try await running(driver, node) { $0.counters[counter] ?? 0 >= 2 }
        #expect(record.lastProblem?.hasPrefix(problem) == true, "\(record.lastProblem ?? "")")
        #expect(record.state == .waiting && node.reports == [])
        // The node hears of each failure at once, and not only when the last look has expired.
        #expect(node.failures.load(ordering: .relaxed) >= 2)
    }

    /// A question waits for a look that begins after it, and the adapter is told to use nothing that it has kept.
    @Test func aQuestionGetsAFreshLook() async throws {
        let script = #"""
            while read -r x; do
                case $x in *'"fresh":true'*) sleep 0.2; key=fresh;; *) key=${key:-kept};; esac
                echo '{"node":"r1","groups":[{"key":["'$key'"],"wants":1,"leader":"r1","members":{"r1":0}}]}'
            done
            """#
        let (node, directory) = (Node(), try DirectoryBrokerTests.Directory())
        let driver = driver(["/bin/sh", "-c", script], in: directory)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { try await driver.run(node.context) }
            while node.reports.isEmpty { try await Task.sleep(for: .milliseconds(10)) }
            #expect(node.reports.first?.partition.topic == "kept")
            await driver.exchange.freshLooks.wait()
            #expect(node.reports.first?.partition.topic == "fresh")
            tasks.cancelAll()
        }
    }

    /// A program reads its credentials only when it starts.
    @Test func aReloadStartsTheProgramAgainWithItsNewVariables() async throws {
        let script = #"""
            while read -r x; do
                echo '{"node":"r1","groups":[{"key":["'${WORD:-first}'"],"wants":1,"leader":"r1","members":{"r1":0}}]}'
            done
            """#
        let (node, directory) = (Node(), try DirectoryBrokerTests.Directory())
        let driver = driver(["/bin/sh", "-c", script], in: directory)
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            tasks.addTask { try await driver.run(node.context) }
            while node.reports.isEmpty { try await Task.sleep(for: .milliseconds(10)) }
            let restart = driver.exchange.restartAdapter.withLock { $0 }
            restart?(AdapterSuccessor(environment: ["WORD": "second"]))
            await driver.exchange.freshLooks.wait()
            #expect(node.reports.contains { $0.partition.topic == "second" })
            tasks.cancelAll()
        }
    }

    @Test func aNameThatEndsWithAnUnderscorePassesAllSuchVariables() {
        let adapter = AdapterConfiguration(command: ["/bin/true"], environment: ["PATH", "AWS_"])
        let own = ["PATH": "/bin", "PATHS": "x", "AWS_REGION": "a", "AWS": "x", "MY_AWS_KEY": "x"]
        #expect(adapter.variables(inheriting: own) == ["PATH": "/bin", "AWS_REGION": "a"])
    }

    @Test func aPollThatHangsIsReportedAsOverdueAndTheLastOneExpires() async throws {
        let script = #"read -r x; echo '{"node":"r1","groups":[]}'; sleep 600"#
        let (node, directory) = (Node(), try DirectoryBrokerTests.Directory())
        let driver = driver(["/bin/sh", "-c", script], in: directory, expireAfter: .seconds(1))
        let record = try await running(driver, node) {
            $0.state == .expired && node.overduePolls.load(ordering: .relaxed) > 0
        }
        #expect(node.absences.load(ordering: .relaxed) > 0 && record.counters["expirations"] ?? 0 > 0)
        // The stop has interrupted the poll, which is no failure of the broker.
        #expect(node.failures.load(ordering: .relaxed) == 0)
    }

    @Test func watchedGroupsAreHandedOverAHundredAtATime() async throws {
        let script = """
            import json, sys
            for line in sys.stdin:
                request = json.loads(line)
                names = [group["key"][0] for group in request["groups"] if group["kind"] == "consumer"]
                assert request["do"] == "hand-over" and len(names) <= 100
                answers = [{"7": {"refused": "not\\nnow"}, "120": {"failed": "no answer"}}.get(name, {}) for name in names]
                print(json.dumps({"answers": [] if "200" in names else answers}), flush=True)
            """
        let driver = driver(["/usr/bin/env", "python3", "-c", script], in: try DirectoryBrokerTests.Directory())
        let session = AdapterSession(
            node: { _ in nil }, expectedName: nil, looks: driver.looks, changes: driver.changes,
            memory: AdapterMemoryKeeper(file: driver.file, saved: AdapterMemory()))
        let groups = (0..<350).map { WatchedGroup.ID(kind: "consumer", key: ["\($0)"], name: "\($0)") }
        let results = await session.handOver(groups)
        await session.stop()
        try #require(results.map(\.group) == groups)
        #expect(results.compactMap(\.refusal) == ["not now"] && results[7].refusal != nil)
        #expect(results.indices.filter { results[$0].failure != nil } == [120] + Array(200..<350))
    }

    @Test func onlyTheOutputLimitBoundsTheAnswersToABatch() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let script = """
            import json, sys
            for line in sys.stdin:
                print(json.dumps({"answers": [{"refused": "x" * 1000}, {"failed": "y" * 1000}] * 50}), flush=True)
            """
        try script.write(toFile: directory.path + "/adapter.py", atomically: true, encoding: .utf8)
        let configuration = try AgentConfiguration(
            parsing: """
                cluster: {name: c}
                node: {name: n1, bind: "127.0.0.1:7946", state_directory: s}
                security: {keyring: k.json}
                driver: {kind: adapter, adapter: {command: [/usr/bin/python3, \(directory.path)/adapter.py]}}

                """, file: directory.path + "/muster.yaml")
        let driver = try #require(
            Agent.makeDriver(configuration, logger: ContractFixture.logger).driver as? AdapterDriver)
        let session = AdapterSession(
            node: { _ in nil }, expectedName: nil, looks: driver.looks, changes: driver.changes,
            memory: AdapterMemoryKeeper(file: driver.file, saved: AdapterMemory()))
        let results = await session.handOver(
            (0..<100).map { WatchedGroup.ID(kind: "consumer", key: ["\($0)"], name: "\($0)") })
        await session.stop()
        let length = BrokerContract.longestText
        #expect(results.count { $0.refusal == String(repeating: "x", count: length) } == 50)
        #expect(results.count { $0.failure == .reported(String(repeating: "y", count: length)) } == 50)
    }

    @Test func aChangeBeginsAlthoughItsEpochCannotBeSaved() async throws {
        let look = #"{"node":"r1","groups":[{"key":["a"],"wants":1,"leader":"r1","members":{"r1":0}}]}"#
        let script = "while read -r x; do case $x in *change*) echo '{}';; *) echo '\(look)';; esac; done"
        let (directory, node) = (try DirectoryBrokerTests.Directory(), Node())
        _ = try await running(driver(["/bin/sh", "-c", script], in: directory), node) { $0.replicas == 1 }
        let group = try #require(node.reports.first?.group)
        var step = ReplicaStep(
            partition: PartitionID(topic: "a", index: 0), epoch: 3, generation: 1, action: .addLearner(Node.ids[1]),
            expectedIndex: group.index, expectedVoters: group.voters, leader: Node.ids[0])
        step.goal = ReplicaStep.Goal(voters: Array(Node.ids[..<2]))
        try #require(mkdir(directory.path + "/adapter.json.new", 0o700) == 0)
        let record = try await running(driver(["/bin/sh", "-c", script], in: directory), Node(steps: [step])) {
            $0.words?.isEmpty == false
        }
        #expect(record.words?.first?.result == .accepted)
    }

    @Test func theGroupsThatWereHandedOverAreSaved() throws {
        var memory = SavedBrokerState()
        memory.failbackMarks = [7, .max]
        let kept = try JSONDecoder().decode(AdapterMemory.self, from: JSONEncoder().encode(AdapterMemory(memory)))
        #expect(kept.restored.failbackMarks == [7, .max])
    }

    /// 0.1.0 saved the groups by topic.
    @Test func theMemoryOfEarlierReleasesIsRead() throws {
        let text =
            #"{"configurations":{"shop/orders":{"epoch":3,"index":7,"members":["r1"]}},"epoch":4,"identities":{}}"#
        let memory = try JSONDecoder().decode(AdapterMemory.self, from: Data(text.utf8)).restored
        let partition = PartitionID(topic: "shop/orders", index: 0)
        #expect(memory.epoch == 4 && memory.configurations == [.init(partition, index: 7, epoch: 3, members: ["r1"])])
        let kept = try JSONDecoder().decode(AdapterMemory.self, from: JSONEncoder().encode(AdapterMemory(memory)))
        #expect(kept.restored == memory)
    }

    /// A slow change does not delay reading the broker's state, and its reason for a refusal is passed on. A deferred
    /// one is repeated.
    @Test(arguments: [#"{"refused":"not today"}"#, #"{"deferred":true}"#])
    func looksGoOnDuringAChange(firstAnswer: String) async throws {
        let look = #"{"node":"r1","groups":[{"key":["a"],"wants":1,"leader":"r1","members":{"r1":0}}]}"#
        let script = """
            a='\(firstAnswer)'
            while read -r x; do case $x in *change*) sleep 0.5; echo "$a"; a='{"refused":"not today"}';; *) echo '\(look)';; esac; done
            """
        let directory = try DirectoryBrokerTests.Directory()
        let node = Node()
        let driver = driver(["/bin/sh", "-c", script], in: directory)
        _ = try await running(driver, node) { $0.replicas == 1 }
        let group = try #require(node.reports.first?.group)
        var step = ReplicaStep(
            partition: PartitionID(topic: "a", index: 0), epoch: 3, generation: 1, action: .addLearner(Node.ids[1]),
            expectedIndex: group.index, expectedVoters: group.voters, leader: Node.ids[0])
        step.goal = ReplicaStep.Goal(voters: Array(Node.ids[..<2]))
        let later = Node(steps: [step])
        let again = self.driver(["/bin/sh", "-c", script], in: directory)
        let record = try await running(again, later) { $0.words?.isEmpty == false }
        #expect(record.words?.first?.reason == ReasonRecord(rule: "broker-refused", text: "not today"))
        #expect(record.counters["reports"] ?? 0 >= 3)
    }
}
