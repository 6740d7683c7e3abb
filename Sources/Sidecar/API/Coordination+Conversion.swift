import Cluster
import MusterAPI
import Placement
import SWIM

extension Status.Coordination {
    /// The coordinator, and the holds.
    ///
    /// A coordinator that is gone or has lost its majority is shown as the last coordinator.
    ///
    /// - Parameter name: returns the name of a member, or its identity if the name is unknown.
    init(_ view: ClusterView, remedies: [Remedy] = [], name: (MemberID) -> String) {
        let coordination = view.coordination
        let isPresent = view.members.contains {
            $0.member.id == coordination.coordinator && $0.member.state.isPresent
        }
        let isInOffice = isPresent && coordination.quorumLost == nil
        let last = coordination.coordinator.map(name)
        self.init(
            coordinator: isInOffice ? last : nil, lastCoordinator: isInOffice ? nil : last, epoch: coordination.epoch,
            isLocal: coordination.isLocal && isInOffice,
            quorumLostSeconds: coordination.quorumLost.map { Double($0) / 1e9 },
            holds: coordination.holds.map { HoldRecord($0, in: view) })
        for index in holds.indices {
            holds[index].remedy = remedies.first { $0.ends(coordination.holds[index]) }?.text
        }
    }
}

extension HoldRecord {
    init(_ hold: HoldView, in view: ClusterView) {
        self.init(
            rule: hold.rule, text: hold.text, subject: HoldRecord.name(of: hold.subject),
            remainingSeconds: hold.remaining.map { Double($0) / 1e9 }, holdsUp: HoldRecord.burden(of: hold, in: view))
    }

    private static func name(of subject: HoldView.Subject) -> String? {
        switch subject {
        case .cluster: nil
        case .node(let name): name
        case .partition(let id): id.description
        }
    }

    /// What waits because of a hold: the replicas of the missing node.
    private static func burden(of hold: HoldView, in view: ClusterView) -> String? {
        guard case .node(let name) = hold.subject,
            let id = view.members.first(where: { $0.member.name == name && !$0.member.state.isPresent })?.member.id
        else { return nil }
        let count = view.partitions.count { $0.replicas.contains { $0.member == id && $0.isVoter } }
        return count == 0 ? nil : "\(count) replica\(count == 1 ? "" : "s")"
    }
}

extension Status.Moves {
    init(_ plan: PlanRecord, _ view: PlanView? = nil) {
        let moves = plan.moves
        let open = moves.filter { !$0.state.isOver }
        let begun = open.filter { $0.state != .waiting }
        let running = begun.count { !$0.isRefused }
        self.init(
            waiting: open.count - running + (view?.unlisted ?? 0), running: running,
            done: moves.count { $0.state == .done },
            failed: moves.count { $0.state.isOver && $0.state != .done && !$0.isNeedless },
            bytesDone: Status.Moves.sum(moves.map(\.bytesDone)), bytesTotal: Status.Moves.sum(moves.map(\.bytesTotal)),
            bytesPerSecond: Status.Moves.sum(moves.filter { !$0.state.isOver }.map(\.bytesPerSecond)))
        // The moves that wait for their turn do not get it while all that have begun are blocked, or the first cannot begin.
        let isStuck = begun.isEmpty ? open.first?.isDeferred == true : begun.allSatisfy { $0.obstacle != nil }
        let going = isStuck ? [] : open.filter { $0.obstacle == nil }
        repairs = going.count { $0.class == .recover }
        let left = bytesTotal - min(bytesDone, bytesTotal)
        // Small copies are over before their speed is measured.
        let isLarge = open.contains { $0.bytesTotal > MoveTime.smallCopy }
        if let view, !open.isEmpty, going.count == open.count, bytesPerSecond > 0 || !isLarge {
            let rate = isLarge ? bytesPerSecond : max(bytesPerSecond, MoveTime.firstRate)
            remainingSeconds = Double(left) / Double(rate) + Double(view.overhead) / 1e9
        }
        refused = Status.Moves.obstacles(of: begun.filter(\.isRefused))
        blocked = Status.Moves.obstacles(of: begun.filter { !$0.isRefused })
    }

    private static func obstacles(of moves: [PlanRecord.Move]) -> [RefusalRecord]? {
        let obstacles = moves.compactMap { move in move.obstacle.map { (move.name, $0) } }
        return obstacles.isEmpty ? nil : RefusalRecord.byReason(obstacles)
    }

    /// The numbers come from other members, so an overflow must not crash the agent.
    private static func sum(_ numbers: [UInt64]) -> UInt64 {
        numbers.reduce(0) { sum, number in
            let (total, overflow) = sum.addingReportingOverflow(number)
            return overflow ? .max : total
        }
    }
}

extension PlanRecord.Move {
    private var waitCode: WaitCode? { wait.flatMap { WaitCode(rawValue: $0.rule) } }

    fileprivate var isRefused: Bool { waitCode == .brokerRefuses }

    /// Whether it waits for something that takes an unknown time, unless other moves bring it about.
    fileprivate var isDeferred: Bool {
        [.recoveryFirst, .brokerLimit, .leaderFirst, .superseded].contains(waitCode)
    }

    /// Why it copies nothing, and is not about to; nil if it only waits for its turn.
    fileprivate var obstacle: ReasonRecord? {
        if let wait, waitCode?.isBlocking == true { return wait }
        guard idleSeconds > 0 else { return nil }
        return ReasonRecord(rule: "no-progress", text: "it is making no progress; see 'muster plan show'")
    }
}
