import ArgumentParser
import Cluster
import Foundation
import Placement
import PlacementFiles
import Sidecar
import SidecarConfiguration
import Testing

@testable import MusterCLI

/// What `muster inspect` makes of RabbitMQ's management API.
@Suite struct RabbitMQManagementTests {
    private typealias Object = [String: Any]

    private func queue(_ name: String, _ more: Object = [:]) -> Object {
        more.merging([
            "vhost": "/", "name": name, "type": "quorum", "state": "running", "durable": true, "node": "a",
            "leader": "a", "members": ["a", "b", "c"], "online": ["a", "b", "c"], "arguments": [String](),
        ]) { given, _ in given }
    }

    private func look(
        _ queues: [Object], down: [String] = [], mute: [String] = [], total: Int? = nil
    ) throws -> BrokerLook {
        let nodes = ["a", "b", "c"].map { name -> Object in
            (down + mute).contains(name)
                ? ["name": name, "running": mute.contains(name), "disk_free": ""]
                : [
                    "name": name, "running": true, "disk_free": 3 << 30, "disk_free_limit": 1 << 30,
                    "mem_alarm": name == "b", "disk_free_alarm": false,
                ]
        }
        let summary: Object = [
            "node": "a", "rabbitmq_version": "4.2.5", "object_totals": ["queues": total ?? queues.count],
        ]
        let answers: [String: Any] = [
            "overview": summary, "nodes": nodes, "queues": queues,
            "feature-flags": [["name": "khepri_db", "state": "enabled"]],
        ]
        let look = try #require(BrokerKind.rabbitmq.profile.lookByAPI)
        return try look { target in
            let answer = try #require(answers[String(target.prefix { $0 != "?" })])
            return (200, Array(try JSONSerialization.data(withJSONObject: answer)))
        }
    }

    private func inspect(_ look: BrokerLook) throws -> Inspection {
        let cluster = InspectedCluster(try ClusterSurvey(look), kind: .rabbitmq, managed: TopicPatterns(["*"]))
        var configuration = ClusterConfiguration()
        configuration.act = .always
        configuration.balance = .load
        return try Inspection(cluster, choice: PlanChoice.parse([]), configuration: configuration)
    }

    /// For half a minute RabbitMQ goes on naming dead nodes as online, and as leaders.
    @Test func theNodesOverruleAQueuesFigures() throws {
        let look = try look([queue("kept"), queue("lost", ["leader": "c"])], down: ["c"])
        #expect(look.groups.map(\.leader) == ["a", nil])
        #expect(look.groups[0].members.map(\.lag) == [0, 0, nil])
        #expect(look.watched.map(\.key) == [["Khepri"]] && look.watched[0].members.map(\.lag) == [0, 0, nil])
        let rules = try inspect(self.look([queue("q", ["state": "minority"])], down: ["b", "c"])).risks.map(\.rule)
        #expect(rules.starts(with: [.quorumDown, .noLeader, .nodeDown]))
    }

    @Test func aStreamWithoutANamedLeaderIsLedByItsNode() throws {
        let streams = ["b", "c"].map { queue($0, ["type": "stream", "leader": NSNull(), "node": $0]) }
        let watched = try look(streams, down: ["c"]).watched.filter { $0.key != ["Khepri"] }
        #expect(watched.map(\.leader) == ["b", nil])
    }

    @Test func theReportHasTheFreeSpaceAndTheAlarms() throws {
        let inspection = try inspect(look([queue("q")]))
        let text = InspectionTable(inspection, showsAll: false, isColoured: false, width: 120).text
        #expect(text.contains("  2.0 GiB left") && text.contains("alarm: node b (memory)"), "\(text)")
    }

