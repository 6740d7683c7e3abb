import Foundation
import MusterAPI
import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct PartitionListTests {
    private func record(_ topic: String, leader: String?, away: [String]? = nil) -> PartitionRecord {
        var record = PartitionRecord(
            topic: topic, index: 3, replicationFactor: 2, leader: leader,
            replicas: [
                .init(member: "n1", role: .leader, state: .inSync, bytes: 10, totalBytes: .max),
                .init(member: topic, role: .learner, state: .catchingUp, bytes: 0, totalBytes: 10),
            ], inSync: 1, underReplicated: leader == nil, epoch: 2, configIndex: 4,
            leftovers: leader == nil ? [] : [.init(member: "n9", bytes: 7), .init(member: topic, bytes: 8)])
        record.away = away
        return record
    }

    /// The paths of all properties that are nil or empty, at any depth.
    private func unset(in value: Any, at path: String = "record") -> [String] {
        let mirror = Mirror(reflecting: value)
        let isContainer = [.optional, .collection, .dictionary, .set].contains(mirror.displayStyle)
        if isContainer, mirror.children.isEmpty { return [path] }
        return mirror.children.flatMap { unset(in: $0.value, at: "\(path).\($0.label ?? "element")") }
    }

    /// A new optional field fails this test until it is set here, and then until the list writes it.
    @Test func bothEncodersWriteEveryField() throws {
        var full = record("t", leader: "n1", away: ["n2"])
        full.traffic = 5
        full.takesWrites = false
        full.neededForWrites = 2
        #expect(unset(in: full) == [])
        let expected = String(decoding: try APIRouter.encode([full]), as: UTF8.self)
        #expect(String(decoding: PartitionList([full]).bytes, as: UTF8.self) == expected)
    }

    /// The result must not depend on the encoder.
    @Test func itIsWhatTheEncoderWrites() throws {
        let odd = String(String.UnicodeScalarView((0...0x7F).map { Unicode.Scalar($0) })) + "/é€𝄞"
        for records in [
            [], [record("t", leader: "n1")],
            [record(odd, leader: nil, away: ["n1", odd]), record("a b", leader: odd)],
        ] {
            let expected = String(decoding: try APIRouter.encode(records), as: UTF8.self)
            #expect(String(decoding: PartitionList(records).bytes, as: UTF8.self) == expected)
        }
    }
}
