package import Cluster
import Glibc
package import SWIM
import SystemCalls

/// The state that a node keeps over restarts: its identity, the number of its starts, its promises as a voter, and the
/// other members.
///
/// The directory has nine files, and up to three more if members have identities: see `IdentityFiles` and
/// `TokenRegister`. `lock` is locked while the node runs, so that no two processes share an identity. `identity`,
/// `promises`, `directives`, `memory`, `peers`, `members`, `cluster` and `tags` have checksums and are replaced atomically. Opening
/// the directory counts a start: the new boot epoch is on disk before the node uses it.
///
/// `cluster` records which cluster the state belongs to. A node refuses to take it into another one.
///
/// What happens if a file cannot be read:
///
/// - `identity` is renamed to `identity.bad-<milliseconds>`, and the node makes a new identity. To the others it is a
///   new member.
/// - `promises` is an error: a voter that forgets a promise could promise the same epoch to another candidate. Only if
///   the file does not exist, there are no promises yet.
/// - `directives`, `memory`, `peers`, `members`, `cluster` and `tags` are ignored.
/// - A file of a newer release, except `peers` and `members`, is an error and stays as it is. So after a downgrade the newer release
///   can be started again.
///
/// `directives` also contains the time at which it was written, because the times in it run on while no process runs.
package final class StateDirectory: Sendable {
    /// The path of the directory.
    package let path: String
    /// The node's identity.
    package let memberID: MemberID
    /// The number of this start: larger than that of every earlier one.
    package let bootEpoch: UInt64
    /// The node's promises and directives from its last run.
    package let restored: PersistedState
    /// When that was saved, if it contains times that run on.
    private let savedAt: SavedMoment?
    /// The addresses of other members in the last run.
    package let rememberedPeers: [Endpoint]
    /// The member list of the last run.
    let savedMembers: SavedMembers
    /// Which files could not be used, as sentences for the log.
    package let warnings: [String]
    /// The cluster of the last run; nil if that was a release before 0.6.0, if there was none, or if ``isConfirmed``.
    let origin: StateOrigin?
    /// Whether an operator has confirmed that the state belongs to the cluster that the node joins now.
    let isConfirmed: Bool
    /// The tags that were set or deleted in earlier runs.
    let tagOverrides: TagOverrides

    private let lock: FileLock
    private let identity: StateFile
    private let promises: StateFile
    private let peers: StateFile
    private let directives: StateFile
    private let memory: StateFile

    /// Creates the directory if it is missing, with mode 0700; its parent must exist. Then locks it and counts a start.
    ///
    /// Blocks for a few disk writes.
    package convenience init(path: String) throws(StateDirectoryError) {
        try self.init(path: path, unixMilliseconds: BootEpoch.systemMilliseconds())
    }

    /// Like ``init(path:)`` at a given wall-clock time.
    package init(path: String, unixMilliseconds now: UInt64) throws(StateDirectoryError) {
        self.path = path
        try StateDirectory.create(path)
        lock = try StateDirectory.takeLock(of: path)
        identity = StateFile(kind: .identity, directory: path)
        promises = StateFile(kind: .promises, directory: path)
        directives = StateFile(kind: .directives, directory: path)
        memory = StateFile(kind: .memory, directory: path)
        let cluster = StateFile(kind: .origin, directory: path)
        let tags = StateFile(kind: .tags, directory: path)
        for file in [identity, promises, directives, memory, cluster, tags] {
            if case .unusable(.newerVersion(let version))? = try? file.read() {
                throw .unreadablePromises(path: file.path, problem: .newerVersion(version))
            }
        }
        var restored = try StateDirectory.readPromises(promises)
        var warnings: [String] = []
        restored.directives = StateDirectory.readShared(
            directives, whatIsLost: "the active operations", warnings: &warnings)
        restored.memory = StateDirectory.readShared(
            memory, whatIsLost: "the known partitions and missing members", warnings: &warnings)
        let record = StateDirectory.readShared(cluster, whatIsLost: "the record of the cluster", warnings: &warnings)
        isConfirmed = Files.exists("\(path)/\(Self.confirmationName)")
        origin = isConfirmed ? nil : StateOrigin(payload: record)
        tagOverrides = TagOverrides(
            payload: StateDirectory.readOptional(tags, otherwise: "only the configured tags apply", warnings: &warnings)
        )
        savedAt = SavedMoment(removingFrom: &restored.directives)
        self.restored = restored
        peers = StateFile(kind: .peers, directory: path)
        rememberedPeers = StateDirectory.readPeers(peers, warnings: &warnings)
        let list = StateDirectory.readOptional(
            StateFile(kind: .members, directory: path), otherwise: "the saved member list is lost", warnings: &warnings)
        savedMembers = SavedMembers(payload: list) ?? SavedMembers()
        let last = try StateDirectory.readIdentity(identity, at: now, warnings: &warnings)
        var random = SystemRandomNumberGenerator()
        memberID = last?.id ?? MemberID(high: random.next(), low: random.next())
        bootEpoch = BootEpoch.next(after: last?.bootEpoch, unixMilliseconds: now)
        try identity.replace(with: StateDirectory.encode(memberID, bootEpoch: bootEpoch))
        self.warnings = warnings
    }

    /// The state from the last run, with its times as of now.
    package var resumed: PersistedState { restored.aged(by: savedAt?.age(at: .now()) ?? 0) }

    /// Makes promises, directives and a voter's memory durable. Blocks until they are. If it fails, the former ones are
    /// still there.
    ///
    /// Like everything that saves, it must not be called concurrently: the node has one thread for that.
    package func save(_ state: PersistedState) throws(StateDirectoryError) {
        try StateDirectory.replace(promises, with: StateDirectory.encode(state))
        let moment = state.directives.isEmpty ? nil : SavedMoment.now()
        try StateDirectory.replace(directives, with: state.directives + (moment?.bytes ?? []))
        try StateDirectory.replace(memory, with: state.memory)
    }

    /// Makes a write durable. Returns the error if that failed.
    func save(_ write: Durability.Write) -> StateDirectoryError? {
        do throws(StateDirectoryError) {
            if let bootEpoch = write.bootEpoch { try save(bootEpoch: bootEpoch) }
            // First, so that no state is on disk without its origin.
            if let origin = write.origin {
                try StateFile(kind: .origin, directory: path).replace(with: origin.payload)
                if isConfirmed { unlink("\(path)/\(Self.confirmationName)") }
            }
            if let state = write.state { try save(state) }
            if write.isProbe { try probe() }
            return nil
        } catch {
            return error
        }
    }

    /// Writes and deletes as many bytes as a save with a few more operations would need.
    private func probe() throws(StateDirectoryError) {
        let size = max(Files.size(directives.path) ?? 0, Files.size(memory.path) ?? 0) + 16 * 1_024
        // A file system that compresses would need no room for zeros.
        var random = RandomGenerator(seed: size)
        let bytes = (0..<size).map { _ in UInt8(truncatingIfNeeded: random.next()) }
        do throws(FileError) {
            try Files.replace("\(path)/probe", with: bytes, mode: 0o600, isDurable: false)
            try Files.remove("\(path)/probe")
        } catch {
            throw StateDirectoryError(error)
        }
    }

    /// Replaces a file only if its contents change, because each replacement delays the answers to candidates. An empty
    /// payload creates no file.
    private static func replace(_ file: StateFile, with payload: [UInt8]) throws(StateDirectoryError) {
        let kept = try? file.read()
        guard kept != .payload(payload), !payload.isEmpty || kept != .missing else { return }
        try file.replace(with: payload)
    }

    /// Makes the number of this start durable after it was raised, because another process with this identity had a
    /// higher one. Blocks until it is. If it fails, the former number is still there.
    package func save(bootEpoch: UInt64) throws(StateDirectoryError) {
        try identity.replace(with: StateDirectory.encode(memberID, bootEpoch: bootEpoch))
    }

    /// Saves the addresses of other members. The file is replaced atomically, but without waiting for the disk: if it
    /// is lost in a power failure, the seeds still lead to the cluster.
    package func save(peers endpoints: [Endpoint]) throws(StateDirectoryError) {
        try peers.replace(with: StateDirectory.encode(endpoints), isDurable: false)
    }

    /// Saves the member list, also without waiting for the disk: the other members usually have it.
    func save(_ members: SavedMembers) throws(StateDirectoryError) {
        try StateFile(kind: .members, directory: path).replace(with: members.payload, isDurable: false)
    }

    /// Allows other processes to use the directory. Nothing may be saved afterwards.
    package func unlock() {
        lock.release()
    }

    /// Locks a directory through a file in it, which contains the process's number.
    private static func takeLock(of directory: String) throws(StateDirectoryError) -> FileLock {
        let path = directory + "/lock"
        do throws(FileError) {
            if let lock = try FileLock.exclusive(path, mode: 0o600) {
                lock.sign()
                return lock
            }
        } catch {
            throw StateDirectoryError(error)
        }
        throw .locked(path: directory, processID: FileLock.owner(of: path))
    }

    /// Makes sure that the directory exists. A new directory has to survive a power failure, because the promises in it
    /// have to.
    ///
    /// - Parameter synchronize: makes the entries of a directory durable.
    static func create(
        _ path: String, synchronize: (String) throws(StateDirectoryError) -> Void = StateFile.synchronize
    ) throws(StateDirectoryError) {
        guard !path.isEmpty, !path.utf8.contains(0) else {
            throw .system(path: path, operation: "create", errno: EINVAL)
        }
        if mkdir(path, 0o700) != 0 {
            switch errno {
            case EEXIST:
                var status = stat()
                guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR else {
                    throw .notDirectory(path: path)
                }
            case ENOENT:
                throw .missingParent(path: path)
            case let code:
                throw StateDirectoryError(path: path, operation: "create", errno: code)
            }
        }
        // An earlier start or an operator may have made the directory just now.
        guard access(path + "/identity", F_OK) != 0 else { return }
        do throws(StateDirectoryError) {
            try synchronize(path + "/..")
        } catch .notWritable {
            // A user who may use the directory may not be allowed to read its parent.
        }
    }
}

