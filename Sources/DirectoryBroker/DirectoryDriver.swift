package import Logging
package import Muster

/// The broker that comes with Muster. Every replica is a directory of segment files, which are really copied and
/// verified by checksums.
///
/// A replica of `orders/3` on member `n1` is the directory `ROOT/n1/orders/3/`. It contains the files
/// `segment-00000000` and so on, and `replica.json`, which lists them with their sizes and checksums and holds the
/// group's configuration. Every file is written under a temporary name, made durable and renamed.
///
/// The members share ROOT: they run on one host, or ROOT is on a file system that all of them mount. A real broker has
/// a replication protocol; here a member reads the other members' directories. A real broker has a log; here the newest
/// `replica.json` of a group decides. A member changes a group by writing this file, under the group's lock and only if
/// the group is still in the state that the step expects. So a step that arrives late, twice, or from a coordinator of
/// an earlier epoch changes nothing, whatever the members believe about each other.
///
/// On a network file system this needs two guarantees: `flock` excludes the other hosts, too, and opening a file gives
/// the server's present version. NFS has both unless it is mounted with `nolock`, `local_lock=flock`, `local_lock=all`
/// or `nocto`. Mount it with `hard`, so that no write is given up. Changes by other members are visible after up to a
/// minute, or after a second with `actimeo=1`.
package struct DirectoryDriver: BrokerDriver {
    /// The driver's parameters.
    package struct Configuration: Hashable, Sendable {
        /// The directory that all members share.
        package var root: String
        /// The size of a segment file in bytes; the last one of a replica may be smaller.
        package var segmentBytes: UInt64
        /// The size of a new partition in bytes.
        package var partitionBytes: UInt64
        /// How many bytes this member copies per second, in all its copies together.
        package var copyRate: UInt64
        /// Whether a partition needs a majority of its replicas, as with Raft. Otherwise one is enough, as with Kafka.
        package var needsMajority = true

        /// Creates a configuration.
        package init(
            root: String, segmentBytes: UInt64 = 1 << 20, partitionBytes: UInt64 = 256 << 10,
            copyRate: UInt64 = 64 << 20
        ) {
            self.root = root
            self.segmentBytes = segmentBytes
            self.partitionBytes = partitionBytes
            self.copyRate = copyRate
        }
    }

    private let configuration: Configuration
    private let logger: Logger

    /// Creates a driver.
    package init(configuration: Configuration, logger: Logger) {
        self.configuration = configuration
        self.logger = logger
    }

    /// Serves one node until the task is cancelled. Throws if another process serves the same member's directory.
    package func run(_ context: BrokerContext) async throws {
        let store = try DirectoryStore(root: configuration.root, member: context.member)
        let broker = DirectoryBroker(
            store: store, configuration: configuration, logger: logger, name: context.name, report: context.report)
        try await broker.start()
        await withTaskGroup { group in
            group.addTask { await broker.follow() }
            for _ in 0..<DirectoryBroker.parallelCopies { group.addTask { await broker.copyReplicas() } }
            for await step in context.steps { await broker.perform(step) }
            group.cancelAll()
        }
    }
}
