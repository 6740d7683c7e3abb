import SWIM

/// The timelines of one or more agents, merged into one sequence of events.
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
        /// The release that replayed them and stored the timeline; nil: this program replayed them.
        package var storedBy: String?
    }

    /// Something that happened at a node.
    struct Moment: Sendable {
        /// Nil: the node's plan is finished.
        var transition: Transition?
        var time: UInt64
        var node: Int
    }

    package private(set) var outcomes: [Outcome] = []
    /// The lane of each outcome's agent. A name does not tell it, because a new identity can reuse the name.
    private(set) var agents: [Int] = []
    private(set) var directory = MemberDirectory()
    /// In the order of time. Times are in nanoseconds since 1970.
    private(set) var moments: [Moment] = []
    /// What each recorded node believed. Times are in nanoseconds since 1970.
    private(set) var tracks: [ClusterTrack] = []
    /// The members that were dead or had left when a recording began, and when that was.
    private(set) var absences: [(member: Int, time: UInt64)] = []

    /// Merges timelines.
    ///
    /// - Parameter parts: each with its name for errors, and whether it was read from a file instead of being replayed.
    /// - Throws: an error that names the file and what is wrong with it, on one line.
    package init(_ parts: [(name: String, timeline: Timeline, isStored: Bool)]) throws {
        // The recorded agents get the first lanes.
        for part in parts { _ = try? part.timeline.lanes(in: &directory, count: 1) }
        var found: [Moment] = []
        for (name, timeline, isStored) in parts {
            do {
                let lanes = try timeline.lanes(in: &directory)
                // Two bundles of one agent can overlap.
                found += try timeline.moments(in: lanes).filter { !isRecorded(lanes.agent, at: $0.time) }
                agents.append(lanes.agent)
                tracks.append(try timeline.track(in: lanes))
                absences += try timeline.absent.map { (try lanes.of($0), timeline.from) }
                outcomes.append(
                    Outcome(
                        node: directory.names[lanes.agent], from: timeline.from, to: timeline.to,
                        inputs: timeline.inputs,
                        difference: timeline.difference, storedBy: isStored ? timeline.release : nil))
            } catch {
                throw CheckpointError("\(name): \(error)")
            }
        }
        // At equal times, the events of one node keep their order.
        let order = found.indices.sorted { (found[$0].time, $0) < (found[$1].time, $1) }
        moments = order.map { found[$0] }
    }

    /// When the first recording begins, in nanoseconds since 1970.
    var start: UInt64 { outcomes.map(\.from).min() ?? 0 }

    /// Whether all replays of this program had the recorded effects.
    package var isSame: Bool { outcomes.allSatisfy { $0.difference == nil || $0.storedBy != nil } }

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

extension RecordedRun.Outcome {
    /// One or two lines for people.
    package var lines: [String] {
        let played =
            "\(node): \(inputs) inputs from \(WallClock.dated(from)) to \(WallClock.text(to)) UTC were replayed"
            + (storedBy.map {
                " by release \($0) when it wrote the bundle; another replay needs that release and the recording"
            } ?? "")
        guard let difference else { return [played + (storedBy == nil ? "; every effect is the same" : "")] }
        return [played, "\(node): the first difference is after \(difference)"]
    }
}
