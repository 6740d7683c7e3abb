import MusterAPI
import Synchronization

/// Chooses which of a client's agents gets a request.
///
/// It stays with one agent for as long as that is ready, because the others learn of an operation only by gossip. An agent
/// that is not ready is asked only if no other one is.
final class Failover: Sendable {
    private enum Agents {
        case known([AgentEndpoint])
        /// No agent has been found on this host yet.
        case sought(SocketDiscovery)
        /// An agent of `muster agent --dev`. When it ends, another one of its folder takes over, but never a real agent.
        case development(DevelopmentFolder, path: String)
    }

    private let agents: Mutex<Agents>
    /// The index of the agent that answered last.
    private let preferred = Atomic(0)

    init(_ endpoints: [AgentEndpoint]) {
        agents = Mutex(.known(endpoints))
    }

    init(_ discovery: SocketDiscovery) {
        agents = Mutex(.sought(discovery))
    }

    var endpoints: [AgentEndpoint] {
        switch agents.withLock({ $0 }) {
        case .known(let endpoints): endpoints
        case .sought(let discovery): [.socket(path: discovery.serviceSocket)]
        case .development(_, let path): [.socket(path: path)]
        }
    }

    private func discover() {
        agents.withLock { agents in
            switch agents {
            case .known:
                break
            case .sought(let discovery):
                if let path = discovery.configured {
                    agents = .known([.socket(path: path)])
                } else if let path = discovery.folder.sockets.first {
                    agents = .development(discovery.folder, path: path)
                }
            case .development(let folder, let path):
                let running = folder.sockets
                if !running.contains(path), let next = running.first { agents = .development(folder, path: next) }
            }
        }
    }

    var hasAlternatives: Bool { endpoints.count > 1 }

    /// Makes an agent the first that is tried.
    func prefer(_ endpoint: AgentEndpoint) {
        if let index = endpoints.firstIndex(of: endpoint) { preferred.store(index, ordering: .relaxed) }
    }

    /// Tries each agent at most once, until one answers or fails in a way that is not temporary.
    ///
    /// - Parameter isReady: probes an agent. It is called only if there are several.
    func first<Answer>(
        where isReady: (AgentEndpoint) async throws(MusterClientError) -> Bool,
        _ attempt: (AgentEndpoint) async throws(MusterClientError) -> Answer
    ) async throws(MusterClientError) -> Answer {
        discover()
        let endpoints = endpoints
        let start = preferred.load(ordering: .relaxed)
        var failure = MusterClientError.noAgent(path: endpoints.map(\.name).joined(separator: ", "))
        var queue = endpoints.indices.map { (index: (start + $0) % endpoints.count, isProbed: endpoints.count == 1) }[
            ...]
        var unverified: [Problem] = []
        while let (index, isProbed) = queue.popFirst() {
            do throws(MusterClientError) {
                if !isProbed, try await !isReady(endpoints[index]) {
                    queue.append((index, true))
                    continue
                }
                let answer = try await attempt(endpoints[index])
                preferred.store(index, ordering: .relaxed)
                return answer
            } catch {
                if let problem = error.tlsProblem {
                    unverified.append(problem)
                    continue
                }
                guard error.isTemporary, !Task.isCancelled else { throw error }
                // The failure of an agent that is there tells more.
                if case .noAgent = error { continue }
                failure = error
            }
        }
        guard var problem = unverified.first else { throw failure }
        // Waiting may still help, because another agent is only away.
        if unverified.count < endpoints.count { problem.status = 503 }
        throw .refused(problem)
    }
}
