import Placement
import SWIM

/// Steps become changes, if the last look allows them.
extension PolledBroker {
    /// Considers the steps that were not considered since the last look, until the adapter has as many changes as it
    /// takes at once. Empty if there are no more.
    ///
    /// A returned change counts as begun. Call ``end(_:_:at:)`` when the adapter has answered.
    ///
    /// - Parameter steps: in the order of their partitions.
    mutating func turns(for steps: [ReplicaStep], in cluster: Surroundings, at now: Instant) -> [Turn] {
        guard let look, isAnswering, !isPassOver else { return [] }
        var turns: [Turn] = []
        var room = look.heading.batch
        for step in steps where step.leader == local && cursor.map({ $0 < step.partition }) ?? true {
            guard room > 0 else { return turns }
            let place = look.place(of: step.partition)
            guard place.flatMap({ entries[$0].underWay }) == nil else { continue }
            cursor = step.partition
            let outcome = consider(step, place, of: look, in: cluster, at: now)
            if case .change = outcome { room -= 1 }
            turns.append(Turn(step: step, outcome: outcome))
        }
        isPassOver = true
        return turns
    }

    /// What would become of a step if its turn came now; nil while the broker does not answer.
    func outcome(of step: ReplicaStep, in cluster: Surroundings, at now: Instant) -> Turn.Outcome? {
        guard let look, isAnswering else { return nil }
        var ledger = self
        return ledger.consider(step, look.place(of: step.partition), of: look, in: cluster, at: now)
    }

    private mutating func consider(
        _ step: ReplicaStep, _ place: Int?, of look: Look, in cluster: Surroundings, at now: Instant
    ) -> Turn.Outcome {
        guard let place else {
            return .refused(
                StepObjectionCode.noGroup.reason("the broker has no such partition, and only applications create them"))
        }
        unsettled.include(place)
        do throws(ChangeCheck.Objection) {
            guard step.epoch >= epoch else {
                // The next report tells the coordinator the higher epoch.
                noteEpoch(at: place)
                throw ChangeCheck.Objection(.lowerEpoch, "epoch \(step.epoch) is below \(epoch)")
            }
            let check = ChangeCheck(
                step: step, group: look.groups[place], heading: look.heading,
                index: entries[place].configuration?.index, names: names, cluster: cluster, parts: leaderlessParts)
            guard let change = try check.change() else {
                entries[place].note(nil)
                return .done
            }
            if step.epoch > epoch { (epoch, isUnsaved) = (step.epoch, true) }
            noteEpoch(at: place)
            let replaced: [String]? = if case .add = change.next { change.group.becomes } else { nil }
            entries[place].underWay = UnderWay(
                replaced: replaced, next: change.next, until: now + changeTimeout.multipliedSaturating(by: 2))
            return .change(change)
        } catch {
            let text = Hold.ownObjection + error.reason.text
            entries[place].note(error.isPassing ? nil : Refused(step: step, text: text))
            return .refused(error.reason)
        }
    }

    private mutating func noteEpoch(at place: Int) {
        guard let former = entries[place].configuration?.epoch, former != epoch else { return }
        entries[place].configuration?.epoch = epoch
        entries[place].isStale = true
        isUnsaved = true
    }

    /// Handles the adapter's answer to the change for a step.
    mutating func end(_ step: ReplicaStep, _ answer: ChangeAnswer, at now: Instant) {
        guard let place = look?.place(of: step.partition) else { return }
        unsettled.include(place)
        switch answer {
        case .begun:
            entries[place].underWay?.until = now + changeTimeout
            entries[place].note(nil)
        case .refused(let reason):
            entries[place].underWay = nil
            entries[place].note(Refused(step: step, text: reason.text))
        case .unasked:
            entries[place].underWay = nil
        }
    }

    /// The groups that a narrow look has to ask about: those of some steps, those that are changing on this node, and
    /// those whose election is awaited.
    /// Nil if a look at all groups is needed.
    func focus(on partitions: [PartitionID]) -> [Look.Group]? {
        guard isAnswering, hasReported, let look else { return nil }
        var asked = unsettled.filter { place in
            entries[place].$underWay || entries[place].isStale || entries[place].leaderlessSince != nil
                || (entries[place].$report && look.groups[place].becomes != nil)
        }
        for partition in partitions {
            guard let place = look.place(of: partition) else { return nil }
            asked.append(place)
        }
        return asked.isEmpty ? nil : asked.sorted().withoutRepetitions.map { look.groups[$0] }
    }

    /// Forgets the refusals of steps that are not desired any more.
    ///
    /// - Parameter steps: in the order of their partitions.
    mutating func keepRefusals(of steps: [ReplicaStep]) {
        for place in unsettled where entries[place].$refusal {
            guard let refused = entries[place].refusal?.step else { continue }
            let index = steps.partitioningIndex { $0.partition >= refused.partition }
            if index == steps.count || !refused.isRepeated(by: steps[index]) { entries[place].note(nil) }
        }
    }
}

extension PolledBroker.Entry {
    fileprivate mutating func note(_ refusal: PolledBroker.Refused?) {
        if refusal?.text != self.refusal?.text { isUntold = true }
        self.refusal = refusal
    }
}

extension ReplicaStep {
    fileprivate func isRepeated(by other: ReplicaStep) -> Bool {
        epoch == other.epoch && generation == other.generation
    }
}
