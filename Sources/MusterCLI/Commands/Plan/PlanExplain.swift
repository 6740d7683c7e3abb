import ArgumentParser
import Glibc
import MusterAPI
import Placement
import PlacementFiles
import Sidecar

extension PlanCommand {
    /// `muster plan explain`.
    struct Explain: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Explain the planned placement of one partition.",
            discussion: """
                EXAMPLES
                  muster plan explain orders/3 --cluster cluster.json
                  muster plan explain orders/3 --cluster cluster.json --node b7 --output json

                EXIT STATUS
                  0 done
                  1 invalid input, or there is no such partition or node
                """)

        @Argument(help: ArgumentHelp("The partition.", valueName: "topic/n"))
        var partition: String

        @OptionGroup
        var input: PlanInput

        @OptionGroup
        var choice: PlanChoice

        @Option(help: ArgumentHelp("Show only these nodes, separated by commas.", valueName: "id"))
        var node: [String] = []

        @OptionGroup
        var output: OutputOptions

        func validate() throws {
            guard PartitionID(partition) != nil else {
                throw ValidationError("'\(partition)' is not a partition: \(PartitionName.Fault(partition))")
            }
        }

        func run() async throws {
            let result = try choice.plan(for: input.read())
            guard let id = PartitionID(partition), var explanation = ExplanationRecord(id, in: result) else {
                throw CommandFailure("there is no partition \(partition)")
            }
            if let unknown = explanation.keep(nodes: node) {
                throw CommandFailure("there is no node \(unknown)")
            }
            switch output.format {
            case .table, .wide:
                Terminal.print(ExplanationTable.render(explanation, isColoured: Terminal.hasColour(STDOUT_FILENO)))
            case .json: Terminal.print(try OutputFormat.json(explanation))
            }
        }
    }
}

extension ExplanationRecord {
    /// Keeps only the nodes of `--node`. Returns a name that no node has.
    mutating func keep(nodes lists: [String]) -> String? {
        guard !lists.isEmpty else { return nil }
        // An id in a file may contain a comma.
        let names = lists.flatMap { list in nodes.contains { $0.node == list } ? [list] : [list].splitAtCommas }
        nodes.removeAll { !names.contains($0.node) }
        return names.first { name in !nodes.contains { $0.node == name } }
    }

    /// Explains one partition of a computed plan; nil if there is no such partition.
    fileprivate init?(_ id: PartitionID, in result: PlanResult) {
        guard
            let assignment = try? Assignment(
                nodes: result.planned.nodes, partitions: result.planned.partitions, policy: result.policy),
            let explanation = assignment.explain(id)
        else { return nil }
        // Some partitions are refused before planning.
        let planned = result.plan.refused.filter { $0.partition == id }
        let others = result.refused.filter { $0.partition == id && !planned.contains($0) }
        self.init(
            explanation, nodes: result.planned.nodes,
            desired: result.assignment.first { $0.id == id }?.replicas ?? [],
            move: result.moves.first { $0.partition == id }, refusals: planned + others
        )
    }
}
