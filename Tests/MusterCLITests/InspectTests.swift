import ArgumentParser
import Cluster
import Foundation
import Placement
import PlacementFiles
import SWIM
import Sidecar
import TestSupport
import Testing

@testable import MusterCLI
@testable import SidecarConfiguration

/// What `muster inspect` makes of an adapter's overview.
@Suite struct InspectTests {
    private typealias Object = [String: Any]

    /// A partition as Kafka's adapter shows it. `1 2? 3!` means that 1 leads, 2 is behind, and 3 is not reached.
    private func group(_ name: String, _ replicas: String, _ more: Object = [:]) -> Object {
        let words = replicas.split(separator: " ")
        let names = words.map { String($0.filter(\.isNumber)) }
        let lags = words.map { word -> Any in
            if word.hasSuffix("!") { return NSNull() }
            return word.hasSuffix("?") ? 5 : 0
        }
        let leader: Any = words.first { $0.allSatisfy(\.isNumber) }.map(String.init) ?? NSNull()
        return more.merging([
            "key": [name], "wants": names.count, "votes": "none", "leader": leader, "prefers": names[0], "order": names,
            "bytes": 100, "members": Dictionary(uniqueKeysWithValues: zip(names, lags)),
        ]) { given, _ in given }
    }

    private func watched(_ kind: String, _ name: String, _ replicas: String) -> Object {
        group(name, replicas, ["kind": kind, "relayed": true]).filter {
            ["kind", "key", "leader", "members", "relayed"].contains($0.key)
        }
    }

    /// Nodes 1, 2 and so on, each in the rack of its letter.
    private func nodes(_ racks: String, _ more: [Int: Object] = [:]) -> Object {
        Dictionary(
            uniqueKeysWithValues: racks.enumerated().filter { $1 != "-" }.map { index, rack in
                ("\(index + 1)", (more[index + 1] ?? [:]).merging(["rack": "\(rack)"]) { given, _ in given })
            })
    }

    private func inspect(_ look: Object, manage: [String] = ["*"]) throws -> Inspection {
        let data = try JSONSerialization.data(withJSONObject: look.merging(["node": "1"]) { given, _ in given })
        let survey = try ClusterSurvey(ContractMessage.read(BrokerLook.self, from: data))
        let cluster = InspectedCluster(survey, kind: .kafka, managed: TopicPatterns(manage))
        var configuration = ClusterConfiguration()
        configuration.act = .always
        (configuration.balance, configuration.managedPatterns) = (.load, manage)
        return try Inspection(cluster, choice: PlanChoice.parse([]), configuration: configuration)
    }

    private func inspect(_ nodes: Object, _ groups: [Object], _ more: Object = [:]) throws -> Inspection {
        try inspect(
            more.merging(["relays": true, "groups": groups, "overview": ["nodes": nodes]]) { given, _ in given })
    }

    private func room(free: Int, reserve: Int = 0) -> Object {
        ["room": ["capacity": 1_000, "free": free, "reserve": reserve]]
    }

    private func risks(_ inspection: Inspection) -> [String] {
        inspection.risks.map {
            ([$0.rule.rawValue] + $0.nodes + $0.groups.names.values.joined().sorted()).joined(separator: " ")
        }
    }

    private func outages(_ inspection: Inspection) -> [String] {
        inspection.outages.filter { !$0.isHarmless }.map {
            "\($0.kind) \($0.name): \($0.consequences.joined(separator: "; "))"
        }
    }

    private func moves(_ inspection: Inspection) -> [String] {
        inspection.plan.moves.filter { !$0.add.isEmpty }.map {
            "\($0.partition) +\($0.add.joined()) -\($0.remove.joined())"
        }
    }

    // MARK: - Risks

