package import SWIM

/// An input of a node, other than datagrams and timers.
package enum NodeInput: Codable, Sendable {
    case command(Command)
    case reconfigure(ClusterConfiguration)
    /// ``ClusterNode/stop(at:into:)``
    case stop
    case announceBroker(name: String, isDrained: Bool)
    case announceKeys([String])
    case prepareStop(StopTerms, askedAt: Instant)
    case stopAnyway
    case cancelStop
    case remove(name: String, isForced: Bool)
    case declare([TopicDeclaration])
    case withdraw(topic: String)
    /// ``ClusterNode/peersToRemember(at:)``, which draws random numbers.
    case peersToRemember
    case adapter(AdapterInput)
    /// ``ClusterNode/endTick(_:at:into:)``
    case tickEnded
    /// ``ClusterNode/noteSaved(at:into:)``
    case saved
    case announceRules(BrokerRules)
    case approve(proposal: UInt32)
    case order(OperatorOrder)
    /// ``ClusterNode/noteSaveFailed(_:at:into:)``
    case saveFailed(String)
    case host(HostStatus)
    case recall([FormerMember])
}

extension NodeInput {
    /// A description for people.
    package var words: String {
        switch self {
        case .command(.join): "the join command"
        case .command(.leave): "the leave command"
        case .command(.report(let reports)): "the broker's report of \(reports.count) replicas"
        case .command(.direct): "an operation"
        case .command(.brokerAbsent): "the broker's absence"
        case .reconfigure: "new settings"
        case .stop: "the stop command"
        case .announceBroker: "the broker's name"
        case .announceKeys: "new keys"
        case .prepareStop: "an ok-to-stop request"
        case .stopAnyway: "a forced stop"
        case .cancelStop: "a cancelled stop"
        case .remove(let name, _): "the removal of \(name)"
        case .declare: "the declaration of topics"
        case .withdraw: "the withdrawal of a topic"
        case .recall: "the members of the last run"
        case .peersToRemember: "the request for addresses to remember"
        case .adapter(.attach): "the adapter's saved state"
        case .adapter(.look): "a failed poll"
        case .adapter(.overdue): "an overdue poll"
        case .adapter(.stopped): "the end of the broker"
        case .adapter(.throttle): "the request for the throttle"
        case .adapter(.ready): "the request for changes"
        case .adapter(.answers): "the adapter's responses"
        case .adapter(.disksRefused): "the adapter's refusal of a change to its disks"
        case .adapter(.changes): "a poll of the broker"
        case .adapter(.focus): "the request for the moving partitions"
        case .tickEnded: "the end of the coordinator's work"
        case .saved: "the end of a write"
        case .saveFailed: "a failed write"
        case .announceRules: "the broker's rules"
        case .approve: "the approval of a proposal"
        case .order: "an operator's command"
        case .host: "the status of the host"
        }
    }
}
