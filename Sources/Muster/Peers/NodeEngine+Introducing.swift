import Cluster
import MusterAPI
import SWIM

/// Joins members at an operator's request.
///
/// The node first asks who is at each address, and joins only those that respond. So a wrong address leaves no trace, and a
/// member is recognized under any of its addresses.
extension NodeEngine {
    /// Asks who is at these addresses. Returns the problem if this node cannot join anybody now.
    func introduce(_ number: UInt64, to endpoints: [Endpoint]) -> Problem? {
        guard !isFinished, !isLeaving else { return .nodeNotRunning }
        if let originWarning {
            return Problem(type: "cluster-unconfirmed", title: "refused", status: 409, detail: originWarning)
        }
        if introductions[number] == nil { introductions[number] = [] }
        for endpoint in endpoints { tell(.question(number), to: nil, at: endpoint, .now()) }
        return nil
    }

    func noteIntroduction(_ number: UInt64, answeredBy sender: Sender, at now: Instant) {
        guard introductions[number] != nil, sender.id != setup.local.id else { return }
        introductions[number]?.insert(sender.id)
        guard presentName(of: sender.id) == nil else { return }
        node.command(.join(seeds: [sender.endpoint]), at: now, into: &effects)
        perform(at: now)
    }

    /// The names of those that have responded, and are in one cluster with this node by now.
    func membersMet(in number: UInt64) -> [String] {
        guard node.membership.nameWinner == nil else { return [] }
        return (introductions[number] ?? []).compactMap(presentName).sorted()
    }

    /// Returns to the configured seeds, and saves the new peers for the next start. Returns whether anybody has responded.
    func endIntroduction(_ number: UInt64) -> Bool {
        guard introductions.removeValue(forKey: number)?.isEmpty == false else { return false }
        guard !isFinished, !isLeaving else { return true }
        let now = Instant.now()
        if let (seeds, remembered) = lastJoin { join(seeds: seeds, remembered: remembered, at: now) }
        rememberPeers(at: now)
        publishView(at: now)
        return true
    }

    private func presentName(of id: MemberID) -> String? {
        node.membership.member(id).flatMap { $0.state.isPresent ? $0.name : nil }
    }
}
