package import SWIM

extension ClusterView {
    /// Moves the times of a view forward: a view that was made a while ago becomes as it would be now.
    ///
    /// - Complexity: O(members + holds + directives)
    package mutating func age(by time: Nanoseconds) {
        func older(_ age: Nanoseconds) -> Nanoseconds {
            let (sum, overflow) = age.addingReportingOverflow(time)
            return overflow ? .max : sum
        }
        func less(_ remaining: Nanoseconds?) -> Nanoseconds? { remaining.map { $0 - min($0, time) } }
        for index in members.indices {
            members[index].stateAge = older(members[index].stateAge)
            members[index].schedulingRemaining = less(members[index].schedulingRemaining)
        }
        for index in directives.indices {
            directives[index].age = older(directives[index].age)
            directives[index].remaining = less(directives[index].remaining)
            directives[index].endedAge = directives[index].endedAge.map(older)
        }
        directives.removeAll(where: \.isForgotten)
        for index in coordination.holds.indices {
            coordination.holds[index].remaining = less(coordination.holds[index].remaining)
        }
        catchingUpFor -= min(catchingUpFor, time)
        comparingFor -= min(comparingFor, time)
        coordination.quorumLost = coordination.quorumLost.map(older)
    }
}
