/// Replaces the replica of a dead server with `peer-remove`, which costs NATS about half as much CPU time as a move.
///
/// NATS then chooses the new server itself. So this is used only if it has no other choice than the plan's target.
struct PeerRemoval {
    /// NATS's error for a server that is no member of the stream.
    static let notAMember: UInt64 = 10040

    let key: GroupKey
    /// The members that the agent has seen.
    let members: [String]
    let dead: String
    let target: ServerReport

    /// Whether the replacement has begun. If not, nothing has changed.
    func begin(in batch: ChangeBatch) throws(Failure) -> Bool {
        guard target.refusesIrreplaceableRemovals, let account = try? batch.account(key.account) else { return false }
        let census: Census = try batch.census(dead: dead)
        guard let rivals = rivals(in: census) else { return false }
        let info: JSON = try account.ask(Subject.info(key))
        let placement: [String] = info["config"]["placement"]["tags"].texts
        // NATS would at once reset a consumer whose only replica is on the dead server. During a move, it can still return.
        guard info["state"]["consumer_count"].number == 0,
            !rivals.contains(where: { isEligible($0, placement: placement, in: census) })
        else { return false }
        let error: JSON = try account.ask(Subject.removePeer(key), ["peer": .text(dead)])["error"]
        return !error.exists || error["err_code"].number == Self.notAMember
    }

    /// The other servers of the target's cluster that have no replica. Nil if the meta leader is too old, if the dead
    /// server may be running, or if another one has not responded: NATS can choose a server that is offline.
    private func rivals(in census: Census) -> [ServerReport]? {
        guard let leader = target.meta?.leader, let meta = census.reports[leader]?.meta, meta.leader == leader,
            census.reports[leader]?.refusesIrreplaceableRemovals == true, census.reports[dead] == nil,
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
