import SWIM
import Testing

@testable import Cluster

@Suite struct StateIndexTests {
    /// Places are spread evenly, unless a member chooses its identity to prevent that.
    @Test func entriesAreFoundHoweverTheirPlacesLie() {
        let key = StateKey(.attributes)
        let references = (0..<400 as Range<UInt64>).map { number in
            // Every second reference has the same place as the others of its kind.
            let high = number % 2 == 0 ? 7 ^ RandomGenerator.mix(number &+ UInt64(key.rawValue)) : number
            return StateEntry.Reference(owner: MemberID(high: high, low: number), key: key)
        }
        #expect(Set(references.map(\.place)).count == 201)
        func item(_ number: Int, version: UInt64) -> StateIndex.Item {
            StateIndex.Item(
                place: references[number].place, reference: references[number], owner: Int32(number), version: version)
        }

        var index = StateIndex()
        for number in references.indices { index.insert(item(number, version: UInt64(number) + 1), isCounted: true) }
        #expect(references.indices.allSatisfy { index.version(of: references[$0]) == UInt64($0) + 1 })
        let places = index.items(in: 0 ... .max, buckets: .max).map(\.place)
        #expect(places.count == 400 && places == places.sorted())

        for number in references.indices where number % 3 == 0 {
            index.remove(item(number, version: UInt64(number) + 1), isCounted: true)
        }
        #expect(references.indices.allSatisfy { (index.version(of: references[$0]) == nil) == ($0 % 3 == 0) })
        for number in references.indices where number % 3 != 0 {
            index.remove(item(number, version: UInt64(number) + 1), isCounted: true)
        }
        #expect(index.count == 0 && index.digest == 0)
    }
}
