import ArgumentParser
import Cluster
import PlacementFiles

/// `muster apply`.
struct ApplyCommand: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "apply",
        abstract: "Run or roll back a saved reassignment plan on a Kafka cluster without agents.",
        discussion: """
            The file comes from --save, or is the reassignment JSON of another tool. Exactly its moves are made, with the \
            checks and the throttle of 'muster drain --bootstrap-server'. The command is refused if a partition has neither \
            its former nor its planned replicas; a rollback skips that partition. Deleted topics are skipped. The command can be \
            interrupted at any time, and continues when it is run again.

            EXAMPLES
              muster drain 4 --bootstrap-server k1:9092 --dry-run --save plan.json
              muster apply plan.json --bootstrap-server k1:9092
              muster apply plan.json --bootstrap-server k1:9092 --rollback
              muster apply other.json --bootstrap-server k1:9092 --save plan.json

            EXIT STATUS
              0 done; the broker or disk of a saved drain is empty
              2 the file is invalid
              3 there is no such broker
              7 refused, or incomplete: the message lists the rest
            """)

    @Argument(help: "The plan; '-' for standard input.", completion: .file())
    var file: String

    @Flag(help: "Restore the former replicas, and lift the cordon that the plan has set.")
    var rollback: Bool = false

    @Flag(help: "Start even if some moves have to wait, or Kafka's version is not safe for moves between disks.")
    var force: Bool = false

    @OptionGroup
    var risks: RiskOptions

    @OptionGroup
    var preflight: PreflightOptions

    @OptionGroup
    var consent: ConsentOption

    @OptionGroup
    var output: OutputOptions

    @OptionGroup
    var kafka: BootstrapOptions

    @OptionGroup
    var limits: RunOptions

    func validate() throws {
        if !kafka.isGiven { throw ValidationError("specify the cluster with --bootstrap-server") }
    }

    func run() throws {
        let plan: SavedPlan = try plan()
        try StandaloneCommand(
            kafka: kafka, options: limits, isDryRun: preflight.dryRun, isJSON: output.isJSON, hasConsent: consent.yes,
            overrides: risks.overrides(force: force)
        ).run { _ in .apply(plan) }
    }

    private func plan() throws -> SavedPlan {
        let plan: SavedPlan
        do {
            plan = try SavedPlan(path: file)
        } catch {
            throw CommandFailure(error.description, status: Exit.usage)
        }
        guard rollback else { return plan }
        guard let undoing = plan.rollback else {
            throw CommandFailure(
                "\(file) lacks former_replicas, so it cannot be rolled back; 'muster apply --save' adds them beforehand",
                status: Exit.usage)
        }
        return undoing
    }
}
