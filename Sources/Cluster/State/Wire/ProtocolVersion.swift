/// The protocol versions that have brought new formats. A format is sent once all present members read it.
enum ProtocolVersion {
    /// The first protocol version in which members read agreed topics.
    static let topic = 3

    /// The first protocol version in which members read a step's goal.
    static let goal = 4

    /// The first protocol version in which members read ``AgentlessBroker``.
    static let agentless = 4

    /// The first protocol version in which members read how a broker's groups decide on their members, and what a
    /// broker changes by itself.
    static let voting = 4

    /// The first protocol version in which members read what leaders say of their followers, what a node says of its
    /// own troubles, which targets brokers refuse, and which members create partitions.
    static let evidence = 5

    /// The first protocol version in which members read a group's minimum in sync, and what watched groups lack.
    static let standing = 6

    /// The first protocol version in which members read the evidence that a broker has restarted, and which copies
    /// would stop writes.
    static let restart = 7

    /// The first protocol version in which members read rolls that reboot hosts.
    static let reboot = 8

    /// The first protocol version in which members read the holds for stalled replicas and drains.
    static let stall = 8

    /// The first protocol version in which members read that a poll is overdue.
    static let overdue = 8

    /// The first protocol version in which members read the positions of replicas, the holds that follow from them, and
    /// which brokers are late.
    static let progress = 9

    /// The first protocol version in which members read the disks of a node, and the orders for single disks.
    static let disks = 10

    /// The first protocol version in which members read which losses an operator has accepted, the disk of each replica,
    /// and the members that do not vote yet.
    static let acceptance: Int = 11

    /// The first protocol version in which members read that a node cannot save its state, and voters save for it.
    static let saving: Int = 11
}
