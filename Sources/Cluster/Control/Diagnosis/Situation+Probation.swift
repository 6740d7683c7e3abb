import Placement

/// The members that have to earn their leaders and replicas back.
extension Situation {
    /// Nil if the member is not on probation now.
    func probation(of entry: Roster.Entry) -> Probation? {
        guard let probation = entry.probation, probation.until > now else { return nil }
        return probation.isFlapping || probation.failedCopy != nil ? probation : nil
    }

    func isFlapping(_ entry: Roster.Entry) -> Bool { probation(of: entry)?.isFlapping ?? false }

    /// Whether a member failed to copy a replica lately.
    func hasFailed(_ entry: Roster.Entry) -> Bool { probation(of: entry)?.failedCopy != nil }

    /// Whether the planner is to give a member nothing while another node is free.
    func isAvoided(_ entry: Roster.Entry) -> Bool {
        isFlapping(entry) || hasFailed(entry)
    }

    /// The failbacks that may run soon. That of a flapping node may wait for hours, so it holds up nothing else.
    var dueFailbacks: [DirectiveEntry] {
        directives.failbacks.filter { record in
            let entry: Roster.Entry? = record.failback.flatMap { roster.id(named: $0.node) }.flatMap { roster[$0] }
            return entry.map(isFlapping) != true
        }
    }

    /// The holds that name the present members on probation.
    var probations: [Hold] {
        roster.entries.filter(\.isPresent).flatMap { entry -> [Hold] in
            guard let probation = probation(of: entry) else { return [] }
            return (probation.isFlapping ? [.flapping(name: entry.name, until: probation.until)] : [])
                + (probation.failedCopy.map { [.avoided(name: entry.name, $0, until: probation.until)] } ?? [])
        }
    }
}
