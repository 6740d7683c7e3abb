import SWIM
import Testing

@testable import Cluster

@Suite struct OwnerEntriesTests {
    /// The same as a dictionary in the order of its keys.
    @Test(arguments: 1...5 as ClosedRange<UInt64>) func entriesAreFoundByTheirKeys(seed: UInt64) {
        var random = RandomGenerator(seed: seed)
        var entries = OwnerEntries(of: .fixture(1))
        var model: [StateKey: UInt64] = [:]
        let kinds: [StateKey.Kind] = [.attributes, .inventory, .replicas, .holds]
        for version in 1...400 as ClosedRange<UInt64> {
            let kind = kinds[random.index(below: kinds.count)]
            let key = StateKey(kind, page: kind.isPaged ? UInt16(random.below(6)) : 0)
            if random.below(3) == 0, let held = model.removeValue(forKey: key) {
                #expect(entries.remove(key).version == held)
            } else {
                let entry = StateEntry(
                    owner: .fixture(1), key: key, version: version, value: [], payload: .replicas([]))
                #expect(entries.update(entry)?.version == model.updateValue(version, forKey: key))
            }
            let keys = model.keys.sorted()
            #expect(entries.map(\.key) == keys && entries.count == keys.count)
            #expect(entries[key]?.version == model[key])
            #expect(entries.pages(.replicas).map(\.key) == keys.filter { $0.kind == .replicas })
        }
    }
}
