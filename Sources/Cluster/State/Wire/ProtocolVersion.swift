/// The protocol versions that have brought new formats. A format is sent once all present members read it.
package enum ProtocolVersion {
    /// The version of 0.8.0. Members with an older one are not supported, and cause a warning.
    package static let oldest = 10

    /// The first protocol version in which members read which losses an operator has accepted, the disk of each replica,
    /// and the members that do not vote yet.
    static let acceptance: Int = 11

    /// The first protocol version in which members read that a node cannot save its state, and voters save for it.
    static let saving: Int = 11

    /// The first protocol version in which a turn of a roll can have several nodes.
    static let rounds: Int = 11
}
