import Foundation
import SidecarConfiguration
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct LookReaderTests {
    private static func group(_ name: String, bytes: Int = 1) -> String {
        #"{"key":["/","\#(name)"],"wants":1,"leader":"r1","bytes":\#(bytes),"members":{"r1":0}}"#
    }

    private static func answer(_ groups: [String], node: String = "r1") -> String {
        "{ \"node\": \"\(node)\", \"groups\": [\(groups.joined(separator: ", "))] }\n"
    }

    /// An answer has the same result, whatever the answer before it was.
    @Test func everyAnswerIsReadAsItIs() throws {
        let (a, b, c) = (Self.group("a"), Self.group("b{\\\"["), Self.group("c"))
        let first = Self.answer([a, b, c])
        let cases: [(answer: String, changed: [Int]?)] = [
            (first, []),
            (Self.answer([a, Self.group("b{\\\"[", bytes: 12345), c]), [1]),
            (Self.answer([Self.group("a", bytes: 20), b, Self.group("c", bytes: 3)]), [0, 2]),
            (Self.answer([a, b]), nil), (Self.answer([a, b, c, Self.group("d")]), nil), (Self.answer([]), nil),
            (Self.answer([Self.group("d"), b, c]), nil), (Self.answer([c, b, a]), nil),
            (Self.answer([a, b, c], node: "r2"), []), (#"{"groups":[],"node":"r1"}"#, nil),
        ]
        for (answer, changed) in cases {
            var reader = LookReader()
            #expect(try reader.read(Array(first.utf8)).groups == nil)
            #expect(try reader.read(Array(answer.utf8)).groups == changed, "\(answer)")
            #expect(try reader.look == ContractMessage.read(BrokerLook.self, from: Data(answer.utf8)))
            // The same in the other direction.
            #expect(try reader.read(Array(first.utf8)).groups == changed)
            #expect(try reader.look == ContractMessage.read(BrokerLook.self, from: Data(first.utf8)))
        }
    }

    /// A mistake has the same message, whatever the answer before it was.
    @Test func aFaultHasItsPlace() throws {
        let (a, b) = (Self.group("a"), Self.group("b"))
        let bad = [
            Self.answer([a, b.replacing("wants", with: "want")]), Self.answer([a, b.replacing("1,", with: "-1,")]),
            Self.answer([a, b.replacing("}", with: "]")]), Self.answer([a, String(b.dropLast())]),
            Self.answer([a, b + b]), Self.answer([a, "7"]), Self.answer([a, b]) + "}",
            String(Self.answer([a, b]).dropLast(3)), "",
        ]
        for answer in bad {
            let problem = problem { _ = try ContractMessage.read(BrokerLook.self, from: Data(answer.utf8)) }
            var reader = LookReader()
            _ = try reader.read(Array(Self.answer([a, b]).utf8))
            #expect(problem != nil && self.problem { _ = try reader.read(Array(answer.utf8)) } == problem, "\(answer)")
        }
    }

    private func problem(_ body: () throws -> Void) -> String? {
        do { try body() } catch { return "\(error)" }
        return nil
    }

    /// If an answer contains the same key twice, only one of the two is used.
    @Test func twoListsAreReadAsOne() throws {
        let (a, b) = (Self.group("a"), Self.group("b"))
        var reader = LookReader()
        for bytes in 1...3 {
            let answer = #"{"node":"r1","groups":[\#(Self.group("a", bytes: bytes))],"groups":[\#(b),\#(a)]}"#
            _ = try reader.read(Array(answer.utf8))
            #expect(try reader.look == ContractMessage.read(BrokerLook.self, from: Data(answer.utf8)))
        }
    }
}
