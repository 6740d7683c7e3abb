import Placement
import SWIM
import TestSupport
import Testing

@testable import Cluster

@Suite struct DirectiveRegisterTests {
    private let now = Instant(nanoseconds: 1_000_000_000_000)

    private func register(_ records: [DirectiveEntry]) -> DirectiveRegister {
        var register = DirectiveRegister()
        for record in records { _ = register.merge(record, at: now) }
        return register
    }

    @Test func theOrderOfCopiesDoesNotMatter() {
        let over = Reason(rule: "done", text: "")
        let records: [DirectiveEntry] = [
            .fixture(.drain(node: "a", within: nil), stamp: 3, author: 1),
            .fixture(.drain(node: "a", within: nil), stamp: 3, author: 1, ending: over),
            .fixture(.cordon(node: "a"), stamp: 3, author: 2),
            .fixture(.cordon(node: "b"), stamp: 4, author: 1, ending: over),
            .fixture(.pause, stamp: 5), .fixture(.resume, stamp: 6, ending: over),
            .fixture(.confirm, stamp: 7, lost: 1), .fixture(.confirm, stamp: 7, lost: 2),
        ]
        let expected = register(records)
        #expect(expected.records.count == 5)
        #expect(expected.order(for: "a", at: now) == .cordon(node: "a"))
        var random = RandomGenerator(seed: 1)
        for _ in 0..<50 {
            var shuffled = records + records
            for index in shuffled.indices.reversed() {
                shuffled.swapAt(index, Int(random.below(UInt64(index + 1))))
            }
            #expect(register(shuffled).records == expected.records)
        }
    }

    @Test func anEndingIsOfOneRecordOnly() {
        let drain = DirectiveEntry.fixture(.drain(node: "a", within: nil), stamp: 8, author: 1)
        var register = register([drain])
        // Another directive is given at the moment when the first one ends.
        let cordon = DirectiveEntry.fixture(.cordon(node: "a"), stamp: 9, author: 2)
        let isTaken = register.merge(cordon, at: now)
        #expect(isTaken)
        let hasEnded = register.end(drain, because: Reason(rule: "node-gone", text: ""))
        #expect(!hasEnded && register.order(for: "a", at: now) == .cordon(node: "a"))
        let isNew = register.merge(drain, at: now)
        #expect(!isNew && register.order(for: "a", at: now) == .cordon(node: "a"))
    }

    @Test func whatIsOverDoesNotComeBack() {
        let pause = DirectiveEntry.fixture(.pause, stamp: 8)
        var register = register([pause])
        let hasEnded = register.end(pause, because: Reason(rule: "over", text: ""))
        #expect(hasEnded)
        let isNew = register.merge(pause, at: now)
        #expect(!isNew && register.active(.flow) == nil)
    }

    @Test func nobodyUsesUpTheStamps() {
        var register = register([.fixture(.pause, stamp: 8)])
        for stamp in [0, 8 + DirectiveRegister.largestJump + 1, DirectiveRegister.largestStamp] {
            let isNew = register.merge(.fixture(.cordon(node: "a"), stamp: stamp), at: now)
            #expect(!isNew)
        }
        #expect(register.refused == 3 && register.nextStamp == 9)
        let isTaken = register.merge(.fixture(.cordon(node: "a"), stamp: 8 + DirectiveRegister.largestJump), at: now)
        #expect(isTaken)
    }

    @Test(.long) func theNumberIsBoundedAndWhatIsOverGoesFirst() {
        var register = DirectiveRegister()
        let count = UInt64(DirectiveRegister.largestCount)
        let over = Reason(rule: "over", text: "")
        for number in 1...count {
            _ = register.merge(
                .fixture(.cordon(node: "n\(number)"), stamp: number, ending: number % 2 == 0 ? over : nil), at: now)
        }
        #expect(register.records.count == Int(count) && register.hasRoom(for: Int(count) / 2))
        for number in 1...count / 2 {
            let isTaken = register.merge(.fixture(.cordon(node: "m\(number)"), stamp: count + number), at: now)
            #expect(isTaken)
        }
        #expect(register.records.count == Int(count))
        #expect(register.records.allSatisfy { $0.isActive } && !register.hasRoom(for: 1))
        let isNew = register.merge(.fixture(.pause, stamp: 2 * count), at: now)
        #expect(!isNew && register.refused == 1)
    }

    @Test func timePassesEverywhere() {
        let window = Directive.maintenance(node: "a", duration: .seconds(100))
        var register = register([.fixture(window, stamp: 1, age: .seconds(10))])
        #expect(register[.window("a")]?.remaining(at: now + .seconds(20)) == .seconds(70))
        // Another node has counted more time. That is accepted, but need not be published.
        var isNew = register.merge(.fixture(window, stamp: 1, age: .seconds(50)), at: now + .seconds(20))
        #expect(!isNew && register[.window("a")]?.remaining(at: now + .seconds(20)) == .seconds(50))
        isNew = register.merge(.fixture(window, stamp: 1, age: .seconds(5)), at: now + .seconds(30))
        #expect(!isNew && register[.window("a")]?.remaining(at: now + .seconds(30)) == .seconds(40))
        #expect(register.order(for: "a", at: now + .seconds(69)) == window)
        #expect(register.order(for: "a", at: now + .seconds(70)) == nil)
        #expect(register[.window("a")]?.remaining(at: now + .seconds(1_000_000)) == 0)
    }

    /// Maintenance overrides earlier directives while it lasts, and ends with a later one, in whatever order they
    /// arrive.
    @Test func aWindowCoversWhatWasSaidBefore() {
        let drain = DirectiveEntry.fixture(.drain(node: "a", within: nil), stamp: 1)
        let window = DirectiveEntry.fixture(.maintenance(node: "a", duration: .seconds(100)), stamp: 2)
        let cordon = DirectiveEntry.fixture(.cordon(node: "a"), stamp: 3)
        for records in [[drain, window], [window, drain]] {
            let register = register(records)
            #expect(register.order(for: "a", at: now + .seconds(99)) == window.directive)
            #expect(register.order(for: "a", at: now + .seconds(100)) == drain.directive)
        }
        for records in [[drain, window, cordon], [cordon, window, drain], [window, cordon, drain]] {
            let register = register(records)
            #expect(register.order(for: "a", at: now) == cordon.directive && register.active(.window("a")) == nil)
        }
    }

    @Test func whatIsRememberedIsRead() {
        let restored = DirectivePages.restored(DirectivePages.persisted(DirectiveEntry.all, at: now))
        #expect(restored == DirectiveEntry.all)
        // A record that is cut off is left out. The others are read.
        let bytes = DirectivePages.persisted(DirectiveEntry.all, at: now)
        #expect(DirectivePages.restored(Array(bytes.dropLast())) == DirectiveEntry.all.dropLast())
        // Three records are about the same subject. A node accepts its own stamps, even if they are higher than it
        // would accept from others.
        let register = DirectiveRegister(restored: restored)
        #expect(register.highestStamp == 1 << 40 && register.records.count == DirectiveEntry.all.count - 2)
    }
}
