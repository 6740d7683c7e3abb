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
            var overrides = (wanted.flags ?? []).compactMap(Preflight.Override.init)
            if wanted.resize?.lower == true { overrides.append(.yes) }
            if wanted.directives?.allSatisfy({ $0.force == true }) == true { overrides.append(.force) }
            let preflight = await queries.preflight(try Self.operation(wanted, overrides))
            return try Self.answer(PreflightRecord(preflight, despite: overrides))
        }
    }

    /// Runs the preflight of an operation that is about to start. Logs its warnings, and throws its refusal.
    func check(_ operation: ClusterOperation, despite overrides: [Preflight.Override]) async throws(Problem) {
        let preflight = await queries.preflight(operation)
        if let refusal = preflight.refusal(despite: overrides) {
            var reason = refusal.reason
            if case .leave = operation, case .refusal(let flag?) = refusal.severity {
                reason.text += "; ?\(flag.rawValue) proceeds anyway"
            }
            logger.notice(
                "operation refused",
                metadata: ["event": "directive-refused", "directive": "\(operation.summary)", "rule": "\(reason.rule)"])
            throw Problem(type: reason.rule, title: "refused", status: 409, detail: reason.text)
        }
        for finding in preflight.findings where finding.severity != .invalid {
            logger.notice(
                "\(finding.reason.text)",
                metadata: [
                    "event": "preflight-warning", "directive": "\(operation.summary)", "rule": "\(finding.reason.rule)",
                ])
        }
    }

    /// The flags in a request's query: `?force&now`.
    static func overrides(in request: Request) -> [Preflight.Override] {
        (request.uri.query ?? "").split(separator: "&").compactMap { Preflight.Override(rawValue: String($0)) }
    }

    private static func operation(_ request: PreflightRequest, _ overrides: [Preflight.Override]) throws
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
        if let node = request.remove { all.append(.remove(node: node, isForced: isForced)) }
        if let way = request.leave { all.append(.leave(drainsFirst: way == .drained)) }
        guard all.count == 1 else { throw malformed(expecting: preflightExample) }
        return all[0]
    }
}

extension AgentQueries {
    /// An operator may have changed `min.insync.replicas` a moment ago, and only a fresh poll reads that setting again.
    fileprivate func preflight(_ operation: ClusterOperation) async -> Preflight {
        let first = await source.preflight(operation)
        guard let broker, broker.record(isDetailed: false).state == .reporting,
            first.reassignments.contains(where: { !$0.add.isEmpty }),
            source.view.partitions.contains(where: { $0.minInSync != nil })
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
        case .remove(let node, _): "remove \(node)"
        }
    }
}
