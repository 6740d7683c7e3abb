/// Moves one replica of a stream, or its leader. NATS does all steps of a move by itself.
struct StreamChange {
    /// NATS's error for a server whose name it does not know.
    private static let unknownServer: UInt64 = 10044
    /// NATS's errors "account not found" and "JetStream not enabled for account".
    private static let unloadedAccount: [UInt64] = [10035, 10039]
    /// NATS's error "peer remap failed".
    private static let noReplacement: UInt64 = 10075
    private static let fixedCount: String = "a stream's replica count is set by num_replicas"

    private let request: JSON
    private let batch: ChangeBatch
    private let key: GroupKey
    /// The members that the agent has seen.
    private let present: [String]
    /// The destination of the move that the agent has seen.
    private let becomes: [String]

    init(_ request: JSON, in batch: ChangeBatch) throws(Failure) {
        let parts = request["key"].texts
        guard parts.count == 2 else { throw Failure("the key of a stream is its account and its name") }
        self.request = request
        self.batch = batch
        key = GroupKey(account: parts[0], stream: parts[1])
        present = request["now"].texts
        becomes = request["becomes"].texts
    }

    private var servers: Servers { batch.servers }

    func begin() throws(Failure) -> ChangeBatch.Beginning {
        if request["next"]["cancel"].isTrue { return .over(try cancel()) }
        if let name = request["next"]["lead"].text { return try lead(name) }
        let goal = request["replicas"].texts
        // NATS can drop a member that the move is to keep only by cancelling the move.
        if let name = request["next"]["drop"].text, becomes.contains(name) { return .over(try cancel()) }
        guard becomes.allSatisfy(goal.contains) else {
            return .over(.refused("it is being moved to \(becomes.joined(separator: ", ")) already"))
        }
        let going = present.filter { !goal.contains($0) }
        guard let first = going.first else {
            // NATS removes a member only if another server replaces it.
            if let name = request["next"]["drop"].text {
                return .over(.refused("NATS cannot rebuild a replica in place: \(Advice.restart(name))"))
            }
            return .over(.refused(Self.fixedCount))
        }
        guard let coming = goal.first(where: { !present.contains($0) }) else {
            return .over(try endMove(from: request["next"]["drop"].text ?? first))
        }
        return try prepareMove(from: request["replaces"].text ?? first, to: coming)
    }

    // MARK: - Replicas

    private func prepareMove(from going: String, to coming: String) throws(Failure) -> ChangeBatch.Beginning {
        guard !key.account.contains(".") else {
            return .over(.refused("NATS cannot move streams of an account with a dot in its name"))
        }
        if let reason = try batch.unsafeMoves(leaving: going) { return .over(.refused(reason)) }
        let system = try batch.system()
        // NATS takes a target that has just died, and drops the old replica once a majority of the new set is current.
        guard let target = try batch.report(of: coming) else { return .over(silence(of: coming, system)) }
        if let refusal = refusal(of: target, system) { return .over(refusal) }
        let isDead: Bool = request["replacedIsDead"].isTrue
        if !isDead, let objection = try positions(on: going).objection(toMoveTo: target, in: batch) {
            return .over(objection)
        }
        if isDead, let objection = try objection(toRemoving: going, removesPeer: false) {
            // A server that runs hands its consumers over during a move.
            guard try batch.census(dead: going).reports[going] != nil else { return .over(objection) }
            if let objection = try positions(on: going).objection(toMoveTo: target, in: batch) {
                return .over(objection)
            }
            return .over(try move(from: going, to: target, mayRemove: false))
        }
        if let objection = try removal(of: going, for: target)?.objection(in: batch) { return .over(objection) }
        if try removal(of: going, for: target)?.begin(in: batch) == true { return .over(.begun) }
        guard let heir = try heir(of: going) else { return .over(try move(from: going, to: target)) }
        let election = Election(key, preferring: heir) { $0 != going }
        return .electing(election) { _ throws(Failure) in try moveAfterElection(from: going, to: target) }
    }

    /// Nil unless the replaced member is dead.
    private func removal(of going: String, for target: ServerReport) -> PeerRemoval? {
        request["replacedIsDead"].isTrue ? PeerRemoval(key: key, members: present, dead: going, target: target) : nil
    }

