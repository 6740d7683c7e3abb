import Placement

/// Something that an operator should know, although the cluster may be healthy.
enum ClusterWarning {
    /// The kinds of warning.
    enum Code: String, RuleCode {
        case anotherBalancer = "another-balancer"
        case brokerVersion = "broker-version"
        case copiesUnthrottled = "copies-unthrottled"
        case diskFull = "disk-full"
        case diskMovesFail = "disk-moves-fail"
        case shutdownScheduled = "shutdown-scheduled"
        case stateNotWritten = "state-not-written"
        case nodeStillCounted = "node-still-counted"
        case olderRelease = "older-release"
        case racksChanged = "racks-changed"
        case racksDiffer = "racks-differ"
        case rackLossStopsWrites = "rack-loss-stops-writes"
        case votersShareARack = "voters-share-a-rack"
        case votersDiffer = "voters-differ"
        case topicsDiffer = "topics-differ"
        case placementDiffers = "placement-differs"
    }

    /// Another tool has undone Muster's moves, last that of this partition.
    case anotherBalancer(PartitionID)
    /// The text says why the broker's version cannot move replicas safely.
    case brokerVersion(String)
    case copiesUnthrottled(from: NameList)
    case diskFull(NameList, percent: Int)
    /// The text says why replicas do not move between the disks of a node.
    case diskMovesFail(on: String, String)
    case shutdownScheduled(on: NameList, alsoStopping: NameList)
    /// The text says why a node cannot write its state directory.
    case stateNotWritten(on: String, String)
    /// The broker's cluster lists a node whose agent is gone.
    case nodeStillCounted(String, agent: String?, keeping: String?, command: String?)
    /// Members whose protocol is older than ``ProtocolVersion/oldest``.
    case olderRelease(NameList)
    case racksChanged
    case racksDiffer(String)
    /// The text says which rack and which partitions.
    case rackLossStopsWrites(String)
    case votersShareARack([String], command: String)
    /// Some members have other voters than this one.
    case votersDiffer(NameList, voters: [String], own: [String])
    case topicsDiffer(NameList)
    case placementDiffers(NameList)

    /// The warning for programs and people. It ends with what to do.
    var reason: Reason {
        switch self {
        case .anotherBalancer(let partition):
            return Code.anotherBalancer.reason(
                "another tool has undone Muster's moves three times, most recently for \(partition), so Muster has "
                    + "stopped rebalancing: switch the other balancer off, and run 'muster plan resume'")
        case .brokerVersion(let text):
            return Code.brokerVersion.reason("Muster moves nothing: \(text)")
        case .copiesUnthrottled(let nodes):
            return Code.copiesUnthrottled.reason(
                "Muster cannot throttle replication from \(nodes.text), so it only spaces the copies out and can "
                    + "exceed placement.maximum_bytes_per_second: remove other tools' throttles from these "
                    + "brokers and all topics, or grant Muster permission to set its own")
        case .diskFull(let nodes, let percent):
            return Code.diskFull.reason(
                "the disk of \(nodes.text) is \(percent) % full or near the broker's own limit, so it "
                    + "gets no new replicas: free up space or add a node")
        case .diskMovesFail(let node, let text):
            return Code.diskMovesFail.reason("on \(node), \(text)")
        case .shutdownScheduled(let nodes, let others) where others.count > 0:
            return Code.shutdownScheduled.reason(
                "a shutdown is scheduled on \(nodes.text), and \(others.text) \(others.count == 1 ? "is" : "are") about to "
                    + "stop too, which may stop writes: run 'shutdown -c' on all but one")
        case .shutdownScheduled(let nodes, _):
            return Code.shutdownScheduled.reason(
                "a shutdown is scheduled on \(nodes.text), which holds up other stops: wait, or run 'shutdown -c' there"
            )
        case .stateNotWritten(let node, let cause):
            return Code.stateNotWritten.reason(
                "the agent on \(node) cannot write its state directory (\(cause)), so it cannot vote or restart: free up "
                    + "space there, or repair the disk")
        case .nodeStillCounted(let node, let agent, let kept, let command):
            let agent = agent.map { "agent \($0)" } ?? "agent"
            let replicas = kept.map { " and its replicas of \($0)" } ?? ""
            let removal = command.map { "run: \($0)" } ?? "remove it from the broker's cluster"
            return Code.nodeStillCounted.reason(
                "the broker's cluster still lists the node \(node), whose \(agent) is gone. If that node is to "
                    + "stay, start its agent. If you can do without that node\(replicas), stop it and \(removal)")
        case .olderRelease(let nodes):
            return Code.olderRelease.reason(
                "\(nodes.text) \(nodes.count == 1 ? "runs" : "run") a release before 0.8.0, which drops this agent's "
                    + "reports and operations: upgrade Muster there now, or stop the agent until you do")
        case .racksChanged:
            return Code.racksChanged.reason(
                "brokers report new racks, so rebalancing waits for your approval: once all agents run this release, "
                    + "review it with 'muster plan show'")
        case .racksDiffer(let text):
            return Code.racksDiffer.reason("\(text), so rebalancing is off: fix or remove 'node.domain'")
        case .rackLossStopsWrites(let text):
            return Code.rackLossStopsWrites.reason("\(text): spread the replicas over more racks")
        case .votersShareARack(let rack, let command):
            return Code.votersShareARack.reason(
                "most voters are in \(rack.joined(separator: "/")), so its loss would stop repairs: run '\(command)'")
        case .votersDiffer(let nodes, let voters, let own):
            return Code.votersDiffer.reason(
                "\(nodes.text) \(nodes.count == 1 ? "has" : "have") the voters \(voters.joined(separator: ", ")); "
                    + "this agent has \(own.joined(separator: ", ")); use the same list on all agents")
        case .topicsDiffer(let nodes):
            return Code.topicsDiffer.reason(
                "\(nodes.text) \(nodes.count == 1 ? "has" : "have") different topics from this agent; "
                    + "the coordinator's topics apply; use the same file on all agents")
        case .placementDiffers(let nodes):
            return Code.placementDiffers.reason(
                "placement.act or placement.balance differs between this agent and \(nodes.text); the voters' most "
                    + "conservative act and the coordinator's balance apply; use the same values on all agents")
        }
    }
}
