public import MusterAPI
import NIOPosix
import SWIM
import SidecarConfiguration

extension MusterNode {
    private static let joinRounds = 10
    private static let joinPause = Duration.milliseconds(300)

    /// Introduces this running node to other members, which need the same cluster name and key. The node remembers its
    /// peers over a restart. Takes up to three seconds, besides the time to look up names.
    ///
    /// - Parameter addresses: gossip addresses, as `host:port`. The default port is that of this node.
    /// - Returns: the names of the members that it has met there, at least one.
    @discardableResult
    public func join(_ addresses: [String]) async throws(Problem) -> [String] {
        let endpoints = try await resolve(seeds(at: addresses))
        let number = UInt64.random(in: 1 ... .max)
        var (met, obstacle): ([String], Problem?) = ([], nil)
        for _ in 0..<Self.joinRounds where met.count < endpoints.count && obstacle == nil && !Task.isCancelled {
            obstacle = await gateway.ask(or: Problem.nodeNotRunning) { $0.introduce(number, to: endpoints) }
            try? await Task.sleep(for: Self.joinPause)
            met = await gateway.ask(or: []) { $0.membersMet(in: number) }
        }
        let isAnswered = await gateway.ask(or: false) { $0.endIntroduction(number) }
        if let obstacle { throw obstacle }
        guard met.isEmpty else { return met }
        let list = endpoints.map(\.description).joined(separator: ", ")
        throw Self.notJoined(
            isAnswered
                ? "a member has responded, but has not accepted this node: check that the name \(localMember.name) is unique"
                : "no member has responded at \(list): check the gossip port, the key, the cluster name and firewalls")
    }

    private func seeds(at addresses: [String]) throws(Problem) -> [Seed] {
        // `Seed` would also accept a program, and these texts may have come over the network.
        let parsed = addresses.compactMap {
            WrittenAddress.seed($0, port: localMember.endpoint.port).flatMap { SeedAddress($0) }
        }
        guard parsed.count == addresses.count, (1...SeedResolver.limit).contains(parsed.count) else {
            throw Problem(
                type: "bad-address", title: "invalid address", status: 400,
                detail: "expected 1 to \(SeedResolver.limit) gossip addresses, such as n1 or 192.0.2.1:7946")
        }
        return parsed.map { .address($0) }
    }

    private func resolve(_ seeds: [Seed]) async throws(Problem) -> [Endpoint] {
        guard let answer = try? await resolver.resolve(seeds, excluding: localMember.endpoint, on: .singleton) else {
            throw .nodeNotRunning
        }
        guard answer.endpoints.isEmpty else { return answer.endpoints }
        throw Self.notJoined(
            answer.failures.first.map { "cannot resolve \($0.name): \($0.reason)" }
                ?? "the addresses lead to no other node than this one")
    }

    private static func notJoined(_ detail: String) -> Problem {
        Problem(type: "not-joined", title: "no member was met", status: 409, detail: detail)
    }
}