    /// Each node has 2 GiB left, on a disk of unknown size.
    @Test(arguments: [(900, 1), (1_100, 0)])
    func aPlanLeavesHalfOfTheSpace(megabytes: Int, copies: Int) throws {
        let small = queue("q", ["members": ["a", "b"], "online": ["a", "b"], "message_bytes": megabytes << 20])
        let cluster = InspectedCluster(try ClusterSurvey(look([small])), kind: .rabbitmq, managed: TopicPatterns(["*"]))
        let file = cluster.clusterFile().file
        #expect(try Planner().plan(nodes: file.nodes, partitions: file.partitions).replicaMoves == copies)
    }

    @Test func sizesComeFromArgumentsAndPolicies() throws {
        let queues = [
            queue("usual", ["members": ["a"]]), queue("one", ["arguments": ["x-quorum-initial-group-size": 1]]),
            queue("text", ["arguments": ["x-quorum-target-group-size": "5"]]),
            queue("odd", ["arguments": ["x-quorum-target-group-size": [5]]]),
            queue("policy", ["effective_policy_definition": ["target-group-size": 1_000]]),
        ]
        #expect(try look(queues).groups.map(\.wants) == [3, 1, 5, 3, 64])
        #expect(try look(queues).rules.unseen.last?.hasPrefix("how many members 1 queue should have") == true)
    }

    @Test(arguments: [(2.5, 500), (-1, 0), (1e300, 1 << 53 - 1)] as [(Double, UInt64)])
    func trafficIsTheRateTimesTheMeanSize(rate: Double, traffic: UInt64) throws {
        let figures: Object = [
            "messages": 10, "message_bytes": 2_000, "message_stats": ["publish_details": ["rate": rate]],
        ]
        #expect(try look([queue("q", figures)]).groups.map(\.traffic) == [traffic])
    }

    @Test func otherQueuesAreWatchedOrNamedAsUnseen() throws {
        let queues = [
            queue("journal", ["type": "stream"]), queue("new", ["members": ""]), queue("young", ["online": ""]),
            queue("postbox", ["type": "classic", "slave_nodes": ["b", "c"], "synchronised_slave_nodes": ["b"]]),
            queue("replies", ["type": "classic", "exclusive": true]),
        ]
        let look = try look(queues, mute: ["c"], total: 7)
        #expect(look.groups.isEmpty && look.watched.map(\.kind) == ["stream", "classic queue", "quorum"])
        #expect(look.watched[1].members.map(\.lag) == [0, 0, 1])
        #expect(
            look.rules.unseen.dropFirst() == [
                "the alarms and the free space of 1 node", "the members of 2 queues", "the stream coordinator",
                "2 queues, probably in virtual hosts in which the user has no permissions",
            ])
    }

    private func inquiry(_ url: String) throws -> ManagementInquiry {
        let environment = ["PATH": "/nowhere", "RABBITMQ_MANAGEMENT_URL": url]
        let inquiry = try ManagementInquiry(
            BrokerKind.rabbitmq.profile, environment: environment, timeout: .seconds(60), outputLimit: 1_000)
        return try #require(inquiry)
    }

    @Test(arguments: [
        ("http://u:p@h:1", "http://h:1/api/", "u:p"), ("https://u:p%40@h/mq/api/", "https://h/mq/api/", "u:p@"),
        (" http://u:a@/#%z@[::1]:2/#/queues\n", "http://[::1]:2/api/", "u:a@/#%z"),
    ])
    func theLoginStaysOutOfTheAddress(url: String, address: String, login: String) throws {
        let inquiry = try inquiry(url)
        #expect(inquiry.address == address && inquiry.login == login)
    }

    @Test(arguments: [
        "amqp://u:secret@h", "http://h:15672", "u:secret@h", "http://u:secret@127.0.0.1:1",
        "http://u:secret@h/#/nodes/rabbit@other", "http://u:a@secret#b@h/?x",
    ])
    func noFailureShowsThePassword(url: String) {
        let failure = #expect(throws: CommandFailure.self) { try inquiry(url).survey() }
        #expect(failure?.message.contains("secret") == false)
        #expect(failure?.message.contains(url.hasSuffix(":1") ? "curl is not in PATH" : "must look like") == true)
    }
}
