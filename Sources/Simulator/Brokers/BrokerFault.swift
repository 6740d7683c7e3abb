/// What can be wrong with a broker that does not know Muster, while its process and its agent run.
enum BrokerFault: String, CaseIterable, Hashable, Sendable {
    /// Its process is suspended. A look gets no answer, and fails after its timeout.
    case hung
    /// It reaches no other broker. Its agent still reaches the other agents.
    case cutOff = "cut-off"
    /// Its adapter fails, and the broker is healthy.
    case adapterFails = "adapter-fails"
    /// Brokers refuse to put replicas on it, as if it lacked a tag.
    case refused
    /// One replica that it does not lead stops. The others go on.
    case replicaStops = "replica-stops"
    /// It raises its disk alarm, and goes on running.
    case alarm
}
