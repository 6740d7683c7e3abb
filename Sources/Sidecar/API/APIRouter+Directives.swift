import Cluster
import Foundation
import Hummingbird
import Logging
import MusterAPI
import Placement

extension APIRouter {
    /// The routes for operators' directives.
    func addDirectives(to router: Router<ConnectionContext>) {
        let (queries, logger) = (queries, logger)
        router.get(RouterPath(APIPath.directives)) { _, _ in try Self.answer(queries.directives()) }
        router.post(RouterPath(APIPath.directives)) { request, _ in
            let body = try await request.body.collect(upTo: Self.bodyLimit)
            if body.readableBytesView.first(where: { $0 > UInt8(ascii: " ") }) == UInt8(ascii: "[") {
                let all = try Self.directives([DirectiveRequest].self, in: Data(body.readableBytesView))
                guard !all.isEmpty else { throw Problem.badDirective("the list is empty") }
                try await give(
                    .directives(try all.map(Directive.init)),
                    despite: Self.overrides(in: request) + (all.allSatisfy { $0.force == true } ? [.force] : []))
                return try Self.answer(all, status: .accepted)
            }
            let wanted = try Self.directiveRequest(Data(body.readableBytesView))
            let directive = try Directive(wanted)
            try await check(
                .order(.directives([directive])),
                despite: Self.overrides(in: request) + (wanted.force == true ? [.force] : []))
            if let objection = await queries.source.direct(directive) {
                logger.notice(
                    "operation refused",
                    metadata: [
                        "event": "directive-refused", "directive": "\(directive)", "rule": "\(objection.rule.rawValue)",
                    ])
                throw Problem(objection)
            }
            logger.notice("operation accepted", metadata: ["event": "directive-taken", "directive": "\(directive)"])
            return try Self.answer(wanted, status: .accepted)
        }
        router.post(RouterPath(APIPath.approval)) { request, _ in
            let body = try await request.body.collect(upTo: Self.bodyLimit)
            guard let wanted = try? JSONDecoder().decode(ApprovalRecord.self, from: Data(body.readableBytesView)),
                let id = UInt32(wanted.proposal, radix: 16)
            else {
                throw Problem(
                    type: "bad-approval", title: "invalid approval", status: 400,
                    detail: "expected a proposal ID, as in {\"proposal\":\"3f9a07c2\"}")
            }
            if let objection = await queries.source.approve(id) {
                throw Problem(type: objection.rule, title: "refused", status: 409, detail: objection.text)
            }
            logger.notice(
                "proposal approved", metadata: ["event": "proposal-approved", "proposal": "\(wanted.proposal)"])
            return try Self.answer(ApprovalRecord(proposal: wanted.proposal), status: .accepted)
        }
    }

    /// Reads a request's body.
    static func directiveRequest(_ body: Data) throws(Problem) -> DirectiveRequest {
        try directives(DirectiveRequest.self, in: body)
    }

    private static func directives<Body: Decodable>(_ type: Body.Type, in body: Data) throws(Problem) -> Body {
        do {
            return try JSONDecoder().decode(type, from: body)
        } catch DecodingError.dataCorrupted(let context) where context.underlyingError == nil {
            throw .badDirective(context.debugDescription)
        } catch {
            throw .badDirective("expected one JSON object such as {\"action\":\"drain\",\"node\":\"n3\"}")
        }
    }
}
