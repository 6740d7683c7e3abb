import Cluster
import SidecarConfiguration
import TestSupport
import Testing

@testable import Sidecar

/// The broker's own rules, from the adapter's text to the node's look.
@Suite(.realTime) struct BrokerRulesTests {
    private static func answer(_ keys: String, group: String = "") -> String {
        #"{"node":"1",\#(keys),"groups":[{"key":["a"],"wants":2,"members":{"1":0,"2":0}\#(group)}]}"#
    }

    private static func watched(_ name: String, lag: Int = 0) -> String {
        #"{"kind":"consumer","key":["s","\#(name)"],"members":{"1":\#(lag)}}"#
    }

    @Test func recoveryProceduresReachTheNode() throws {
        let keys = #"""
            "recovery":[{"when":"too-few","kind":"stream","name":"s","node":"2","action":"add","risk":"r","command":"c","on":"spare"}],
            "resize":"grow {name}","watched":[{"kind":"stream","key":["s"],"members":{"1":0},"wants":3}]
            """#
        var reading = FollowedLooks()
        let look = try reading.look(Self.answer(keys))
        var procedure = RecoveryProcedure(.tooFew, kind: "stream", action: "add", command: "c")
        (procedure.name, procedure.node, procedure.risk, procedure.host) = ("s", "2", "r", .spare)
        #expect(look.rules.recovery == [procedure] && look.rules.resize == "grow {name}")
        #expect(look.watched.first?.wants == 3)
    }

    @Test func everyKeyReachesTheNode() throws {
        let keys = #"""
            "cluster":"c1","nodes":["2","1","2"],"forget":"forget {node}","rack":"r","tags":["ssd","eu"],"checks":true,
            "room":{"capacity":100,"free":40,"reserve":5},"alarms":["disk"],"failedDisks":["/b"],"unseen":["account B"],
            "watched":[{"kind":"quorum","key":["meta group"],"leader":"9","members":{"9":0,"1":null},"relayed":true,"needs":2},
            {"kind":"classic queue","key":["/","a\nb"],"members":{"1":0},"handsOver":true}]
            """#
        var reading = FollowedLooks()
        let look = try reading.look(Self.answer(keys, group: #","needs":70,"requires":["ssd"],"failed":["2"]"#))
        var rules = BrokerRules()
        (rules.cluster, rules.nodes, rules.forget, rules.rack) = ("c1", ["1", "2"], "forget {node}", "r")
        (rules.tags, rules.room) = (["eu", "ssd"], .init(capacity: 100, free: 40, reserve: 5))
        (rules.alarms, rules.failedDisks, rules.unseen) = (["disk"], ["/b"], ["account B"])
        #expect(look.rules == rules)
        var queue = WatchedGroup(
            .init(kind: "classic queue", key: ["/", "a\nb"], name: "a~0Ab"), leader: nil,
            members: [.init(name: "1", lag: 0)])
        queue.handsOver = true
        var quorum = WatchedGroup(
            .init(kind: "quorum", key: ["meta group"], name: "meta group"), leader: "9",
            members: [.init(name: "1", lag: nil), .init(name: "9", lag: 0)])
        (quorum.isRelayed, quorum.needs) = (true, 2)
        #expect(look.watched == [queue, quorum])
        let group = look.groups[0]
        #expect(group.needs == 64 && group.requires == ["ssd"] && group.failed == ["2"])
        #expect(group.members.map(\.lag) == [0, nil])
    }

    @Test func hugeRoomIsCutDown() throws {
        var reading = FollowedLooks()
        let look = try reading.look(
            Self.answer(#""room":{"capacity":9223372036854775807,"free":18446744073709551615}"#))
        #expect(look.rules.room == .init(capacity: 1 << 53 - 1, free: 1 << 53 - 1))
    }

    /// The free space differs in nearly every look, and consumers come and go.
    @Test func onlyWhatHasChangedIsDecoded() throws {
        let (a, b, c) = (Self.watched("a"), Self.watched("b"), Self.watched("c"))
        let steps: [(free: Int, watched: [String]?, decoded: Int)] = [
            (8, [b, a], 0), (7, [b, Self.watched("a", lag: 3)], 1), (7, [b, a, c], 2), (6, [a, c], 0),
            (6, [c, a], 0), (6, nil, 0), (5, [], 0), (5, [c], 1),
        ]
        func text(_ free: Int, _ watched: [String]?) -> String {
            let list = watched.map { #","watched":[\#($0.joined(separator: ","))]"# } ?? ""
            return Self.answer(#""room":{"capacity":9,"free":\#(free)}"# + list)
        }
        var reading = FollowedLooks()
        let first = try reading.look(text(9, [b, a]))
        for step in steps {
            var anew = FollowedLooks()
            let look = try reading.look(text(step.free, step.watched))
            #expect(try look == anew.look(text(step.free, step.watched)) && look.heading == first.heading)
            #expect(reading.changes?.groups.changed == [] && reading.changes?.watched.changed.count == step.decoded)
        }
    }

    @Test func limitsAreNamed() throws {
        func list(_ count: Int) -> String { "[" + (0..<count).map { "\"\($0)\"" }.joined(separator: ",") + "]" }
        let (long, a) = (String(repeating: "x", count: 4_097), Self.watched("a"))
        let cases = [
            (#""rack":"a\u001b""#, "", "rack: expected 1 to 255 bytes of printable text"),
            (#""cluster":"""#, "", "cluster: expected 1 to 255"),
            (#""forget":"\#(long)""#, "", "forget: expected 1 to 4096"),
            (#""unseen":\#(list(21))"#, "", "unseen: more than 20 strings"),
            (#""tags":\#(list(257))"#, "", "tags: more than 256"),
            (#""alarms":["\#(long)"]"#, "", "alarms: expected"), (#""failedDisks":[""]"#, "", "failedDisks: expected"),
            (#""nodes":[""]"#, "", "nodes: expected"),
            (#""room":{"capacity":1}"#, "", "room: the key \"free\" is missing"),
            (#""watched":[\#(a),\#(a)]"#, "", "watched[1].key: the group is listed twice"),
            (#""watched":[\#(a.replacing("consumer", with: "Consumer"))]"#, "", "watched[0].kind: expected a noun"),
            (#""watched":[\#(Self.watched(long))]"#, "", "watched[0].key: expected 1 to 8 strings"),
            (#""watched":[\#(a.replacing(#""1":0"#, with: ""))]"#, "", "watched[0].members: expected 1 to 4096"),
            (#""watched":[\#(a.dropLast()),"needs":0}]"#, "", "watched[0].needs: expected"),
            (#""watched":[\#(a.dropLast()),"wants":0}]"#, "", "watched[0].wants: expected"),
            (#""recovery":[{"when":"all-lost","action":"a","command":"a\nb"}]"#, "", "recovery: expected 1 to 4096"),
            (#""rack":"r""#, #","needs":0"#, "groups[0].needs: expected a number from 1"),
            (#""rack":"r""#, #","requires":\#(list(257))"#, "groups[0].requires: more than 256"),
            (#""rack":"r""#, #","failed":["3"]"#, "groups[0].failed: expected only members"),
        ]
        for (keys, group, expected) in cases {
            // The same holds for the first look and for a later one.
            for isLater in [false, true] {
                var reading = FollowedLooks()
                if isLater { _ = try reading.look(Self.answer(#""watched":[\#(a)]"#)) }
                let error = #expect(throws: ContractViolation.self) {
                    try reading.look(Self.answer(keys, group: group))
                }
                #expect(error?.description.hasPrefix(expected) == true, "\(error?.description ?? keys)")
            }
        }
    }
}
