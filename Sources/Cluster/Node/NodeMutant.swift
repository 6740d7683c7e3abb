import SWIM

/// The seeded bugs in the node's handling of inputs, operations and queries.
enum NodeMutant: String, Mutant {
    /// Brokers are told only the next step, not the goal.
    case keepsGoalsToItself = "keeps-goals-to-itself"
    /// A node's last message before it left is ignored if it arrives after the leave.
    case missesLastWords = "misses-last-words"
    /// Topics that an operator sets are not sent to other members.
    case keepsTopics = "keeps-topics"
    /// Replicas of a removed member are still expected to return.
    case remembersRemoved = "remembers-removed"
    /// A node that is about to stop relies on others that are about to stop too.
    case stopsTogether = "stops-together"
    /// A node stops before others can have heard that it is about to.
    case stopsAtOnce = "stops-at-once"
    /// A node that is about to stop waits for others although the whole cluster is being stopped.
    case outlastsClusters = "outlasts-clusters"
    /// The cluster counts as healthy as soon as a member is back, before it and the others have compared what they know.
    case trustsTheReturned = "trusts-the-returned"
    /// A node can stop by looks that began before the question.
    case stopsByOldLooks = "stops-by-old-looks"
    /// An agent whose broker seems to belong to another cluster says that a member can stop.
    case answersForOtherClusters = "answers-for-other-clusters"
    /// A node can stop because other brokers have not noticed yet that a host has died.
    case countsOnTheJustDead = "counts-on-the-just-dead"
    /// Plans do not know how much room the brokers have.
    case ignoresRoom = "ignores-room"
    /// The room from before a node's first report stays, although it lacks the node's replicas.
    case keepsFirstRoom = "keeps-first-room"
    /// A node without `node.domain` is in no rack, although its broker names one.
    case ignoresBrokersRacks = "ignores-brokers-racks"
    /// A broker of another cluster is taken for a member.
    case takesAnyCluster = "takes-any-cluster"
    /// No warning says that the broker still counts a node that has left.
    case forgetsInSilence = "forgets-in-silence"
    /// A node counts as drained before its agent has said what its broker holds.
    case drainsTheUnheard = "drains-the-unheard"
    /// A node can stop although a group that Muster only watches needs it, such as the broker's own quorum.
    case ignoresWatchedGroups = "ignores-watched-groups"
    /// A node can stop while it leads a watched group that it could hand over.
    case keepsWatchedLeads = "keeps-watched-leads"
    /// A node does not take back the watched groups that it has handed over.
    case keepsWatchedLeadersAway = "keeps-watched-leaders-away"
    /// Leftovers are deleted although `placement.act` is `never`.
    case tidiesWhileWatching = "tidies-while-watching"
    /// The files of a replica that was removed while its node was down are never deleted.
    case keepsLeftovers = "keeps-leftovers"
    /// An agent says that a node can stop although its own look does not show that node's groups.
    case judgesUnseenGroups = "judges-unseen-groups"
    /// A group that is whole again still shows the refusal from the time without its majority.
    case showsOutdatedRefusals = "shows-outdated-refusals"
    /// A voter promises an epoch to a candidate with an earlier voter list.
    case answersOldVoters = "answers-old-voters"
    /// A new voter counts before it has saved the orders.
    case countsEmptyVoters = "counts-empty-voters"
    /// New voters do not learn who the absent members are.
    case handsOverNoMembers = "hands-over-no-members"
    /// A node stands for election before it has heard which voters the other members have.
    case standsUninformed = "stands-uninformed"
    /// Members become the voters although their `placement.act` allows more than that of the present voters.
    case acceptsBolderVoters = "accepts-bolder-voters"
    /// A voter that has restarted alone never concludes that the majority is lost.
    case waitsAloneForEver = "waits-alone-for-ever"
    /// A coordinator that cannot save its state stays in office.
    case coordinatesWithoutDisk = "coordinates-without-disk"
    /// A second rolling restart stops a node beside the first one.
    case rollsTogether = "rolls-together"
    /// A rolling restart goes on before a look has found the broker back.
    case rollsBlindly = "rolls-blindly"
    /// A roll takes the end of its command for the restart.
    case believesRestartCommands = "believes-restart-commands"
    /// A failed poll counts as a restart, although the broker can tell.
    case takesHangsForRestarts = "takes-hangs-for-restarts"
    /// The restart of an agent is enough for a roll that restarts brokers.
    case rollsPastAgents = "rolls-past-agents"
    /// A roll that reboots hosts accepts a restart of the broker.
    case takesRestartsForReboots = "takes-restarts-for-reboots"
    /// A roll overlooks that a broker has restarted after its agent.
    case keepsFirstEvidence = "keeps-first-evidence"
    /// A roll takes another replica from an under-replicated partition.
    case rollsWeakGroups = "rolls-weak-groups"
    /// `status` expects replicas on nodes whose loss is confirmed, and the coordinator does not.
    case countsConfirmedLosses = "counts-confirmed-losses"
    /// `plan confirm` counts missing agents, and not missing brokers.
    case confirmsOnlyAgents = "confirms-only-agents"
    /// The moment in which new voters elect their first coordinator counts as a fault.
    case alarmsAtNewVoters = "alarms-at-new-voters"
    /// Voters that an operator forces get a list that is no later than the lost one.
    case forcesNoLaterList = "forces-no-later-list"
    /// A roll waits for the leaders of a node that is in maintenance.
    case rollsWaitForMaintenance = "rolls-wait-for-maintenance"
    /// A roll waits for the leaders of a flapping node.
    case rollsWaitForProbation = "rolls-wait-for-probation"
    /// An agent that restarts forgets the moves whose old replica is still to be removed.
    case forgetsOpenMoves = "forgets-open-moves"
    /// A node that has forgotten all partitions is healthy as soon as it is back.
    case trustsEmptyTables = "trusts-empty-tables"
    /// Between two surveys of its reports, an agent does not note which other brokers its own one sees.
    case seesOnlyInSurveys = "sees-only-in-surveys"
    /// For `status`, a stopped node may still hold a replica after an operator has confirmed its loss.
    case countsConfirmedLeavers = "counts-confirmed-leavers"
    /// For `status`, a stopped node may still hold a replica after all its replicas were rebuilt elsewhere.
    case countsReplacedLeavers = "counts-replaced-leavers"
    /// A new agent counts on a broker without a known agent just after a member has died.
    case trustsUnknownBrokers = "trusts-unknown-brokers"
    /// The last report of a broker counts until a poll that hangs has timed out.
    case trustsOverduePolls = "trusts-overdue-polls"
    /// The answer to an overdue poll counts as good news.
    case trustsLateAnswers = "trusts-late-answers"
    /// A rack that an upgraded adapter infers starts moves without approval.
    case movesForInferredRacks = "moves-for-inferred-racks"
}

extension ClusterNode {
    /// The names of all seeded bugs in a node.
    package static var mutants: [String] {
        [
            MembershipMutant.names, StateMutant.names, DiagnosisMutant.names, PlanningMutant.names, StepMutant.names,
            CopyMutant.names, AdapterMutant.names, DiskMutant.names, StandaloneMutant.names, NodeMutant.names,
        ].flatMap(\.self)
    }
}
