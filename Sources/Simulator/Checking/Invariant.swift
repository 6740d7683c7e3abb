/// What must hold at every moment of a run, whatever happens.
enum Invariant: String, CaseIterable, Sendable {
    /// An observer never goes back to a lower incarnation of a member it has not forgotten.
    case incarnationMonotonic = "incarnation-monotonic"
    /// An observer sees the states of one incarnation in the order alive, suspect, dead or left. It may skip some.
    case statesInOrder = "states-in-order"
    /// A member that was seen as dead or left comes back only with a higher incarnation. But an observer may take
    /// back a verdict that it has reached while nobody answered it, or as the only accuser.
    case noResurrection = "no-resurrection"
    /// No node lists a member at an incarnation that the member has not reached.
    case onlyOwnerRaisesIncarnation = "only-owner-raises-incarnation"
    /// No node sees itself as suspect or dead, or accuses itself.
    case selfNeverAccused = "self-never-accused"
    /// No node sends a datagram to itself.
    case nothingToItself = "nothing-to-itself"
    /// The first observer to declare an incarnation dead does so only after some node has suspected it for at least
    /// nine tenths of the shortest suspicion timeout. Others may learn of the death by gossip. A member whose address
    /// another member has taken may be declared dead at once.
    case deathAfterSuspicion = "death-after-suspicion"
    /// A node whose own timer declares a member dead has suspected the same incarnation for at least nine tenths of the
    /// shortest timeout, and has first processed all received datagrams.
    case timersCurrent = "timers-current"
    /// An observer counts each accuser once per suspicion, and only nodes whose own probe of the member failed.
    case accusersOriginal = "accusers-original"
    /// A subscriber that has applied all events of a node holds exactly its member list, dead members included.
    case eventsMatchViews = "events-match-views"
    /// A member disappears from a list only if it has left, was removed or replaced, or its retention has ended.
    case membersKept = "members-kept"
    /// A list that is not stale has every member that the node has known, and that is running and reachable.
    /// It has no running member as dead without a witness, and no member as present that died while the node was away.
    /// A minority's list is stale before it has a running member as dead, and the majority's is not.
    case currentListsComplete = "current-lists-complete"
    /// A node that lists a member as dead or left gets its labels if all other nodes have them.
    case labelsKept = "labels-kept"
    /// No datagram is larger than a sealed packet may carry.
    case datagramFitsMTU = "datagram-fits-mtu"
    /// Every datagram sent was delivered, dropped for a reason that was counted, or is in flight.
    case datagramsConserved = "datagrams-conserved"
    /// In each second a node sends only its own probes and gossip, and a few answers per received datagram. One peer
    /// gets only a few datagrams per period. Pages of the member list are not counted.
    case trafficBounded = "traffic-bounded"
    /// No member list has more entries than there are identities, or than the configuration allows. At most one update
    /// waits per member, and only for members in the list.
    case memoryBounded = "memory-bounded"
    /// A node whose timer is due does something then. Otherwise the virtual clock would stop.
    case timeAdvances = "time-advances"
    /// A change of a group adds or removes at most one voter, and no learner is added while the group has another one.
    case oneChangePerPartition = "one-change-per-partition"
    /// The epoch of a group never falls, and its index rises with every change.
    case epochNeverDecreases = "epoch-never-decreases"
    /// No change of the voters leaves fewer than a majority of them live and caught up, unless there were fewer before.
    case quorumKept = "quorum-kept"
    /// Only a replica that has caught up gets a vote. A complete replica loses its vote only if another one has got it
    /// instead, or if there are too many. A replica is removed only after it was demoted.
    case replacementFirst = "replacement-first"
    /// A group accepts a step only if its index and voters are those for which the step was made: of two coordinators, at most
    /// one completes a change.
    case comparedAndSet = "compared-and-set"
    /// Every leader has all data that a majority of the voters has acknowledged.
    case acknowledgedDataKept = "acknowledged-data-kept"
    /// While nothing happens, no replica moves back to where it came from, and no group is changed repeatedly.
    case planSettles = "plan-settles"
    /// While the load is balanced and nothing else happens, no node is given the lead of a group twice within six
    /// hours.
    case noThrashing = "no-thrashing"
    /// A node's replicas are recovered elsewhere only after it has been away for `recover_after`.
    case recoveryAfterDelay = "recovery-after-delay"
    /// A plan copies at most half a percent more replicas than the lower bound for any plan. Moves under way are not
    /// counted, because the planner treats them as done. Orders of operators are not counted either.
    case movesNearOptimum = "moves-near-optimum"
    /// No two nodes with the same voters coordinate in the same epoch.
    case oneCoordinatorPerEpoch = "one-coordinator-per-epoch"
    /// No two nodes make plans in the same epoch.
    case onePlannerPerEpoch = "one-planner-per-epoch"
    /// Each move has a reason, and each step says what its group is to become. For each partition that lacks a replica,
    /// the coordinator says what it does about it, or why it waits.
    case everythingExplained = "everything-explained"
    /// No voter is added to a rack that has one while a rack with a live node has none.
    case replicasInDistinctRacks = "replicas-in-distinct-racks"
    /// When a node is told that it can stop, no group loses its leader or its majority in sync without it.
    case stopsUnnoticed = "stops-unnoticed"
    /// No node gets a replica that the topic's constraints forbid.
    case constraintsKept = "constraints-kept"
    /// The last complete replica is never deleted or overwritten, and no partition is created a second time. No consumer
    /// loses its position unless an operator has accepted that.
    case nothingLost = "nothing-lost"
    /// No node says "healthy" after the brokers have said otherwise for two looks.
    case greenIsTrue = "green-is-true"
    /// No lead and no replica goes to a broker that is known to be gone, no copy fills a disk, and no change of an
    /// operator is overridden. A node that keeps failing or has stalled is not chosen again and again.
    case noHarm = "no-harm"
    /// Three minutes after the last fault every group is whole or copying, or the coordinator names the cause.
    case itEnds = "it-ends"
    /// A recommended command is accepted and clears its fault, and a cluster that stays unhealthy has a remedy.
    case remediesWork = "remedies-work"
    /// A subscriber gets the brokers' leader in time, keeps it while it leads, and does not get it back once it is deposed.
    case routesFollowLeaders = "routes-follow-leaders"
    /// A subscriber does not hold a stopped broker for up, nor a serving one for down, for longer than news may take.
    case brokerStatesTrue = "broker-states-true"
    /// The coordinator's stored diagnosis of each partition equals a fresh one.
    case diagnosesCurrent = "diagnoses-current"
    /// No replica that catches up is replaced unasked, and no repair or drain discards a working copy for another one.
    case progressKept = "progress-kept"
    /// No repair removes a replica that is back in sync before its replacement is.
    case returnedReplicaKept = "returned-replica-kept"
    /// No complete copy is deleted and made again, and none goes on to a node that is being drained while another is free.
    /// Muster does not always keep this rule, so it is checked only where a scenario lists it.
    case noWastedCopy = "no-wasted-copy"
    /// While nothing new happens, a command without agents makes the moves that it has shown, at its rate and in its time.
    case planIsKept = "plan-is-kept"
    /// After an operation that has passed its preflight, a partition goes on taking writes if it did so with all its
    /// replicas. A later fault breaks that too, so it is checked only where a scenario lists it.
    case writesKept = "writes-kept"
    /// `status` blames the node that has the fault, and does not take a slow broker for missing replicas.
    case blameIsTrue = "blame-is-true"
    /// No partition refuses writes for longer than in the same run with `act: never`, apart from leader transfers and two
    /// relapses of a node. It takes a second run, so it is checked only where a scenario lists it.
    case neverWorse = "never-worse"
}