    @Test func aHealthyClusterHasNoRisk() throws {
        let groups = ["1 2 3", "2 3 1", "3 1 2"].map { group($0, $0, ["needs": 2]) }
        let inspection = try inspect(nodes("abc", [1: room(free: 600)]), groups)
        #expect(
            InspectionTable(inspection, showsAll: false, isColoured: false, width: 60).text == """
                no risks found: Kafka, 3 nodes in 3 racks, 3 partitions, 900 B

                NODE  RACK  REPLICAS  LEADERS  DATA       DISK
                1     a     ███ 3     ███ 1    ███ 300 B  █░░ 40 %, 600 B left
                2     b     ███ 3     ███ 1    ███ 300 B
                3     c     ███ 3     ███ 1    ███ 300 B

                IF THIS FAILS  WHAT STOPS
                any node       nothing
                any rack       nothing

                WHAT MUSTER WOULD DO
                nothing to move
                """)
    }

    /// Disks of 1,000 bytes with some bytes used, named `/1`, `/2` and so on.
    private func disks(_ used: [Int], _ flags: [Int: String] = [:], _ more: Object = [:]) -> Object {
        let list: [Object] = used.enumerated().map { index, bytes in
            var disk: Object = ["path": "/\(index + 1)", "capacity": 1_000, "free": 1_000 - bytes]
            if let flag = flags[index + 1] { disk[flag] = true }
            return disk
        }
        return ["disks": more.merging(["list": list]) { given, _ in given }]
    }

    @Test func eachDiskIsShown() throws {
        let facts: [Int: Object] = [1: disks([750, 250, 500, 0], [3: "cordoned", 4: "failed"])]
        let inspection: Inspection = try inspect(
            nodes("abc", facts), ["1 2 3", "2 3 1", "3 1 2"].map { group($0, $0) })
        let text: String = InspectionTable(inspection, showsAll: false, isColoured: false, width: nil).text
        #expect(
            text.contains(
                """
                NODE  DISK  STATE       SIZE  USED
                1     /1    open      1000 B  ████████░░ 75 %, 250 B left
                1     /2    open      1000 B  ███░░░░░░░ 25 %, 750 B left
                1     /3    cordoned  1000 B  █████░░░░░ 50 %, 500 B left
                1     /4    failed         -
                """))
        #expect(risks(inspection) == ["failed-disk 1", "disk-uneven 1"])
        #expect(
            text.contains("node 1 (/1 at 75 %, mean 50 %)") && inspection.risks.last?.commands == ["muster rebalance"])
        #expect(inspection.cost == ["nothing to move between nodes"])
        #expect(InspectionPage(inspection, showsAll: false, time: Date()).html.contains("<td>cordoned</td>"))
        #expect(try OutputFormat.json(inspection, isPretty: false).contains(#""state":"cordoned""#))
    }

    @Test func diskRisksAreAboutSingleDisks() throws {
        let facts: [Int: Object] = [
            1: disks([970, 900]), 2: disks([600, 0]), 3: disks([750, 0], [2: "cordoned"]),
            4: disks([750, 0], [:], ["unsafe": "it may fail"]),
        ]
        let inspection: Inspection = try inspect(nodes("abcd", facts), [group("t", "1 2 3")])
        #expect(risks(inspection) == ["disk-full 1", "disk-filling 1", "disk-uneven 4"])
        #expect(inspection.risks.first?.text.contains("node 1 (30 B left on /1)") == true)
        #expect(inspection.risks.last?.commands == nil)
    }

    @Test func aRunningBrokerWithAFailedDiskNeedNotBeStarted() throws {
        let inspection = try inspect(nodes("ab", [2: ["failedDisks": ["/d"]]]), [group("t", "2!", ["failed": ["2"]])])
        let advice = try #require(inspection.risks.first { $0.rule == .noLeader }).text
        #expect(advice.hasSuffix("Their nodes are running: repair the failed disks, and restart their brokers"))
    }

    @Test func aTieredReplicaCountsWithItsOwnSize() throws {
        let inspection = try inspect(nodes("abc"), [group("t", "1 2 3", ["sizes": ["3": 7]])])
        #expect(inspection.nodes.map(\.now.bytes) == [100, 100, 7])
        #expect(inspection.nodes.map(\.planned.bytes) == [100, 100, 7])
    }

    @Test func reservedSpaceIsNoFullDisk() throws {
        let facts = [1: room(free: 10)]
        #expect(try risks(inspect(nodes("abc", facts), [group("t", "1 2 3")])).contains("disk-full 1"))
        let reserved = group("t", "1 2 3", ["reserves": 990])
        #expect(try risks(inspect(nodes("abc", facts), [reserved])) == ["disk-filling 1"])
    }

    @Test(arguments: 1...200 as ClosedRange<UInt64>) func healthFailsExactlyForTheRisksOfThePresent(seed: UInt64) throws
    {
        var random = RandomGenerator(seed: seed)
        func isRare() -> Bool { random.next() % 12 == 0 }
        let isDown = (1...4).map { $0 > 1 && isRare() }
        let troubles: [Object] = [
            room(free: 30), room(free: 100), ["alarms": ["disk"]], ["failedDisks": ["/d"]], ["drained": true],
            disks([980, 100]),
        ]
        var facts: [Int: Object] = [:]
        for node in 1...4 where isRare() { facts[node] = troubles[Int(random.next() % 6)] }
        let groups = (0..<3).map { first in
            let replicas = (first...first + Int(random.next() % 3)).map { place in
                "\(place % 4 + 1)" + (isDown[place % 4] ? "!" : isRare() ? "?" : "")
            }
            return group("t\(first)", replicas.joined(separator: " "), ["needs": isRare() ? 2 : 1])
        }
        let racks = String(zip("abcd", isDown).map { $1 ? "-" : $0 })
        let inspection = try inspect(nodes(racks, facts), groups)
        let brokers = try #require(inspection.cluster.survey.overview).nodes.map {
            ClusterPoll.Broker(name: $0, rules: $1.rules.with($1.disks), isDrained: $1.isDrained)
        }
        let health = StandaloneHealth(ClusterPoll(inspection.cluster.look, brokers: brokers), configuration: .init())
        let present = inspection.risks.filter {
            $0.severity == .critical || [.missingReplicas, .behind].contains($0.rule)
        }
        #expect(health.isHealthy == present.isEmpty, "\(health.headline); \(risks(inspection))")
    }

    @Test func risksComeWorstFirst() throws {
        let facts = [
            1: room(free: 120), 2: room(free: 330, reserve: 300), 3: ["alarms": ["memory"]], 4: ["failedDisks": ["/d"]],
        ]
        let inspection = try inspect(
            nodes("aabb-", facts),
            [
                group("alone", "3"), group("close", "1 2"), group("short", "1 3 5!"), group("late", "1 3 2?"),
                group("stalled", "1 5!", ["needs": 2]), group("gone", "5!"),
                group("broken", "1 3 4", ["failed": ["4"]]),
                group("moving", "1 3 2?", ["wants": 2, "becomes": ["1", "2"]]),
                group("swapped", "1 3", ["leader": "3"]),
            ], ["unseen": ["topic x"], "watched": [watched("quorum", "controllers", "1 8! 9!")]])
        #expect(
            risks(inspection) == [
                "quorum-down controllers", "no-leader gone/0", "writes-stopped stalled/0", "alarm 3", "disk-full 2",
                "failed-disk 4", "node-down 5 8 9", "missing-replicas broken/0 short/0", "behind late/0",
                "node-failure 1 3", "one-rack close/0", "rack-failure a b", "disk-filling 1",
                "one-replica alone/0 gone/0", "unseen", "changing moving/0", "other-leader swapped/0",
            ])
        #expect(inspection.verdict == "6 critical risks, 9 warnings")
    }

    @Test func whatStopsFollowsTheBrokersOwnRules() throws {
        let inspection = try inspect(
            nodes("aab"),
            [
                group("any", "1 2 3"), group("two", "1 2? 3", ["needs": 2]),
                group("raft", "1 2 3", ["votes": "at-once"]),
                group("stalled", "2 3?", ["needs": 2]),
            ], ["watched": [watched("quorum", "controllers", "3 8 9!"), watched("consumer", "billing", "2")]])
        #expect(
            outages(inspection) == [
                "node 3: metadata quorum is lost: the quorum 'controllers'; writes stop: 1 partition (two/0)",
                "rack b: metadata quorum is lost: the quorum 'controllers'; writes stop: 1 partition (two/0)",
                "node 8: metadata quorum is lost: the quorum 'controllers'",
                "rack a: no in-sync replica is left: 1 consumer (billing), 1 partition (stalled/0); "
                    + "writes stop: 2 partitions (raft/0, two/0)",
                "node 2: no in-sync replica is left: 1 consumer (billing), 1 partition (stalled/0)",
                "node 1: writes stop: 1 partition (two/0)",
            ])
        #expect(inspection.nodes.map(\.state) == [.up, .up, .up, .quorumOnly, .down])
        #expect(risks(inspection).contains("no-rack 8"))
    }

    @Test func groupsWithOneReplicaShareOneRow() throws {
        let groups = (1...4).map { group("log\($0)", "\($0)") } + [group("two", "1 3", ["needs": 2])]
        let inspection = try inspect(nodes("abcd"), groups)
        #expect(
            inspection.outageRows(most: 10).map { "\($0.subject): \($0.consequences.joined())" }.suffix(4) == [
                "rack c: writes stop: 1 partition (two/0)",
                "the only replica's node: 4 partitions (log1/0, log2/0, log3/0 and 1 more)",
                "any other node: nothing else", "any other rack: nothing else",
            ])
        #expect(inspection.outageRows(most: .max).count == 8)
    }

    @Test func aNumberedNodeShowsItsHost() throws {
        let inspection = try inspect(nodes("ab", [2: ["host": "k4"]]), [group("a", "1 2")])
        #expect(InspectionTable(inspection, showsAll: false, isColoured: false).text.contains("\n2     k4    b "))
    }

    @Test func theOptionsOfKafkasToolsNameTheCluster() throws {
        let command = try InspectCommand.parse(["--bootstrap-server", "k1:9092"])
        #expect(try source(command.kafka.settings).kind == .kafka && command.settings.isEmpty)
    }

    @Test func aBrokerIsDownEvenIfItsControllerVotes() throws {
        let inspection = try inspect(
            nodes("ab-"), [group("a", "1 3!")], ["watched": [watched("quorum", "controllers", "1 2? 3")]])
        #expect(inspection.nodes.last?.state == .down && moves(inspection) == ["a/0 +2 -3"])
        #expect(outages(inspection).contains { $0.hasPrefix("node 3: metadata quorum is lost") })
    }

    /// Such an adapter shows the members only of the groups that its node leads.
    @Test func anAdapterWithoutAnOverviewIsNotTakenForMoreThanItTells() throws {
        let inspection = try inspect([
            "groups": [group("own", "1 2 3!"), group("other", "4! 1!", ["leader": "4"])], "hidden": 2,
        ])
        #expect(inspection.nodes.map(\.state) == [.up, .up, .down, .up])
        #expect(
            risks(inspection) == ["node-down 3", "missing-replicas own/0", "unseen", "unseen", "unseen", "no-rack"])
    }

    // MARK: - The plan

    @Test func theWavesKeepKafkasOrderAndReplaceAFailedDisk() throws {
        let inspection = try inspect(
            nodes("abcd", [2: ["failedDisks": ["/d"]]]), [group("a", "3 2 1", ["partition": 7, "failed": ["2"]])])
        let waves = try KafkaWaves(inspection.plan).waves
        #expect(
            waves.map(\.reassignment.json) == [
                #"{"partitions":[{"partition":7,"replicas":[3,1,4],"topic":"a"}],"version":1}"#
            ])
        #expect(inspection.nodes.map(\.planned.replicas) == [1, 0, 1, 1])
    }

    @Test(arguments: ["room", "full", "alarms", "drained", "tags"])
    func noReplicaGoesWhereTheBrokerForbidsIt(rule: String) throws {
        let facts = [
            "room": room(free: 200), "full": room(free: 100), "alarms": ["alarms": ["disk"]],
            "drained": ["drained": true],
            "tags": ["tags": ["old"]],
        ]
        let groups = [group("a", "1 2!", ["requires": ["ssd"]])]
        #expect(try moves(inspect(nodes("a-b", [3: room(free: 900)]), groups)) == ["a/0 +3 -2"])
        #expect(try moves(inspect(nodes("a-b", [3: facts[rule] ?? [:]]), groups)) == [])
    }

    @Test func groupsStayIfTheyHaveNoLeaderOrAreNotManaged() throws {
        let groups = [
            group("free", "1 2!"), group("headless", "1? 2!"), group("moving", "1 2!", ["becomes": ["1", "2"]]),
            group("tmp.a", "1 2!"),
        ]
        let inspection = try inspect(
            ["relays": true, "groups": groups, "overview": ["nodes": nodes("a-b")]], manage: ["*", "!tmp.*"])
        // Agents replace a change of the broker that waits for a dead node.
        #expect(
            moves(inspection) == ["free/0 +3 -2", "moving/0 +3 -2"] && inspection.kept.map(\.topic) == ["headless"])
        #expect(inspection.nodes.map(\.planned.replicas) == [4, 2, 2])
    }

    @Test func bytesAreEvenedOutUnlessTheyAreTrifling() throws {
        for (unit, isMoved) in [(1 << 30, true), (1 << 10, false)] {
            let groups = (0..<8).map { group("t\($0)", $0 < 4 ? "1" : "2", ["bytes": $0 < 4 ? 3 * unit : unit]) }
            #expect(try moves(inspect(nodes("aa"), groups)).isEmpty != isMoved)
        }
    }

    // MARK: - Outputs

    @Test func theClusterFileIsReadBack() throws {
        let facts = [1: room(free: 500).merging(["rack": #"a"\"#]) { $1 }, 2: ["failedDisks": ["/d"], "tags": []]]
        let groups = [group(#"q"\ü"#, "3 1 4!", ["requires": ["ssd"]]), group("b", "1 2", ["failed": ["2"]])]
        let file = try inspect(nodes("abc-", facts), groups).cluster.clusterFile().file
        let read = try ClusterFile(anyForm: Data(file.json.utf8), file: "f", brokers: nil)
        #expect(read.nodes == file.nodes && read.rules == file.rules && !read.rules.isEmpty)
        #expect(read.broker == "kafka" && read.disks == ["1": ClusterFile.Disk(size: 1_000, free: 500, reserve: 0)])
        #expect(read.nodes.map(\.state) == [.up, .cordoned, .up, .dead] && read.nodes[0].capacity == 550)
        #expect(
            read.partitions.map(\.replicas) == [["1"], ["3", "1", "4"]] && read.partitions[1] == file.partitions[1])
    }

    @Test func theJSONNamesEveryGroup() throws {
        let inspection = try inspect(nodes("ab"), (0..<5).map { group("t\($0)", "1") })
        let report = try #require(
            JSONSerialization.jsonObject(with: Data(OutputFormat.json(inspection).utf8)) as? Object)
        let first = (report["outages"] as? [Object])?.first
        #expect(first?["offline"] as? [String: [String]] == ["partition": (0..<5).map { "t\($0)/0" }])
        #expect((report["risks"] as? [Object])?.first?["rule"] as? String == "node-failure")
        #expect(((report["plan"] as? Object)?["moves"] as? [Object])?.count == 2)
    }

    @Test func textsOfUsersStayTextOnThePage() throws {
        let evil = #"<x y="'&>"#
        let overview: Object = [
            "broker": evil, "nodes": [evil: ["rack": evil, "alarms": [evil]], "2": ["rack": "b"]],
        ]
        let group: Object = ["key": [evil], "wants": 2, "leader": evil, "members": [evil: 0]]
        let inspection = try inspect([
            "relays": true, "cluster": evil, "unseen": [evil], "groups": [group], "overview": overview,
        ])
        let html = InspectionPage(inspection, showsAll: false, time: Date()).html
        #expect(!html.contains("<x") && !html.contains("y=\"'") && !inspection.plan.moves.isEmpty)
        #expect(html.contains("<td>&lt;x y=&quot;&#39;&amp;&gt;/0</td>"))
    }

    // MARK: - The broker to ask

    private func source(_ settings: [String], environment: [String: String] = [:]) throws -> InspectionSource {
        var host = HostView(programs: [.init(arguments: ["nats-server"]), .init(arguments: ["nats-server"])]) { _ in nil
        }
        host.environment = environment
        return try InspectionSource(settings: settings, on: host)
    }

    @Test func optionsOrAVariableNameTheBroker() throws {
        let login = ["NATS_URL": "nats://sys:pw@h"]
        let kafka = try source(["--driver-kafka-bootstrap", "k1:9092"], environment: login).configuration.adapter
        #expect(kafka?.command.dropFirst() == ["--bootstrap", "k1:9092"] && kafka?.variables["NATS_URL"] == nil)
        let nats = try source([], environment: login).configuration.adapter
        #expect(nats?.command.count == 1 && nats?.variables == login)
        let api = try source([], environment: ["RABBITMQ_MANAGEMENT_URL": "http://u:p@mq1:15672"])
        #expect(api.kind == .rabbitmq && api.management?.address == "http://mq1:15672/api/")
        let file = try source(["--driver-nats-users", "/u"], environment: login).configuration.adapter
        #expect(file?.command.dropFirst() == ["/u"])
        for settings in [["--node-weight", "2"], ["--driver-kind", "watch"]] {
            #expect(throws: (any Error).self) { try source(settings, environment: login) }
        }
        let failure = #expect(throws: CommandFailure.self) {
            try InspectionSource(settings: [], on: HostView(programs: []) { _ in nil })
        }
        #expect(failure?.status == Exit.notFound && failure?.message.contains("--bootstrap-server") == true)
    }

    private func inspect(throttles: [Object]) throws -> Inspection {
        let overview: Object = ["nodes": nodes("abc"), "throttles": throttles]
        return try inspect(["relays": true, "groups": [group("a", "1 2 3")], "overview": overview])
    }

    @Test func abandonedThrottlesAreRisksWithTheirCommands() throws {
        let long = "kafka-configs.sh --add-config '<a  b>' " + String(repeating: "--option ", count: 40) + "end"
        let inspection = try inspect(throttles: [
            ["name": "the list of a", "state": "leftover", "remove": long],
            ["name": "the rate of 2", "node": "2", "state": "paused", "remove": "unpause 2"],
        ])
        #expect(risks(inspection) == ["throttle-paused 2", "throttle-leftover"])
        #expect(inspection.verdict == "1 critical risk, 1 warning")
        let table = InspectionTable(inspection, showsAll: false, isColoured: false, width: 80)
        let lines = table.text.split(separator: "\n").map { String($0.drop { $0 == " " }) }
        #expect(lines.contains(long) && lines.contains("unpause 2"))
        let json = try JSONSerialization.jsonObject(with: JSONEncoder().encode(inspection)) as? Object
        #expect((json?["risks"] as? [Object])?.map { $0["commands"] as? [String] } == [["unpause 2"], [long]])
        #expect(InspectionPage(inspection, showsAll: false, time: Date()).html.contains("&lt;a  b&gt;"))
    }

    @Test func theThrottleOfARunningCopyIsOnlyANote() throws {
        let inspection = try inspect(throttles: [["name": "the rate of 2", "state": "active", "remove": "remove 2"]])
        #expect(risks(inspection) == ["throttled"] && inspection.verdict == "no risks found")
    }

    @Test(arguments: [["remove": "a\nb"], ["name": ""], ["state": "other"], ["node": "\u{1B}"], ["rate": "1"]])
    func invalidThrottlesAreRejected(change: [String: String]) {
        let throttle = ["name": "a", "state": "paused", "remove": "b"].merging(change) { $1 }
        #expect(throws: ContractViolation.self) { try inspect(throttles: [throttle]) }
    }

    /// The adapter copies its requests into a file.
    @Test func theBrokerGetsOneLookAndNothingElse() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "muster-inspect-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        let example =
            Repository.path("config/examples/adapter.py")
        let broker: Object = ["groups": [group("a", "1 2? 3!")], "of": ["4": ["rack": "r"]]]
        try JSONSerialization.data(withJSONObject: broker).write(to: folder.appending(path: "broker"))
        let script = """
            cd '\(folder.path)'
            while read -r line; do echo "$line" >> requests; echo "$line" | python3 '\(example)' broker 2; done
            """
        try Data(script.utf8).write(to: folder.appending(path: "adapter"))
        let source = try source(
            ["--driver-adapter-command", "/bin/sh \(folder.path)/adapter"],
            environment: ProcessInfo.processInfo.environment)
        let cluster = try await source.read()
        #expect(
            cluster.nodes.map { "\($0.name) \($0.state)" } == ["4 up", "1 up", "2 up", "3 down"]
                && cluster.unseen.isEmpty)
        let requests = try String(contentsOf: folder.appending(path: "requests"), encoding: .utf8)
        #expect(requests == #"{"contract":10,"do":"look","overview":true}"# + "\n")
    }
}