    private func positions(on going: String) -> PositionGuard {
        PositionGuard(key: key, going: going, acceptance: request["acceptsLoss"])
    }

    private func objection(toRemoving going: String, removesPeer: Bool = true) throws(Failure) -> Outcome? {
        try positions(on: going).objection(removesPeer: removesPeer, in: batch)
    }

    /// Why a server that responds cannot be the target of a move; nil if it can.
    private func refusal(of target: ServerReport, _ system: Connection) -> Outcome? {
        guard target.hasJetStream else { return .refused("JetStream is disabled on \(target.name)") }
        // Otherwise NATS would choose any server that has this tag by mistake.
        guard !target.lacksNodeTag else { return .refused("\(target.name) lacks the tag \(target.nodeTag)") }
        // The agent that acts is beside a member. NATS would move the whole stream to the cluster that has the tag.
        guard let home = system.greeting.cluster, target.cluster != home else { return nil }
        return .refused("\(target.name) is not in the stream's cluster \(home)")
    }

    /// The member that takes the lead before a leader is replaced; nil if NATS may elect any. A second election would
    /// follow if NATS elected another member than the planned leader, or the one that is replaced next.
    private func heir(of going: String) throws(Failure) -> String? {
        let goal = request["replicas"].texts
        guard (try? batch.account(key.account)) != nil else { return nil }
        if let planned = request["leader"].text, present.contains(planned), !request["replacedIsDead"].isTrue {
            return planned
        }
        guard present.count(where: { !goal.contains($0) }) > 1, let group = try batch.stream(key)?.group,
            group.leader == going
        else { return nil }
        return goal.first { present.contains($0) && group.isInSync($0) }
    }

    /// The target may have died, or run out of disk space, during the election.
    private func moveAfterElection(from going: String, to target: ServerReport) throws(Failure) -> Outcome {
        let system = try batch.system()
        guard let latest = try batch.report(of: target.name) else { return silence(of: target.name, system) }
        if let refusal = refusal(of: latest, system) { return refusal }
        return try move(from: going, to: latest)
    }

    /// - Parameter mayRemove: whether a dead member may go before the copy.
    private func move(from going: String, to target: ServerReport, mayRemove: Bool = true) throws(Failure) -> Outcome {
        let order: JSONValue = ["server": .text(going), "tags": .texts([target.nodeTag])]
        var answer = try batch.system().ask(Subject.move(key), order)
        // In operator mode the server that decides loads an account only when one of its users asks something.
        if Self.unloadedAccount.contains(answer["error"]["err_code"].number ?? 0) {
            guard let account = try batch.account(key.account) else {
                return servers.noUser(of: key.account, to: "make NATS load it")
            }
            _ = try account.ask(Subject.info(key))
            answer = try batch.system().ask(Subject.move(key), order)
        }
        guard answer["error"]["err_code"].number == Self.unknownServer else {
            switch Outcome(answer) {
            case .begun where !mayRemove: return .begun
            case .begun: return try removal(of: going, for: target)?.follow(answer, in: batch) ?? .begun
            case .refused(let reason): return try zoneRefusal(of: target, replacing: going) ?? .refused(reason)
            case let other: return other
            }
        }

        // The server that decides has forgotten the name. It can still remove that replica, and chooses the new place
        // itself. If it finds none, the stream has one replica less for good. So the target has to fit.
        guard let account = try batch.account(key.account) else {
            return servers.noUser(of: key.account, to: "replace \(going), which NATS has forgotten")
        }
        if let tag = target.unmetTag(among: try account.ask(Subject.info(key))["config"]["placement"]["tags"].texts) {
            return .refused("\(target.name) \(tag.hasPrefix("!") ? "has" : "lacks") the tag \(tag.trimmingPrefix("!"))")
        }
        if let objection = try objection(toRemoving: going) { return objection }
        return Outcome(try account.ask(Subject.removePeer(key), ["peer": .text(going)]))
    }

