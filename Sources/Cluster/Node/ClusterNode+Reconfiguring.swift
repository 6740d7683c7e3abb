package import SWIM

extension ClusterNode {
    /// Applies other budgets, times and attributes while the node runs.
    ///
    /// These stay the same until the next start: the voters, the parameters of the membership protocol,
    /// ``ClusterConfiguration/managedPatterns`` and ``ClusterConfiguration/renewInterval``.
    package mutating func reconfigure(
        _ wanted: ClusterConfiguration, at now: Instant, into effects: inout ClusterEffects
    ) {
        if isRecorded { record(.reconfigure(wanted), at: now) }
        defer { if isRecorded { record(effects) } }
        beginInput(at: now, effects)
        let (former, formerTopics) = (configuration, orders.declaredTopics)
        configuration = wanted
        configuration.membership = former.membership
        configuration.publishesAttributes = former.publishesAttributes
        configuration.confirmsSaves = former.confirmsSaves
        configuration.voters = former.voters
        configuration.brokerTopics = former.brokerTopics
        configuration.topics = former.topics
        configuration.managedPatterns = former.managedPatterns
        configuration.renewInterval = former.renewInterval
        orders.declare(wanted.topics)
        replication.reconfigure(configuration)
        observer.reconfigure(configuration, majority: election.candidate.majority)
        if !isSilent {
            let (attributes, domain) = (configuration.attributes, domain)
            describeItself(at: now) {
                $0.domain = domain
                $0.weight = attributes.weight
                $0.capacity = attributes.capacity
                $0.tags = attributes.tags
                $0.keys = attributes.keys
            }
        }
        coordinator?.reconfigure(configuration, at: now)
        followTopics(at: now)
        if wanted.topics != formerTopics || wanted.act != former.act || wanted.balance != former.balance {
            compareSettings(at: now)
        }
        endInput(at: now, into: &effects)
    }

    /// Settings that should be equal on all members have changed on this node. Publishes them, and checks again which
    /// members differ.
    mutating func compareSettings(at now: Instant) {
        var own = sharedSettings
        election.replaceSettings(own, comparingWith: replication.state)
        // Other members hear only of a list that is on disk.
        (own.voters, own.statement) = (listKeeper.told?.list.voters ?? listKeeper.filed, listKeeper.told)
        if !isSilent { describeItself(at: now) { $0.shared = own } }
    }

    var sharedSettings: SharedSettings {
        var declared = configuration
        declared.topics = orders.declaredTopics
        return SharedSettings(election.list, isVoter: orders.isVoter, declared)
    }
}
