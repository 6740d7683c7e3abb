import Cluster
import Placement
import SWIM

/// A replay of the recordings of one or more agents, merged into one sequence of events.
///
/// Events are ordered by the clocks of their hosts. So events of two nodes at nearly the same time may be in the wrong
/// order.
package struct RecordedRun: Sendable {
    /// The result of replaying one recording.
    package struct Outcome: Hashable, Sendable, Encodable {
        package var node: String
        /// In nanoseconds since 1970.
        package var from: UInt64
        package var to: UInt64
        /// How many datagrams, timers and commands were replayed.
        package var inputs: Int
        /// The first of them whose effects differ from the recording; nil: none.
        package var difference: String?
    }

    /// Something that happened at a node.
    struct Moment: Sendable {
        /// Nil: the node's plan is finished.
        var transition: Transition?
        var time: UInt64
        var node: Int
    }

    package private(set) var outcomes: [Outcome] = []
    private(set) var directory = MemberDirectory()
    /// In the order of time. Times are in nanoseconds since 1970.
    private(set) var moments: [Moment] = []
    /// What each recorded node believed. Times are in nanoseconds since 1970.
    private(set) var tracks: [ClusterTrack] = []
    /// The members that were dead or had left when a recording began, and when that was.
    private(set) var absences: [(member: Int, time: UInt64)] = []

    /// Replays recordings of agents.
    ///
    /// - Parameters:
    ///   - files: the recordings, with their names for errors.
    ///   - release: the release of this program. It can replay only recordings of the same release.
    /// - Throws: an error that names the file and what is wrong with it, on one line.
    package init(_ files: [(name: String, bytes: [UInt8])], release: String) throws {
        try self.init(
            files.map { file in
                try RecordedRun.naming(file.name) {
                    let recording = try NodeRecording(file.bytes, release: release)
                    if let size = recording.oversize {
                        throw CheckpointError(
                            "it is empty, because the node's state takes \(size) bytes: set 'log.recording' to at least eight "
                                + "times that size")
                    }
                    guard !recording.parts.isEmpty else { throw CheckpointError("nothing was recorded yet") }
                    return (file.name, recording)
                }
            })
    }

    private static func naming<Result>(_ name: String, _ body: () throws -> Result) throws -> Result {
        do {
            return try body()
        } catch let error as CheckpointError {
            throw CheckpointError("\(name): \(error)")
        } catch {
            throw CheckpointError("\(name): the recording is damaged")
        }
    }

    init(_ recordings: [(name: String, recording: NodeRecording)]) throws {
        for (_, recording) in recordings { _ = directory.number(of: recording.member, name: recording.name) }
        var found: [Moment] = []
        for (name, recording) in recordings {
            var reader = RecordingReader(recording, directory)
            outcomes.append(try RecordedRun.naming(name) { try reader.play() })
            found += reader.moments
            tracks.append(reader.track)
            absences += reader.absent.map { ($0, outcomes[outcomes.count - 1].from) }
            directory = reader.directory
        }
        // At equal times, the events of one node keep their order.
        let order = found.indices.sorted { (found[$0].time, $0) < (found[$1].time, $1) }
        moments = order.map { found[$0] }
    }

    /// When the first recording begins, in nanoseconds since 1970.
    var start: UInt64 { outcomes.map(\.from).min() ?? 0 }

    /// Whether all replays had the recorded effects.
    package var isSame: Bool { outcomes.allSatisfy { $0.difference == nil } }

    /// The names of all members that occur.
    package var names: [String] { directory.names }

    /// What happened, line by line.
    ///
    /// - Parameter nodes: only changes that concern these nodes are returned; empty: all.
    package func lines(about nodes: [String]) -> [TransitionLine] {
        let width = directory.names.map(\.utf8.count).max() ?? 0
        let isChosen = directory.names.map { nodes.isEmpty || nodes.contains($0) }
        return moments.compactMap(\.transition).filter { transition in
            ([transition.node, transition.subject].compactMap(\.self) + transition.others).contains { isChosen[$0] }
        }.map { transition in
            var line = TransitionLine(transition, names: directory.names, nameWidth: width)
            line.isByTheClock = true
            return line
        }
    }
}

extension RecordedRun.Outcome: CustomStringConvertible {
    /// A line for people.
    package var description: String {
        let played =
            "\(node): \(inputs) inputs from \(WallClock.dated(from)) to \(WallClock.text(to)) UTC were replayed"
        guard let difference else { return played + "; every effect is the same" }
        return played + "\n\(node): the first difference is after \(difference)"
    }
}
