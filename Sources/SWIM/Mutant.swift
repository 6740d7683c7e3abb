/// A seeded bug, for testing the tests: each must be found by a scenario within a bounded number of seeds.
///
/// Without the package trait `Mutants` no bug can be switched on: ``isActive`` is the constant `false`, and the compiler
/// removes what depends on it.
package enum Mutant: String, CaseIterable, Sendable {
    /// An accused member does not refute.
    case noRefutation = "no-refutation"
    /// A refutation keeps the old incarnation.
    case refutationWithoutRaise = "refutation-without-raise"
    /// An accusation is refuted even if it is about an older incarnation.
    case refutesStaleAccusations = "refutes-stale-accusations"
    /// At equal incarnations, alive overrides suspect.
    case aliveBeatsSuspect = "alive-beats-suspect"
    /// A dead member comes back in the same incarnation.
    case deadIsNotFinal = "dead-is-not-final"
    /// Members do not pass on the updates that they learn of.
    case noRelay = "no-relay"
    /// An update is sent once.
    case sentOnce = "sent-once"
    /// A suspicion ends after one protocol period.
    case suspicionTooShort = "suspicion-too-short"
    /// A suspicion that came from another member has no timer.
    case noTimerForLearntSuspicion = "no-timer-for-learnt-suspicion"
    /// The timer of a suspicion is bound to the member, not to its incarnation.
    case timerIgnoresIncarnation = "timer-ignores-incarnation"
    /// A target is suspected without helpers having been asked.
    case noIndirectProbes = "no-indirect-probes"
    /// Helpers do not pass the ack on.
    case helperKeepsAck = "helper-keeps-ack"
    /// Any ack ends the probe, whatever its number and its sender.
    case anyAckCounts = "any-ack-counts"
    /// A member that passes an accusation on counts as an accuser.
    case relabelledAccusers = "relabelled-accusers"
    /// Local health never gets worse.
    case alwaysHealthy = "always-healthy"
    /// Local health never recovers.
    case neverRecovers = "never-recovers"
    /// Members that joined late are never probed.
    case newcomersAreNotProbed = "newcomers-are-not-probed"
    /// Members that join during a round of probes wait for the next one.
    case newcomersWait = "newcomers-wait"
    /// No member watches its neighbour.
    case ignoresNeighbours = "ignores-neighbours"
    /// A suspicion is confirmed only by members that happen to probe the suspect.
    case confirmsByChance = "confirms-by-chance"
    /// Several deaths at once slow down the search for further ones.
    case deathsSlowProbing = "deaths-slow-probing"
    /// A member goes on probing slowly although others have confirmed the deaths that made its probes fail.
    case deathsStayOwnFaults = "deaths-stay-own-faults"
    /// A member confirms a suspicion although enough others have, and spreads each confirmation like a new suspicion.
    case confirmsTooMuch = "confirms-too-much"
    /// A member that hears of a suspicion late lets it last as long as the others do.
    case countsAnew = "counts-anew"
    /// The first ping to an unknown member is sent three times, like a packet that is never repeated.
    case triplesPings = "triples-pings"
    /// A member introduces itself as often as it is asked to.
    case answersEveryInquiry = "answers-every-inquiry"
    /// Packets from a member's former process are accepted.
    case staleEpochAccepted = "stale-epoch-accepted"
    /// A member that leaves is considered dead.
    case leftMeansDead = "left-means-dead"
    /// Accusers have no budget.
    case noAccusationBudget = "no-accusation-budget"
    /// After a pause, suspicions end at once.
    case noPatience = "no-patience"
    /// Members do not exchange the differences between their lists.
    case noAntiEntropy = "no-anti-entropy"
    /// Dead members are never contacted again.
    case noHealing = "no-healing"
    /// A death on a page of another list counts at once for a member that is alive here.
    case pagesKill = "pages-kill"
    /// An update about a member that was dropped from the list stays in the queue.
    case forgottenUpdatesStay = "forgotten-updates-stay"
    /// A claim of death in a higher incarnation than the listed one is believed at once.
    case raisedDeathBelieved = "raised-death-believed"
    /// The pause between join requests doubles after each of them.
    case hasteEnds = "haste-ends"
    /// Unknown members are accepted from gossip, however many one member names.
    case noStrangerBudget = "no-stranger-budget"
    /// The latest process with a member's identity is that member, whatever its name.
    case copiesAreBelieved = "copies-are-believed"
    /// Packets are sent to members whose address another member has now, even this one.
    case writesToFormerTenants = "writes-to-former-tenants"
    /// A member that an operator removed stays dead in all other lists.
    case keepsRemoved = "keeps-removed"
    /// A reinstalled node gets its name only once its former member is found dead.
    case waitsForFormerTenants = "waits-for-former-tenants"
    /// A member that claims the name of an older one is not told of it.
    case refusesNamesSilently = "refuses-names-silently"
    /// A member that has missed the end of its name's winner reports the conflict for ever.
    case losesNamesForGood = "loses-names-for-good"
    /// Claims by others about a member count as if the member had made them.
    case believesHearsay = "believes-hearsay"
    /// A member that missed the removal of a dead member waits for that one for ever.
    case missesRemovals = "misses-removals"

    // In the coordinator and the voters.

    /// A learner that is still copying gets its vote.
    case promotesTooEarly = "promotes-too-early"
    /// A move whose target is gone waits for it.
    case insistsOnTarget = "insists-on-target"
    /// Plans go on, however many members are missing at once.
    case noBrakes = "no-brakes"
    /// The number of replicas that are copied at once is not limited.
    case noBudget = "no-budget"
    /// The replicas of a dead node are replaced at once.
    case recoversAtOnce = "recovers-at-once"
    /// A replica counts as lost as soon as one report lacks it.
    case silenceMeansLoss = "silence-means-loss"
    /// Changes that an earlier plan left half done are not finished.
    case leavesUnfinished = "leaves-unfinished"
    /// The replicas of a node that is being replaced go to any node but its successor.
    case ignoresSuccessors = "ignores-successors"
    /// Moves go on after an operator has cancelled them.
    case neverCancels = "never-cancels"
    /// A rollback stops the plan but undoes nothing.
    case rollbackStopsOnly = "rollback-stops-only"
    /// A voter promises an epoch to every candidate that asks for it.
    case promisesTwice = "promises-twice"
    /// A voter forgets its promises when it restarts.
    case forgetsPromises = "forgets-promises"
    /// A coordinator goes on without a majority.
    case noQuorumNeeded = "no-quorum-needed"
    /// A majority of this member's own list of voters is enough, even if other members have other lists.
    case ignoresOtherVoters = "ignores-other-voters"
    /// Of two coordinators the one with the lower epoch is followed.
    case followsLowerEpoch = "follows-lower-epoch"

    /// Plans are made while a member is suspected.
    case plansAmidSuspicions = "plans-amid-suspicions"
    /// When a mass loss seems to be over, plans go on at once.
    case forgetsStorms = "forgets-storms"
    /// Plans wait for ever while members keep changing.
    case endlessPatience = "endless-patience"
    /// Members that were lost long ago count together with those that are lost now.
    case countsOldLosses = "counts-old-losses"
    /// A node that left for a moment keeps the lead, however long it stays away.
    case waitsForStopped = "waits-for-stopped"
    /// A broker counts as gone when its agent is missing, even if other brokers see it.
    case missesAgentlessBrokers = "misses-agentless-brokers"
    /// A broker that outlived its agent counts as gone for as long as the agent is.
    case datesLossesByAgents = "dates-losses-by-agents"
    /// A broker that another broker saw once counts as present for ever.
    case remembersSightings = "remembers-sightings"
    /// A member gets the lead back right after its group has elected another leader.
    case overrulesElections = "overrules-elections"
    /// An unknown member counts as missing if a single broker names it.
    case countsStrangers = "counts-strangers"
    /// Members that come and go get replicas like any others.
    case trustsFlapping = "trusts-flapping"
    /// Where new members of a group vote at once, they are added while a late member that is to leave is still there.
    case keepsLaggards = "keeps-laggards"
    /// Waiting moves start although the members have changed since they were planned.
    case followsStalePlans = "follows-stale-plans"
    /// If a partition needs more than its present goal, that waits until the whole plan is done.
    case waitsForTheWholePlan = "waits-for-the-whole-plan"
    /// Brokers are told only the next step, not the goal.
    case keepsGoalsToItself = "keeps-goals-to-itself"
    /// A leader that has to hand over keeps the lead until its planned successor has caught up.
    case waitsForWantedLeaders = "waits-for-wanted-leaders"
    /// A new coordinator starts a new plan instead of continuing its predecessor's.
    case inheritsNothing = "inherits-nothing"
    /// Abandoned copies are not removed after a rollback.
    case rollbackLeavesLearners = "rollback-leaves-learners"
    /// Replicas are balanced while one node replaces another.
    case evensOutAmidReplacement = "evens-out-amid-replacement"
    /// Lost replicas wait for a node that has just died.
    case recoveriesWait = "recoveries-wait"
    /// A lost replica is to be copied although no member of its group is there.
    case copiesFromTheAway = "copies-from-the-away"
    /// A node that failed to copy a replica gets the next copies too.
    case insistsOnFailed = "insists-on-failed"
    /// A copy that replaces no lost replica is finished before a lost replica of its group is replaced.
    case copiesHoldUpRecovery = "copies-hold-up-recovery"
    /// A group finishes its present change, even if a newer plan wants another one.
    case neverTurns = "never-turns"
    /// A copy without progress is never given up.
    case neverStalls = "never-stalls"
    /// A group without a leader gets one only if its partition is being moved.
    case leavesLeaderless = "leaves-leaderless"
    /// Leaders are balanced although a former leader may soon be back.
    case evensOutLeadersAmidDelay = "evens-out-leaders-amid-delay"
    /// A copy goes on although the member that it replaces is back.
    case finishesNeedlessCopies = "finishes-needless-copies"
    /// Plans never use the solver that minimises copies.
    case plansFastOnly = "plans-fast-only"
    /// Copies that replace no lost replica may use the whole budget.
    case keepsNothingForRecoveries = "keeps-nothing-for-recoveries"
    /// Replicas may share a rack while several of a group are moved.
    case crowdsAmidChanges = "crowds-amid-changes"
    /// A node's last message before it left is ignored if it arrives after the leave.
    case missesLastWords = "misses-last-words"
    /// The attributes of new members are not asked for: they arrive by gossip, or when whole states are compared.
    case asksNobody = "asks-nobody"
    /// Whole states are compared while many new members are being asked, and their answers are gossiped.
    case comparesAmidFloods = "compares-amid-floods"
    /// Topics that an operator sets are not sent to other members.
    case keepsTopics = "keeps-topics"
    /// Where members vote at once, a change goes on although a member that was to stay is lost.
    case waitsForTheLost = "waits-for-the-lost"
    /// Where members vote at once, a group gets no new leader until its dead member is back.
    case leadersWaitForTheGone = "leaders-wait-for-the-gone"
    /// A group that wants more replicas than there are nodes is never complete.
    case wantsTheImpossible = "wants-the-impossible"
    /// The coordinator waits for a change that the broker makes by itself, although a member that it needs is lost.
    case waitsInVain = "waits-in-vain"
    /// Changes that a broker makes by itself are undone.
    case fightsBrokers = "fights-brokers"
    /// Groups that need no votes are changed only while a majority is there.
    case wantsMajorities = "wants-majorities"
    /// Leaders are balanced by the members that lead for the moment, not by the preferred ones.
    case evensOutStandIns = "evens-out-stand-ins"
    /// A broker that is drained gets leaders and replicas.
    case ignoresDrainedBrokers = "ignores-drained-brokers"
    /// A coordinator keeps an epoch that another one had before all voters lost their state.
    case sharesEpochs = "shares-epochs"
    /// A voter that restarts forgets which members the groups rely on.
    case forgetsMembers = "forgets-members"
    /// Times that a node remembers, such as the end of a maintenance, stand still while the node is away.
    case stopsClocks = "stops-clocks"
    /// A voter that restarts forgets for how long it has missed others.
    case forgetsAbsences = "forgets-absences"
    /// Nodes are drained although some of their replicas have no other place.
    case emptiesRegardless = "empties-regardless"
    /// A new coordinator waits for members that were removed.
    case expectsRemoved = "expects-removed"
    /// Replicas of a removed member are still expected to return.
    case remembersRemoved = "remembers-removed"
    /// Nodes with little free space are filled up when replicas are balanced.
    case fillsSmallNodes = "fills-small-nodes"
    /// A copy that started again counts as stuck until it has as many bytes as before.
    case countsFreshStartsAsStuck = "counts-fresh-starts-as-stuck"
    /// The coordinator waits for a learner that its broker does not know.
    case waitsForUnknowingLearners = "waits-for-unknowing-learners"
    /// Groups that applications have deleted live on in members that were away.
    case remembersDeleted = "remembers-deleted"
    /// A node stops although a partition has no majority in sync without it.
    case stopsWithoutMajority = "stops-without-majority"
    /// A node that is about to stop relies on others that are about to stop too.
    case stopsTogether = "stops-together"
    /// A node stops before others can have heard that it is about to.
    case stopsAtOnce = "stops-at-once"
    /// A node that is about to stop waits for others although the whole cluster is being stopped.
    case outlastsClusters = "outlasts-clusters"
    /// A broker's report from before its agent restarted counts when another node asks whether it can stop.
    case believesFormerReports = "believes-former-reports"
    /// If all voters of a group are about to stop, the leader keeps the lead to the end.
    case leadsToTheEnd = "leads-to-the-end"
    /// Partitions are created before the voters remember on which members.
    case createsUnremembered = "creates-unremembered"
    /// A partition that no member reports is created although its possible creators are away.
    case createsAgain = "creates-again"
    /// A partition that turns up while its creation is planned is moved to the planned members.
    case movesWhatTurnsUp = "moves-what-turns-up"
    /// A partition that was created twice is changed like any other.
    case mergesIncarnations = "merges-incarnations"
    /// A move waits for a target that the broker refuses.
    case insistsOnRefused = "insists-on-refused"
    /// A move waits for a member whose broker died while it copied.
    case waitsForDeadTargets = "waits-for-dead-targets"
    /// A cancelled move goes on in a broker whose new members vote at once.
    case cancelsOnPaper = "cancels-on-paper"
    /// A member is blamed for a stalled move although it was never asked to copy.
    case blamesBystanders = "blames-bystanders"
    /// A target is avoided although the broker has refused it only because the group had no majority.
    case blamesRefusedTargets = "blames-refused-targets"
    /// A replica moves to another rack because of a dead member that is about to be replaced.
    case spreadsBesideTheDead = "spreads-beside-the-dead"
    /// A change is given up at once because a member is gone that stays and holds everything.
    case abandonsTheComplete = "abandons-the-complete"
    /// A member that is back is replaced because another member of its group is missing.
    case replacesTheReturned = "replaces-the-returned"
    /// A change that waits for a dead broker is replaced by one to all members that hold everything, which the broker refuses.
    case fallsBackToTooMany = "falls-back-to-too-many"
    /// A rollback cancels its own change if it takes more than one to reach the former members.
    case cancelsItsWayBack = "cancels-its-way-back"
    /// Replicas of a dead member are placed elsewhere before the coordinator has looked for further deaths.
    case plansWhileProbesFail = "plans-while-probes-fail"

    // In the rule for evidence.

    /// A broker's last look stays valid although the next ones fail.
    case outlivesFailedLooks = "outlives-failed-looks"
    /// What a leader says of its followers does not count.
    case ignoresLeaders = "ignores-leaders"
    /// The cluster counts as healthy as soon as a member is back, before it and the others have compared what they know.
    case trustsTheReturned = "trusts-the-returned"
    /// A group counts as led while the look at its leader hangs, although other brokers show no leader.
    case missesHungLeaders = "misses-hung-leaders"
    /// The last report of a leader whose looks fail outweighs what other brokers say of its group.
    case keepsSilentLeaders = "keeps-silent-leaders"
    /// A broker gets replicas and leaders as long as its agent is present.
    case takesAgentsForBrokers = "takes-agents-for-brokers"
    /// A broker counts as gone if its looks fail, even if other brokers reach it.
    case takesAdaptersForBrokers = "takes-adapters-for-brokers"
    /// Groups that Muster does not see or does not report count as fine.
    case takesSilenceForHealth = "takes-silence-for-health"
    /// A broker without its agent counts as gone while it is copying.
    case missesCopyingBrokers = "misses-copying-brokers"
    /// A member that hears only answers gets replicas.
    case fillsTheDeaf = "fills-the-deaf"
    /// A group counts as leaderless for the moment in which its leader changes.
    case alarmsAtHandOvers = "alarms-at-hand-overs"
    /// A node can stop by looks that began before the question.
    case stopsByOldLooks = "stops-by-old-looks"
    /// An agent whose broker seems to belong to another cluster says that a member can stop.
    case answersForOtherClusters = "answers-for-other-clusters"
    /// Voters beyond the wanted number do not count for the majority that a stop must keep.
    case overlooksAbsentVoters = "overlooks-absent-voters"
    /// A node can stop because its agent has said that its broker is gone, although the look shows that it is back.
    case stopsReturnedBrokers = "stops-returned-brokers"
    /// A node can stop because other brokers have not noticed yet that a host has died.
    case countsOnTheJustDead = "counts-on-the-just-dead"
    /// A broker's alarms and failed disks count neither for health nor for plans.
    case ignoresAlarms = "ignores-alarms"
    /// Plans do not know how much room the brokers have.
    case ignoresRoom = "ignores-room"
    /// Copies stop at 85 % of a disk, even if the broker's own limit strikes earlier.
    case fillsToTheLimit = "fills-to-the-limit"
    /// The room from before a node's first report stays, although it lacks the node's replicas.
    case keepsFirstRoom = "keeps-first-room"
    /// A planned copy starts although its target has lost the room for it since.
    case startsWithoutRoom = "starts-without-room"
    /// Balancing takes all of a broker's room, and leaves none for repairs.
    case balancesToTheBrim = "balances-to-the-brim"
    /// A copy goes on although its target has run out of room.
    case copiesToFullDisks = "copies-to-full-disks"
    /// A replica that is larger than its broker says is copied to the same full disk again and again.
    case refillsDisks = "refills-disks"
    /// A node without `node.domain` is in no rack, although its broker names one.
    case ignoresBrokersRacks = "ignores-brokers-racks"
    /// An agent that restarts beside a dead broker has forgotten the broker's rack.
    case forgetsRacks = "forgets-racks"
    /// A broker that shuts down and no longer tells its rack is in no rack.
    case forgetsRacksAtShutdown = "forgets-racks-at-shutdown"
    /// Replicas are balanced although `node.domain` contradicts the brokers' racks.
    case balancesAcrossRacks = "balances-across-racks"
    /// Plans do not know which tags a group requires.
    case ignoresTags = "ignores-tags"
    /// A replica on a failed disk is never replaced.
    case keepsFailedReplicas = "keeps-failed-replicas"
    /// A lost replica without another place is dropped, although that lowers the replication factor.
    case shrinksForGood = "shrinks-for-good"
    /// A broker of another cluster is taken for a member.
    case takesAnyCluster = "takes-any-cluster"
    /// A node does not name the groups that stay on it when it is emptied.
    case leavesInSilence = "leaves-in-silence"
    /// No warning says that the broker still counts a node that has left.
    case forgetsInSilence = "forgets-in-silence"
    /// A node counts as drained before its agent has said what its broker holds.
    case drainsTheUnheard = "drains-the-unheard"
    /// A node can stop although a group that Muster only watches needs it, such as the broker's own quorum.
    case ignoresWatchedGroups = "ignores-watched-groups"
    /// A node can stop although a group then has fewer replicas in sync than its broker needs for writes.
    case ignoresMinimums = "ignores-minimums"
    /// A dead member of the broker's quorum counts as healthy if it has no agent.
    case overlooksControllers = "overlooks-controllers"
    /// A watched group that does not work counts as healthy.
    case overlooksDownGroups = "overlooks-down-groups"
    /// A node can stop although the broker's own quorum needs all its members.
    case stopsTheLastQuorum = "stops-the-last-quorum"
    /// A node can stop while it leads a watched group that it could hand over.
    case keepsWatchedLeads = "keeps-watched-leads"
    /// A node does not take back the watched groups that it has handed over.
    case keepsWatchedLeadersAway = "keeps-watched-leaders-away"
    /// A node also takes back the watched groups that it led only while another node restarted.
    case takesBorrowedLeaders = "takes-borrowed-leaders"
    /// A leadership transfer changes the order of the followers.
    case reordersFollowers = "reorders-followers"
    /// A node that cannot lead a partition at the moment of its return never gets it back.
    case endsFailbacksEarly = "ends-failbacks-early"
    /// An alarm is reported without the broker's command for it.
    case hidesAlarmRemedies = "hides-alarm-remedies"
    /// A node can stop although its adapter knows of something that it cannot see.
    case stopsBesideTheUnseen = "stops-beside-the-unseen"

    // In what the coordinator may do by itself.

    /// With `placement.act: never`, repairs and leaders move anyway.
    case actsWhenForbidden = "acts-when-forbidden"
    /// The coordinator's own `placement.act` counts, whatever the other voters say.
    case actsByItsOwnSetting = "acts-by-its-own-setting"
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
    /// Topics that are left out of balancing are balanced.
    case balancesEveryTopic = "balances-every-topic"

    // In the balance by load.

    /// The traffic is averaged over minutes, not hours.
    case followsEverySample = "follows-every-sample"
    /// A restarted agent and a new replica begin without an average.
    case forgetsTraffic = "forgets-traffic"
    /// A page of reports is published each second while its replicas grow.
    case tellsEveryGrowth = "tells-every-growth"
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

    // In the pace of copies.

    /// A node's rate does not fall when its followers lag.
    case ignoresLag = "ignores-lag"
    /// A node's rate stays low for a follower that lags whatever the copies do.
    case yieldsForEver = "yields-for-ever"
    /// A node's rate falls for a follower that is throttled together with a copy.
    case yieldsToTheThrottled = "yields-to-the-throttled"
    /// Followers count as slow by themselves although the copies have not kept to the lowest rate.
    case excusesWithoutYielding = "excuses-without-yielding"
    /// An urgent repair keeps to the highest rate that was measured.
    case repairsAtKnownRate = "repairs-at-known-rate"
    /// The bytes of a follower that lags count as those of a copy, and hide its progress.
    case countsLaggardsAsCopies = "counts-laggards-as-copies"
    /// A copy that was held once seems to starve from then on, so that its rate doubles again and again.
    case starvesAfterAHold = "starves-after-a-hold"
    /// The same for a copy that waits for its start.
    case starvesBeforeItsStart = "starves-before-its-start"
    /// The end of a slow copy raises the rate, so that several copies share a full link.
    case hurriesAfterSlowCopies = "hurries-after-slow-copies"
    /// A move fails if its former members drop the group before the new ones report it.
    case failsQuickMoves = "fails-quick-moves"
    /// A node's rate does not rise.
    case staysSlow = "stays-slow"
    /// A node's rate falls below what is written to a partition that is copied.
    case starvesCopies = "starves-copies"
    /// A group that is one failure from loss is repaired as gently as any other.
    case repairsGently = "repairs-gently"
    /// Copies that the broker cannot slow down start without a pause.
    case startsWithoutPause = "starts-without-pause"

    // In the ledger of brokers that do not know Muster: each takes one of its refusals away.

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
    /// The broker's change to a dead broker stands as long as that broker's agent is present.
    case waitsForPresentAgents = "waits-for-present-agents"
    /// An adapter that cannot stop a change is asked for another one.
    case hidesLackOfCancel = "hides-lack-of-cancel"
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
    /// Of several new members the planned leader is added first, whichever rack it is in.
    case addsLeadersFirst = "adds-leaders-first"
    /// The leader is dropped while it leads.
    case dropsTheLeader = "drops-the-leader"
    /// Plans wait for the report of a member that has no broker.
    case waitsForNoBroker = "waits-for-no-broker"
    /// A broker that runs on after its agent has left for good counts as dead.
    case buriesRunningBrokers = "buries-running-brokers"
    /// Leftovers are deleted although `placement.act` is `never`.
    case tidiesWhileWatching = "tidies-while-watching"
    /// The files of a replica that was removed while its node was down are never deleted.
    case keepsLeftovers = "keeps-leftovers"
    /// A group counts as deleted although none of its voters has said what it holds.
    case deletesTheSilent = "deletes-the-silent"
    /// A group that not all agents have seen come or go counts as a fault.
    case alarmsAtChurn = "alarms-at-churn"
    /// A new group that is still electing its first leader counts as a fault.
    case alarmsAtBirths = "alarms-at-births"
    /// A watched group that lacks a member and still works is no fault.
    case overlooksShortGroups = "overlooks-short-groups"
    /// An agent says that a node can stop although its own look does not show that node's groups.
    case judgesUnseenGroups = "judges-unseen-groups"
    /// The copy for a group that cannot bear another failure pauses.
    case pausesUrgentCopies = "pauses-urgent-copies"
    /// Slow copies never pause for the writes that wait behind them.
    case neverPauses = "never-pauses"
    /// A Pod's broker stops although its agent knows that a group needs it.
    case podsStopDespiteHarm = "pods-stop-despite-harm"
    /// A Pod's broker waits for an agent that does not answer.
    case podsWaitForTheUnknown = "pods-wait-for-the-unknown"
    /// The extra replica of a move that was given up waits for an approval.
    case leavesHalfMoves = "leaves-half-moves"
    /// Groups that refuse writes are repaired no sooner than others.
    case repairsInOrder = "repairs-in-order"
    /// A broker counts as well before its restarted agent has looked at it.
    case trustsRestartedAgents = "trusts-restarted-agents"
    /// Thousands of pages are passed on as rumours.
    case gossipsEverything = "gossips-everything"
    /// The progress of copies is passed on as rumours.
    case gossipsCounters = "gossips-counters"
    /// A new page of reports is announced before it has arrived.
    case announcesPagesAtOnce = "announces-pages-at-once"
    /// A copy of a few megabytes gets a throttle.
    case throttlesSmallCopies = "throttles-small-copies"
    /// Small copies leave the capacity for repairs unused while there are none.
    case idlesTheReserve = "idles-the-reserve"
    /// Only a count limits the large copies into a node.
    case floodsReceivers = "floods-receivers"
    /// Copies that come in bursts wait behind each other on the receiver's link.
    case queuesBursts = "queues-bursts"
    /// A broker loses its leaders because its own look is late.
    case relievesTheLate = "relieves-the-late"
    /// A sender pays off the debts of a rate that was measured too low.
    case waitsOutDebts = "waits-out-debts"
    /// A search stays ended although the copies then reach the rate that it has tried.
    case trustsFirstMeasurements = "trusts-first-measurements"
    /// A copy that outlasts its goal keeps its last rate.
    case forgetsEarlierCopies = "forgets-earlier-copies"
    /// A move counts as a repair because a member that had not joined yet is lost.
    case repairsWholeGroups = "repairs-whole-groups"
    /// A leader that has to hand over keeps a group whose other members were voted out.
    case waitsOutDefeats = "waits-out-defeats"
    /// A stop is judged by reports of a single replica, although the look shows more.
    case stopsByOldFactors = "stops-by-old-factors"
    /// A group that is whole again still shows the refusal from the time without its majority.
    case showsOutdatedRefusals = "shows-outdated-refusals"
    /// Plans know no limits of the broker but its disks.
    case plansBeyondLimits = "plans-beyond-limits"
    /// Copies start side by side although together they exceed a limit of the broker.
    case startsBeyondLimits = "starts-beyond-limits"
    /// Moves that together exceed a limit of their node are not sent elsewhere.
    case insistsOnCrowdedNodes = "insists-on-crowded-nodes"
    /// A move fails if its target's broker misses one look.
    case failsForLateTargets = "fails-for-late-targets"
    /// A group that loses its leader just after its birth gets no time to elect another one.
    case sharesPatience = "shares-patience"
    /// The new voters take over without a list that needs both majorities.
    case skipsTheJointList = "skips-the-joint-list"
    /// A voter promises an epoch to a candidate with an earlier voter list.
    case answersOldVoters = "answers-old-voters"
    /// A node starts with the voters of its file, although they were changed.
    case forgetsVoters = "forgets-voters"
    /// A new voter counts before it has saved the orders.
    case countsEmptyVoters = "counts-empty-voters"
    /// New voters do not learn who the absent members are.
    case handsOverNoMembers = "hands-over-no-members"
    /// A request for other voters still applies after the voters have changed otherwise.
    case obeysStaleVoterChanges = "obeys-stale-voter-changes"
    /// A node stands for election before it has heard which voters the other members have.
    case standsUninformed = "stands-uninformed"
    /// Members become the voters although their `placement.act` allows more than that of the present voters.
    case acceptsBolderVoters = "accepts-bolder-voters"
    /// A voter that has restarted alone never concludes that the majority is lost.
    case waitsAloneForEver = "waits-alone-for-ever"
    /// A coordinator that cannot save its state stays in office.
    case coordinatesWithoutDisk = "coordinates-without-disk"
    /// Replicas that a reassignment is adding raise the number that a stop must leave in sync.
    case countsJoinersForStops = "counts-joiners-for-stops"
    /// A second rolling restart stops a node beside the first one.
    case rollsTogether = "rolls-together"
    /// A rolling restart goes on before a look has found the broker back.
    case rollsBlindly = "rolls-blindly"
    /// The turn of a rolling restart lasts although its command is gone.
    case rollsForEver = "rolls-for-ever"
    /// A roll takes the end of its command for the restart.
    case believesRestartCommands = "believes-restart-commands"
    /// A failed poll counts as a restart, although the broker can tell.
    case takesHangsForRestarts = "takes-hangs-for-restarts"
    /// The restart of an agent is enough for a roll that restarts brokers.
    case rollsPastAgents = "rolls-past-agents"
    /// A host with a scheduled shutdown counts as staying up.
    case ignoresScheduledShutdowns = "ignores-scheduled-shutdowns"
    /// A roll that reboots hosts accepts a restart of the broker.
    case takesRestartsForReboots = "takes-restarts-for-reboots"
    /// A roll overlooks that a broker has restarted after its agent.
    case keepsFirstEvidence = "keeps-first-evidence"
    /// A broker's replicas are rebuilt elsewhere while a roll waits for it.
    case rebuildsRolledBrokers = "rebuilds-rolled-brokers"
    /// A roll waits for the end of a fault that is older than the roll.
    case rollsOnlyInHealth = "rolls-only-in-health"
    /// A roll goes on although a fault has appeared since it began.
    case rollsPastNewFaults = "rolls-past-new-faults"
    /// A roll takes another replica from an under-replicated partition.
    case rollsWeakGroups = "rolls-weak-groups"
    /// Leaders are balanced before a node has its own back.
    case balancesBeforeFailback = "balances-before-failback"
    /// A node gets leaders back that it had only borrowed.
    case failsBackTwice = "fails-back-twice"
    /// A node may stop unasked although a group of two then refuses writes.
    case stopsPairs = "stops-pairs"
    /// A node may stop unasked although only its memory holds a group.
    case stopsMemories = "stops-memories"
    /// An order for more replicas stays in force after the topic has them.
    case resizesForEver = "resizes-for-ever"
    /// The copies for a higher number of replicas count as repairs.
    case resizesAsRepairs = "resizes-as-repairs"
    /// A declaration sets the number of replicas where only the broker can.
    case obeysDeclaredReplicas = "obeys-declared-replicas"
    /// Balancing goes on although another balancer undoes it.
    case fightsRivals = "fights-rivals"
    /// A repair waits for a dead replica that no node can replace.
    case repairsAllOrNothing = "repairs-all-or-nothing"
    /// Partitions are rebalanced although the copy stops their writes.
    case rebalancingStopsWrites = "rebalancing-stops-writes"
    /// The preflight passes an operation whose copies stop writes.
    case operationsStopWrites = "operations-stop-writes"
    /// `status` expects replicas on nodes whose loss is confirmed, and the coordinator does not.
    case countsConfirmedLosses = "counts-confirmed-losses"
    /// `plan confirm` counts missing agents, and not missing brokers.
    case confirmsOnlyAgents = "confirms-only-agents"
    /// `status` does not warn that the loss of one rack would stop writes.
    case ignoresCriticalRacks = "ignores-critical-racks"
    /// A wildcard lowers the replication factor of the broker's internal topics.
    case lowersInternalTopics = "lowers-internal-topics"
    /// `status` recommends commands that `placement.act: never` refuses.
    case recommendsRefusedCommands = "recommends-refused-commands"
    /// A move that was given up is forgotten before an adapter has added its new member.
    case forgetsLateJoiners = "forgets-late-joiners"
    /// A follower's report changes the replication factor before the leader's has the members for it.
    case takesAnyFactor = "takes-any-factor"
    /// The moment in which new voters elect their first coordinator counts as a fault.
    case alarmsAtNewVoters = "alarms-at-new-voters"
    /// Voters that an operator forces get a list that is no later than the lost one.
    case forcesNoLaterList = "forces-no-later-list"
    /// An order for more replicas also deletes those that others have added since.
    case lowersUnasked = "lowers-unasked"
    /// A roll waits for the leaders of a node that is in maintenance.
    case rollsWaitForMaintenance = "rolls-wait-for-maintenance"
    /// A node never gets its leaders back if all moves are cancelled when it returns.
    case cancelsFailbacks = "cancels-failbacks"
    /// Subscribers lose a leader whenever its agent is silent.
    case routesNeedAgents = "routes-need-agents"
    /// A replica that has crashed on a running broker is waited for, and never removed and added again.
    case waitsForCrashedReplicas = "waits-for-crashed-replicas"
    /// An agent that restarts forgets the moves whose old replica is still to be removed.
    case forgetsOpenMoves = "forgets-open-moves"
    /// A copy to a broker without an agent is given up, although the leader reaches that broker.
    case losesReachedTargets = "loses-reached-targets"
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
    /// A broker that is down and holds nothing any more counts towards a mass failure.
    case countsReplacedBrokers = "counts-replaced-brokers"
    /// A diagnosis is not made again when one of its nodes changes.
    case keepsDiagnosesOfChangedNodes = "keeps-diagnoses-of-changed-nodes"
    /// A diagnosis is not made again at its deadline.
    case missesDeadlines = "misses-deadlines"
    /// Of a long plan only the first moves are checked, although later ones could start.
    case checksOnlyFirstMoves = "checks-only-first-moves"
    /// A step that was made from an old report counts as a refusal of its target.
    case blamesTargetsForLateGossip = "blames-targets-for-late-gossip"
    /// A step for another replication factor is carried out before the operation has arrived.
    case outrunsResizes = "outruns-resizes"
    /// A move waits for a node whose quota has filled since the plan.
    case waitsForFilledNodes = "waits-for-filled-nodes"
    /// A new leader's report from the time of its copy counts as bad news.
    case alarmsAtFreshLeaders = "alarms-at-fresh-leaders"
    /// A node that has forgotten all partitions is healthy as soon as it is back.
    case trustsEmptyTables = "trusts-empty-tables"
    /// With `act: always`, a new node's backfill permits copies between the other nodes.
    case joinersBalanceAll = "joiners-balance-all"
    /// A move is done while its new replica is not reached.
    case countsUnreachedAsCopied = "counts-unreached-as-copied"
    /// The moves that do not fit into the published plan are forgotten, and planned again from the state in between.
    case dropsLongPlans = "drops-long-plans"
    /// Brief moves start without regard to how quickly the brokers complete them.
    case startsAllAtOnce = "starts-all-at-once"
    /// A leadership that two nodes have handed over at the same moment returns to each of them in turn.
    case failsBackToTwoNodes = "fails-back-to-two-nodes"
    /// The delay for an unreported replica begins again whenever its node's reports are incomplete for a moment.
    case restartsLossDelays = "restarts-loss-delays"
    /// Rebalancing by load may undo all plans but the last one.
    case remembersOnePlan = "remembers-one-plan"
    /// A drained broker hands over the leadership of a small partition just before the reassignment changes it again.
    case changesLeadersTwice = "changes-leaders-twice"
    /// Between two surveys of its reports, an agent does not note which other brokers its own one sees.
    case seesOnlyInSurveys = "sees-only-in-surveys"
    /// A replica that is lost on a healthy node is repaired only when the present plan has ended.
    case repairsAfterThePlan = "repairs-after-the-plan"
    /// A move that has begun does not say that a pause keeps it from its next step.
    case hidesPausedSteps = "hides-paused-steps"
    /// For `status`, a stopped node may still hold a replica after an operator has confirmed its loss.
    case countsConfirmedLeavers = "counts-confirmed-leavers"
    /// The rest of a long plan is published although the nodes have changed since.
    case refillsSupersededPlans = "refills-superseded-plans"
    /// Rebalancing by load moves leaders whenever it finds nothing to copy.
    case movesLeadersForCopies = "moves-leaders-for-copies"
    /// A group that is still forming does not count as new if another agent has reported it first.
    case missesReportedBirths = "misses-reported-births"
    /// A dead node without replicas counts for `status`, but not for the planner.
    case overlooksEmptyDead = "overlooks-empty-dead"
    /// A finished copy waits for an old member that is behind, although another replica needs a repair.
    case movesHoldUpRepairs = "moves-hold-up-repairs"
    /// A replica without a place is not explained while another node has its recovery delay.
    case delaysRefusals = "delays-refusals"
    /// A copy that was last reported amid a reassignment counts as behind after its leader has seen the end.
    case alarmsAtEndedMoves = "alarms-at-ended-moves"
    /// For `status`, a stopped node may still hold a replica after all its replicas were rebuilt elsewhere.
    case countsReplacedLeavers = "counts-replaced-leavers"
    /// A target that dies as its move ends is only to be removed, and no repair replaces that goal.
    case abandonsEndedMoves = "abandons-ended-moves"
    /// A failed move is forgotten when the next part of a long plan takes its place.
    case refillsOverFailures = "refills-over-failures"
    /// A repair picks another target before the broker has been asked a second time.
    case believesOneRefusal = "believes-one-refusal"
    /// The elections before and after a move count as one long election.
    case mergesElections = "merges-elections"
    /// A confirmed loss of a broker is void once its agent dies, too.
    case voidsConfirmedLosses = "voids-confirmed-losses"
    /// `status` recommends confirming the loss of a broker that the local agent knows to run.
    case confirmsRunningBrokers = "confirms-running-brokers"
    /// `status` recommends confirming the loss of a member that is only suspect.
    case confirmsSuspects = "confirms-suspects"
    /// A new agent counts on a broker without a known agent just after a member has died.
    case trustsUnknownBrokers = "trusts-unknown-brokers"
    /// A crashed follower counts as in sync while its leader lists no follower at all.
    case forgetsOmittedFollowers = "forgets-omitted-followers"
    /// A rollback brings back the surplus replica of an unfinished move.
    case restoresHalfMoves = "restores-half-moves"
    /// A refusal counts against its target although a suspect member leaves the group without a quorum.
    case blamesTargetsOfSuspects = "blames-targets-of-suspects"
    /// The last report of a broker counts until a poll that hangs has timed out.
    case trustsOverduePolls = "trusts-overdue-polls"
    /// A new plan counts the leader that a running move is about to replace.
    case countsInterimLeaders = "counts-interim-leaders"
    /// A drain, a repair or a move to a new node also removes the replicas that an operator has added.
    case plansShrink = "plans-shrink"
    /// A plan that replaces a running move removes the replicas that an operator has added.
    case replansShrink = "replans-shrink"

    // In the brokers.

    /// A broker applies a step without checking the group's index and voters.
    case noCompareAndSet = "no-compare-and-set"
    /// A learner gets its vote as soon as it says that it has caught up.
    case reportsBelieved = "reports-believed"

    #if Mutants
        /// The bug that is switched on, for the whole process.
        nonisolated(unsafe) package static var active: Mutant?

        /// Whether this bug is switched on.
        @inline(__always)
        package var isActive: Bool { Mutant.active == self }
    #else
        /// Always false.
        @inline(__always)
        package var isActive: Bool { false }
    #endif
}
