import CSodium
import MusterText
import Placement

/// A hash of a cluster's state. It shows whether the cluster is still as it was when the plan was made.
struct Fingerprint: Hashable, Sendable {
    /// `sha256:` and the hash in hexadecimal digits.
    let text: String

    /// Hashes the nodes. Their order does not matter.
    init(nodes: [Node]) {
        self.init(
            lines: nodes.sorted { $0.id < $1.id }.lazy.map { node in
                let capacity = node.capacity.map { "\($0)" } ?? ""
                return [node.id, node.domain.joined(separator: "/"), node.state.rawValue, "\(node.weight)", capacity]
                    .joined(separator: "\t")
            })
    }

    /// Hashes the replicas and leaders of all partitions. The order of the partitions does not matter.
    init(partitions: [Partition]) {
        self.init(
            lines: partitions.sorted { $0.id < $1.id }.lazy.map { partition in
                "\(partition.id)\t" + partition.replicas.joined(separator: "\t")
            })
    }

    private init(lines: some Sequence<String>) {
        var state = crypto_hash_sha256_state()
        crypto_hash_sha256_init(&state)
        for line in lines {
            let bytes = Array((line + "\n").utf8)
            crypto_hash_sha256_update(&state, bytes, UInt64(bytes.count))
        }
        var hash = [UInt8](repeating: 0, count: Int(crypto_hash_sha256_BYTES))
        crypto_hash_sha256_final(&state, &hash)
        text = "sha256:" + Hexadecimal.text(hash)
    }
}

extension Fingerprint: Encodable {
    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(text)
    }
}
