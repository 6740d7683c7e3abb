import SWIM
import TestSupport
import Testing

@testable import Muster

@Suite(.realTime) struct FormerTenantsTests {
    private let start = Instant(nanoseconds: 1_000_000_000)
    private let former = MemberID(high: 0, low: 1)

    @Test func whatCameBeforeAnybodyWasKnownWasForThem() {
        var tenants = FormerTenants(startedAt: start)
        let areUndecided = (0..<3).map { _ in tenants.setAside(at: start + .seconds(1)) }
        #expect(areUndecided == [true, true, true])
        let early = tenants.takeStrays(at: start + .seconds(2))
        #expect(early == 0 && tenants.undecided == 3)
        tenants.update([former], memberCount: 2, at: start + .seconds(3))
        let isUndecided = tenants.setAside(at: start + .seconds(3))
        let strays = tenants.takeStrays(at: start + .seconds(3))
        #expect(!isUndecided && strays == 3 && tenants.undecided == 0)
    }

    @Test func whereNobodyWasItIsForgedAfterAWhile() {
        var tenants = FormerTenants(startedAt: start)
        let later = start + FormerTenants.introduction
        let areUndecided = [start, later].map { tenants.setAside(at: $0) }
        let strays = tenants.takeStrays(at: later)
        #expect(areUndecided == [true, false] && strays == 0 && tenants.undecided == 0)
    }
}
