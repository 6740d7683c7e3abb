import Cluster
import Hummingbird
import Muster
import MusterAPI
import SWIM

extension APIRouter {
    /// The routes for the cluster's key.
    func addKeys(to router: Router<ConnectionContext>) {
        let source = queries.source
        router.get(route(APIPath.keys)) { _, _ in try Self.answer(KeyExchangeRecord(source.keyExchange)) }
        router.post(route(APIPath.keys)) { request, _ in
            _ = try await request.body.collect(upTo: Self.bodyLimit)
            let words = request.uri.query?.split(separator: "&") ?? []
            let exchange = source.keyExchange
            if let problem = Self.objection(to: exchange, isForced: words.contains("force")) { throw problem }
            switch await source.exchangeKeys(begins: words.contains("begin")) {
            case .success(let refusals):
                let names = AgentQueries.names(source.view)
                var record = KeyExchangeRecord(source.keyExchange)
                for (id, reason) in refusals { record.refusals[names(id)] = reason }
                return try Self.answer(record)
            case .failure(let error):
                throw Problem(type: "keyring", title: "the keyring cannot be changed", status: 409, detail: "\(error)")
            }
        }
    }

    /// Why the next step of a key rotation is refused; nil if it is allowed.
    private static func objection(to exchange: KeyExchange, isForced: Bool) -> Problem? {
        guard exchange.step == .use || exchange.step == .retire, !exchange.away.isEmpty, !isForced else { return nil }
        let names = exchange.away.joined(separator: ", ")
        return Problem(
            type: "member-away", title: "an absent member would be locked out", status: 409,
            detail:
                "\(names) would be locked out with only the old key: start it, remove it with 'muster remove', or finish the "
                + "rotation with --force and only then copy a keyring to it")
    }
}

extension KeyExchangeRecord {
    init(_ exchange: KeyExchange) {
        let step: Step =
            switch exchange.step {
            case .none: .none
            case .accept: .accept
            case .use: .use
            case .retire: .retire
            }
        self.init(
            step: step, key: "\(exchange.key)", former: exchange.former.map { "\($0)" },
            members: exchange.memberCount, waitingFor: exchange.waitingFor, away: exchange.away)
    }
}
