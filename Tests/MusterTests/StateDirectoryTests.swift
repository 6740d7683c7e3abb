import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Muster

#if canImport(Glibc)
    import Glibc
#elseif canImport(Musl)
    import Musl
#elseif canImport(Darwin)
    import Darwin
#endif

@Suite(.realTime) struct StateDirectoryTests {
    private let temporary = TemporaryDirectory()
    private let year2025: UInt64 = 1_735_689_600_000

    private func open(at milliseconds: UInt64? = nil) throws(StateDirectoryError) -> StateDirectory {
        try StateDirectory(path: temporary("state"), unixMilliseconds: milliseconds ?? year2025)
    }

    @Test func isMadeForItsOwnerOnly() throws {
        let directory = try open()
        var status = stat()
        #expect(stat(directory.path, &status) == 0)
        #expect(status.st_mode & 0o777 == 0o700)
        #expect(stat(directory.path + "/identity", &status) == 0)
        #expect(status.st_mode & 0o777 == 0o600)
        #expect(directory.warnings.isEmpty)
        #expect(directory.restored == PersistedState())
    }

    /// If the entry of a new directory is not on disk, a power failure loses the directory and the promises in it.
    @Test func aNewDirectoryOutlastsAPowerCut() throws {
        var synchronized: [String] = []
        func create() throws {
            try StateDirectory.create(temporary("state")) { synchronized.append($0) }
        }
        try create()
        // The first start may have been interrupted.
        try create()
        #expect(synchronized == [temporary("state") + "/..", temporary("state") + "/.."])
        _ = try open()
        try create()
        #expect(synchronized.count == 2)
    }

    @Test func identityIsKeptAndEveryStartCounts() throws {
        var seen: [UInt64] = []
        var ids: Set<MemberID> = []
        // The clock advances, stands still, and is set back by years.
        for time in [year2025, year2025 + 5_000, year2025 + 5_000, 0, year2025 + 4_000] {
            let directory = try open(at: time)
            ids.insert(directory.memberID)
            seen.append(directory.bootEpoch)
            directory.unlock()
        }
        #expect(ids.count == 1)
        let first = year2025 / 1000
        #expect(seen == [first, first + 5, first + 6, first + 7, first + 8])
        // The part that fits into an incarnation must rise, too.
        #expect(zip(seen, seen.dropFirst()).allSatisfy { Incarnation(bootEpoch: $0) < Incarnation(bootEpoch: $1) })
    }

    @Test func newDirectoriesAreDifferentMembers() throws {
        let one = try StateDirectory(path: temporary("one"))
        let two = try StateDirectory(path: temporary("two"))
        #expect(one.memberID != two.memberID)
    }

    @Test func secondOwnerIsRefusedByNameOfTheFirst() throws {
        let first = try open()
        #expect(throws: StateDirectoryError.locked(path: temporary("state"), processID: getpid())) { try open() }
        let message = StateDirectoryError.locked(path: "/s", processID: 7).description
        #expect(message.contains("process 7") && !message.contains("\n"))
        first.unlock()
        #expect(try open().memberID == first.memberID)
    }

    @Test func lockEndsWithItsOwner() throws {
        func openAndForget() throws -> MemberID { try open().memberID }
        #expect(try openAndForget() == openAndForget())
    }

    @Test func directivesAreKeptAndAreNotVital() throws {
        var state = PersistedState(promisedEpoch: 9, promisedTo: MemberID(high: 1, low: 2))
        do {
            let directory = try open()
            try directory.save(state)
            #expect(access(directory.path + "/directives", F_OK) != 0)
            // The largest allowed size.
            state.directives = [UInt8](repeating: 7, count: 450_000)
            try directory.save(state)
        }
        do {
            let directory = try open()
            #expect(directory.restored == state && directory.warnings.isEmpty)
            state.directives = []
            try directory.save(state)
        }
        #expect(try open().restored == state)
        let file = try #require(fopen(temporary("state") + "/directives", "w"))
        fclose(file)
        let directory = try open()
        #expect(directory.restored == state)
        #expect(directory.warnings.count == 1 && directory.warnings[0].contains("directives"))
    }

