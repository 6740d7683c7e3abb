import DirectoryBroker
import Dispatch
import Foundation
import Logging
import Muster
import SidecarConfiguration
import SystemCalls

extension Agent {
    /// Creates the driver, and the exchange that connects it with the broker if it uses the contract.
    ///
    /// - Parameter environment: the agent's environment.
    static func makeDriver(
        _ configuration: AgentConfiguration, environment: [String: String] = ProcessInfo.processInfo.environment,
        logger: Logger
    ) -> (driver: (any BrokerDriver)?, exchange: BrokerExchange?) {
        func exchange(_ kind: String, _ settings: BrokerSettings) -> BrokerExchange {
            BrokerExchange(
                driver: kind, cluster: configuration.node.clusterName, settings: settings, logger: logger)
        }
        if let adapter = configuration.adapter {
            precondition(!adapter.command.isEmpty, "the command is empty")
            let exchange = exchange(
                configuration.broker?.rawValue ?? "adapter", BrokerSettings(expireAfter: adapter.expireAfter))
            let command = { (timeout: Duration) in
                BrokerCommand(
                    path: adapter.command[0], arguments: Array(adapter.command.dropFirst()),
                    environment: adapter.variables(inheriting: environment), timeout: timeout,
                    outputLimit: adapter.outputLimit)
            }
            let driver = AdapterDriver(
                exchange: exchange, looks: command(adapter.lookTimeout), changes: command(adapter.changeTimeout),
                interval: adapter.interval, expireAfter: adapter.expireAfter,
                brokerName: configuration.node.cluster.attributes.brokerName,
                file: AdapterMemoryFile(path: configuration.node.stateDirectory + "/adapter.json"), logger: logger)
            return (driver, exchange)
        }
        switch configuration.driver {
        case nil:
            return (nil, nil)
        case .directory(let directory):
            return (DirectoryDriver(configuration: directory, logger: logger), nil)
        case .watch(let watch):
            let exchange = exchange(
                "watch",
                BrokerSettings(
                    expireAfter: watch.expireAfter, bookmarkInterval: watch.bookmarkInterval,
                    resyncInterval: watch.resyncInterval))
            return (WatchDriver(exchange: exchange), exchange)
        case .exec(let exec):
            precondition(!exec.command.isEmpty, "the command is empty")
            let exchange = exchange("exec", BrokerSettings(expireAfter: exec.expireAfter))
            let command = BrokerCommand(
                path: exec.command[0], arguments: Array(exec.command.dropFirst()),
                environment: environment.filter { exec.environment.contains($0.key) }, timeout: exec.timeout,
                outputLimit: exec.outputLimit)
            return (
                ExecDriver(exchange: exchange, command: command, interval: exec.interval, logger: logger), exchange
            )
        }
    }
}
