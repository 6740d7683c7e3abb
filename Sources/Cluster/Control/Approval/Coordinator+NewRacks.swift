import SWIM

/// A newly inferred rack suspends automatic rebalancing until it calls for no more moves.
extension Coordinator {
    /// How long a rack may take to follow the record that announces it.
    private static let rackDelay: Nanoseconds = .seconds(30)

    /// ``MovePermissions/areNewRacksKnown``
    mutating func areNewRacksKnown(_ basis: PlanBasis) -> Bool {
        guard let record = situation.directives.active(.rivalry), case .newRack = record.content else { return false }
        reviews.request(by: situation.now + Self.rackDelay)
        // A conflict among racks and a cancellation both hide moves.
        return record.age(at: situation.now) >= Self.rackDelay && !basis.areRacksInDoubt
            && directiveProgress.cancelled.isEmpty
    }

    /// Resumes automatic rebalancing after a plan that has nothing to propose.
    mutating func endWaitForRacks() {
        guard basis.permissions.areNewRacksKnown, let record = situation.directives.active(.rivalry) else { return }
        end(record, .done, "the replicas fit the new racks")
    }
}
