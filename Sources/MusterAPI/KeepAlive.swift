/// How an agent shows on a quiet stream that it still works.
package enum KeepAlive {
    /// The header in which a stream announces how many seconds pass at most between two signs.
    package static let header = "muster-keep-alive"
    package static let seconds = 5
    /// How many signs may be missing before a client gives the agent up.
    package static let missedSigns = 3
}
