import SWIM

/// The seeded bugs in what is planned, and what may run without an operator.
enum PlanningMutant: String, Mutant {
    /// A move that has ended between two coordinators is shown as running for ever.
    case leavesEndedMovesOpen = "leaves-ended-moves-open"
    /// A proposal stands although other partitions have come to share a rack.
    case overlooksNewCrowding = "overlooks-new-crowding"
    /// The number of replicas that are copied at once is not limited.
    case noBudget = "no-budget"
    /// Changes that an earlier plan left half done are not finished.
    case leavesUnfinished = "leaves-unfinished"
    /// A rollback stops the plan but undoes nothing.
    case rollbackStopsOnly = "rollback-stops-only"
    /// Waiting moves start although the members have changed since they were planned.
    case followsStalePlans = "follows-stale-plans"
    /// If a partition needs more than its present goal, that waits until the whole plan is done.
    case waitsForTheWholePlan = "waits-for-the-whole-plan"
    /// A new coordinator starts a new plan instead of continuing its predecessor's.
    case inheritsNothing = "inherits-nothing"
    /// Abandoned copies are not removed after a rollback.
    case rollbackLeavesLearners = "rollback-leaves-learners"
    /// Replicas are balanced while one node replaces another.
    case evensOutAmidReplacement = "evens-out-amid-replacement"
    /// Lost replicas wait for a node that has just died.
    case recoveriesWait = "recoveries-wait"
    /// A node that failed to copy a replica gets the next copies too.
    case insistsOnFailed = "insists-on-failed"
    /// A replica stays missing although a node on probation could take it.
    case hasNoLastResort = "has-no-last-resort"
    /// Nothing is proposed or rebalanced until a flapping node has its leaders back.
    case waitsForFlappingNodes = "waits-for-flapping-nodes"
    /// A move waits for a member that was lost on the way.
    case waitsForTheLost = "waits-for-the-lost"
    /// Leaders are balanced although a former leader may soon be back.
    case evensOutLeadersAmidDelay = "evens-out-leaders-amid-delay"
    /// Plans never use the solver that minimises copies.
    case plansFastOnly = "plans-fast-only"
    /// Nodes with little free space are filled up when replicas are balanced.
    case fillsSmallNodes = "fills-small-nodes"
    /// Partitions are created before the voters remember on which members.
    case createsUnremembered = "creates-unremembered"
    /// A partition that no member reports is created although its possible creators are away.
    case createsAgain = "creates-again"
    /// A move waits for a target that the broker refuses.
    case insistsOnRefused = "insists-on-refused"
    /// A cancelled move goes on in a broker whose new members vote at once.
    case cancelsOnPaper = "cancels-on-paper"
    /// A target is avoided although the broker has refused it only because the group had no majority.
    case blamesRefusedTargets = "blames-refused-targets"
    /// Balancing takes all of a broker's room, and leaves none for repairs.
    case balancesToTheBrim = "balances-to-the-brim"
    /// Plans do not know which tags a group requires.
    case ignoresTags = "ignores-tags"
    /// A lost replica without another place is dropped, although that lowers the replication factor.
    case shrinksForGood = "shrinks-for-good"
    /// A node that cannot lead a partition at the moment of its return never gets it back.
    case endsFailbacksEarly = "ends-failbacks-early"
    /// With `placement.act: never`, repairs and leaders move anyway.
    case actsWhenForbidden = "acts-when-forbidden"
    /// A plan goes on although `placement.act` has changed.
    case finishesForbiddenPlans = "finishes-forbidden-plans"
    /// With `on-events`, balancing waits for no approval.
    case balancesUnasked = "balances-unasked"
    /// An empty broker whose agent starts late counts as one that joins.
    case takesAgentsForJoiners = "takes-agents-for-joiners"
    /// A node that joins empty, or is uncordoned after a drain, gets nothing without an approval.
    case leavesJoinersEmpty = "leaves-joiners-empty"
    /// A node gets no leaders back after a restart.
    case keepsLeadersAway = "keeps-leaders-away"
    /// A node that returns gets its share of the leaders, also if it led fewer groups before.
    case returnsMoreLeaders = "returns-more-leaders"
    /// While a node is drained, the others get only as many leaders back as they had before the drain.
    case keepsOldLeaderCounts = "keeps-old-leader-counts"
    /// Every small change makes another proposal.
    case proposesAnew = "proposes-anew"
    /// A new coordinator drops the approved moves of the previous one.
    case forgetsApprovals = "forgets-approvals"
    /// An approval stands although the nodes have changed.
    case approvesForEver = "approves-for-ever"
    /// A proposal and its approval stand although the topics' constraints have changed.
    case approvesAgainstConstraints = "approves-against-constraints"
    /// Balancing begins where it stops.
    case balancesAtItsAim = "balances-at-its-aim"
    /// Balancing begins as soon as the load is uneven.
    case balancesAtOnce = "balances-at-once"
    /// Balancing by load ends when anything calls for another plan.
    case dropsBegunBalancing = "drops-begun-balancing"
    /// With `on-events`, a joiner gets only those moves of a free plan that add nothing to another node.
    case thinsJoinersPlans = "thins-joiners-plans"
    /// Leaders change for load as often as the averages differ.
    case leadsAgainAtOnce = "leads-again-at-once"
    /// Loads of a few kilobytes are balanced.
    case weighsTrifles = "weighs-trifles"
    /// A full disk is not relieved.
    case leavesDisksFull = "leaves-disks-full"
    /// Nothing is balanced while a disk is full, even if no replica can leave it.
    case waitsForFullDisks = "waits-for-full-disks"
    /// A joiner's backfill ends while a node is in maintenance, although no plan by load fills a node then.
    case endsBackfillsEarly = "ends-backfills-early"
    /// The relief of a full disk is proposed only when no node is away.
    case proposesReliefLate = "proposes-relief-late"
    /// Groups that refuse writes are repaired no sooner than others.
    case repairsInOrder = "repairs-in-order"
    /// Plans know no limits of the broker but its disks.
    case plansBeyondLimits = "plans-beyond-limits"
    /// Moves that together exceed a limit of their node are not sent elsewhere.
    case insistsOnCrowdedNodes = "insists-on-crowded-nodes"
    /// Leaders are balanced before a node has its own back.
    case balancesBeforeFailback = "balances-before-failback"
    /// A node gets leaders back that it had only borrowed.
    case failsBackTwice = "fails-back-twice"
    /// An order for more replicas stays in force after the topic has them.
    case resizesForEver = "resizes-for-ever"
    /// The copies for a higher number of replicas count as repairs.
    case resizesAsRepairs = "resizes-as-repairs"
    /// Balancing goes on although another balancer undoes it.
    case fightsRivals = "fights-rivals"
    /// A repair waits for a dead replica that no node can replace.
    case repairsAllOrNothing = "repairs-all-or-nothing"
    /// Partitions are rebalanced although the copy stops their writes.
    case rebalancingStopsWrites = "rebalancing-stops-writes"
    /// A node never gets its leaders back if all moves are cancelled when it returns.
    case cancelsFailbacks = "cancels-failbacks"
    /// The coordinator tries to create a declared partition in a broker that was not written for Muster.
    case createsThroughAdapters = "creates-through-adapters"
    /// A new broker that has a partition before its agent starts is not filled.
    case fillsOnlyEmptyBrokers = "fills-only-empty-brokers"
    /// Another balancer that only moves preferred leaders is not noticed.
    case fightsLeaderRivals = "fights-leader-rivals"
    /// While a new node is filled, replicas in a crowded rack may only move to that node.
    case spreadsOnlyToJoiners = "spreads-only-to-joiners"
    /// Rebalancing by load returns a replica to the node that the last plan has taken it from.
    case movesReplicasBack = "moves-replicas-back"
    /// With `act: always`, a new node's backfill permits copies between the other nodes.
    case joinersBalanceAll = "joiners-balance-all"
    /// The moves that do not fit into the published plan are forgotten, and planned again from the state in between.
    case dropsLongPlans = "drops-long-plans"
    /// A leadership that two nodes have handed over at the same moment returns to each of them in turn.
    case failsBackToTwoNodes = "fails-back-to-two-nodes"
    /// Rebalancing by load may undo all plans but the last one.
    case remembersOnePlan = "remembers-one-plan"
    /// A replica that is lost on a healthy node is repaired only when the present plan has ended.
    case repairsAfterThePlan = "repairs-after-the-plan"
    /// The rest of a long plan is published although the nodes have changed since.
    case refillsSupersededPlans = "refills-superseded-plans"
    /// Rebalancing by load moves leaders whenever it finds nothing to copy.
    case movesLeadersForCopies = "moves-leaders-for-copies"
    /// A replica without a place is not explained while another node has its recovery delay.
    case delaysRefusals = "delays-refusals"
    /// A failed move is forgotten when the next part of a long plan takes its place.
    case refillsOverFailures = "refills-over-failures"
    /// A repair picks another target before the broker has been asked a second time.
    case believesOneRefusal = "believes-one-refusal"
    /// A rollback brings back the surplus replica of an unfinished move.
    case restoresHalfMoves = "restores-half-moves"
    /// A refusal counts against its target although a suspect member leaves the group without a quorum.
    case blamesTargetsOfSuspects = "blames-targets-of-suspects"
    /// A new plan counts the leader that a running move is about to replace.
    case countsInterimLeaders = "counts-interim-leaders"
    /// A drain, a repair or a move to a new node also removes the replicas that an operator has added.
    case plansShrink = "plans-shrink"
    /// A group that an operator is growing keeps its former size if the new member's copy is dropped.
    case shrinksWithADroppedCopy = "shrinks-with-a-dropped-copy"
    /// A refusal counts against its target before a pause of another member could have been noticed.
    case blamesTargetsForPauses = "blames-targets-for-pauses"
    /// Noise moves the leaders again soon after a plan with copies has rebalanced them.
    case leadsAgainAfterCopies = "leads-again-after-copies"
    /// Rebalancing still needs approval once the replicas fit the new racks.
    case waitsForRacksForever = "waits-for-racks-forever"
    /// Repairs also rebalance the leaders, while other replicas are still missing.
    case balancesLeadersInRepairs = "balances-leaders-in-repairs"
}
