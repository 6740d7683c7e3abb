import ArgumentParser
import Cluster

/// The flags that accept a risk. Each means the same in every command.
struct RiskOptions: ParsableArguments {
    @Flag(help: "Proceed even if partitions become unavailable for writes.")
    var acceptStalls: Bool = false

    @Flag(help: "Proceed even if messages or the positions of consumers are lost.")
    var acceptDataLoss: Bool = false

    @Flag(help: "Proceed even if Muster cannot see everything that it checks.")
    var acceptUnseen: Bool = false

    /// With a command's other flags.
    func overrides(force: Bool = false, yes: Bool = false, now: Bool = false) -> [RiskFlag] {
        let flags: [(RiskFlag, Bool)] = [
            (.acceptStalls, acceptStalls), (.acceptDataLoss, acceptDataLoss), (.acceptUnseen, acceptUnseen),
            (.force, force), (.yes, yes), (.now, now),
        ]
        return flags.filter(\.1).map(\.0)
    }

    /// The same for a request to an agent.
    func flags(force: Bool = false, yes: Bool = false, now: Bool = false) -> [String] {
        overrides(force: force, yes: yes, now: now).map(\.rawValue)
    }
}
