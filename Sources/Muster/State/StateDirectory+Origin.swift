import Cluster
import SWIM
import SystemCalls

/// Keeps the state of one cluster out of another.
extension StateDirectory {
    /// The files that a node and its agent keep about their cluster. The directory may have others, such as replicas.
    private static let clusterFiles =
        StateFile.Kind.allCases.map(\.name) + ["node.key", "admission", "adapter.json", "key-fingerprints"]

    /// Whether the node has known other members in an earlier run.
    var remembersOthers: Bool { !rememberedPeers.isEmpty || origin?.members.isEmpty == false }

    /// The command that makes the node accept its state without asking for a majority of its former members.
    var keepCommand: String { "rm " + ShellWord.quoted(StateFile(kind: .origin, directory: path).path) }

    /// Refuses state that was stored under another cluster name.
    func checkName(_ clusterName: String) throws(NodeError) {
        guard let former = origin?.clusterName, former != clusterName else { return }
        throw refusal(
            "it was last used in the cluster \"\(former)\", not in \"\(clusterName)\"",
            otherwise: "If you have only renamed the cluster, keep the state with: \(keepCommand)")
    }

    /// The error of a node that has reached only members which it has never known.
    func refusal(answeredBy stranger: Endpoint) -> NodeError {
        refusal("the member at \(stranger) has responded, but none of the members that this node knew before")
    }

    /// The files move into a subdirectory, because the directory itself may be a mount point.
    private func refusal(_ evidence: String, otherwise alternative: String? = nil) -> NodeError {
        let aside = "old-\(BootEpoch.systemMilliseconds() / 1_000)"
        let files = Self.clusterFiles.filter { Files.exists("\(path)/\($0)") }.joined(separator: " ")
        let lines = [
            "the state in \(path) belongs to another cluster: \(evidence). To join as a new member, move it aside:",
            "  (cd \(ShellWord.quoted(path)) && mkdir \(aside) && mv \(files) \(aside))", alternative,
        ]
        return .contradiction(lines.compactMap(\.self).joined(separator: "\n"))
    }
}