// MARK: - Payloads

extension StateDirectory {
    /// Identity: 16 bytes of member id, 8 bytes of boot epoch.
    private static func encode(_ id: MemberID, bootEpoch: UInt64) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: id.high)
        bytes.append(bigEndian: id.low)
        bytes.append(bigEndian: bootEpoch)
        return bytes
    }

    /// The identity of the node that the directory belongs to; nil if no node has run there. Counts no start, and needs
    /// no lock.
    static func memberID(in path: String) throws(StateDirectoryError) -> MemberID? {
        guard case .payload(let bytes) = try StateFile(kind: .identity, directory: path).read(), bytes.count == 24
        else {
            return nil
        }
        return MemberID(high: word(bytes, at: 0), low: word(bytes, at: 8))
    }

    private static func readIdentity(
        _ file: StateFile, at now: UInt64, warnings: inout [String]
    ) throws(StateDirectoryError) -> (id: MemberID, bootEpoch: UInt64)? {
        let problem: StateFileProblem
        switch try file.read() {
        case .missing:
            return nil
        case .payload(let bytes):
            if bytes.count == 24 {
                return (MemberID(high: word(bytes, at: 0), low: word(bytes, at: 8)), word(bytes, at: 16))
            }
            problem = .corrupt
        case .unusable(let found):
            problem = found
        }
        let aside = try file.quarantine(at: now)
        warnings.append("\(file.path) \(problem); it was renamed to \(aside), and this node has a new identity")
        return nil
    }

    /// Promises: 8 bytes of epoch, 1 byte that says whether a holder follows, 16 bytes of holder or zeros.
    private static func encode(_ state: PersistedState) -> [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(bigEndian: state.promisedEpoch)
        bytes.append(state.promisedTo == nil ? 0 : 1)
        bytes.append(bigEndian: state.promisedTo?.high ?? 0)
        bytes.append(bigEndian: state.promisedTo?.low ?? 0)
        return bytes
    }

    private static func readPromises(_ file: StateFile) throws(StateDirectoryError) -> PersistedState {
        switch try file.read() {
        case .missing:
            return PersistedState()
        case .payload(let bytes):
            guard bytes.count == 25, bytes[8] <= 1 else {
                throw .unreadablePromises(path: file.path, problem: .corrupt)
            }
            let holder = MemberID(high: word(bytes, at: 9), low: word(bytes, at: 17))
            return PersistedState(promisedEpoch: word(bytes, at: 0), promisedTo: bytes[8] == 1 ? holder : nil)
        case .unusable(let problem):
            throw .unreadablePromises(path: file.path, problem: problem)
        }
    }

    /// Directives and memory, in the core's own format. The node also starts without them, because the other voters
    /// keep them, too.
    private static func readShared(_ file: StateFile, whatIsLost: String, warnings: inout [String]) -> [UInt8] {
        readOptional(file, otherwise: "\(whatIsLost) will be restored from the other voters", warnings: &warnings)
    }

    private static func readOptional(_ file: StateFile, otherwise consequence: String, warnings: inout [String])
        -> [UInt8]
    {
        let problem: String
        do {
            switch try file.read() {
            case .missing: return []
            case .payload(let bytes): return bytes
            case .unusable(let found): problem = "\(file.path) \(found)"
            }
        } catch {
            problem = "\(error)"
        }
        warnings.append("\(problem); \(consequence)")
        return []
    }

    /// Peers: for each 16 bytes of address and 2 bytes of port.
    private static func encode(_ peers: [Endpoint]) -> [UInt8] {
        var bytes: [UInt8] = []
        for peer in peers.prefix(peerLimit) {
            bytes.append(bigEndian: peer.high)
            bytes.append(bigEndian: peer.low)
            bytes.append(bigEndian: peer.port)
        }
        return bytes
    }

    /// The most peers that are kept.
    private static let peerLimit = 64

    /// The peers are only a hint, so the node starts even if the file cannot be read.
    private static func readPeers(_ file: StateFile, warnings: inout [String]) -> [Endpoint] {
        let problem: String
        do {
            switch try file.read() {
            case .missing:
                return []
            case .payload(let bytes) where bytes.count % 18 == 0:
                let peers = stride(from: 0, to: bytes.count, by: 18).map { offset in
                    Endpoint(
                        high: word(bytes, at: offset), low: word(bytes, at: offset + 8),
                        port: UInt16(bytes[offset + 16]) << 8 | UInt16(bytes[offset + 17]))
                }
                return Array(peers.lazy.filter(\.isRoutable).prefix(peerLimit))
            case .payload:
                problem = "\(file.path) \(StateFileProblem.corrupt)"
            case .unusable(let found):
                problem = "\(file.path) \(found)"
            }
        } catch {
            problem = "\(error)"
        }
        warnings.append("\(problem); the saved member addresses are lost")
        return []
    }

    private static func word(_ bytes: [UInt8], at offset: Int) -> UInt64 {
        bytes[offset..<offset + 8].reduce(0) { $0 << 8 | UInt64($1) }
    }
}
