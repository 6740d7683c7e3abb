/// Takes a dead server out of a stream and its consumers with `peer-remove`, before its replacement has any data.
///
/// A new replica votes at once. With the dead member still counted, a stream of three would need three of four voters,
/// and stop if the receiver failed. Without it, the two survivors are a majority throughout the copy.
struct PeerRemoval {
    /// NATS's error for a server that is no member of the stream.
    static let notAMember: UInt64 = 10040
    /// How often the removal during a move is requested while NATS is unavailable.
    private static let attempts = 5

    let key: GroupKey
    /// The members that the agent has seen.
    let members: [String]
    let dead: String
    let target: ServerReport

    /// Why the repair must not begin; nil if it may. Without `peer-remove`, a move keeps the dead member until the stream's
    /// consumers have moved.
    func objection(in batch: ChangeBatch) throws(Failure) -> Outcome? {
        guard let account = try? batch.account(key.account), try !batch.mayRemovePeers(of: key, through: account),
            try account.ask(Subject.info(key))["state"]["consumer_count"].number != 0
        else { return nil }
        return .refused(
            "the repair could cost its quorum: allow the user of \(key.account) to publish to \(Subject.removePeer(key))"
        )
    }

    /// Removes the dead server without a move if that is better, so that NATS chooses the new server itself. Returns
    /// whether the replacement has begun. If not, nothing has changed.
    func begin(in batch: ChangeBatch) throws(Failure) -> Bool {
        guard let account = try? batch.account(key.account),
            try target.plansMembership ? hasNoRival(account, in: batch) : blocksMoves(account, in: batch)
        else { return false }
        return try Self.removeOnce(dead, from: key, through: account) == .begun
    }

    /// Removes the dead server from a stream that is being moved to the target. NATS keeps that destination.
    ///
    /// Before 2.15 it would add yet another server instead. But there the move itself drops a dead member within seconds.
    func follow(_ move: JSON, in batch: ChangeBatch) throws(Failure) -> Outcome {
        let raft = RaftView(move["cluster"], of: "")
        // A server that is back in sync counts towards the quorum again.
        let isBack = raft.leader == dead || raft.peers.contains { $0.name == dead && $0.isCurrent && !$0.isOverdue }
        guard move["cluster"]["desired"].exists, !isBack, let account = try batch.account(key.account) else {
            return .begun
        }
        let outcome = try Self.remove(dead, from: key, through: account, on: batch.servers.host)
        switch outcome {
        case .refused(let reason), .unavailable(let reason):
            return .failed("the move has begun, but \(dead) still counts for the quorum: \(reason)")
        case .begun, .failed, .deferred: return outcome
        }
    }

    /// Removes a member from a stream that is being moved, and repeats that while NATS is unavailable.
    static func remove(_ member: String, from key: GroupKey, through account: Connection, on host: any Host)
        throws(Failure) -> Outcome
    {
        var outcome = try removeOnce(member, from: key, through: account)
        for _ in 1..<attempts where outcome.isUnavailable {
            host.sleep(for: .milliseconds(500))
            outcome = try removeOnce(member, from: key, through: account)
        }
        return outcome
    }

    private static func removeOnce(_ member: String, from key: GroupKey, through account: Connection) throws(Failure)
        -> Outcome
    {
        let answer: JSON = try account.ask(Subject.removePeer(key), ["peer": .text(member)])
        return answer["error"]["err_code"].number == Self.notAMember ? .begun : Outcome(answer)
    }

    /// Whether NATS can choose only the target. A removal alone costs it about half as much CPU time as a move.
    private func hasNoRival(_ account: Connection, in batch: ChangeBatch) throws(Failure) -> Bool {
        let census: Census = try batch.census(dead: dead)
        guard let rivals = rivals(in: census) else { return false }
        let info: JSON = try account.ask(Subject.info(key))
        let placement: [String] = info["config"]["placement"]["tags"].texts
        return !info["error"].exists && !rivals.contains { isEligible($0, placement: placement, in: census) }
    }

    /// Whether the dead server has the only replica of a consumer. Before 2.15 a move would wait for that consumer, and
    /// keep the dead member meanwhile. The target has to fit, because NATS shrinks the stream if no server does.
    private func blocksMoves(_ account: Connection, in batch: ChangeBatch) throws(Failure) -> Bool {
        let info: JSON = try account.ask(Subject.info(key))
        guard let count = info["state"]["consumer_count"].number, count > 0 else { return false }
        let census: Census = try batch.census(dead: dead)
        let placement: [String] = info["config"]["placement"]["tags"].texts
        // NATS would also choose another server that has died.
        guard census.absentees == [dead], isEligible(target, placement: placement, in: census) else {
            return false
        }
        return try batch.reachedConsumers(of: key, dead: dead) < count
    }

    /// The other servers of the target's cluster that have no replica. Nil if the meta leader is too old, if the dead
    /// server may be running, or if another one has not responded: NATS can choose a server that is offline.
    private func rivals(in census: Census) -> [ServerReport]? {
        guard let leader = target.meta?.leader, let meta = census.reports[leader]?.meta, meta.leader == leader,
            census.reports[leader]?.plansMembership == true, census.reports[dead] == nil,
            // A leader that was elected after the server's death has never heard from it.
            meta.peers.contains(where: { $0.name == dead && ($0.isSilent || $0.isOffline || !$0.hasJoined) })
        else { return nil }
        let names: [String] = ([leader] + meta.peers.map(\.name)).filter { $0 != target.name && !members.contains($0) }
        let reports: [ServerReport] = names.compactMap { census.reports[$0] }
        return reports.count == names.count ? reports.filter { $0.cluster == target.cluster } : nil
    }

    /// Whether the tags of a server let NATS choose it.
    private func isEligible(_ server: ServerReport, placement: [String], in census: Census) -> Bool {
        guard !server.tags.contains(Census.barringTag), server.unmetTag(among: placement) == nil else { return false }
        // A placement that names a zone switches `unique_tag` off.
        guard let zone = server.rack, let prefix = server.uniqueTag,
            !placement.contains(where: { $0.lowercased().trimmingPrefix("!").hasPrefix(prefix) })
        else { return true }
        return !members.contains { census.reports[$0]?.rack == zone }
    }
}