    /// The times in operators' directives run on while no process runs.
    @Test func timesRunOnBetweenTwoProcesses() throws {
        let record = DirectiveEntry(
            .directive(.maintenance(node: "n3", duration: .seconds(600))), stamp: 1, author: MemberID(high: 1, low: 2),
            elapsed: .seconds(30), asOf: nil)
        let state = PersistedState(directives: DirectivePages.persisted([record], at: Instant(nanoseconds: 0)))
        do {
            let directory = try open()
            try directory.save(state)
        }
        do {
            let directory = try open()
            #expect(directory.restored == state)
        }
        // As if it had been saved a minute ago.
        var moment = try #require(SavedMoment.now())
        moment.at = Instant(nanoseconds: moment.at.nanoseconds - .seconds(60))
        try StateFile(kind: .directives, directory: temporary("state")).replace(with: state.directives + moment.bytes)
        let directory = try open()
        #expect(directory.restored == state)
        let records = DirectivePages.restored(directory.resumed.directives)
        #expect(records.count == 1 && records[0].elapsed >= .seconds(90))
    }

    @Test func aMomentHasAnAgeUntilTheHostIsStartedAgain() throws {
        let boot = "6ab0dd7c-5d42-4b19-a6f4-0b2f7bb7a4f1"
        let saved = try #require(SavedMoment(boot: boot, at: Instant(nanoseconds: .seconds(100))))
        var payload: [UInt8] = [1, 2, 3] + saved.bytes
        #expect(SavedMoment(removingFrom: &payload) == saved && payload == [1, 2, 3])
        #expect(SavedMoment(removingFrom: &payload) == nil && payload == [1, 2, 3])
        let later = SavedMoment(boot: boot, at: Instant(nanoseconds: .seconds(160)))
        #expect(saved.age(at: later) == .seconds(60))
        // The clock of another run of the host proves nothing.
        #expect(saved.age(at: SavedMoment(boot: String(boot.reversed()), at: Instant(nanoseconds: .max))) == 0)
        #expect(saved.age(at: nil) == 0)
    }

    /// A death that others report may be older than the host's last start.
    @Test func theClockKnowsTimesBeforeTheHostWasStarted() {
        let month: Nanoseconds = .seconds(31 * 24 * 3600)
        let now = Instant.now()
        #expect(now - Instant(nanoseconds: now.nanoseconds - month) == month)
    }

    @Test func whatAVoterRemembersIsKeptAndIsNotVital() throws {
        var state = PersistedState(promisedEpoch: 9, promisedTo: MemberID(high: 1, low: 2))
        let path = temporary("state") + "/memory"
        func inode() -> UInt64 {
            var status = stat()
            return stat(path, &status) == 0 ? UInt64(status.st_ino) : 0
        }
        do {
            let directory = try open()
            try directory.save(state)
            #expect(inode() == 0)
            // The largest allowed size.
            state.memory = [UInt8](repeating: 7, count: 4_000_000)
            try directory.save(state)
            // It is replaced only when it changes, and not with every promise.
            let written = inode()
            state.promisedEpoch = 10
            try directory.save(state)
            #expect(inode() == written && written != 0)
        }
        do {
            let directory = try open()
            #expect(directory.restored == state && directory.warnings.isEmpty)
            state.memory = [1]
            try directory.save(state)
        }
        #expect(try open().restored == state)
        let file = try #require(fopen(path, "w"))
        fclose(file)
        state.memory = []
        let directory = try open()
        #expect(directory.restored == state)
        #expect(directory.warnings.count == 1 && directory.warnings[0].contains("memory"))
    }

