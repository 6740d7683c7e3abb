import Cluster
import MusterAPI
import Placement
import SWIM

extension AgentQueries {
    /// Explains a partition's placement with the rules of the coordinator. O(members + replicas).
    ///
    /// The nodes are checked against the replicas after the present plan, so that a replica that is being removed
    /// blocks no node.
    func explanation(topic: String, index: String) async throws(Problem) -> ExplanationRecord {
        let id = try AgentQueries.partitionID(topic: topic, index: index)
        let nodes = await source.plannerNodes()
        let view = source.view
        let input = PlannerQuestion(nodes, view)
        guard let number = input.partitions.firstIndex(where: { $0.id == id }) else {
            throw AgentQueries.noPartition(id, in: view)
        }
        var partitions = input.partitions
        let move = view.plan?.moves.first { $0.move.partition == id && !PlanRecord.MoveState($0.state).isOver }
        if let move { partitions[number].apply(move.move) }
        let explanation: Explanation?
        do throws(PlacementError) {
            let policy = Policy(rules: view.constraints)
            explanation = try Assignment(nodes: input.nodes, partitions: partitions, policy: policy).explain(id)
        } catch {
            throw Problem(
                type: "invalid-input", title: "the planner rejects its input", status: 500, detail: "\(error)")
        }
        guard let explanation else { throw AgentQueries.noPartition(id, in: view) }

        let (actual, planned) = (input.partitions[number], partitions[number])
        let refusals = (view.plan?.refused ?? []).filter { $0.partition == id }
        var record = ExplanationRecord(
            explanation, nodes: input.nodes, desired: planned.replicas, move: move?.move, refusals: refusals)
        record.show(actual.replicas)
        record.annotate(with: input)
        let involved = Set(planned.replicas + actual.replicas)
        // If a replica has no place, holds of nodes that get no replicas matter, too.
        let isShort = planned.replicas.count < planned.replicationFactor || !refusals.isEmpty
        record.blockedBy = coordination(view, ClusterHealth(view)).holds.filter { hold in
            hold.subject.map { $0 == id.description || involved.contains($0) || isShort && !$0.contains("/") } ?? true
        }
        return record
    }
}

extension ExplanationRecord {
    /// Shows the present replicas of a partition that was explained in its planned state.
    fileprivate mutating func show(_ replicas: [String]) {
        actual = replicas
        for index in nodes.indices {
            let holds = replicas.contains(nodes[index].node)
            nodes[index].load.count += (holds ? 1 : 0) - (nodes[index].holds ? 1 : 0)
            nodes[index].holds = holds
        }
    }

    /// Adds the coordinator's state of a node where the planner has no word for it.
    fileprivate mutating func annotate(with input: PlannerQuestion) {
        for index in nodes.indices {
            guard let remark = input.remarks[nodes[index].node] else { continue }
            let standIns = ["node-cordoned", "node-draining", "node-maintenance", "replacement"]
            let decision = nodes[index].rules.first { standIns.contains($0.rule) }?.decision
            nodes[index].state = remark.state
            nodes[index].rules.removeAll { standIns.contains($0.rule) }
            nodes[index].rules.insert(
                Rule(
                    rule: remark.reason.rule,
                    decision: decision ?? (nodes[index].holds || nodes[index].allowed ? "keep" : "no"),
                    text: remark.reason.text), at: 0)
            guard remark.state == "dead", nodes[index].holds, let remaining = remark.remaining else { continue }
            let seconds = Double(remaining) / 1e9
            if delay.map({ $0.seconds > seconds }) ?? true {
                delay = Delay(seconds: seconds, reason: ReasonRecord(remark.reason))
            }
        }
    }
}
