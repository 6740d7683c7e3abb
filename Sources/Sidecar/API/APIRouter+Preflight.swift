import Cluster
import Hummingbird
import Logging
import MusterAPI
import Placement

extension APIRouter {
    private static let preflightExample = #"{"directives":[{"action":"drain","node":"n3"}],"flags":["force"]}"#

    /// The route that checks an operation without starting it.
    func addPreflight(to router: Router<ConnectionContext>) {
        router.post(route(APIPath.preflight)) { request, _ in
            let wanted: PreflightRequest = try await Self.body(
                of: request, like: Self.preflightExample, upTo: 2 * Self.topicsLimit)
            var overrides = (wanted.flags ?? []).compactMap(RiskFlag.init)
            if wanted.resize?.lower == true { overrides.append(.yes) }
            if wanted.directives?.allSatisfy({ $0.force == true }) == true { overrides.append(.force) }
            let preflight = await queries.preflight(try Self.operation(wanted, overrides))
            return try Self.answer(PreflightRecord(preflight, despite: overrides))
        }
    }

    /// Runs the preflight of an operation that is about to start. Logs its warnings, and throws its refusal. Tells
    /// the coordinator which losses the operator accepts.
    @discardableResult
    func check(_ operation: ClusterOperation, despite overrides: [RiskFlag]) async throws(Problem)
        -> Preflight
    {
        let preflight = await queries.preflight(operation)
        if let refusal = preflight.refusal(despite: overrides) {
            var reason = refusal.reason
            if case .refusal(let flag?) = refusal.severity {
                reason.text += "; ?\(flag.rawValue) proceeds anyway"
            }
            logger.notice(
                "operation refused",
                metadata: ["event": "directive-refused", "directive": "\(operation.summary)", "rule": "\(reason.rule)"])
            throw Problem(type: reason.rule, title: "refused", status: 409, detail: reason.text)
        }
        let isValid = !preflight.findings.contains { $0.severity == .invalid }
        if overrides.contains(.acceptDataLoss), isValid, !preflight.soleHolders.isEmpty {
            try await give(.acceptLoss(nodes: preflight.soleHolders))
        }
        for finding in preflight.findings where finding.severity != .invalid {
            logger.notice(
                "\(finding.reason.text)",
                metadata: [
                    "event": "preflight-warning", "directive": "\(operation.summary)", "rule": "\(finding.reason.rule)",
                ])
        }
        return preflight
    }

    /// The flags in a request's query: `?force&now`.
    static func overrides(in request: Request) -> [RiskFlag] {
        words(in: request).compactMap(RiskFlag.init)
    }

    static func words(in request: Request) -> [String] {
        (request.uri.query ?? "").split(separator: "&").map(String.init)
    }

    private static func operation(_ request: PreflightRequest, _ overrides: [RiskFlag]) throws
        -> ClusterOperation
    {
        let isForced = overrides.contains(.force)
        var all: [ClusterOperation] = []
        if let list = request.directives, !list.isEmpty {
            all.append(.order(.directives(try list.map(Directive.init))))
        }
        if let wish = request.resize {
            let resize = Resize(pattern: wish.topics, replicas: wish.replicas, mayLower: overrides.contains(.yes))
            all.append(.order(.resize(resize)))
        }
        if let text = request.topics { all.append(.declare(try topics(in: text))) }
        if let names = request.voters { all.append(.order(.voters(names, isForced: isForced))) }
        if let node = request.remove { all.append(.remove([node], isForced: isForced)) }
        if let disks = request.disks, let first = disks.first {
            guard disks.allSatisfy({ $0.action == .drain && $0.node == first.node }) else {
                throw malformed(expecting: #"{"disks":[{"action":"drain","node":"n3","disk":"/data2"}]}"#)
            }
            all.append(.drainDisks(first.node, paths: disks.map(\.disk)))
        }
        if let way = request.leave { all.append(.leave(drainsFirst: way == .drained)) }
        guard all.count == 1 else { throw malformed(expecting: preflightExample) }
        return all[0]
    }
}

extension AgentQueries {
    /// An operator may have changed `min.insync.replicas` a moment ago, and only a fresh poll reads that setting again.
    /// A node that leaves needs one, like any other stop. An agent that has just started first hears from its peers.
    fileprivate func preflight(_ operation: ClusterOperation) async -> Preflight {
        var first = await source.preflight(operation)
        let deadline = ContinuousClock.now + .seconds(15)
        while first.isEarly, .now < deadline, (try? await Task.sleep(for: .milliseconds(200))) != nil {
            first = await source.preflight(operation)
        }
        let copies =
            first.reassignments.contains { !$0.add.isEmpty } && source.view.partitions.contains { $0.minInSync != nil }
        guard let broker, broker.record(isDetailed: false).state == .reporting,
            copies || operation == .leave(drainsFirst: false)
        else { return first }
        await broker.freshLooks.wait()
        return await source.preflight(operation)
    }
}

extension ClusterOperation {
    /// For the log.
    fileprivate var summary: String {
        switch self {
        case .order(let order): order.summary
        case .declare: "declare topics"
        case .leave: "leave"
        case .remove(let nodes, _): "remove \(nodes.joined(separator: " "))"
        case .drainDisks(let node, let paths): "drain \(paths.joined(separator: " ")) on \(node)"
        case .rebalance: "rebalance"
        case .apply: "apply a saved plan"
        }
    }
}
