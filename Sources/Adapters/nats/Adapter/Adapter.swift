/// Translates between an agent and the NATS server beside it, by the contract for adapters.
package struct Adapter {
    private static let oldestContract: UInt64 = 9

    private let servers: Servers
    private var lookout: Lookout

    /// - Parameter users: the path of the file of users.
    package init(users: String, host: any Host) throws(Failure) {
        try self.init(users: try host.read(users), from: users, host: host)
    }

    /// - Parameters:
    ///   - users: the content of a file of users.
    ///   - source: where it comes from, for messages.
    package init(users: [UInt8], from source: String, host: any Host) throws(Failure) {
        servers = Servers(users: try UsersFile(path: source, bytes: users), host: host)
        lookout = Lookout(servers)
    }

    /// Logs in at the first of some servers that lets it.
    ///
    /// - Parameter addresses: as `NATS_URL` has them, with commas between them.
    package init(addresses: [UInt8], host: any Host) throws(Failure) {
        let (source, each) = ("NATS_URL", Login.addresses(in: addresses[...]).map(Array.init))
        let working = each.dropLast().first { address in
            (try? Servers(users: UsersFile(path: source, bytes: address), host: host).system()) != nil
        }
        try self.init(users: working ?? each.last ?? [], from: source, host: host)
    }

    /// The way to the server that the polls use; nil before the first one.
    var pollTransport: (any Transport)? { lookout.connection?.transport }

    /// The answer to a request. Each is a JSON object on one line.
    package mutating func answer(_ line: [UInt8]) -> [UInt8] {
        do throws(Failure) {
            guard let request = JSON(line) else { throw Failure("the request is not JSON") }
            return try answer(request).encoded
        } catch {
            return Outcome.failed(error.description).value.encoded
        }
    }

    private mutating func answer(_ request: JSON) throws(Failure) -> JSONValue {
        let contract = request["contract"].number ?? Self.oldestContract
        guard contract >= Self.oldestContract else {
            throw Failure(
                "the agent has adapter contract \(contract), and this adapter needs \(Self.oldestContract): "
                    + "upgrade the agent to 0.8.0 or later, and restart it")
        }
        return switch request["do"].text {
        case "look" where request["overview"].isTrue: try Overview(servers, contract: contract).value
        case "look":
            try lookout.look(contract: contract, isFresh: request["fresh"].isTrue, known: request["known"].texts)
        case "change": ChangeBatch(servers).begin([request])[0].value
        case "changes": answers(ChangeBatch(servers).begin(Array(request["changes"].elements)).map(\.inBatch))
        case "hand-over": answers(try HandOver(request, .away, servers: servers).begin())
        case "take-over": answers(try HandOver(request, .back, servers: servers).begin())
        case "describe": try Description(servers).value
        case "check": check()
        default: throw Failure("the NATS adapter does not support this request")
        }
    }

    private func check() -> JSONValue {
        let check = SetUpCheck(servers: servers)
        let (problems, warnings) = (check.problems(), check.warnings())
        return ["problems": .texts(problems), "warnings": JSONValue.texts(warnings).only(if: !warnings.isEmpty)]
    }

    private func answers(_ outcomes: [Outcome]) -> JSONValue { ["answers": .array(outcomes.map(\.value))] }
}
