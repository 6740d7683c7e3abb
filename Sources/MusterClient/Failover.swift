import MusterAPI
import Synchronization

/// Chooses which of a client's agents gets a request.
///
/// It stays with one agent for as long as that answers, because the others learn of an operation only by gossip.
final class Failover: Sendable {
    let endpoints: [AgentEndpoint]
    /// The index of the agent that answered last.
    private let preferred = Atomic(0)

    init(_ endpoints: [AgentEndpoint]) {
        self.endpoints = endpoints
    }

    var hasAlternatives: Bool { endpoints.count > 1 }

    /// Tries each agent at most once, until one answers or fails in a way that is not temporary.
    func first<Answer>(
        _ attempt: (AgentEndpoint) async throws(MusterClientError) -> Answer
    ) async throws(MusterClientError) -> Answer {
        let start = preferred.load(ordering: .relaxed)
        var failure = MusterClientError.noAgent(path: endpoints.map(\.name).joined(separator: ", "))
        for offset in endpoints.indices {
            let index = (start + offset) % endpoints.count
            do throws(MusterClientError) {
                let answer = try await attempt(endpoints[index])
                preferred.store(index, ordering: .relaxed)
                return answer
            } catch {
                guard error.isTemporary, !Task.isCancelled else { throw error }
                // The failure of an agent that is there tells more.
                if case .noAgent = error { continue }
                failure = error
            }
        }
        throw failure
    }
}
