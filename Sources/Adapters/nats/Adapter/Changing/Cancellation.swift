/// Cancels the move of a stream that has lost its quorum, and waits until NATS has recorded that.
///
/// Only a stream's leader responds to the request. Since 2.15 it also has to commit the removal of the new replica, so a
/// stream without one stays as it is. But its members drop a server by themselves after a `peer-remove`.
struct Cancellation {
    /// How long the meta group may take to record the request, and how often that is checked.
    private static let patience: (total: Duration, step: Duration) = (.seconds(4), .milliseconds(200))
    private static let unconfirmed: Outcome = .unavailable("NATS has not confirmed the cancellation of the move")

    let key: GroupKey
    let stream: StreamGroup
    /// The members whose servers list the stream.
    let holders: [String]
    /// The request's `acceptsLoss`.
    let acceptance: JSON

    /// What NATS's response to `CANCEL_MOVE` means.
    static func outcome(of answer: JSON) -> Outcome {
        answer["error"]["description"].text?.contains("not in progress") == true ? .begun : Outcome(answer)
    }

    func begin(in batch: ChangeBatch) throws(Failure) -> Outcome {
        let system = try batch.system()
        let request = try system.request(Subject.cancelMove(key))
        // The target's link may be full, so a former member knows sooner.
        guard let witness = holders.first(where: { stream.becomes?.contains($0) != true }) ?? holders.first else {
            return Self.unconfirmed
        }
        let deadline = batch.servers.host.now + Self.patience.total
        var isAccepted = false
        while batch.servers.host.now < deadline {
            if let answer = try system.answer(to: request, within: Self.patience.step) {
                guard !answer["error"].exists else { return Self.outcome(of: answer) }
                isAccepted = true
            }
            guard let replica = try batch.replica(of: key, on: witness) else { break }
            let destination: [String] = replica.destination.map { batch.name(of: $0) }.sorted()
            let others: [RaftView.Peer] = replica.raft.peers.filter { $0.name != witness }
            guard !destination.isEmpty else {
                if others.count < replica.wants { return .begun }
                continue
            }
            // Nothing but this change tells the former members from the new ones.
            guard destination != stream.becomes else { continue }
            let left: [String] = replica.raft.peers.filter(\.isPending).map { batch.name(of: $0) }
            return try removeTargets(besides: destination, having: destination.filter { !left.contains($0) }, in: batch)
        }
        return isAccepted ? .begun : Self.unconfirmed
    }

    /// Every acknowledged message is on a majority of the former members, as long as these have all been voters.
    ///
    /// - Parameter voters: those of the former members that the move has not removed yet.
    private func removeTargets(besides former: [String], having voters: [String], in batch: ChangeBatch)
        throws(Failure) -> Outcome
    {
        guard voters.count(where: holders.contains) > former.count / 2 else { return .begun }
        let absent: [String] = stream.group.members.keys.filter { !holders.contains($0) }
        for target in stream.group.members.keys.sorted() where !former.contains(target) {
            guard let account = try batch.account(key.account) else {
                guard stream.group.leader == nil else { return .begun }
                return batch.servers.noUser(of: key.account, to: "restore its quorum without \(target)")
            }
            let positions = PositionGuard(key: key, going: target, acceptance: acceptance)
            if let objection = try positions.objection(besides: absent, removesPeer: true, in: batch) {
                return objection
            }
            let outcome = try PeerRemoval.remove(target, from: key, through: account, on: batch.servers.host)
            guard outcome == .begun else { return outcome }
        }
        return .begun
    }
}
