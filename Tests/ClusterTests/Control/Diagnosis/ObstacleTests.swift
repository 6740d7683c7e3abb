import Placement
import SWIM
import Testing

@testable import Cluster

/// How long no plan is made after an event.
@Suite struct ObstacleTests {
    /// Until when plans wait, in seconds from the start; nil if they do not.
    private func wait(_ bench: inout Workbench, at seconds: UInt64) -> UInt64? {
        guard case .stabilizing(let until)? = bench.obstacles(after: .seconds(seconds)).first else { return nil }
        return (until - bench.now) / 1_000_000_000
    }

    @Test func whatHasChangedMustSettle() {
        var bench = Workbench { $0.stabilize = .seconds(3) }
        bench.coordinator.note([.presence], at: bench.now + .seconds(10))
        #expect(wait(&bench, at: 11) == 13 && wait(&bench, at: 12) == 13)
        #expect(wait(&bench, at: 13) == nil)
        // A directive is not a change that has to settle.
        bench.coordinator.note([.directives], at: bench.now + .seconds(20))
        #expect(wait(&bench, at: 20) == nil)
    }

    /// A storm of suspicions has lulls that are longer than the time in which one change settles.
    @Test func aMassLossMustHaveBeenOverForFiveTimesAsLong() {
        var bench = Workbench { $0.stabilize = .seconds(3) }
        bench.noteStorm(isMassLoss: true, after: .seconds(10))
        #expect(wait(&bench, at: 11) == 25 && wait(&bench, at: 24) == 25)
        #expect(wait(&bench, at: 25) == nil)
    }

    /// A member with false suspicions probes more slowly, so fewer members are suspect at a time. But the storm
    /// continues.
    @Test func aStormLastsForAsLongAsAnybodyIsSuspected() {
        var bench = Workbench { $0.stabilize = .seconds(3) }
        func suspect(_ bench: inout Workbench, at seconds: UInt64) {
            for state in [.suspect, .alive] as [MemberState] {
                bench.setStates([4: state])
                bench.noteStorm(isMassLoss: false, after: .seconds(seconds))
            }
        }
        bench.noteStorm(isMassLoss: true, after: .seconds(10))
        for second in [20, 30, 44, 54] as [UInt64] {
            suspect(&bench, at: second)
            #expect(wait(&bench, at: second + 1) == second + 15)
        }
        // If suspicions never end, plans do not wait for ever.
        suspect(&bench, at: 60)
        #expect(wait(&bench, at: 61) == 69 && wait(&bench, at: 69) == nil)
        // After a quiet time, a single suspect is no storm.
        bench.noteStorm(isMassLoss: true, after: .seconds(100))
        suspect(&bench, at: 116)
        #expect(wait(&bench, at: 117) == nil)
    }

    /// If changes never end, plans wait as long as for suspicions that never end. After a quiet time they wait again.
    @Test func changesThatNeverEndAreNotWaitedForForEver() {
        var bench = Workbench { $0.stabilize = .seconds(3) }
        for second in 100..<160 as Range<UInt64> {
            bench.coordinator.note([.presence], at: bench.now + .seconds(second))
            #expect(wait(&bench, at: second) == (second < 145 ? min(second + 3, 145) : nil))
        }
        bench.coordinator.note([.presence], at: bench.now + .seconds(170))
        #expect(wait(&bench, at: 170) == 173)
    }

    /// A suspect may be the first of many. If suspicions never end, plans do not wait for ever.
    @Test func nothingIsPlannedWhileSomebodyIsSuspect() {
        var bench = Workbench { $0.stabilize = .seconds(3) }
        bench.setStates([4: .suspect])
        #expect(wait(&bench, at: 100) == 103 && wait(&bench, at: 144) == 147)
        #expect(wait(&bench, at: 145) == nil)
        bench.setStates([:])
        #expect(wait(&bench, at: 146) == nil)
        bench.setStates([5: .suspect])
        #expect(wait(&bench, at: 150) == 153, "plans wait again for another suspicion")
    }
}
