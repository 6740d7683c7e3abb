import Foundation
import MusterAPI
import Synchronization

/// Keeps an agent's ``ClusterHistory`` current.
final class HistoryKeeper: Sendable {
    /// The pause between two observations. It grows with their cost, so that they take at most 1/200 of a CPU.
    private static let pauses: ClosedRange<Duration> = .seconds(3) ... .seconds(30)

    private let history: Mutex<ClusterHistory>

    init(agent: String) { history = Mutex(ClusterHistory(agent: agent, at: Self.now)) }

    /// The oldest first.
    var records: [HistoryRecord] { history.withLock { $0.records } }

    /// Observes the cluster until the task is cancelled.
    func run(_ queries: AgentQueries) async {
        var pause: Duration = .seconds(1)
        while (try? await Task.sleep(for: pause)) != nil {
            let cost: Duration = ContinuousClock().measure {
                let status: Status = queries.status()
                history.withLock { $0.observe(queries.source.view, status, at: Self.now) }
            }
            pause = min(max(Self.pauses.lowerBound, cost * 200), Self.pauses.upperBound)
        }
    }

    private static var now: String { Date.now.formatted(LogLine.timeFormat) }
}
