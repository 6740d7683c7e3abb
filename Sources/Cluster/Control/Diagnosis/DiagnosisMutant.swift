import SWIM

/// The seeded bugs in the judgement of nodes, partitions, operations and stops.
enum DiagnosisMutant: String, Mutant {
    /// Plans go on, however many members are missing at once.
    case noBrakes = "no-brakes"
    /// The replicas of a dead node are replaced at once.
    case recoversAtOnce = "recovers-at-once"
    /// A replica counts as lost as soon as one report lacks it.
    case silenceMeansLoss = "silence-means-loss"
    /// The replicas of a node that is being replaced go to any node but its successor.
    case ignoresSuccessors = "ignores-successors"
    /// A coordinator goes on without a majority.
    case noQuorumNeeded = "no-quorum-needed"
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
    /// A member gets the lead back right after its group has elected another leader.
    case overrulesElections = "overrules-elections"
    /// An unknown member counts as missing if a single broker names it.
    case countsStrangers = "counts-strangers"
    /// Members that come and go get replicas like any others.
    case trustsFlapping = "trusts-flapping"
    /// A node that gives up its leaders hands them to a flapping one.
    case handsOverToFlapping = "hands-over-to-flapping"
    /// A lost replica is to be copied although no member of its group is there.
    case copiesFromTheAway = "copies-from-the-away"
    /// Changes that a broker makes by itself are undone.
    case fightsBrokers = "fights-brokers"
    /// Groups that need no votes are changed only while a majority is there.
    case wantsMajorities = "wants-majorities"
    /// Leaders are balanced by the members that lead for the moment, not by the preferred ones.
    case evensOutStandIns = "evens-out-stand-ins"
    /// A broker that is drained gets leaders and replicas.
    case ignoresDrainedBrokers = "ignores-drained-brokers"
    /// Nodes are drained although some of their replicas have no other place.
    case emptiesRegardless = "empties-regardless"
    /// A new coordinator waits for members that were removed.
    case expectsRemoved = "expects-removed"
    /// A node stops although a partition has no majority in sync without it.
    case stopsWithoutMajority = "stops-without-majority"
    /// If all voters of a group are about to stop, the leader keeps the lead to the end.
    case leadsToTheEnd = "leads-to-the-end"
    /// A partition that was created twice is changed like any other.
    case mergesIncarnations = "merges-incarnations"
    /// Replicas of a dead member are placed elsewhere before the coordinator has looked for further deaths.
    case plansWhileProbesFail = "plans-while-probes-fail"
    /// Groups that Muster does not see or does not report count as fine.
    case takesSilenceForHealth = "takes-silence-for-health"
    /// Voters beyond the wanted number do not count for the majority that a stop must keep.
    case overlooksAbsentVoters = "overlooks-absent-voters"
    /// A replica that is larger than its broker says is copied to the same full disk again and again.
    case refillsDisks = "refills-disks"
    /// A node can stop although the broker's own quorum needs all its members.
    case stopsTheLastQuorum = "stops-the-last-quorum"
    /// The coordinator's own `placement.act` counts, whatever the other voters say.
    case actsByItsOwnSetting = "acts-by-its-own-setting"
    /// Topics that are left out of balancing are balanced.
    case balancesEveryTopic = "balances-every-topic"
    /// A node's rate falls for a follower that is throttled together with a copy.
    case yieldsToTheThrottled = "yields-to-the-throttled"
    /// A Pod's broker stops although its agent knows that a group needs it.
    case podsStopDespiteHarm = "pods-stop-despite-harm"
    /// A Pod's broker waits for an agent that does not answer.
    case podsWaitForTheUnknown = "pods-wait-for-the-unknown"
    /// A broker counts as well before its restarted agent has looked at it.
    case trustsRestartedAgents = "trusts-restarted-agents"
    /// A broker loses its leaders because its own look is late.
    case relievesTheLate = "relieves-the-late"
    /// A leader that has to hand over keeps a group whose other members were voted out.
    case waitsOutDefeats = "waits-out-defeats"
    /// Replicas that a reassignment is adding raise the number that a stop must leave in sync.
    case countsJoinersForStops = "counts-joiners-for-stops"
    /// A host with a scheduled shutdown counts as staying up.
    case ignoresScheduledShutdowns = "ignores-scheduled-shutdowns"
    /// A roll waits for the end of a fault that is older than the roll.
    case rollsOnlyInHealth = "rolls-only-in-health"
    /// A roll goes on although a fault has appeared since it began.
    case rollsPastNewFaults = "rolls-past-new-faults"
    /// A node may stop unasked although a group of two then refuses writes.
    case stopsPairs = "stops-pairs"
    /// A node may stop although it has the only replica of a partition.
    case stopsOnlyReplicas = "stops-only-replicas"
    /// A node may stop unasked although only its memory holds a group.
    case stopsMemories = "stops-memories"
    /// A restart is advised although it can lose messages that are only in memory.
    case restartsMemories = "restarts-memories"
    /// The preflight passes an operation whose copies stop writes.
    case operationsStopWrites = "operations-stop-writes"
    /// `status` does not warn that the loss of one rack would stop writes.
    case ignoresCriticalRacks = "ignores-critical-racks"
    /// `status` recommends commands that `placement.act: never` refuses.
    case recommendsRefusedCommands = "recommends-refused-commands"
    /// A copy to a broker without an agent is given up, although the leader reaches that broker.
    case losesReachedTargets = "loses-reached-targets"
    /// A broker that is down and holds nothing any more counts towards a mass failure.
    case countsReplacedBrokers = "counts-replaced-brokers"
    /// A diagnosis is not made again when one of its nodes changes.
    case keepsDiagnosesOfChangedNodes = "keeps-diagnoses-of-changed-nodes"
    /// A diagnosis is not made again at its deadline.
    case missesDeadlines = "misses-deadlines"
    /// The delay for an unreported replica begins again whenever its node's reports are incomplete for a moment.
    case restartsLossDelays = "restarts-loss-delays"
    /// A drained broker hands over the leadership of a small partition just before the reassignment changes it again.
    case changesLeadersTwice = "changes-leaders-twice"
    /// A drain first moves the leader by a list that Kafka refuses, because it has a cordoned broker.
    case reordersCordonedLists = "reorders-cordoned-lists"
    /// A dead node without replicas counts for `status`, but not for the planner.
    case overlooksEmptyDead = "overlooks-empty-dead"
    /// A confirmed loss of a broker is void once its agent dies, too.
    case voidsConfirmedLosses = "voids-confirmed-losses"
    /// `status` recommends confirming the loss of a broker that the local agent knows to run.
    case confirmsRunningBrokers = "confirms-running-brokers"
    /// `status` recommends confirming the loss of a member that is only suspect.
    case confirmsSuspects = "confirms-suspects"
    /// A replica that stops or stalls on a running broker is never rebuilt.
    case judgesOnlyNodes = "judges-only-nodes"
    /// Only a falling lag counts as progress, although the replica reports its own position.
    case takesLagForProgress = "takes-lag-for-progress"
    /// A stopped replica is rebuilt while its node is in maintenance.
    case rebuildsInMaintenance = "rebuilds-in-maintenance"
    /// Groups that come and go delay each plan as long as members that do.
    case waitsOutChurn = "waits-out-churn"
    /// Plans wait as long for a broker that keeps freezing as for members that keep coming and going.
    case waitsOutFreezes = "waits-out-freezes"
    /// A drain does not say that the broker keeps placing new groups on its node.
    case hidesArrivals = "hides-arrivals"
    /// A node keeps the leaderships that it has won from healthy leaders during its restart.
    case keepsStartersAsLeaders = "keeps-starters-as-leaders"
    /// A replica that has all the data is rebuilt because its leader cannot reach it.
    case rebuildsCompleteReplicas = "rebuilds-complete-replicas"
    /// A transfer that is reported after the end of a node's restart counts as a vote against that node.
    case takesLateTransfersForDefeats = "takes-late-transfers-for-defeats"
    /// The followers of a leader that serves none of them are rebuilt.
    case blamesFollowersForLeaders = "blames-followers-for-leaders"
    /// A leader counts as serving nobody because of a single follower, so nothing is repaired from it.
    case blamesLeadersForOneFollower = "blames-leaders-for-one-follower"
    /// A replica that has stopped is kept while another one advances on its link.
    case excusesStoppedReplicas = "excuses-stopped-replicas"
    /// A replica is given up while it waits behind another one's copy on the same link.
    case discardsQueuedReplicas = "discards-queued-replicas"
    /// A replica is given up although its adapter cannot tell whether it advances.
    case discardsWithoutProof = "discards-without-proof"
    /// The time in which a node's polls are late or fail counts against its replicas.
    case timesSlowPolls = "times-slow-polls"
    /// One failed copy makes the planner give up all replicas on that node that are still catching up.
    case discardsBesideFailedCopies = "discards-beside-failed-copies"
    /// The advice for a stalled replica names another node that has one.
    case advisesByRule = "advises-by-rule"
    /// The elections of a broker's own drain count against it, so it gets no leaders back.
    case takesDrainsForDefeats = "takes-drains-for-defeats"
    /// Progress that a late poll has shown is forgotten, so the replicas that wait behind that copy seem to have stopped.
    case forgetsLateProgress = "forgets-late-progress"
}
