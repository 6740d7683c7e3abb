package import Cluster

extension Scenario {
    /// The settings of a scenario that has none. They are an agent's defaults, except that `act` is `always`: the
    /// meaning of a stored file must not change.
    package static var defaultConfiguration: ClusterConfiguration {
        var configuration = ClusterConfiguration()
        configuration.act = .always
        return configuration
    }
}
