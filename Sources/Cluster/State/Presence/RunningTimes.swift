package import SWIM

/// Data with times that run on during a restart: the directives of operators, and the members that a voter misses or
/// has on probation.
///
/// The encoding is the directives one after the other, then a byte with which no directive begins, then the
/// observations. A voter list that a coordinator has written stands before that byte, after a mark of its own. The open
/// moves follow the observations. The records that 0.8.0 cannot read come last, so that it loses nothing else.
struct RunningTimes {
    private static let separator: UInt8 = 0xFF
    private static let votersMark: UInt8 = 0xFE
    /// Ends the observations. No observation begins with it.
    static let laterMark = [UInt8](repeating: 0xFF, count: 32)

    var directives: [DirectiveEntry] = []
    var voters: VoterList?
    var observations: [Observation] = []
    var openMoves = OpenMoves()
}

extension RunningTimes {
    /// Reads what was saved. What cannot be read is left out, because the other members know it too.
    init(restored bytes: [UInt8]) {
        var reader = PacketReader(bytes.span.bytes)
        while reader.remaining > 0, bytes[reader.offset] < RunningTimes.votersMark {
            guard let record = try? DirectiveEntry(from: &reader) else { return }
            directives.append(record)
        }
        if reader.remaining > 0, bytes[reader.offset] == RunningTimes.votersMark, (try? reader.read(UInt8.self)) != nil
        {
            guard let list = try? VoterList(from: &reader) else { return }
            voters = list
        }
        guard (try? reader.read()) == RunningTimes.separator else { return }
        while !bytes[reader.offset...].starts(with: RunningTimes.laterMark) {
            guard observations.count < MemberObserver.mostObservations,
                let observation = try? Observation(from: &reader)
            else { return }
            observations.append(observation)
        }
        for _ in RunningTimes.laterMark { _ = try? reader.read(UInt8.self) }
        guard let moves = try? OpenMoves(from: &reader) else { return }
        openMoves = moves
        while let record = try? DirectiveEntry(from: &reader) { directives.append(record) }
    }

    /// What is saved at the given time.
    func bytes(at now: Instant) -> [UInt8] {
        var writer = ValueWriter()
        if let voters {
            writer.write(RunningTimes.votersMark)
            voters.write(to: &writer)
        }
        let released = directives.filter { $0.firstVersion <= ProtocolVersion.oldest }
        let later = directives.filter { $0.firstVersion > ProtocolVersion.oldest }
        let bytes = DirectivePages.persisted(released, at: now) + writer.bytes
        var rest = observations.flatMap(\.bytes)
        if !later.isEmpty || !openMoves.entries.isEmpty {
            rest += RunningTimes.laterMark + openMoves.bytes + DirectivePages.persisted(later, at: now)
        }
        return rest.isEmpty ? bytes : bytes + [RunningTimes.separator] + rest
    }
}

extension PersistedState {
    /// The same state after the node was away for a time, which counts as passed: an order for an hour does not last
    /// longer because of a restart.
    package func aged(by time: Nanoseconds) -> PersistedState {
        guard time > 0, !directives.isEmpty else { return self }
        var times = RunningTimes(restored: directives)
        let start = Instant(nanoseconds: 0)
        for index in times.directives.indices { times.directives[index].asOf = start }
        for index in times.observations.indices {
            times.observations[index].absence = times.observations[index].absence.map { $0 + min(time, .max - $0) }
            times.observations[index].probation -= min(time, times.observations[index].probation)
        }
        var aged = self
        aged.directives = times.bytes(at: start + time)
        return aged
    }
}
