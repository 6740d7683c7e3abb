import TestSupport
import Testing

@testable import Sidecar

@Suite(.realTime) struct ConnectionLimitsTests {
    /// Whatever the limit is, clients leave enough descriptors for the agent.
    @Test func clientsLeaveDescriptorsToTheAgent() {
        for free in 60...5_000 {
            let limits = ConnectionLimits(free: free, threads: 2)
            #expect(limits.local + limits.remote + ConnectionLimits.reserve + 6 <= free)
            #expect(limits.local >= 4 && limits.remote >= 2)
        }
        #expect(ConnectionLimits(free: 4_000, threads: 2) == ConnectionLimits(free: 5_000, threads: 2))
    }

    @Test func subscribersNeverTakeAllConnections() {
        for connections in 2...3_000 {
            #expect((1..<connections).contains(ConnectionLimits.subscribers(among: connections)))
        }
        let limits = ConnectionLimits(free: 4_000, threads: 2)
        #expect([limits.local, limits.remote].map(ConnectionLimits.subscribers) == [2_048, 1_024])
    }

    @Test func someAreServedHoweverFewThereAre() {
        #expect(ConnectionLimits(free: 0, threads: 64).local == 4)
    }
}
