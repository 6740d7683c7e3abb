import Cluster

/// A line of a scenario's timeline.
struct Fault: Hashable, Sendable {
    /// What it does.
    enum Action: Hashable, Sendable {
        /// The process ends without leaving the cluster. If the line has a duration, it starts again after that.
        case crash(Selector)
        /// The process starts again: same identity, higher boot epoch, with or without its state directory.
        case restart(Selector, keepsState: Bool)
        /// The process leaves the cluster and ends.
        case leave(Selector)
        /// The process is suspended: received datagrams wait, its timers fire late.
        case pause(Selector)
        /// The process runs, but its datagrams wait in both directions. This is the anomaly of the Lifeguard paper.
        case hold(Selector)
        /// The process is suspended repeatedly: `blocked` nanoseconds suspended, then `open` nanoseconds running.
        case comb(Selector, blocked: UInt64, open: UInt64)
        /// Its processor is slower by this factor, in thousandths.
        case slow(Selector, factor: UInt64)
        /// This number of new nodes starts.
        case join(Int)
        /// Nothing passes from the first nodes to the second.
        case cut(from: Selector, to: Selector, bothWays: Bool)
        /// What is sent is held, and arrives at once when the line ends.
        case jam(from: Selector, to: Selector, bothWays: Bool)
        /// Links get worse.
        case change(LinkChange, from: Selector, to: Selector, bothWays: Bool)
        /// The network is partitioned into these groups, and one of all other nodes.
        case split([Selector])
        /// The network is partitioned in this shape. The seed decides which node is on which side.
        case splitBy(SplitShape)
        /// Nodes are cut off one by one and reconnected one by one in another order, all within this time.
        case swizzle(Selector, over: UInt64)
        /// A node and a share of the others cannot reach each other.
        case partial(Selector, peers: Probability)
        /// All cuts and splits end.
        case heal
        /// More datagrams than usual are lost from the first nodes to the second.
        case loss(Probability, from: Selector, to: Selector)
        /// Clocks go wrong.
        case clock([ClockChange])
        /// One node after the other is restarted.
        case rollingRestart(Selector, every: UInt64, down: UInt64)
        /// Each node asks whether it can stop, stops once it can, and starts again after `down`; nil: never.
        case stopWhenSafe(Selector, down: UInt64?, isPod: Bool = false, acceptsStalls: Bool = false)
        /// Nodes crash and restart repeatedly.
        case flap(Selector, down: UInt64, up: UInt64)
        /// The node with this index starts in place of another, which ends if `replaces` names it.
        case substitute(Int, replaces: Int?)
        /// The process restarts at another address.
        case move(Selector)
        /// A member sends false claims or invalid packets.
        case inject(Injection)
        /// Nodes take a step of a key rotation.
        case rotateKey(KeyRotation)
        /// The agent crashes, and its broker runs on. If the line has a duration, the agent starts again after that.
        case agentCrash(Selector)
        /// The agent leaves the cluster and ends, and its broker runs on. If the line has a duration, the agent starts
        /// again after that.
        case agentStop(Selector)
        /// The agent leaves the cluster for good, and its broker runs on.
        case agentLeave(Selector)
        /// The broker crashes, and its agent runs on. If the line has a duration, the broker starts again after that.
        case brokerCrash(Selector)
        /// The broker restarts, with its data or with an empty disk; its agent runs on.
        case brokerRestart(Selector, keepsDisk: Bool)
        /// The broker copies replicas slower by this factor, in thousandths.
        case brokerSlow(Selector, factor: UInt64)
        /// The broker accepts every step without carrying it out. The lie determines what it reports.
        case brokerLie(Selector, BrokerLie)
        /// Something is wrong with a foreign broker while it and its agent run.
        case brokerFault(Selector, BrokerFault)
        /// Requests to the adapters of these nodes take longer.
        case adapterSlow(Selector, AdapterDelays)
        /// The agents reload their settings, which restarts their adapters.
        case reload(Selector)
        /// Each partition of the topic shrinks by so many bytes per second.
        case consume(topic: String, rate: UInt64)
        /// Only answers to its own datagrams reach the agent, as behind a firewall or a stale NAT entry.
        case answersOnly(Selector)
        /// The leader of each partition of the topic receives this number of bytes of new data.
        case append(topic: String, bytes: UInt64)
        /// An application creates the groups of a topic.
        case createGroups(topic: String)
        /// An application deletes the groups of a topic.
        case deleteGroups(topic: String)
        /// An operator moves a replica of each group of a topic with the brokers' own tools.
        case reassign(topic: String)
        /// An operator adds a member to each group of a topic with the brokers' own tools.
        case grow(topic: String)
        /// Another balancer gives each group of a topic the members with which it was created.
        case undo(topic: String)
        /// The brokers beside these nodes lead nothing and accept no replicas.
        case brokerDrain(Selector)
        /// The agents restart with another weight (their share of the load), in thousandths.
        case setWeight(Selector, UInt32)
        /// The agents restart with other voters in their configuration.
        case setVoters(Selector, [String])
        /// The agents reload their configuration with another `placement.act`.
        case setAct(Selector, ClusterConfiguration.Act)
        /// Agents cannot save their state, and are told so.
        case savesFail(Selector)
        /// An operator approves the proposal that an agent shows, or with a delay the one that it showed so long
        /// before.
        case approve(readFor: UInt64)
        /// From now on an operator runs what `status` recommends, and what the refusal of a node's `leave` recommends.
        case followRemedies(leaving: Int?)
        /// An operator gives a directive to the node with this index, or to the first one that is up.
        case direct(Directive, through: Int?)
        /// The same, but the operator does not drain a node if some of its replicas have no other place.
        case directCarefully(Directive, through: Int?)
        /// An operator gives an order with the command for it, which first tries it out.
        case order(OperatorOrder, through: Int?, isForced: Bool = false)
        /// An operator runs, interrupts or kills a command that needs no agents.
        case command(SimulatedCommand.Action)
        /// An operator runs `muster roll`. If the line has a duration, the command is killed after that.
        case roll(Selector, RollOptions)
        /// An operator declares a topic that is in no configuration file, through the node with this index or the first
        /// one that is up.
        case declare(topic: String, through: Int?)
        /// An operator withdraws the declaration of such a topic, and deletes what is left of it on the brokers.
        case withdraw(topic: String)
        /// An operator removes members that are gone for good: by force, or if the preflight allows it.
        case remove(Selector, through: Int?, isCareful: Bool)
        /// A share of the datagrams of these nodes arrives a second time, `after` nanoseconds later.
        case replay(from: Selector, share: Probability, after: UInt64)
    }

    /// The shape of a network partition.
    enum SplitShape: String, CaseIterable, Hashable, Sendable {
        /// More than half of the nodes, and the others.
        case majority
        /// One node, and the others.
        case one
        /// A third of the nodes, and the others.
        case minorityThird = "minority-third"
        /// Every node can reach more than half of the nodes, and no two nodes can reach the same ones.
        case ring
    }

    /// What is wrong with the clocks of some nodes.
    struct ClockChange: Hashable, Sendable {
        var nodes: Selector
        /// By how many millionths the monotonic clock is too fast; nil: unchanged.
        var drift: Int?
        /// By how many seconds the wall clock is wrong; nil: unchanged.
        var wallOffset: Int?
    }

    /// When it begins, in nanoseconds.
    var at: UInt64
    /// How long it lasts; nil: until the end of the run, or not applicable.
    var duration: UInt64?
    /// What it does.
    var action: Action
    /// The event that it waits for, from ``at`` on; nil: it begins at ``at``.
    var trigger: Trigger?
    /// The line as written, without its position in the file. It names the line's stream of random numbers.
    var text: String
}
