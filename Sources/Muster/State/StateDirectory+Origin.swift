import Cluster
import SWIM
import SystemCalls

/// Keeps the state of one cluster out of another.
extension StateDirectory {
    /// The files that a node and its agent keep about their cluster. The directory may have others, such as replicas.
    private static let clusterFiles =
        StateFile.Kind.allCases.map(\.name) + ["node.key", "admission", "adapter.json", "key-fingerprints"]

    /// An empty file with which an operator confirms, for one start, that the state belongs to the cluster.
    static let confirmationName = "keep-state"

    /// Whether the node expected other members to return when its last run ended.
    var expectsOthers: Bool { origin?.expectsOthers ?? !rememberedPeers.isEmpty }

    /// Whether the node has known other members in an earlier run, and has not given them up.
    var remembersOthers: Bool { !rememberedPeers.isEmpty || expectsOthers }

    /// The command that makes the node accept its state without a check.
    var keepCommand: String { "touch " + ShellWord.quoted("\(path)/\(Self.confirmationName)") }

    /// Refuses state that was stored under another cluster name.
    func checkName(_ clusterName: String) throws(NodeError) {
        guard let former = origin?.clusterName, former != clusterName else { return }
        throw refusal(
            "it was last used in the cluster \"\(former)\", not in \"\(clusterName)\"",
            keepingIf: "you have only renamed the cluster")
    }

    /// The error of a node that has reached only members which it has never known.
    func refusal(answeredBy stranger: Endpoint) -> NodeError {
        refusal(
            "the member at \(stranger) is new to this node, and no former member has confirmed the cluster",
            keepingIf: "that member belongs to this node's cluster")
    }

    /// The files move into a subdirectory, because the directory itself may be a mount point.
    private func refusal(_ evidence: String, keepingIf condition: String) -> NodeError {
        let aside = "old-\(BootEpoch.systemMilliseconds() / 1_000)"
        let files = Self.clusterFiles.filter { Files.exists("\(path)/\($0)") }.joined(separator: " ")
        let lines = [
            "the state in \(path) seems to belong to another cluster: \(evidence).",
            "If \(condition), keep the state with: \(keepCommand)",
            "Otherwise move it aside, so that this node joins as a new member:",
            "  (cd \(ShellWord.quoted(path)) && mkdir \(aside) && mv \(files) \(aside))",
        ]
        return .contradiction(lines.joined(separator: "\n"))
    }
}
