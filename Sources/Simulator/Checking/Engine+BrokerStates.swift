import BasicContainers
import Cluster
import SWIM

/// Checks `broker-states-true` for the subscriber whose routes are checked.
extension Engine {
    /// How long a stop that an agent has seen may take to reach every subscriber, in nanoseconds.
    private static let stopNewsTime: UInt64 = 1_000_000_000

    /// The check of each second.
    mutating func checkBrokerStates() {
        guard var subscriber = promises.subscriber.take() else { return }
        defer { promises.subscriber = subscriber }
        let (observing, settings) = (subscriber.node, configuration(of: subscriber.node))
        subscriber.brokerStates.update(nodes[observing].brokerFindings, settings, at: hosts[observing].clock(at: now))
        // Without a witness, a report or a former state may last that long.
        let patience = max(Engine.reportExpiry, min(settings.recoverAfter, settings.reportPatience)).addingSaturating(
            routeTime)
        for node in hosts.indices where hasBroker(node) && !scenario.nodes[node].isTwin {
            let (host, wrong): (SimulatedHost, MemberView.BrokerState) = (
                hosts[node], hosts[node].isBrokerUp ? .down : .up
            )
            guard subscriber.brokerStates[host.id] == wrong else { continue }
            let isSeen = host.brokerChange.isSeen && host.isUp && host.startedAt < host.brokerChange.at
            let wasHeard = max(subscriber.unsureAt, subscriber.misledAt) + routeTime < host.brokerChange.at
            let since = max(host.brokerChange.at, subscriber.unsureAt, subscriber.misledAt)
            guard now - since > (isSeen && wasHeard ? Engine.stopNewsTime : patience) else { continue }
            observer.violate(
                .brokerStatesTrue,
                "\(hosts[observing].name) holds the broker on \(host.name) for \(wrong.rawValue), although it has "
                    + "\(host.isBrokerUp ? "served" : "been down") since \(Quantity.seconds(host.brokerChange.at))",
                at: now)
        }
    }
}
