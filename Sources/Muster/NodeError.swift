public import SWIM
import SystemCalls

/// Why a node cannot start or has to stop. The description is one line that says what to do.
public enum NodeError: Error, Hashable, Sendable {
    /// The name is empty, longer than 63 bytes, or has characters other than ASCII letters, digits, `-`, `_` and `.`.
    case invalidName(String)
    /// The cluster's name is empty.
    case invalidClusterName
    /// A seed is neither `address:port` nor `host:port`.
    case invalidSeed(String)
    /// Others cannot send to the advertised address: it is unspecified, multicast, broadcast or link-local IPv6.
    case unusableAdvertise(Endpoint)
    /// The node listens on all addresses, and this host has no private address or several. Advertise one.
    case ambiguousAddress(candidates: [String])
    /// Settings contradict each other. Or the state directory belongs to another cluster, or is a copy of that of a
    /// node that runs.
    case contradiction(String)
    /// Another process uses the port.
    case portInUse(Endpoint)
    /// No interface of this host has the address.
    case addressNotAvailable(Endpoint)
    /// The system refused the socket, with this error number.
    case bindFailed(Endpoint, errno: Int32)
    /// Another process has started with a copy of the node's identity, and the other members follow that one.
    case superseded(name: String, stateDirectory: String)
    /// ``MusterNode/run()`` was called a second time.
    case alreadyRan
}

extension NodeError {
    /// The error of a node with a copy of another node's state directory.
    static func copy(_ name: String, of original: Member, stateDirectory: String) -> NodeError {
        .contradiction(
            "\(original.name) runs at \(original.endpoint) with the identity of \(name), because \(stateDirectory) is a copy; give \(name) "
                + "another state directory, or delete \(stateDirectory)/identity, and start it again")
    }
}

extension NodeError: CustomStringConvertible {
    /// One line for people.
    public var description: String {
        switch self {
        case .invalidName(let name):
            "\"\(name)\" is not a valid node name: use 1 to 63 ASCII letters, digits, \"-\", \"_\" and \".\""
        case .invalidClusterName:
            "the cluster needs a name"
        case .invalidSeed(let seed):
            "\"\(seed)\" is not a valid seed: use address:port, [IPv6 address]:port or host:port"
        case .unusableAdvertise(let endpoint):
            "other members cannot send to \(endpoint): advertise an address of this host"
        case .ambiguousAddress(let candidates):
            candidates.isEmpty
                ? "no private address was found to advertise; set the advertised address"
                : "this host has several private addresses (\(candidates.joined(separator: ", "))); "
                    + "set the advertised address to one of them"
        case .contradiction(let text):
            text
        case .portInUse(let endpoint):
            "UDP port \(endpoint.port) on \(endpoint.host) is in use by another process; choose another port"
        case .addressNotAvailable(let endpoint):
            "this host has no address \(endpoint.host); bind to one of its addresses"
        case .bindFailed(let endpoint, let code):
            "cannot receive on \(endpoint): \(SystemError.message(for: code))"
        case .superseded(let name, let directory):
            "stopped because a newer process is running as \(name) with a copy of \(directory); give each its own "
                + "state directory"
        case .alreadyRan:
            "a node can run only once; create a new one"
        }
    }
}
