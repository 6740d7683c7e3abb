import Foundation
import Testing

@testable import Cluster

@Suite struct LookChangesTests {
    private func look(free: UInt64?, _ consumers: KeyValuePairs<String, UInt64>) -> Look {
        var look = Look(Look.Heading(node: "r1"), groups: [])
        look.rules.room = free.map { .init(capacity: 9, free: $0) }
        look.watched = consumers.map { name, lag in
            WatchedGroup(
                .init(kind: "consumer", key: [name], name: name), leader: nil, members: [.init(name: "r1", lag: lag)])
        }
        return look
    }

    @Test func aRecordingCarriesRulesAndWatchedGroups() throws {
        let looks = [
            look(free: nil, [:]), look(free: 5, ["a": 0, "c": 0]), look(free: 4, ["a": 1, "b": 0, "c": 0]),
            look(free: 5, ["b": 0, "d": 0]),
        ]
        for former in [nil] + looks.map(Optional.some) {
            for later in looks {
                let recorded = try JSONEncoder().encode(LookChanges(from: former, to: later))
                #expect(try JSONDecoder().decode(LookChanges.self, from: recorded).applied(to: former) == later)
                let text = String(decoding: recorded, as: UTF8.self)
                if former == later { #expect(!text.contains("consumer") && !text.contains("capacity")) }
            }
        }
    }
}
