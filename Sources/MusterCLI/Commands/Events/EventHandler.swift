import Foundation
import MusterAPI
import SystemCalls

/// Runs the command of `muster events --exec`. Events come from other hosts, so they reach it only as input and as variables.
struct EventHandler {
    private static let tagPrefix = "MUSTER_TAG_"

    /// The variables of this process that a user's command gets.
    static let inherited: [String: String] = ProcessInfo.processInfo.environment.filter {
        $0.key != RemoteOptions.tokenVariable && !$0.key.hasPrefix(EventHandler.tagPrefix)
    }

    private let command: ShellCommand

    init(_ command: String, timeout: Duration) {
        self.command = ShellCommand(command, timeout: timeout)
    }

    /// Returns once the command has ended. A failure is only reported, because later events matter as much.
    ///
    /// - Parameter staleness: why the event may be wrong; nil if the agent is current.
    func handle(_ event: some SelectableEvent, staleness: String?) async throws {
        let line = try OutputFormat.json(event, isPretty: false) + "\n"
        let environment = Self.inherited.merging(Self.variables(for: event, staleness: staleness)) { $1 }
        guard let failure = await command.run(input: Array(line.utf8), environment: environment) else { return }
        Terminal.say("muster: event \(event.revision) (\(event.kind)): \(failure)")
    }

    static func variables(for event: some SelectableEvent, staleness: String?) -> [String: String] {
        let member = event.member
        var variables: [String: String?] = [
            "MUSTER_EVENT": event.kind, "MUSTER_REVISION": String(event.revision), "MUSTER_STALE": staleness,
            "MUSTER_MEMBER_NAME": member?.name, "MUSTER_MEMBER_ID": member?.id,
            "MUSTER_MEMBER_ADDRESS": member?.address,
            "MUSTER_MEMBER_STATE": member?.state.rawValue, "MUSTER_MEMBER_BROKER": member?.brokerState?.rawValue,
            "MUSTER_MEMBER_DOMAIN": member?.domain?.joined(separator: "/"),
        ]
        for (key, value) in (member?.tags ?? [:]).sorted(by: { $0.key < $1.key }) {
            let name = String(key.map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "_" })
            variables[tagPrefix + name.uppercased()] = value
        }
        return variables.mapValues { $0 ?? "" }
    }
}
