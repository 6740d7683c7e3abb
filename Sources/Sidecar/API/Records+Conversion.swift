import Cluster
import Foundation
import Muster
import MusterAPI
import Placement
import SWIM

extension MemberRecord {
    init(_ view: MemberView) {
        let member = view.member
        self.init(
            id: member.id.description, name: member.name,
            // If a member has not been heard since this agent's start, only its name is known.
            address: member.endpoint.isRoutable ? member.endpoint.description : "",
            state: MemberRecordState(member.state), incarnation: member.incarnation.description,
            domain: view.attributes?.domain ?? [], weight: view.attributes.map { Double($0.weight) / 1000 },
            scheduling: view.scheduling.word, successor: view.scheduling.successor,
            replicasToMove: view.replicasToMove,
            tags: view.attributes?.tagsByKey ?? [:],
            replicas: view.replicas, leaders: view.leaders, stateSeconds: Double(view.stateAge) / 1e9)
        (protocolVersion, brokerState) = (view.protocolVersion, MemberBrokerState(view.brokerState))
        broker = view.attributes?.brokerName
        if view.isBrokerCordoned, member.state.isPresent { brokerCordoned = true }
        version = view.attributes?.release
        (room, unmoved) = (view.attributes?.facts.room, view.attributes?.facts.unmoved)
        onlyCopies = view.attributes?.facts.onlyCopies
        disks = view.attributes?.facts.disks.map(DisksRecord.init)
        unseen = view.attributes?.troubles.unseen
        if let keys = view.attributes?.keys, !keys.isEmpty { self.keys = keys }
    }
}

extension UpdateRecord {
    /// The record with the present time.
    var stamped: UpdateRecord {
        var record = self
        record.time = Date.now.formatted(LogLine.timeFormat)
        return record
    }
}

extension ChangeRecord {
    /// - Parameter describe: adds the tags and the failure domains.
    init(_ element: MembershipChanges.Element, describe: (Member) -> EventRecord.Member) {
        switch element {
        case .snapshot(let members, let revision):
            self = .snapshot(members.map(describe), revision: revision)
        case .change(let change):
            self = .change(
                removed: change.removed.map(describe), added: change.added.map(describe), revision: change.revision)
        }
        time = Date.now.formatted(LogLine.timeFormat)
    }
}

extension ReasonRecord {
    init(_ reason: Reason) {
        self.init(rule: reason.rule, text: reason.text)
    }
}

extension PartitionRecord {
    /// - Parameters:
    ///   - name: returns the name of a member, or its identity if the name is unknown.
    ///   - isAway: returns whether a member is missing.
    init(_ view: PartitionView, name: (MemberID) -> String, isAway: (MemberID) -> Bool) {
        let leader = view.group?.leader
        let replicas = view.replicas.map { replica in
            Replica(
                member: name(replica.member),
                role: replica.member == leader ? .leader : replica.isVoter ? .follower : .learner,
                state: ReplicaState(replica.state), bytes: replica.bytes, totalBytes: replica.totalBytes)
        }
        self.init(
            topic: view.id.topic, index: view.id.index, replicationFactor: view.replicationFactor,
            leader: view.presentLeader.map(name), replicas: replicas, inSync: view.inSync,
            underReplicated: view.isUnderReplicated, epoch: view.group?.epoch ?? 0,
            configIndex: view.group?.index ?? 0,
            leftovers: view.leftovers.map { Leftover(member: name($0.member), bytes: $0.bytes) })
        let standing = view.standing
        (condition, takesWrites, neededForWrites) = (
            Condition(standing), standing.takesWrites, standing.neededForWrites
        )
        traffic = view.traffic
        let away = view.replicas.filter { $0.isVoter && isAway($0.member) }
        if !away.isEmpty { self.away = away.map { name($0.member) } }
    }
}

extension PartitionRecord.Condition {
    fileprivate init(_ group: GroupStanding<MemberID>) {
        self =
            if group.voters.isEmpty {
                .absent
            } else if group.reached == 0 {
                .withoutReplica
            } else if group.reached < group.neededToDecide {
                .withoutMajority
            } else if !group.isLed {
                .leaderless
            } else {
                group.isUnderReplicated ? .underReplicated : .ok
            }
    }
}

extension FaultRecord {
    init(_ fault: ClusterFault) {
        self.init(
            rule: fault.reason.rule, text: fault.reason.text, subject: fault.subject.rawValue,
            needsOperator: fault.needsOperator)
        if !fault.nodeNames.isEmpty { nodes = fault.nodeNames }
    }
}

extension PartitionRecord.ReplicaState {
    init(_ state: PartitionView.ReplicaState) {
        self =
            switch state {
            case .inSync: .inSync
            case .catchingUp: .catchingUp
            case .missing: .missing
            }
    }
}

extension PlanRecord {
    init(_ plan: PlanView, holds: [HoldRecord], directives: [DirectiveRecord]) {
        self.init(
            epoch: plan.epoch, generation: plan.generation, moves: plan.moves.map(Move.init),
            refused: plan.refused.map {
                Refusal(topic: $0.partition.topic, index: $0.partition.index, reason: ReasonRecord($0.reason))
            },
            lowerBound: plan.lowerBound, holds: holds, directives: directives)
    }
}

extension PlanRecord.Move {
    init(_ view: PlanView.MoveView) {
        let move = view.move
        self.init(
            topic: move.partition.topic, index: move.partition.index, class: PlanRecord.MoveClass(move.class),
            add: move.add, remove: move.remove, leaderBefore: move.leaderBefore, leaderAfter: move.leaderAfter,
            state: PlanRecord.MoveState(view.state), bytesDone: view.bytesDone, bytesTotal: view.bytesTotal,
            bytesPerSecond: view.bytesPerSecond, remainingSeconds: view.remaining.map { Double($0) / 1e9 },
            idleSeconds: Double(view.timeWithoutProgress) / 1e9, wait: view.wait.map(ReasonRecord.init),
            reasons: move.reasons.map(ReasonRecord.init))
    }
}

extension PlanRecord.MoveClass {
    init(_ class: Placement.Move.Class) {
        self =
            switch `class` {
            case .recover: .recover
            case .spread: .spread
            case .drain: .drain
            case .balance: .balance
            case .leader: .leader
            }
    }
}

extension PlanRecord.MoveState {
    init(_ state: PlanView.MoveState) {
        self =
            switch state {
            case .waiting: .waiting
            case .creating: .creating
            case .adding: .adding
            case .catchingUp: .catchingUp
            case .promoting: .promoting
            case .removing: .removing
            case .transferring: .transferring
            case .done: .done
            case .failed: .failed
            case .stalled: .stalled
            case .cancelled: .cancelled
            }
    }
}
