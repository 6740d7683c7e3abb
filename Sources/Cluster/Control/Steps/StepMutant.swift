import SWIM

/// The seeded bugs in the steps of moves, and their pace.
enum StepMutant: String, Mutant {
    /// A learner that is still copying gets its vote.
    case promotesTooEarly = "promotes-too-early"
    /// Moves go on after an operator has cancelled them.
    case neverCancels = "never-cancels"
    /// Where new members of a group vote at once, they are added while a late member that is to leave is still there.
    case keepsLaggards = "keeps-laggards"
    /// A leader that has to hand over keeps the lead until its planned successor has caught up.
    case waitsForWantedLeaders = "waits-for-wanted-leaders"
    /// A copy without progress is never given up.
    case neverStalls = "never-stalls"
    /// A group without a leader gets one only if its partition is being moved.
    case leavesLeaderless = "leaves-leaderless"
    /// Copies that replace no lost replica may use the whole budget.
    case keepsNothingForRecoveries = "keeps-nothing-for-recoveries"
    /// Replicas may share a rack while several of a group are moved.
    case crowdsAmidChanges = "crowds-amid-changes"
    /// Where members vote at once, a group gets no new leader until its dead member is back.
    case leadersWaitForTheGone = "leaders-wait-for-the-gone"
    /// The coordinator waits for a change that the broker makes by itself, although a member that it needs is lost.
    case waitsInVain = "waits-in-vain"
    /// The coordinator waits for a learner that its broker does not know.
    case waitsForUnknowingLearners = "waits-for-unknowing-learners"
    /// A partition that turns up while its creation is planned is moved to the planned members.
    case movesWhatTurnsUp = "moves-what-turns-up"
    /// A member is blamed for a stalled move although it was never asked to copy.
    case blamesBystanders = "blames-bystanders"
    /// A replica moves to another rack because of a dead member that is about to be replaced.
    case spreadsBesideTheDead = "spreads-beside-the-dead"
    /// A planned copy starts although its target has lost the room for it since.
    case startsWithoutRoom = "starts-without-room"
    /// A leadership transfer changes the order of the followers.
    case reordersFollowers = "reorders-followers"
    /// A node's rate does not fall when its followers lag.
    case ignoresLag = "ignores-lag"
    /// A node's rate stays low for a follower that lags whatever the copies do.
    case yieldsForEver = "yields-for-ever"
    /// Followers count as slow by themselves although the copies have not kept to the lowest rate.
    case excusesWithoutYielding = "excuses-without-yielding"
    /// An urgent repair keeps to the highest rate that was measured.
    case repairsAtKnownRate = "repairs-at-known-rate"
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
    /// A copy of a few megabytes gets a throttle.
    case throttlesSmallCopies = "throttles-small-copies"
    /// The limit for all copies does not count what is written to a partition during its copy.
    case budgetsNoWrites = "budgets-no-writes"
    /// Small copies leave the capacity for repairs unused while there are none.
    case idlesTheReserve = "idles-the-reserve"
    /// Only a count limits the large copies into a node.
    case floodsReceivers = "floods-receivers"
    /// Copies that come in bursts wait behind each other on the receiver's link.
    case queuesBursts = "queues-bursts"
    /// A sender pays off the debts of a rate that was measured too low.
    case waitsOutDebts = "waits-out-debts"
    /// A search stays ended although the copies then reach the rate that it has tried.
    case trustsFirstMeasurements = "trusts-first-measurements"
    /// A search ends at the rate to which the copies have yielded, although the link carries more.
    case takesBackoffForCapacity = "takes-backoff-for-capacity"
    /// Copies start side by side although together they exceed a limit of the broker.
    case startsBeyondLimits = "starts-beyond-limits"
    /// A replica that has crashed on a running broker is waited for, and never removed and added again.
    case waitsForCrashedReplicas = "waits-for-crashed-replicas"
    /// Of a long plan only the first moves are checked, although later ones could start.
    case checksOnlyFirstMoves = "checks-only-first-moves"
    /// A move waits for a node whose quota has filled since the plan.
    case waitsForFilledNodes = "waits-for-filled-nodes"
    /// A move is done while its new replica is not reached.
    case countsUnreachedAsCopied = "counts-unreached-as-copied"
    /// Brief moves start without regard to how quickly the brokers complete them.
    case startsAllAtOnce = "starts-all-at-once"
    /// A move that has begun does not say that a pause keeps it from its next step.
    case hidesPausedSteps = "hides-paused-steps"
    /// A target that dies as its move ends is only to be removed, and no repair replaces that goal.
    case abandonsEndedMoves = "abandons-ended-moves"
    /// A copy starts from a leader that serves no follower.
    case copiesFromStarvingLeaders = "copies-from-starving-leaders"
    /// A replica that has stalled is rebuilt on the same node, or moved back to it at once.
    case returnsToStalledNodes = "returns-to-stalled-nodes"
    /// The wait after a stall runs while the replica is still being replaced.
    case forgivesStallsDuringRepairs = "forgives-stalls-during-repairs"
    /// A move that has happened waits for a follower that lags.
    case finishedMovesWait = "finished-moves-wait"
    /// A new replica that lags after its reassignment has ended still counts as an urgent copy.
    case pacesFinishedCopies = "paces-finished-copies"
    /// A slow broker also blocks repairs, cancellations and its own drain.
    case slownessBlocksAll = "slowness-blocks-all"
    /// A copy that starts again and again is shown as making progress.
    case hidesRestartingCopies = "hides-restarting-copies"
    /// A copy counts as complete because its replica sees no lag while the partition has no leader.
    case trustsLeaderlessCopies = "trusts-leaderless-copies"
}
