/// The order in which members are probed: shuffled round-robin.
///
/// Every present member is probed once per round. Each round goes through the slots in the order of a keyed permutation
/// with a new key, so the order takes no memory, however many members there are. A new member gets a random place in
/// the present round, which may have passed already. Two probes of the same member are at most 2n−1 periods apart.
/// Source: SWIM §4.3 (time-bounded strong completeness).
///
/// If there are more slots than the permutation covers, the round goes on: each remaining place becomes two, for its
/// slot and for a new one, in random order.
struct ProbeOrder: Codable {
    private struct Keys: Codable {
        var first: UInt64 = 0
        var second: UInt64 = 0
        var third: UInt64 = 0
    }

    /// The permutation is over the numbers up to this one. They covered all slots when the round began.
    private var mask: UInt64 = 0
    private var shift: UInt64 = 1
    private var keys = Keys()
    /// How often the places of this round were doubled.
    private var doublings: UInt64 = 0
    /// How many places this round has gone through.
    private var next: UInt64 = 1

    /// How many places this round has.
    private var end: UInt64 { (mask + 1) << doublings }

    /// The next member to probe; nil if no other member is present.
    ///
    /// - Complexity: O(1) on average while most slots are those of present members.
    @inline(__always)
    mutating func advance(in table: borrowing MemberSlots, random: inout RandomGenerator) -> Int? {
        guard !table.peers.isEmpty else { return nil }
        while end < table.records.count {
            doublings += 1
            next *= 2
        }
        // First the rest of this round. If no present member is left in it, a new round, which has all members.
        for pass in 0..<2 {
            if pass > 0 { begin(slotCount: table.records.count, random: &random) }
            while next < end {
                let slot = self.slot(at: next)
                next += 1
                if slot != 0, slot < table.records.count, table.records[slot].isOccupied,
                    table.records[slot].state.isPresent
                {
                    return slot
                }
            }
        }
        return nil
    }

    /// The slot that ``advance(in:random:)`` will look at next; 0 if it will begin a new round.
    @inline(__always)
    func upcoming(slotCount: Int) -> Int {
        var next = next
        while next < end {
            let slot = self.slot(at: next)
            if slot < slotCount, slot != 0 { return slot }
            next += 1
        }
        return 0
    }

    /// Begins a round over at least this many slots.
    private mutating func begin(slotCount: Int, random: inout RandomGenerator) {
        let width = UInt64(Int.bitWidth - max(1, slotCount - 1).leadingZeroBitCount)
        mask = 1 << width - 1
        shift = max(1, (width + 1) / 2)
        let key = random.next()
        keys = Keys(first: key, second: RandomGenerator.mix(key), third: RandomGenerator.mix(~key))
        doublings = 0
        next = 0
    }

    /// The slot at a place of this round.
    @inline(__always)
    private func slot(at place: UInt64) -> Int {
        let number = permuted(place >> doublings)
        return Int(doublings == 0 ? number : number | upperBits(of: number, at: place))
    }

    /// The upper bits of the slot at a place. Slots with the same lower bits share a number of the permutation. Each
    /// doubling has decided one more bit, from the lowest up.
    private func upperBits(of number: UInt64, at place: UInt64) -> UInt64 {
        let coins = RandomGenerator.mix(number ^ keys.first)
        return (0..<doublings).reduce(0) { bits, doubling in
            let isSecond = place >> (doublings - 1 - doubling) ^ coins >> doubling
            return bits | (isSecond & 1) * (mask + 1) << doubling
        }
    }

    /// Three rounds of an odd multiplication, an addition and a shift that is folded in: each is a bijection.
    private func permuted(_ number: UInt64) -> UInt64 {
        scrambled(scrambled(scrambled(number, keys.first), keys.second), keys.third)
    }

    @inline(__always)
    private func scrambled(_ number: UInt64, _ key: UInt64) -> UInt64 {
        let product = (number &* (key | 1) &+ key >> 32) & mask
        return product ^ product >> shift
    }
}
