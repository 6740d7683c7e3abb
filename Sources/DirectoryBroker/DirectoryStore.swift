import Cluster
import Glibc
import Logging
import Placement
import SWIM
import SidecarConfiguration
import Synchronization
import SystemCalls

/// The directories below ROOT. This member writes only its own, and reads those of the others.
final class DirectoryStore: Sendable {
    /// A replica's manifest, and the name of the member that has the replica.
    struct Found: Hashable, Sendable {
        var member: String
        var manifest: ReplicaManifest
        var group: GroupConfiguration
    }

    private struct CacheEntry {
        var stamp: FileStatus.Stamp
        var found: Found?
        /// The manifest's version, if it is newer than those that this release reads.
        var newerVersion: Int?
    }

    let root: String
    let name: String
    let id: MemberID
    /// The lock on this member's directory, held as long as this object exists.
    private let lock: FileLock
    /// Manifests by path. A manifest is read again only if its file was replaced.
    private let cache = Mutex<[String: CacheEntry]>([:])

    /// Takes possession of this member's directory.
    init(root: String, member: LocalMember) throws {
        self.root = root
        name = member.name
        id = member.id
        lock = try DirectoryStore.takePossession(of: member.name, for: member.id, in: root)
    }

    /// The file that is locked by the process that serves a member's directory.
    static let lockName = ".lock"
    /// The file with the identity of the member that owns the directory.
    static let ownerName = ".owner"
    /// The directory for replicas with damaged manifests.
    static let damagedName = ".damaged"
    /// The directory with the groups' locks.
    static let groupsName = ".groups"

    /// Takes the owner's lock. Other members hold it for an instant to check whether the owner is running, so one
    /// failure proves nothing.
    static func takeLock(_ path: String) throws(FileError) -> FileLock? {
        for _ in 0..<50 {
            if let lock = try FileLock.exclusive(path) { return lock }
            usleep(2000)
        }
        return nil
    }

    /// Whether the member's process is running and serves its directory. Only then may data be copied from it.
    func isServed(_ member: String) -> Bool {
        FileLock.isHeld("\(root)/\(member)/\(DirectoryStore.lockName)")
    }

    /// The directory of a member's replica.
    func directory(of partition: PartitionID, on member: String) -> String {
        "\(root)/\(member)/\(partition.topic)/\(partition.index)"
    }

    /// The directory of this member's replica.
    func directory(of partition: PartitionID) -> String { directory(of: partition, on: name) }

    /// The names of all members that have or had a directory here.
    func members() -> [String] {
        ((try? Files.names(in: root)) ?? []).filter { !$0.hasPrefix(".") && ConfigurationKind.isName($0) }
    }

    /// The partitions that this member has a directory for.
    func localPartitions() throws(FileError) -> [PartitionID] {
        try DirectoryStore.partitions(in: root + "/" + name)
    }

    /// The partitions that have a directory in a member's directory.
    static func partitions(in directory: String) throws(FileError) -> [PartitionID] {
        var partitions: [PartitionID] = []
        for topic in try Files.names(in: directory) where ConfigurationKind.isName(topic) && !topic.hasPrefix(".") {
            for entry in try Files.names(in: "\(directory)/\(topic)") {
                guard let partition = PartitionID("\(topic)/\(entry)"), partition.description == "\(topic)/\(entry)"
                else { continue }
                partitions.append(partition)
            }
        }
        return partitions.sorted()
    }

    /// Throws if a newer release has written the manifest of this member's replica.
    func requireKnownFormat(of partition: PartitionID) throws(DirectoryDriverError) {
        guard let version = newerVersion(of: partition, on: name) else { return }
        throw .newerFormat(directory(of: partition) + "/" + ReplicaManifest.fileName, version: version)
    }

    /// The version of a member's manifest, if it is newer than those that this release reads.
    func newerVersion(of partition: PartitionID, on member: String) -> Int? {
        guard manifest(of: partition, on: member) == nil else { return nil }
        let path = directory(of: partition, on: member) + "/" + ReplicaManifest.fileName
        return cache.withLock { $0[path]?.newerVersion }
    }

