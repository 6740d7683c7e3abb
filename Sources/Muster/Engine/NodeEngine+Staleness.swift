import Cluster
import SWIM

/// Keeps subscribers from taking what little a node knows for the cluster.
extension NodeEngine {
    /// A watch for a node that starts now.
    static func makeStalenessWatch(_ setup: Setup, at now: Instant) -> StalenessWatch {
        let awaitsSeeds = setup.configuration.hasRemoteSubscribers && !setup.seeds.isEmpty
        return StalenessWatch(
            setup.directory.expectsOthers ? .forgotten : awaitsSeeds ? .unjoined : nil,
            probeInterval: setup.configuration.cluster.membership.probeInterval, at: now)
    }

    /// When a view has to be published even if nothing has changed.
    var stalenessDeadline: Instant? {
        guard let events = watches.events.deadline else { return watches.changes.deadline }
        return min(events, watches.changes.deadline ?? events)
    }

    /// Whether the node has members to check, or a list to compare.
    var hasDoubts: Bool { node.membership.hasDoubts || node.membership.isCatchingUp }

    /// An answer, and the beginning or the end of a check, can come without any change of the list.
    func noteContact() {
        let time = node.membership.lastContact
        let (events, changes) = (watches.events.noteContact(at: time), watches.changes.noteContact(at: time))
        if events || changes || shownFacts != node.membership.stalenessFacts { publishing.isViewStale = true }
    }

    /// Publishes a view together with whether its members are current, and tells the subscribers if that has changed.
    func publishWithStaleness(_ view: ClusterView, revision: UInt64, at now: Instant) {
        let former = watches
        // A view also has members that only groups name.
        let others = view.members.dropFirst().filter { $0.member.endpoint.port != 0 }
        let facts = node.membership.stalenessFacts
        shownFacts = facts
        func members() -> [Member] { others.map(\.member) }
        func hasTags() -> Bool {
            others.allSatisfy { !$0.areAttributesAwaited && ($0.areAttributesCurrent || !$0.member.state.isPresent) }
        }
        watches.events.update(facts, members: members, hasTags: hasTags, at: now)
        watches.changes.update(facts, members: members, hasTags: hasTags, includes: detector.contains, at: now)
        let freshness = PublishedState.Freshness(
            events: watches.events.staleness, changes: watches.changes.staleness, isWithheld: watches.events.isWithheld)
        let isChanged = freshness != setup.published.freshness
        setup.published.publish(view, revision: revision, freshness: freshness, at: now)
        if !watches.events.isWithheld { setup.hub.release() }
        // Batched changes have no other way to correct a member that they have listed without its tags.
        let haveTagsArrived = others.contains { $0.protocolVersion != nil && untagged.contains($0.member.id) }
        untagged = Set(others.lazy.filter { $0.protocolVersion == nil }.map(\.member.id).filter(detector.contains))
        if (former.changes.staleness == nil) != (freshness.changes == nil) || haveTagsArrived {
            setup.changes.repeatSnapshot()
        }
        if !watches.changes.isWithheld { setup.changes.release() }
        if isChanged { setup.wakeUps.wakeAll() }
    }
}
