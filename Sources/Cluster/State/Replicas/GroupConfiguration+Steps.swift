import SWIM

extension GroupConfiguration {
    /// What the group becomes by a step; nil if the step does not apply to it.
    ///
    /// This does not check whether the broker may commit the step now. That depends on the epoch, on the configuration
    /// that the step expects, and on which members hold the data.
    package func changed(by step: ReplicaStep) -> GroupConfiguration? {
        guard index < .max else { return nil }
        var next = self
        next.index += 1
        next.epoch = step.epoch
        switch step.action {
        case .create(let members):
            guard voters.isEmpty, !members.isEmpty, Set(members).count == members.count else { return nil }
            (next.voters, next.leader) = (members, members[0])
        case .addLearner(let id):
            guard !voters.contains(id), !learners.contains(id) else { return nil }
            next.learners.append(id)
        case .promote(let id, let demoted):
            guard next.learners.remove(id) else { return nil }
            next.voters.append(id)
            if let demoted {
                // A leader hands over before it gives its vote away.
                guard demoted != leader, demoted != id, next.voters.remove(demoted) else { return nil }
                next.learners.append(demoted)
            }
        case .demote(let id):
            guard id != leader, next.voters.remove(id) else { return nil }
            next.learners.append(id)
        case .removeLearner(let id):
            guard next.learners.remove(id) else { return nil }
        case .transferLeader(let id):
            guard voters.contains(id), leader != id else { return nil }
            next.leader = id
        }
        return next
    }
}

extension [MemberID] {
    /// Removes a member. Returns whether it was there.
    fileprivate mutating func remove(_ id: MemberID) -> Bool {
        guard let place = firstIndex(of: id) else { return false }
        remove(at: place)
        return true
    }
}