    /// A member's manifest; nil if there is none or it is damaged.
    func manifest(of partition: PartitionID, on member: String) -> Found? {
        let path = directory(of: partition, on: member) + "/" + ReplicaManifest.fileName
        guard let stamp = FileStatus(of: path)?.stamp else {
            cache.withLock { $0[path] = nil }
            return nil
        }
        if let entry = cache.withLock({ $0[path] }), entry.stamp == stamp { return entry.found }
        var entry = CacheEntry(stamp: stamp)
        if let bytes = try? Files.read(path) {
            if let manifest = ReplicaManifest(parsing: bytes), let group = manifest.group.configuration {
                entry.found = Found(member: member, manifest: manifest, group: group)
            } else if let version = ReplicaManifest.version(of: bytes), version > ReplicaManifest.currentVersion {
                entry.newerVersion = version
            }
        }
        cache.withLock { $0[path] = entry }
        return entry.found
    }

    /// Forgets the cached state of a partition, here and in the system. Called right after taking the group's lock.
    ///
    /// An NFS client may use old directory contents for up to a minute. It asks the server again when a directory is
    /// opened, so each one on the path is opened, from the top down. A file's content is checked when the file is
    /// opened.
    func forget(_ partition: PartitionID, of members: [String]) {
        for member in members {
            let replica = directory(of: partition, on: member)
            let topic = Files.parent(of: replica)
            for directory in [Files.parent(of: topic), topic, replica] {
                _ = try? OpenFile(directory, flags: O_RDONLY | O_DIRECTORY)
            }
            cache.withLock { $0[replica + "/" + ReplicaManifest.fileName] = nil }
        }
    }

    /// The newest manifest of a partition: the one with the highest index. The leader's own manifest wins a tie.
    ///
    /// If the partition was created twice, only the creation counts that this member has a replica of. The other one
    /// must neither remove nor overwrite that replica.
    func newest(of partition: PartitionID, among members: [String]) -> Found? {
        let own = manifest(of: partition, on: name)?.manifest
        var best: Found?
        for member in members {
            guard let found = manifest(of: partition, on: member), own?.isRelated(to: found.manifest) ?? true else {
                continue
            }
            guard let present = best else {
                best = found
                continue
            }
            let isLeader = found.manifest.owner == found.manifest.group.leader
            let isPresentLeader = present.manifest.owner == present.manifest.group.leader
            if found.group.index > present.group.index
                || (found.group.index == present.group.index && isLeader && !isPresentLeader)
            {
                best = found
            }
        }
        return best
    }

    /// Writes this member's manifest.
    func write(_ manifest: ReplicaManifest, of partition: PartitionID) throws(FileError) {
        try Files.createDirectory(directory(of: partition))
        try Files.replace(directory(of: partition) + "/" + ReplicaManifest.fileName, with: manifest.encoded())
    }

    /// Removes this member's replica. The manifest goes first, so that after a crash the rest does not look complete.
    func remove(_ partition: PartitionID) throws(FileError) {
        let path = directory(of: partition)
        try Files.remove(path + "/" + ReplicaManifest.fileName)
        try Files.removeDirectory(path)
    }

    /// Moves this member's replica away because its manifest is damaged. It is not deleted, because it may be the last
    /// copy.
    func quarantine(_ partition: PartitionID) throws(FileError) {
        let directory = "\(root)/\(name)/\(DirectoryStore.damagedName)"
        try Files.createDirectory(directory)
        let target = "\(directory)/\(partition.topic)-\(partition.index)"
        try Files.removeDirectory(target)
        try Files.rename(self.directory(of: partition), to: target)
    }

    /// Takes the lock under which a group is changed. Waits for other members to finish their change.
    func lockGroup(of partition: PartitionID) throws(FileError) -> FileLock {
        let directory = "\(root)/\(DirectoryStore.groupsName)/\(partition.topic)"
        try Files.createDirectory(directory)
        let path = "\(directory)/\(partition.index).lock"
        guard let lock = try FileLock.exclusive(path, wait: true) else {
            throw FileError("lock", path, code: EWOULDBLOCK)
        }
        return lock
    }
}
