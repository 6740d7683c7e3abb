import Cluster
import Foundation
import Hummingbird
import Logging
import MusterAPI
import Placement

extension APIRouter {
    /// The routes for the voters, for rolling restarts, for disks, and for other numbers of replicas.
    func addOrders(to router: Router<ConnectionContext>) {
        let source = queries.source
        router.get(route(APIPath.voters)) { _, _ in try Self.answer(VoterRecord(source.view)) }
        router.post(route(APIPath.voters)) { request, _ in
            let names: [String] = try await Self.body(of: request, like: #"["n1","n2","n3"]"#)
            try await give(.voters(names, isForced: request.uri.query == "force"))
            return try Self.answer(VoterRecord(source.view), status: .accepted)
        }
        router.get(route(APIPath.resizes)) { _, _ in try Self.answer(source.view.resizes.map(ResizeRecord.init)) }
        router.post(route(APIPath.resizes)) { request, _ in
            let wish: ResizeRecord = try await Self.body(of: request, like: #"{"topics":"orders","replicas":3}"#)
            let overrides = Self.overrides(in: request) + (wish.lower == true ? [.yes] : [])
            try await give(
                .resize(Resize(pattern: wish.topics, replicas: wish.replicas, mayLower: overrides.contains(.yes))),
                despite: overrides)
            return try Self.answer(wish, status: .accepted)
        }
        router.post(route(APIPath.disks)) { request, _ in
            let wish: DiskRequest = try await Self.body(
                of: request, like: #"{"action":"drain","node":"n3","disk":"/data2"}"#)
            let order = OperatorOrder.disk(
                DiskOrder(
                    DiskName(node: wish.node, path: wish.disk), isDrain: wish.action == .drain,
                    acceptsStalls: Self.overrides(in: request).contains(.acceptStalls)))
            guard wish.dryRun == true else {
                try await give(order, despite: Self.overrides(in: request))
                return try Self.answer(wish, status: .accepted)
            }
            try await check(.order(order), despite: Self.overrides(in: request))
            return try Self.answer(wish)
        }
        router.get(route(APIPath.roll)) { _, _ in
            let view = source.view
            guard let roll = view.roll else {
                throw Problem(
                    type: "no-roll", title: "no roll", status: 404, detail: "no rolling restart has been started")
            }
            return try Self.answer(RollRecord(roll, stage: view.rollStage))
        }
        router.post(route(APIPath.roll)) { request, _ in
            let example = #"{"token":"1f","list":"2e","node":"n1","acceptsStalls":false,"restarted":false}"#
            let turn: RollRecord = try await Self.body(of: request, like: example)
            guard let roll = Roll(turn) else { throw Self.malformed(expecting: example) }
            try await give(.roll(roll))
            return try Self.answer(turn, status: .accepted)
        }
        router.delete(route(APIPath.roll)) { request, _ in
            guard let text = request.uri.queryParameters["token"], let token = UInt64(text, radix: 16) else {
                throw Self.malformed(expecting: "?token=1f")
            }
            try await give(.endRoll(token: token, isFinished: request.uri.queryParameters["finished"] == "true"))
            return try Self.answer(["ended": String(text)])
        }
    }

    /// Gives an order to the cluster, if it passes the preflight.
    func give(_ order: OperatorOrder, despite overrides: [RiskFlag] = []) async throws(Problem) {
        let source = queries.source
        try await check(.order(order), despite: overrides)
        let isRenewal = source.view.roll.map { order == .roll($0.roll) } ?? false
        if let objection = await source.accept(order) {
            logger.notice(
                "operation refused",
                metadata: ["event": "directive-refused", "directive": "\(order.summary)", "rule": "\(objection.rule)"])
            throw Problem(
                type: objection.rule, title: "refused", status: ObjectionCode(of: objection) == .notServing ? 503 : 409,
                detail: objection.text)
        }
        if !isRenewal {
            logger.notice(
                "operation accepted", metadata: ["event": "directive-taken", "directive": "\(order.summary)"])
        }
    }

    static func body<Body: Decodable>(of request: Request, like example: String, upTo limit: Int = bodyLimit)
        async throws -> Body
    {
        let bytes = try await request.body.collect(upTo: limit)
        guard let body = try? JSONDecoder().decode(Body.self, from: Data(bytes.readableBytesView)) else {
            throw malformed(expecting: example)
        }
        return body
    }

    static func malformed(expecting example: String) -> Problem {
        Problem(
            type: "bad-order", title: "invalid operation", status: 400, detail: "expected something like \(example)")
    }
}
