import Foundation
import LocalCluster

/// A network namespace whose loopback interface can drop packets. Needs root, iproute2 and nftables.
struct LossyNetwork {
    let name = "muster-bench-\(getpid())"

    static var isAvailable: Bool {
        geteuid() == 0 && ["ip", "nft"].allSatisfy { (try? OtherProgram.output(of: [$0, "-V"])) != nil }
    }

    private init() {}

    /// Creates the namespace, and removes it when the work ends or is interrupted.
    static func with<Result: Sendable>(
        _ work: @escaping @Sendable (LossyNetwork) async throws -> Result
    ) async throws -> Result {
        try await Interruption.ending {
            let network = LossyNetwork()
            try OtherProgram.output(of: ["ip", "netns", "add", network.name])
            defer { _ = try? OtherProgram.output(of: ["ip", "netns", "delete", network.name]) }
            try OtherProgram.output(of: network.inside(["ip", "link", "set", "lo", "up"]))
            return try await work(network)
        }
    }

    func inside(_ command: [String]) -> [String] { ["ip", "netns", "exec", name] + command }

    /// Drops UDP and TCP packets at random. It does so on arrival, because a drop on output is reported to the sender.
    func drop(percent: Int) throws {
        let rules = """
            add table inet loss
            add chain inet loss input { type filter hook input priority 0; }
            add rule inet loss input numgen random mod 100 < \(percent) drop
            """
        try OtherProgram.output(of: inside(["nft", rules]))
    }

    /// The bytes sent so far, including IP headers and dropped packets.
    func bytesSent() throws -> Double {
        let text = try OtherProgram.output(of: inside(["cat", "/sys/class/net/lo/statistics/tx_bytes"]))
        guard let bytes = Double(text) else { throw LocalClusterError("not a byte count: \(text)") }
        return bytes
    }
}
