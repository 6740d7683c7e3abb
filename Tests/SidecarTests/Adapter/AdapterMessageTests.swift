import Cluster
import Foundation
import Placement
import SidecarConfiguration
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct AdapterMessageTests {
    private func problem(_ text: String) -> String? {
        do throws(ContractViolation) {
            try ContractMessage.read(BrokerLook.self, from: Data(text.utf8)).check()
            return nil
        } catch {
            return error.description
        }
    }

    private func group(_ rest: String) -> String { #"{"node":"r1","groups":[{\#(rest)}]}"# }

    @Test func whatIsWrongIsNamedWithItsPlace() {
        #expect(problem(group(#""key":["a"],"members":{"r1":0,"r2":null},"leader":null,"wants":3"#)) == nil)
        let cases = [
            ("", "the message: is empty"), ("{}", "the message: the key \"node\" is missing"),
            (#"{"node":"","groups":[]}"#, "node: expected a node's name: 1 to 255 bytes of printable text"),
            (group(""), "groups[0]: the key \"key\" is missing"),
            (
                group(#""key":["a"],"members":{"r1":-1}"#),
                "groups[0].members.r1: expected a whole number from 0 to 9007199254740991"
            ),
            (group(#""key":["a"],"members":{}"#), "groups[0].members: expected 1 to 64 members"),
            (group(#""key":[],"members":{"r1":0}"#), "groups[0].key: expected 1 to 8 strings, none of them empty"),
            (group(#""key":["a"],"members":{"r1":0},"wants":0"#), "groups[0].wants: expected a number from 1 to 64"),
            (group(#""key":["a"],"members":{"r1":0}"#), "groups[0].wants: expected a number from 1 to 64"),
            (
                group(#""key":["a"],"members":{"r1":0},"want":3"#),
                "groups[0]: unknown key \"want\"; expected only becomes, bytes, copyStopsWrites, disks, failed, key, leader, learners, leftover, limits, "
                    + "members, needs, order, partition, position, prefers, requires, reserves, sizes, stored, traffic, volatile, votes, wants, written"
            ),
        ]
        for (text, expected) in cases { #expect(problem(text) == expected) }
    }

    /// Brokers like Kafka report more about a group.
    @Test func moreCanBeToldOfAGroup() throws {
        let text = #"""
            {"node":"1","drained":true,"batch":100,"groups":[{"key":["orders"],"partition":3,"wants":2,"leader":null,"prefers":"2",
             "members":{"1":0,"2":7,"3":null},"becomes":["1","2"],"votes":"none"}]}
            """#
        let look = try ContractMessage.read(BrokerLook.self, from: Data(text.utf8))
        try look.check()
        let first = try #require(look.groups.first)
        #expect(look.isDrained && look.batch == 100 && first.partition == 3 && first.prefers == "2")
        #expect(first.becomes == ["1", "2"] && first.votes == BrokerLook.Group.Votes.none)
        #expect(GroupName.partition(of: first.key, number: first.partition).description == "orders/3")
        let failed = try ContractMessage.read(BrokerLook.self, from: Data(#"{"failed":"no controller"}"#.utf8))
        #expect(failed.failure == "no controller")
        let rest = #""key":["a"],"members":{"r1":0},"wants":1"#
        #expect(problem(#"{"node":"r1","groups":[],"batch":0}"#) == "batch: expected a number from 1 to 1000")
        #expect(
            problem(group(rest + #","votes":"all""#)) == "groups[0].votes: expected one of at-once, after-copy, none")
        #expect(
            problem(group(rest + #","becomes":["r1","r1"]"#))
                == "groups[0].becomes: expected 1 to 64 members, each once")
        #expect(
            problem(#"{"node":"r1","groups":[{\#(rest),"partition":0},{\#(rest)}]}"#)
                == "groups[1].partition: expected in all groups or in none")
    }

    @Test func positionsAndLateNodesAreRead() throws {
        let text =
            #"{"node":"r1","late":["r3","r2"],"groups":[{"key":["a"],"wants":1,"members":{"r1":5},"position":9}]}"#
        let look = try ContractMessage.read(BrokerLook.self, from: Data(text.utf8))
        try look.check()
        #expect(look.late == ["r2", "r3"] && look.groups[0].position == 9)
        #expect(problem(#"{"node":"r1","groups":[],"late":[""]}"#)?.hasPrefix("late") == true)
    }

    @Test func limitsAreReadInOrder() throws {
        let text = #"""
            {"node":"r1","groups":[{"key":["a"],"wants":1,"members":{"r1":0},"limits":["store","account"],"reserves":9}],
             "limits":[{"name":"store","node":"r1","capacity":5,"free":4},{"name":"account","capacity":7,"free":0}]}
            """#
        let look = try ContractMessage.read(BrokerLook.self, from: Data(text.utf8))
        try look.check()
        #expect(look.rules.limits?.map(\.capacity) == [7, 5])
        #expect(look.groups[0].limits == ["account", "store"] && look.groups[0].reserves == 9)
        #expect(problem(#"{"node":"r1","groups":[],"limits":[{"name":"a","capacity":1}]}"#)?.contains("free") == true)
    }

    /// Otherwise `["/", "orders"]` and `["orders"]` would be shown under the same name.
    @Test func allKeysHaveAsManyTexts() {
        let groups = [#"["/","orders"]"#, #"["orders"]"#].map { #"{"key":\#($0),"members":{"r1":0},"wants":1}"# }
        #expect(problem(#"{"node":"r1","groups":[\#(groups[0])]}"#) == nil)
        #expect(
            problem(#"{"node":"r1","groups":[\#(groups[0]),\#(groups[1])]}"#)
                == "groups[1].key: expected 2 strings, as in the first group")
    }

    /// The examples of the article are real messages: the agent writes these requests, and reads these answers.
    @Test func theArticleIsRight() throws {
        var examples = try PageExamples.read("Adapters.md")
        let disks = try ContractMessage.read(BrokerLook.self, from: Data(examples.remove(at: 6).utf8))
        let polled = try Look(disks)
        #expect(polled.rules.disks?.copies == [.init(partition: polled.groups[0].partition, target: 1, bytes: 30)])
        #expect(polled.groups[0].members[0].disk == 0 && polled.rules.disks?.deletesAfter == 60_000_000_000)
        let move = BrokerDiskChange(
            node: "3", moves: [.init(polled.groups[0].name, to: "/data2")], rate: 8_000_000, cordon: [], uncordon: [])
        #expect(try PageExamples.line(APIRouter.encode(AdapterRequest.disks(move))) == examples.remove(at: 6))
        let behind = try ContractMessage.read(BrokerLook.Group.self, from: Data(examples.remove(at: 2).utf8))
        let late = try ContractMessage.read(BrokerLook.self, from: Data(examples.remove(at: 2).utf8))
        #expect(behind.position == 18_344 && late.late == ["r1"])
        let throttle = BrokerThrottle(bytesPerSecond: 7_200_000, groups: [.init(key: ["orders"], partition: 3)])
        let throttled = String(decoding: AdapterRequest.look.line(throttle: throttle), as: UTF8.self)
        #expect(throttled.contains(examples.remove(at: 2).dropFirst()))
        let urgent = AdapterRequest.look.line(throttle: BrokerThrottle(bytesPerSecond: 1, groups: [], isUrgent: true))
        #expect(String(decoding: urgent, as: UTF8.self).contains(#""urgent":true"#))
        let last = AdapterRequest.lastLook.line(throttle: nil, unthrottles: true)
        #expect(try PageExamples.line(Data(last)) == examples.remove(at: 2))
        let deletion = AdapterRequest.deleteLeftovers([.init(key: ["/", "orders"], partition: nil)])
        #expect(try PageExamples.line(APIRouter.encode(deletion)) == examples.remove(at: 2))
        let narrow = AdapterRequest.look.line(throttle: nil, since: 41, about: [.init(key: ["orders"], partition: 3)])
        #expect(try PageExamples.line(Data(narrow)) == examples.remove(at: 2))
        #expect(examples.count == 12)
        var change = BrokerChange(
            key: ["/", "orders"], now: ["r1@localhost", "r2@localhost", "r3@localhost"],
            replicas: ["r1@localhost", "r2@localhost", "r5@localhost"], leader: "r1@localhost",
            next: .add("r5@localhost"),
            replaces: "r3@localhost", replacedIsDead: true)
        change.wants = 3
        var lead = BrokerChange(
            key: ["orders"], now: ["1", "2"], replicas: ["2", "1"], leader: "2", next: .lead("2"))
        (lead.partition, lead.wants) = (3, 2)
        #expect(
            try [AdapterRequest.look, .change(change), .changes([lead])].map {
                try PageExamples.line(APIRouter.encode($0))
            }
                == [examples[0], examples[2], examples[5]])
        let look = try ContractMessage.read(BrokerLook.self, from: Data(examples[1].utf8))
        try look.check()
        #expect(look.groups.first?.members.map(\.lag) == [0, 0, 12])
        let answers = try examples[3...4].map { try ContractMessage.read(BrokerChangeAnswer.self, from: Data($0.utf8)) }
        #expect(answers.map(\.refused) == [nil, "the queue is being deleted"])
        let several = try ContractMessage.read(BrokerChangeAnswers.self, from: Data(examples[6].utf8))
        #expect(several.answers.count == 1)
        let handOver = AdapterRequest.handOver([.init(kind: "consumer", key: ["shop", "orders", "billing"])])
        #expect(try [handOver, .check].map { try PageExamples.line(APIRouter.encode($0)) } == Array(examples[7...8]))
    }
}
