/// How an operator runs `muster roll`, and what its restart command does. Times are nanoseconds.
struct RollOptions: Hashable, Sendable {
    /// What the command restarts.
    enum Target: String {
        case broker
        case agent
        /// The agent stops before its broker, and starts before it.
        case host
        case nothing
        /// The broker reloads its logging configuration, which erases the mark of a roll without agents.
        case logging

        static let withAgents: [Target] = [.broker, .agent, .host, .nothing]
        static let withoutAgents: [Target] = [.broker, .nothing, .logging]

        /// The broker or the agent, by its word.
        static func process(_ word: String) -> Target? { [.broker, .agent].first { $0.rawValue == word } }
    }

    /// When the command ends.
    enum Ending: String, CaseIterable {
        case atOnce = "at-once"
        case whenUp = "when-up"
        /// With ssh's status 255, as the restart begins.
        case disconnected
        case never
    }

    var target = Target.broker
    var ending = Ending.atOnce
    /// From the start of the command until the restart begins.
    var delay: UInt64 = 0
    var down: UInt64 = 5_000_000_000
    var timeout: UInt64 = 1_800_000_000_000
    var acceptsStalls = false
    var resumes = false
    /// What the command restarts at once, besides its ``target``.
    var first = Target.nothing
    /// Whether the host knows of its reboot beforehand, as after `shutdown -r`.
    var isScheduled = false
    /// `--reboot`
    var needsReboot = false
    /// `--by rack`
    var isByRack: Bool = false
    /// The node whose command fails, and restarts nothing.
    var failing: Int?
    /// The only agent that is asked; nil: any that is up.
    var through: Int?
}
