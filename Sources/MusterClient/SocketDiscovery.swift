import Foundation
import SystemCalls

/// Finds the agent on this host for a command or a client that names none. It only looks at files.
package struct SocketDiscovery: Sendable {
    /// The path of the configuration on a host that was set up as the manual says.
    package static let configuration = "/etc/muster/muster.yaml"

    var environment = ProcessInfo.processInfo.environment
    var serviceSocket = MusterClient.defaultSocketPath
    var serviceConfiguration = SocketDiscovery.configuration

    package init() {}

    /// The socket to connect to now.
    package var path: String { configured ?? folder.sockets.first ?? serviceSocket }

    var folder: DevelopmentFolder { DevelopmentFolder(environment: environment) }

    /// The named or the real agent, if any. A host with a real agent never gets one of `muster agent --dev`, even while the
    /// real one is down: an operation must not go to the wrong cluster.
    var configured: String? {
        if let named = environment["MUSTER_SOCKET"], !named.isEmpty { return named }
        if FileStatus(of: serviceSocket)?.kind == .socket { return serviceSocket }
        if FileStatus(of: serviceConfiguration) != nil { return serviceSocket }
        return nil
    }
}
