import SWIM

/// The seeded bugs in the shared state, the evidence and the election.
enum StateMutant: String, Mutant {
    /// A broker that its leader does not hear counts as cut off, although it receives a copy.
    case takesFullLinksForCuts = "takes-full-links-for-cuts"
    /// A partition wants fewer replicas because one of its members is not in the member list.
    case wantsOnlyKnownNodes = "wants-only-known-nodes"
    /// Changes and stops go ahead while a broker's answers are late.
    case actsOnLateAnswers = "acts-on-late-answers"
    /// The replicas of a broker whose polls time out count as missing, although their leaders have them in sync.
    case takesSlowForMissing = "takes-slow-for-missing"
    /// A node that fails again gets its leaders back as quickly as after its first failure.
    case forgivesRelapses = "forgives-relapses"
    /// Every probation is as short as the first one.
    case repeatsFirstProbation = "repeats-first-probation"
    /// A broker that fails beside its running agent keeps a clean record.
    case recordsOnlyAgents = "records-only-agents"
    /// A failure that ends within seconds does not count, although it has cost an election.
    case overlooksBriefFailures = "overlooks-brief-failures"
    /// The crash of a broker that was written for Muster counts only once its last report has expired.
    case waitsForExpiredReports = "waits-for-expired-reports"
    /// A broker counts as back while no agent reports that it is missed.
    case takesSilenceForReturns = "takes-silence-for-returns"
    /// A voter is flapping only if as many voters say so as for any other member.
    case awaitsConfessions = "awaits-confessions"
    /// A relapse counts as a first failure if a voter has restarted since the last one.
    case forgetsAtRestarts = "forgets-at-restarts"
    /// An outage of most nodes at once counts against each of them.
    case blamesAllForOneOutage = "blames-all-for-one-outage"
    /// A restarted voter takes a probation after planned stops for one after a relapse.
    case takesStopsForFailures = "takes-stops-for-failures"
    /// A voter that adopts a probation before it has seen the failure counts that failure again.
    case countsAdoptedFailures = "counts-adopted-failures"
    /// A planned restart counts as a failure.
    case countsPlannedStops = "counts-planned-stops"
    /// A new coordinator does not know which nodes have failed to copy.
    case keepsFailedCopiesToItself = "keeps-failed-copies-to-itself"
    /// An operator cannot end a probation.
    case ignoresUncordons = "ignores-uncordons"
    /// A move is forgotten while its step still waits for a slow broker, so its extra voter stays.
    case forgetsWaitingMoves = "forgets-waiting-moves"
    /// A voter promises an epoch to every candidate that asks for it.
    case promisesTwice = "promises-twice"
    /// A voter forgets its promises when it restarts.
    case forgetsPromises = "forgets-promises"
    /// A majority of this member's own list of voters is enough, even if other members have other lists.
    case ignoresOtherVoters = "ignores-other-voters"
    /// Of two coordinators the one with the lower epoch is followed.
    case followsLowerEpoch = "follows-lower-epoch"
    /// A broker counts as gone when its agent is missing, even if other brokers see it.
    case missesAgentlessBrokers = "misses-agentless-brokers"
    /// A broker that outlived its agent counts as gone for as long as the agent is.
    case datesLossesByAgents = "dates-losses-by-agents"
    /// A broker that another broker saw once counts as present for ever.
    case remembersSightings = "remembers-sightings"
    /// The attributes of new members are not asked for: they arrive by gossip, or when whole states are compared.
    case asksNobody = "asks-nobody"
    /// Whole states are compared while many new members are being asked, and their answers are gossiped.
    case comparesAmidFloods = "compares-amid-floods"
    /// A group that wants more replicas than there are nodes is never complete.
    case wantsTheImpossible = "wants-the-impossible"
    /// A coordinator keeps an epoch that another one had before all voters lost their state.
    case sharesEpochs = "shares-epochs"
    /// A voter that restarts forgets which members the groups rely on.
    case forgetsMembers = "forgets-members"
    /// Times that a node remembers, such as the end of a maintenance, stand still while the node is away.
    case stopsClocks = "stops-clocks"
    /// A voter that restarts forgets for how long it has missed others.
    case forgetsAbsences = "forgets-absences"
    /// Groups that applications have deleted live on in members that were away.
    case remembersDeleted = "remembers-deleted"
    /// A broker's report from before its agent restarted counts when another node asks whether it can stop.
    case believesFormerReports = "believes-former-reports"
    /// What a leader says of its followers does not count.
    case ignoresLeaders = "ignores-leaders"
    /// The last report of a leader whose looks fail outweighs what other brokers say of its group.
    case keepsSilentLeaders = "keeps-silent-leaders"
    /// A broker gets replicas and leaders as long as its agent is present.
    case takesAgentsForBrokers = "takes-agents-for-brokers"
    /// A broker counts as gone if its looks fail, even if other brokers reach it.
    case takesAdaptersForBrokers = "takes-adapters-for-brokers"
    /// A broker without its agent counts as gone while it is copying.
    case missesCopyingBrokers = "misses-copying-brokers"
    /// A member that hears only answers gets replicas.
    case fillsTheDeaf = "fills-the-deaf"
    /// A broker's alarms and failed disks count neither for health nor for plans.
    case ignoresAlarms = "ignores-alarms"
    /// Replicas are balanced although `node.domain` contradicts the brokers' racks.
    case balancesAcrossRacks = "balances-across-racks"
    /// A node does not name the groups that stay on it when it is emptied.
    case leavesInSilence = "leaves-in-silence"
    /// A node can stop although a group then has fewer replicas in sync than its broker needs for writes.
    case ignoresMinimums = "ignores-minimums"
    /// An alarm is reported without the broker's command for it.
    case hidesAlarmRemedies = "hides-alarm-remedies"
    /// A node can stop although its adapter knows of something that it cannot see.
    case stopsBesideTheUnseen = "stops-beside-the-unseen"
    /// The traffic is averaged over minutes, not hours.
    case followsEverySample = "follows-every-sample"
    /// A restarted agent and a new replica begin without an average.
    case forgetsTraffic = "forgets-traffic"
    /// A page of reports is published each second while its replicas grow.
    case tellsEveryGrowth = "tells-every-growth"
    /// Plans wait for the report of a member that has no broker.
    case waitsForNoBroker = "waits-for-no-broker"
    /// A group counts as deleted although none of its voters has said what it holds.
    case deletesTheSilent = "deletes-the-silent"
    /// A group that not all agents have seen come or go counts as a fault.
    case alarmsAtChurn = "alarms-at-churn"
    /// The extra replica of a move that was given up waits for an approval.
    case leavesHalfMoves = "leaves-half-moves"
    /// Thousands of pages are passed on as rumours.
    case gossipsEverything = "gossips-everything"
    /// The progress of copies is passed on as rumours.
    case gossipsCounters = "gossips-counters"
    /// A new page of reports is announced before it has arrived.
    case announcesPagesAtOnce = "announces-pages-at-once"
    /// The new voters take over without a list that needs both majorities.
    case skipsTheJointList = "skips-the-joint-list"
    /// A node starts with the voters of its file, although they were changed.
    case forgetsVoters = "forgets-voters"
    /// A request for other voters still applies after the voters have changed otherwise.
    case obeysStaleVoterChanges = "obeys-stale-voter-changes"
    /// The turn of a rolling restart lasts although its command is gone.
    case rollsForEver = "rolls-for-ever"
    /// A broker's replicas are rebuilt elsewhere while a roll waits for it.
    case rebuildsRolledBrokers = "rebuilds-rolled-brokers"
    /// A declaration sets the number of replicas where only the broker can.
    case obeysDeclaredReplicas = "obeys-declared-replicas"
    /// A wildcard lowers the replication factor of the broker's internal topics.
    case lowersInternalTopics = "lowers-internal-topics"
    /// A move that was given up is forgotten before an adapter has added its new member.
    case forgetsLateJoiners = "forgets-late-joiners"
    /// A move that has removed the local replica stays open, so it removes that replica again if an operator adds it.
    case remembersEndedMoves = "remembers-ended-moves"
    /// A follower's report changes the replication factor before the leader's has the members for it.
    case takesAnyFactor = "takes-any-factor"
    /// An order for more replicas also deletes those that others have added since.
    case lowersUnasked = "lowers-unasked"
    /// Subscribers lose a leader whenever its agent is silent.
    case routesNeedAgents = "routes-need-agents"
    /// A new leader's report from the time of its copy counts as bad news.
    case alarmsAtFreshLeaders = "alarms-at-fresh-leaders"
    /// A copy that was last reported amid a reassignment counts as behind after its leader has seen the end.
    case alarmsAtEndedMoves = "alarms-at-ended-moves"
    /// A crashed follower counts as in sync while its leader lists no follower at all.
    case forgetsOmittedFollowers = "forgets-omitted-followers"
    /// A broker whose only replica has stopped counts as unreachable.
    case blamesBrokersForReplicas = "blames-brokers-for-replicas"
    /// The ended operations of former members stay in gossip.
    case gossipsEndedOrders = "gossips-ended-orders"
    /// A node that has missed the end of a dormant operation never learns of it.
    case ignoresStaleOrders = "ignores-stale-orders"
    /// A node never asks for the attributes of members that have died or left in its absence.
    case forgetsLabels = "forgets-labels"
    /// A node that was cut off does not send again what it has published meanwhile.
    case returnsSilently = "returns-silently"
}
