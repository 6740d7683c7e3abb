import InputDiagnostics
import MusterAPI
import MusterText
import Simulator

/// The figures of a run beside those of the same run with `act: never`.
enum ComparisonText {
    /// How many faults and topics the text has.
    private static let most: (faults: Int, topics: Int) = (10, 5)
    /// The lines of a fault's account that both runs have.
    private static let labels: [String] = ["writes stopped", "replicas back", "copied"]

    static func text(of faults: [FaultImpact], beside idle: IdleRun) -> String {
        var table: Table = Table(["", "WITH MUSTER", "WITH ACT: NEVER"])
        for (own, twin) in zip(faults, idle.faults).prefix(most.faults) {
            let accounts: [History.Account] = [own, twin].map(ImpactText.account)
            table.add([.init(accounts[0].title.printable), "", ""])
            for label in labels {
                let texts: [String] = accounts.map { $0.lines.first { $0.label == label }?.text.printable ?? "" }
                table.add(["  \(label)", .init(texts[0]), .init(texts[1])])
            }
        }
        if faults.count > most.faults { table.add(["and \(faults.count - most.faults) more in --json", "", ""]) }
        table.add(["writes stopped in the whole run", "", ""])
        if idle.refusedWrites.isEmpty { table.add(["  any topic", "never", "never"]) }
        for topic in idle.refusedWrites.prefix(most.topics) {
            let times: [String] = [topic.secondsWithMuster, topic.secondsWithoutMuster].map {
                $0 > 0 ? Units.duration($0) : "never"
            }
            table.add(["  \(topic.topic.printable)", .init(times[0]), .init(times[1])])
        }
        let more: Int = idle.refusedWrites.count - most.topics
        if more > 0 { table.add(["  and \(more) more in --json", "", ""]) }
        return table.render(isColoured: false)
    }
}
