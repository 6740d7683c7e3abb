import SWIM

/// The seeded bugs in the handling of polls, and the check before each change.
enum AdapterMutant: String, Mutant {
    /// A broker's last look stays valid although the next ones fail.
    case outlivesFailedLooks = "outlives-failed-looks"
    /// A group counts as led while the look at its leader hangs, although other brokers show no leader.
    case missesHungLeaders = "misses-hung-leaders"
    /// A group counts as leaderless for the moment in which its leader changes.
    case alarmsAtHandOvers = "alarms-at-hand-overs"
    /// A node can stop because its agent has said that its broker is gone, although the look shows that it is back.
    case stopsReturnedBrokers = "stops-returned-brokers"
    /// Copies stop at 85 % of a disk, even if the broker's own limit strikes earlier.
    case fillsToTheLimit = "fills-to-the-limit"
    /// An agent that restarts beside a dead broker has forgotten the broker's rack.
    case forgetsRacks = "forgets-racks"
    /// A broker that shuts down and no longer tells its rack is in no rack.
    case forgetsRacksAtShutdown = "forgets-racks-at-shutdown"
    /// A replica on a failed disk is never replaced.
    case keepsFailedReplicas = "keeps-failed-replicas"
    /// A dead member of the broker's quorum counts as healthy if it has no agent.
    case overlooksControllers = "overlooks-controllers"
    /// A watched group that does not work counts as healthy.
    case overlooksDownGroups = "overlooks-down-groups"
    /// A node also takes back the watched groups that it led only while another node restarted.
    case takesBorrowedLeaders = "takes-borrowed-leaders"
    /// A step of a lower epoch is carried out.
    case obeysFormerCoordinators = "obeys-former-coordinators"
    /// A change is asked for again before its effect can be seen.
    case repeatsChanges = "repeats-changes"
    /// A step is carried out although the group has other members by now.
    case comparesNoMembers = "compares-no-members"
    /// An agent changes a group that another agent's broker leads.
    case actsForOtherLeaders = "acts-for-other-leaders"
    /// A step replaces the change that the broker is making by itself.
    case overridesBrokersChanges = "overrides-brokers-changes"
    /// A member is dropped before its successor is added, although its broker is healthy.
    case dropsTheAgentless = "drops-the-agentless"
    /// A member is added whose broker cannot take a replica.
    case addsTheUnfit = "adds-the-unfit"
    /// A member is added although the group then has no majority in sync.
    case addsBesideLaggards = "adds-beside-laggards"
    /// A member is dropped although the others have no majority in sync.
    case dropsTheMajority = "drops-the-majority"
    /// A member that holds everything is dropped before another one has replaced it.
    case dropsTheComplete = "drops-the-complete"
    /// The lead goes to a member that the broker does not reach.
    case leadsToTheUnheard = "leads-to-the-unheard"
    /// A healthy leader loses the lead because its agent is missing.
    case unseatsTheAgentless = "unseats-the-agentless"
    /// A leader whose agent is missing keeps the lead against an operator's order.
    case keepsAgentlessLeaders = "keeps-agentless-leaders"
    /// A step that was made while a broker was gone stops the change that waited for it, although it is back.
    case cancelsForTheReturned = "cancels-for-the-returned"
    /// The leader is dropped while it leads.
    case dropsTheLeader = "drops-the-leader"
    /// A new group that is still electing its first leader counts as a fault.
    case alarmsAtBirths = "alarms-at-births"
    /// A watched group that lacks a member and still works is no fault.
    case overlooksShortGroups = "overlooks-short-groups"
    /// The copy for a group that cannot bear another failure pauses.
    case pausesUrgentCopies = "pauses-urgent-copies"
    /// Slow copies never pause for the writes that wait behind them.
    case neverPauses = "never-pauses"
    /// A group that loses its leader just after its birth gets no time to elect another one.
    case sharesPatience = "shares-patience"
    /// A step that was made from an old report counts as a refusal of its target.
    case blamesTargetsForLateGossip = "blames-targets-for-late-gossip"
    /// A step for another replication factor is carried out before the operation has arrived.
    case outrunsResizes = "outruns-resizes"
    /// A group that is still forming does not count as new if another agent has reported it first.
    case missesReportedBirths = "misses-reported-births"
    /// The elections before and after a move count as one long election.
    case mergesElections = "merges-elections"
    /// An agent that has just started takes its short member list for a cluster with too few nodes for all replicas.
    case countsNodesEarly = "counts-nodes-early"
    /// A replica is replaced although its node has the only copy of a consumer's position.
    case erasesSoleCopies = "erases-sole-copies"
}
