import Cluster
import Foundation
import SidecarConfiguration
import TestSupport
import Testing

@testable import Sidecar

/// A reader, and the look that a node would make of its readings.
struct FollowedLooks {
    private(set) var reader = LookReader()
    private var last: Look?
    /// Nil if the last answer was read as a whole.
    private(set) var changes: LookChanges?

    /// What an answer says without any earlier one.
    static func alone(_ text: String) throws(ContractViolation) -> Look {
        try Look(ContractMessage.read(BrokerLook.self, from: Data(text.utf8)))
    }

    mutating func look(_ text: String, isNarrow: Bool = false) throws -> Look {
        let look: Look
        switch try reader.read(Array(text.utf8), isNarrow: isNarrow).get() {
        case .whole(let whole): (look, changes) = (whole, nil)
        case .changes(let difference): (look, changes) = (difference.applied(to: last), difference)
        }
        last = look
        return look
    }
}

@Suite(.realTime) struct LookReaderTests {
    private static func group(_ name: String, bytes: Int = 1) -> String {
        #"{"key":["/","\#(name)"],"wants":1,"leader":"r1","bytes":\#(bytes),"members":{"r1":0}}"#
    }

    private static func answer(_ groups: [String], node: String = "r1", keys: String = "") -> String {
        "{ \"node\": \"\(node)\", \(keys) \"groups\": [\(groups.joined(separator: ", "))] }\n"
    }

    /// An answer has the same result, whatever the answer before it was.
    @Test func everyAnswerIsReadAsItIs() throws {
        let (a, b, c) = (Self.group("a"), Self.group("b{\\\"["), Self.group("c"))
        let first = Self.answer([a, b, c])
        let cases: [(answer: String, decoded: Int)] = [
            (first, 0), (Self.answer([a, Self.group("b{\\\"[", bytes: 12345), c]), 1),
            (Self.answer([Self.group("a", bytes: 20), b, Self.group("c", bytes: 3)]), 2),
            (Self.answer([a, b]), 0), (Self.answer([a, b, c, Self.group("d")]), 1), (Self.answer([]), 0),
            (Self.answer([Self.group("d"), b, c]), 1), (Self.answer([c, b, a]), 0),
            (Self.answer([a, b, c], node: "r2"), 0), (#"{"groups":[],"node":"r1"}"#, 0),
        ]
        for (answer, decoded) in cases {
            var looks = FollowedLooks()
            #expect(try looks.look(first) == FollowedLooks.alone(first) && looks.changes == nil)
            #expect(try looks.look(answer) == FollowedLooks.alone(answer), "\(answer)")
            #expect(looks.changes?.groups.changed.count == decoded, "\(answer)")
            #expect(try looks.look(first) == FollowedLooks.alone(first), "\(answer)")
        }
    }

    /// A mistake has the same message, whatever the answer before it was.
    @Test func aFaultHasItsPlace() throws {
        let (a, b) = (Self.group("a"), Self.group("b"))
        let bad = [
            Self.answer([a, b.replacing("wants", with: "want")]), Self.answer([a, b.replacing("1,", with: "-1,")]),
            Self.answer([a, b.replacing("}", with: "]")]), Self.answer([a, String(b.dropLast())]),
            Self.answer([a, b + b]), Self.answer([a, "7"]), Self.answer([a, b]) + "}", Self.answer([a, b, a]),
            Self.answer([a, b, Self.group("a", bytes: 2)]), String(Self.answer([a, b]).dropLast(3)), "",
        ]
        for answer in bad {
            let problem = problem { _ = try FollowedLooks.alone(answer) }
            var looks = FollowedLooks()
            _ = try looks.look(Self.answer([a, b]))
            #expect(problem != nil && self.problem { _ = try looks.look(answer) } == problem, "\(answer)")
        }
    }

    private func problem(_ body: () throws -> Void) -> String? {
        do { try body() } catch { return "\(error)" }
        return nil
    }

    /// If an answer contains the same key twice, only one of the two is used.
    @Test func twoListsAreReadAsOne() throws {
        let (a, b) = (Self.group("a"), Self.group("b"))
        var looks = FollowedLooks()
        for bytes in 1...3 {
            let answer = #"{"node":"r1","groups":[\#(Self.group("a", bytes: bytes))],"groups":[\#(b),\#(a)]}"#
            #expect(try looks.look(answer) == FollowedLooks.alone(answer))
        }
    }

    @Test func anAdapterWithMarksSendsOnlyTheDifference() throws {
        let (a, b, c, grown) = (Self.group("a"), Self.group("b"), Self.group("c"), Self.group("b", bytes: 9))
        var looks = FollowedLooks()
        _ = try looks.look(Self.answer([a, b], keys: #""mark":7,"#))
        #expect(looks.reader.mark == 7)
        let second = Self.answer([c, grown], keys: #""since":7,"mark":8,"gone":[{"key":["/","a"]}],"#)
        #expect(try looks.look(second, isNarrow: true) == FollowedLooks.alone(Self.answer([grown, c])))
        #expect(looks.reader.mark == 8 && looks.changes?.isNarrow == true)
        // An adapter that has restarted knows no mark, and has asked about all groups.
        #expect(try looks.look(Self.answer([a], keys: #""mark":1,"#), isNarrow: true).groups.count == 1)
        #expect(looks.reader.mark == 1 && looks.changes == nil)
    }

    @Test(arguments: [#""since":6,"mark":8,"#, #""gone":[{"key":["/","a"]}],"mark":8,"#])
    func aDifferenceFromAnotherLookIsRefused(keys: String) throws {
        var looks = FollowedLooks()
        _ = try looks.look(Self.answer([Self.group("a")], keys: #""mark":7,"#))
        #expect(problem { _ = try looks.look(Self.answer([], keys: keys)) }?.contains("since") == true)
        #expect(looks.reader.mark == nil)
    }
}