    @Test func promisesAreKept() throws {
        let holder = MemberID(high: 1, low: .max)
        do {
            let directory = try open()
            try directory.save(PersistedState(promisedEpoch: 9, promisedTo: holder))
            try directory.save(PersistedState(promisedEpoch: .max, promisedTo: holder))
        }
        do {
            let directory = try open()
            #expect(directory.restored == PersistedState(promisedEpoch: .max, promisedTo: holder))
            try directory.save(PersistedState(promisedEpoch: 3, promisedTo: nil))
        }
        #expect(try open().restored == PersistedState(promisedEpoch: 3, promisedTo: nil))
        #expect(TemporaryDirectory.names(in: temporary("state")) == ["identity", "lock", "promises"])
    }

    @Test func aRaisedBootEpochIsTheLastOne() throws {
        let directory = try open()
        let raised = directory.bootEpoch + 1_000_000
        try directory.save(bootEpoch: raised)
        directory.unlock()
        let next = try open()
        #expect(next.memberID == directory.memberID)
        #expect(next.bootEpoch == raised + 1)
    }

    @Test func peersAreRemembered() throws {
        let peers = [Endpoint(ipv4: 0x0A00_0001, port: 7946), Endpoint("[2001:db8::7]:1")!]
        do {
            let directory = try open()
            #expect(directory.rememberedPeers.isEmpty)
            try directory.save(peers: Array(repeating: peers[0], count: 100))
            try directory.save(peers: peers + [Endpoint(ipv4: 0, port: 1), Endpoint(ipv4: 0x0A00_0001, port: 0)])
        }
        let directory = try open()
        #expect(directory.rememberedPeers == peers, "the other addresses are unusable")
        #expect(directory.warnings.isEmpty)
        try directory.save(peers: (1...100).map { Endpoint(ipv4: 0x0A00_0000 + $0, port: 1) })
        directory.unlock()
        #expect(try open().rememberedPeers.count == 64)
    }

    @Test func peersThatCannotBeReadArePassedOver() throws {
        let id: MemberID
        do {
            let directory = try open()
            id = directory.memberID
            try directory.save(peers: [Endpoint(ipv4: 0x0A00_0001, port: 7946)])
        }
        let path = temporary("state/peers")
        let whole = try #require(TemporaryDirectory.read(path))
        let odd = StateFile.encode([UInt8](repeating: 1, count: 19), kind: .peers)
        for damaged in [[], Array(whole.dropLast()), whole.dropLast() + [whole[whole.count - 1] ^ 1], odd] {
            TemporaryDirectory.write(damaged, to: path)
            let directory = try open()
            #expect(directory.memberID == id && directory.rememberedPeers.isEmpty)
            #expect(directory.warnings.count == 1)
            #expect(directory.warnings.first?.hasPrefix(path) == true)
            directory.unlock()
        }
        // The same if it is not even a file.
        unlink(path)
        mkdir(path, 0o700)
        #expect(try open().warnings.count == 1)
    }

    @Test(arguments: [[], [0, 0, 0, 0], Array("not a state file at all".utf8)])
    func unreadableIdentityIsSetAside(_ contents: [UInt8]) throws {
        let old = try open().memberID
        TemporaryDirectory.write(contents, to: temporary("state/identity"))
        let directory = try open(at: 1_800_000_000_123)
        #expect(directory.memberID != old)
        #expect(directory.warnings.count == 1)
        let aside = temporary("state/identity.bad-1800000000123")
        #expect(directory.warnings[0].contains(aside))
        #expect(TemporaryDirectory.read(aside) == contents)
        // The new identity is kept.
        directory.unlock()
        #expect(try open().memberID == directory.memberID)
    }

