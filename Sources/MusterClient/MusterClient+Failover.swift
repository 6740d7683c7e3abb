import Foundation
import MusterAPI
import NIOCore
import NIOHTTP1

/// Which requests may go to another agent.
extension MusterClient {
    func send(
        _ path: String, method: HTTPMethod, body: Data? = nil, accepting statuses: [UInt],
        waiting extra: TimeAmount = .zero
    ) async throws(MusterClientError) -> (UInt, ByteBuffer) {
        let request = Transport.Request(path: path, method: method, body: body, statuses: statuses, extraTime: extra)
        return method == .GET ? try await read(request) : try await write(request)
    }

    /// Opens a stream.
    func subscribe(
        to path: String
    ) async throws(MusterClientError) -> (head: HTTPResponseHead, exchange: HTTPExchange) {
        try await failover.first(where: isReady) { endpoint throws(MusterClientError) in
            try await transport.open(Transport.Request(path: path), at: endpoint)
        }
    }

    /// Gives the next request to another agent, if this one is not ready and that one is. Returns whether it does.
    func moveToReadyAgent(from current: AgentEndpoint) async -> Bool {
        guard failover.hasAlternatives, (try? await isReady(current)) != true else { return false }
        for endpoint in failover.endpoints where endpoint != current {
            guard (try? await isReady(endpoint)) == true else { continue }
            failover.prefer(endpoint)
            return true
        }
        return false
    }

    /// Throws unless the client has a single agent, so that it is clear which node "the agent's node" is.
    package func requireOneAgent() throws(MusterClientError) {
        guard failover.hasAlternatives else { return }
        throw .refused(
            Problem(
                type: "several-agents", title: "more than one address", status: 400,
                detail: "this applies to an agent's own node, so specify a single address"))
    }

    /// The name of the only agent's node.
    package func ownName() async throws(MusterClientError) -> String {
        try requireOneAgent()
        return try await status().name
    }

    /// Throws if an agent rejects the token, or has a bad certificate. A long operation must not find that out
    /// when it fails over.
    package func checkAccess() async throws(MusterClientError) {
        guard failover.hasAlternatives else { return }
        for endpoint in failover.endpoints {
            do throws(MusterClientError) {
                _ = try await transport.send(Transport.Request(path: APIPath.directives), to: endpoint)
            } catch {
                guard error.isTemporary else { throw error }
            }
        }
    }

    private func read(_ request: Transport.Request) async throws(MusterClientError) -> (UInt, ByteBuffer) {
        try await failover.first(where: isReady) { endpoint throws(MusterClientError) in
            try await transport.send(request, to: endpoint)
        }
    }

    /// A request whose answer is lost may have taken effect, so no other agent gets it.
    private func write(_ request: Transport.Request) async throws(MusterClientError) -> (UInt, ByteBuffer) {
        typealias Outcome = Result<(UInt, ByteBuffer), MusterClientError>
        let outcome = try await failover.first(where: isReady) { endpoint throws(MusterClientError) -> Outcome in
            do throws(MusterClientError) {
                return .success(try await transport.send(request, to: endpoint))
            } catch {
                guard error.leavesOutcomeUnknown else { throw error }
                return .failure(error)
            }
        }
        return try outcome.get()
    }

    /// Also detects an agent that accepts connections and does not answer, while another one can still be asked.
    private func isReady(_ endpoint: AgentEndpoint) async throws(MusterClientError) -> Bool {
        do throws(MusterClientError) {
            let (status, body) = try await transport.send(
                Transport.Request(path: APIPath.ready + "?joined", statuses: [200, 503]), to: endpoint)
            guard status == 503 else { return true }
            guard (try? Self.decode(body, status: status) as Readiness) != nil else {
                throw Transport.proxyFailure(status: status, at: endpoint)
            }
            return false
        } catch {
            // A proxy may pass on only some paths. The request itself will show what is wrong.
            guard error.isTemporary || error.tlsProblem != nil else { return true }
            throw error
        }
    }
}
