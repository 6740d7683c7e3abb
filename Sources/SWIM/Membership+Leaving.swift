extension Membership {
    /// Leaves the cluster: the others list this member as left, which is not a failure.
    ///
    /// No answer is expected. So the update is sent to random members in several rounds, over
    /// ``MembershipConfiguration/leaveDuration``. Then ``hasLeft`` becomes true. Packets that arrive are ignored from
    /// now on.
    public mutating func leave(at now: Instant, into effects: inout Effects) {
        clock = max(clock, now)
        guard leaving == nil else { return }
        defer { updateDeadline() }
        guard !isSuperseded else {
            // Another process is this member now, and does not leave.
            leaving = Leaving(roundsLeft: 0, nextRound: clock, isComplete: true)
            return
        }
        stopProbing()
        table.update(0, state: .left, incarnation: table.records[0].incarnation, at: clock)
        effects.publish(MembershipEvent(kind: .left, member: table.member(at: 0)))
        leaving = Leaving(nextRound: clock)
        advanceLeaving(into: &effects)
    }

    mutating func advanceLeaving(into effects: inout Effects) {
        guard let current = leaving, !current.isComplete, current.nextRound <= clock else { return }
        guard current.roundsLeft > 0, !table.peers.isEmpty else {
            leaving?.isComplete = true
            return
        }
        for slot in randomPeers(Leaving.fanOut) + ownShare(of: current) {
            var writer = effects.makeWriter()
            header(.gossip).write(to: &writer)
            _ = Update.write(slot: 0, of: table, asPageAt: nil, to: &writer)
            let record = table.records[slot]
            send(writer, kind: .gossip, to: record.endpoint, receiver: record.id, into: &effects)
        }
        leaving?.roundsLeft -= 1
        leaving?.nextRound = clock + configuration.leaveDuration / UInt64(Leaving.rounds)
    }

    /// The members to tell in a round, if members do not believe others about a leave. Over all rounds, every present
    /// member is told once.
    private func ownShare(of leaving: Leaving) -> [Int] {
        guard configuration.provesSenders, table.peers.count > Leaving.fanOut else { return [] }
        return stride(from: leaving.roundsLeft - 1, to: table.peers.count, by: Leaving.rounds).map {
            Int(table.peers[$0])
        }
    }
}