    /// After a downgrade, the newer release must find its files unchanged when it is started again.
    @Test(arguments: [StateFile.Kind.identity, .promises, .directives, .memory])
    func whatANewerReleaseWroteIsRefusedAndStays(_ kind: StateFile.Kind) throws {
        do {
            let directory = try open()
            try directory.save(PersistedState(promisedEpoch: 9, directives: [1], memory: [2]))
        }
        func files() -> [[UInt8]?] {
            ["identity", "promises", "directives", "memory"].map { TemporaryDirectory.read(temporary("state/" + $0)) }
        }
        let path = temporary("state/\(kind.name)")
        var bytes = try #require(TemporaryDirectory.read(path))
        bytes[5] = 9
        TemporaryDirectory.write(bytes, to: path)
        let before = files()
        let error = StateDirectoryError.unreadablePromises(path: path, problem: .newerVersion(9))
        #expect(throws: error) { try open() }
        #expect(error.description.contains("format 9") && error.description.contains("start the release that wrote it"))
        #expect(files() == before)
    }

    @Test func unreadablePromisesAreAnErrorAndLeftAlone() throws {
        do {
            let directory = try open()
            try directory.save(PersistedState(promisedEpoch: 9, promisedTo: MemberID(high: 1, low: 2)))
        }
        let path = temporary("state/promises")
        let whole = try #require(TemporaryDirectory.read(path))
        for (damaged, problem) in [
            (Array(whole.dropLast()), StateFileProblem.torn), ([], .torn),
            (whole.dropLast() + [whole[whole.count - 1] ^ 1], .corrupt),
        ] {
            TemporaryDirectory.write(damaged, to: path)
            let error = StateDirectoryError.unreadablePromises(path: path, problem: problem)
            #expect(throws: error) { try open() }
            #expect(TemporaryDirectory.read(path) == damaged)
            #expect(error.description.contains("voters"))
        }
        TemporaryDirectory.write(whole, to: path)
        #expect(try open().restored.promisedEpoch == 9)
    }

    @Test func failedWriteLeavesTheOldFile() throws {
        let directory = try open()
        let before = PersistedState(promisedEpoch: 1, promisedTo: directory.memberID)
        try directory.save(before)
        // Blocks the temporary file.
        mkdir(temporary("state/promises.new"), 0o700)
        #expect(throws: StateDirectoryError.self) { try directory.save(PersistedState(promisedEpoch: 2)) }
        rmdir(temporary("state/promises.new"))
        directory.unlock()
        #expect(try open().restored == before)
        // A later attempt succeeds.
        try directory.save(PersistedState(promisedEpoch: 2))
    }

    @Test func errorNumbersBecomeCases() {
        func error(_ code: Int32) -> StateDirectoryError {
            StateDirectoryError(path: "/p", operation: "write", errno: code)
        }
        #expect(error(ENOSPC) == .noSpace(path: "/p"))
        #expect(error(EDQUOT) == .noSpace(path: "/p"))
        #expect(error(EROFS) == .notWritable(path: "/p"))
        #expect(error(EACCES) == .notWritable(path: "/p"))
        #expect(error(EIO) == .system(path: "/p", operation: "write", errno: EIO))
        #expect(!error(EIO).description.contains("\n"))
    }

    @Test func missingParentAndFilesInTheWayAreNamed() {
        #expect(throws: StateDirectoryError.missingParent(path: temporary("a/b"))) {
            try StateDirectory(path: temporary("a/b"))
        }
        TemporaryDirectory.write([1], to: temporary("file"))
        #expect(throws: StateDirectoryError.notDirectory(path: temporary("file"))) {
            try StateDirectory(path: temporary("file"))
        }
        #expect(throws: StateDirectoryError.self) { try StateDirectory(path: "") }
    }

    @Test func readOnlyDirectoryIsNamed() throws {
        _ = try open()
        chmod(temporary("state"), 0o500)
        defer { chmod(temporary("state"), 0o700) }
        withoutRootsAccessToFiles { _ = #expect(throws: StateDirectoryError.self) { try open() } }
    }
}
