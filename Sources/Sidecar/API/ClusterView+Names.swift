import Cluster
import SWIM

extension ClusterView {
    /// The members, without those whose name a later member has taken: their state directory is lost, so they will not
    /// return. Such a member stays as long as a partition has it as a voter.
    var currentMembers: [MemberView] {
        // Of several members with a name, the present one or the one that went last has it.
        func age(_ view: MemberView) -> Nanoseconds? { view.member.state.isPresent ? nil : view.stateAge }
        let latest = Dictionary(members.map { ($0.member.name, age($0)) }) { first, second in
            first.flatMap { first in second.map { min(first, $0) } }
        }
        guard latest.count < members.count else { return members }
        let voters = PartitionTally(self).away
        return members.filter { age($0) == nil || latest[$0.member.name] == age($0) || voters.contains($0.member.id) }
    }
}
