import Placement
import SWIM

/// The broker's own rules, as the last look tells them.
extension ForeignBroker {
    /// What the broker says is wrong with its node.
    ///
    /// - Complexity: O(watched groups)
    var complaints: [BrokerComplaint] {
        guard isAnswering, let look else { return [] }
        let down = look.watched.lazy.filter { $0.isKnown(to: look.heading.node) }.compactMap(shortage)
        let others = [
            BrokerComplaint(.watchedGroup, about: Array(down)),
            BrokerComplaint(.otherCluster, about: look.heading.isOfOtherCluster ? [look.rules.cluster ?? ""] : []),
        ]
        return look.rules.complaints + others.compactMap(\.self)
    }

    /// A watched group in words, if it does not work, or if it is the broker's quorum and misses a member without an agent.
    /// Nothing else would tell of such a member.
    private func shortage(in group: WatchedGroup) -> String? {
        guard group.inSync.count >= group.needed else {
            return Mutant.overlooksDownGroups.isActive ? nil : group.id.description
        }
        guard group.id.kind == WatchedGroup.quorum, !Mutant.overlooksControllers.isActive else { return nil }
        let missed = NameList(group.members.filter { $0.lag == nil && names[$0.name] == nil }.map(\.name))
        return missed.count > 0 ? "\(group.id), which misses \(missed.text)" : nil
    }

    /// How many replicas of a partition must be in sync for writes; nil if the broker does not tell.
    func needs(of partition: PartitionID) -> Int? {
        guard let look, !Mutant.ignoresMinimums.isActive else { return nil }
        return look.place(of: partition).flatMap { look.groups[$0].needs }
    }

    /// Adds to an answer what the stop of a member's broker means for the watched groups.
    ///
    /// - Parameters:
    ///   - isBrokerGone: whether that broker is known to be gone.
    ///   - isStaying: whether another member's broker can be counted on, if the look shows it in sync.
    /// - Complexity: O(watched groups)
    func judgeWatched(
        stopOf id: MemberID, isBrokerGone: Bool = false, isStaying: (MemberID) -> Bool, into answer: inout StopAnswer
    ) {
        guard isAnswering, let look, let name = names.name(of: id), !Mutant.ignoresWatchedGroups.isActive else {
            return
        }
        for group in look.watched {
            // A member that is not reached contributes nothing. But without a leader no member counts as reached.
            guard let member = group.members.first(where: { $0.name == name }),
                member.lag != nil || group.leader == nil && !isBrokerGone && !Mutant.stopsBesideElections.isActive
            else { continue }
            // A member without an agent, such as a dedicated controller, counts as the broker shows it.
            let others = group.isKnown(to: look.heading.node) ? group.inSync.filter { $0 != name } : []
            let staying = others.count { names[$0].map(isStaying) ?? true }
            if group.needed >= group.members.count {
                // Without its quorum the broker elects and creates nothing, also on the nodes that stay.
                let isQuorum = group.id.kind == WatchedGroup.quorum && names.known.count > 1
                // A group that needs more than a majority was meant to survive this.
                if isQuorum || group.needed > group.members.count / 2 + 1, !Mutant.stopsTheLastQuorum.isActive {
                    answer.stalledWatched.append(group.id)
                } else {
                    answer.unprotectedWatched.append(group.id)
                }
            } else if staying < group.needed {
                answer.endangeredWatched.append(group.id)
            } else if group.leader == name, group.handsOver, !Mutant.keepsWatchedLeads.isActive {
                answer.ledWatched.append(group.id)
            }
        }
    }
}

extension WatchedGroup {
    /// How many members must be in sync for the group to work.
    fileprivate var needed: Int { needs ?? members.count / 2 + 1 }

    fileprivate var inSync: [String] { members.filter { $0.lag == 0 }.map(\.name) }

    /// Whether the look at a node tells how the other members are.
    fileprivate func isKnown(to node: String) -> Bool { isRelayed || leader == node }
}

extension WatchedGroup.ID: CustomStringConvertible {
    /// `consumer orders/billing`
    package var description: String { "\(kind) \(name)" }
}