    /// Explains a refused move if a member that stays is in the target's zone. NATS only says that it finds no server.
    private func zoneRefusal(of target: ServerReport, replacing going: String) throws(Failure) -> Outcome? {
        guard let zone = target.rack else { return nil }
        for name in present where name != going {
            guard try batch.report(of: name)?.rack == zone else { continue }
            return .refused(
                "unique_tag allows one replica in each zone, and \(zone) has one: start a server in another zone")
        }
        return nil
    }

    /// NATS drops the old replica by itself after the copy, unless its server is dead and has the only replica of a
    /// consumer. Since 2.15 a dead one can go during the copy, and NATS keeps the destination.
    private func endMove(from going: String) throws(Failure) -> Outcome {
        guard let stream = try batch.stream(key), stream.group.members[going] != nil else { return .begun }
        guard stream.group.members.count > stream.wants else { return .refused(Self.fixedCount) }
        guard stream.group.isLost(going), stream.becomes?.contains(going) != true else { return .begun }
        let isCopied = stream.group.members.keys.count(where: stream.group.isInSync) >= stream.wants
        if !isCopied {
            guard stream.becomes != nil, let leader = stream.group.leader,
                try batch.report(of: leader)?.plansMembership == true
            else { return .begun }
        }
        return try remove(lost: going)
    }

    private func remove(lost going: String) throws(Failure) -> Outcome {
        if let reason = try batch.unsafeMoves(leaving: going) { return .refused(reason) }
        guard let account = try batch.account(key.account) else {
            return servers.noUser(of: key.account, to: "remove \(going), which is not responding")
        }
        if let objection = try objection(toRemoving: going) { return objection }
        let answer = try account.ask(Subject.removePeer(key), ["peer": .text(going)])
        // Before 2.15 NATS removes the member, and then complains that it has found no further server.
        let code = answer["error"]["err_code"].number
        return code == PeerRemoval.notAMember || code == Self.noReplacement ? .begun : Outcome(answer)
    }

    /// Stops the move that the agent has seen. NATS removes the new replica.
    private func cancel() throws(Failure) -> Outcome {
        let system = try batch.system()
        guard let stream = try batch.stream(key), stream.isMoving else { return .begun }
        let members = stream.group.members.keys.sorted()
        guard members.allSatisfy(present.contains) else {
            return .refused("its replicas are on \(members.joined(separator: ", ")) now")
        }
        if let destination = stream.becomes, destination != becomes.sorted() {
            return .refused("it is being moved to \(destination.joined(separator: ", ")) now")
        }
        // The old member is gone already, and NATS would try to add it again. Only a lost member can hold up the rest.
        if stream.becomes == members {
            guard stream.group.leader != nil, let lost = members.first(where: stream.group.isLost) else {
                return .begun
            }
            return try remove(lost: lost)
        }
        // The receiver may have taken consumers over before it died.
        let goal = request["replicas"].texts
        for name in becomes where stream.group.leader != nil && stream.group.isLost(name) && !goal.contains(name) {
            guard try batch.census(dead: name).reports[name] == nil else { continue }
            if let objection = try objection(toRemoving: name, removesPeer: false) { return objection }
        }
        guard stream.group.reached <= members.count / 2 else {
            return Cancellation.outcome(of: try system.ask(Subject.cancelMove(key)))
        }
        let holders = stream.holders.filter(members.contains)
        return try Cancellation(key: key, stream: stream, holders: holders, acceptance: request["acceptsLoss"])
            .begin(in: batch)
    }

    // MARK: - The leader

    private func lead(_ name: String) throws(Failure) -> ChangeBatch.Beginning {
        guard let account = try batch.account(key.account) else {
            return .over(servers.noUser(of: key.account, to: "change the leader"))
        }
        // NATS lets a leader step down for a dead server, too, and elects another one each time.
        guard let heir = try batch.report(of: name) else { return .over(silence(of: name, try batch.system())) }
        if let reason = Greeting.unsafeMoves(among: [account.greeting.version, heir.version]) {
            return .over(.refused(reason))
        }
        return .electing(Election(key, preferring: name) { $0 == name }) { outcome in
            outcome ?? .refused("NATS did not elect \(name)")
        }
    }

    // MARK: - Questions

    private func silence(of name: String, _ system: Connection) -> Outcome {
        .refused("\(name) is not responding to \(system.name)")
    }
}
