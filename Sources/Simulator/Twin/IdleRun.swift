/// What the faults of a run do if Muster does nothing, as with `act: never`.
package struct IdleRun: Hashable, Sendable, Encodable {
    /// For how long a topic refused writes in the whole of each run. It is the figure of its worst partition.
    package struct Topic: Hashable, Sendable, Encodable {
        package var topic: String
        package var secondsWithMuster: Double
        package var secondsWithoutMuster: Double

        private enum CodingKeys: String, CodingKey {
            case topic
            case secondsWithMuster = "seconds_with_muster"
            case secondsWithoutMuster = "seconds_without_muster"
        }
    }

    /// What each line of the timeline did.
    package var faults: [FaultImpact]
    /// The topics that refused writes in either run. Those that are worst off with Muster come first.
    package var refusedWrites: [Topic]

    private enum CodingKeys: String, CodingKey {
        case faults
        case refusedWrites = "refused_writes"
    }
}
