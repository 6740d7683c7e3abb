import Cluster
import Placement
import SWIM

/// Replays the recording of one node, and collects what the node published.
struct RecordingReader {
    /// How often the node's view is examined, in nanoseconds. That costs more than most inputs.
    private static let lookInterval: UInt64 = 100_000_000

    private struct GroupVersion: Hashable {
        var partition: PartitionID
        var index: UInt64
    }

    private let recording: NodeRecording
    /// The node itself is the first member.
    private var directory: MemberDirectory = MemberDirectory()
    private var events: [Timeline.Event] = []
    /// What the node believed. Times are in nanoseconds since 1970.
    private var track: ClusterTrack = ClusterTrack(observer: 0)
    private var view: ClusterView?
    private var beganAt: UInt64 = 0
    private var picturedAt: UInt64 = 0
    private var pictureDueAt: UInt64 = 0
    private var isViewStale = false
    /// The directives in the last view, and when each was given.
    private var directives: [Directive: UInt64] = [:]
    private var planned: Set<Move> = []
    private var holds: [String] = []
    private var lookedAt: UInt64 = 0
    private var groups: Set<GroupVersion> = []

    init(_ recording: NodeRecording) {
        self.recording = recording
        _ = directory.number(of: recording.member, name: recording.name)
    }

    /// Replays it to the end, or to the first difference.
    mutating func play() throws -> Timeline {
        guard let first = recording.parts.first else { throw CheckpointError("nothing was recorded yet") }
        var player = try RecordingPlayer(recording)
        let view = player.node.view(at: first.beganAt)
        noteMembers(in: view)
        noteDirectives(in: view, at: recording.time(of: first.beganAt))
        beganAt = recording.time(of: first.beganAt)
        var timeline = Timeline(release: recording.release, from: beganAt, to: recording.time(of: recording.endedAt))
        timeline.absent = view.members.filter { !$0.member.state.isPresent }.map { directory.number(of: $0.member.id) }
        takePicture(of: view, at: beganAt)
        var last = first.beganAt
        while let step = try player.next() {
            timeline.inputs += 1
            last = step.time
            let time = recording.time(of: step.time)
            note(player.effects, of: player.node, after: step, at: time)
            guard step.isSame else {
                let effects = describe(player.effects)
                timeline.difference =
                    "input \(step.number) at \(WallClock.text(time)), \(describe(step.input)): the replay \(effects), "
                    + "but the agent did something else"
                timeline.to = time
                break
            }
        }
        if isViewStale { look(at: player.node, last, recording.time(of: last)) }
        takePicture(of: self.view ?? view, at: max(lookedAt, beganAt))
        track.add([], at: timeline.to &+ 1)
        (timeline.members, timeline.events, timeline.totals) = (directory.members, events, track.totals)
        timeline.pictures = track.changes.map { Timeline.Picture(time: $0.time, member: $0.lane, node: $0.node) }
        return timeline
    }

    // MARK: - What happened

    private mutating func note(
        _ effects: borrowing ClusterEffects, of core: borrowing ClusterNode, after step: RecordingPlayer.Step,
        at time: UInt64
    ) {
        var (sender, message) = (Int?.none, UInt8?.none)
        if case .datagram(let peer, let packet) = step.input {
            (sender, message) = (directory.number(of: peer.id), packet.first)
        }
        for event in effects.network.events {
            let member = event.member
            events.append(
                Timeline.Event(
                    time: time, kind: event.kind.rawValue, subject: directory.number(of: member.id, name: member.name),
                    state: "\(member.state)", incarnation: member.incarnation.rawValue,
                    viewSize: core.membership.presentCount, sender: sender, message: message))
        }
        for accusation in effects.network.accusations {
            events.append(
                Timeline.Event(
                    time: time, kind: "accused", subject: directory.number(of: accusation.subject), state: "suspect",
                    incarnation: core.membership.member(accusation.subject)?.incarnation.rawValue,
                    accuser: directory.number(of: accusation.accuser), viewSize: core.membership.presentCount,
                    sender: sender, message: message))
        }
        if case .other(.command(.report(let reports))) = step.input { follow(reports, at: time) }
        if case .other(let input) = step.input, let words = input.orderWords {
            events.append(Timeline.Event(time: time, kind: "ordered", text: words))
        }
        isViewStale = isViewStale || effects.viewChanged
        if isViewStale, time &- lookedAt >= RecordingReader.lookInterval { look(at: core, step.time, time) }
        if let view, time >= pictureDueAt, lookedAt > picturedAt { takePicture(of: view, at: time) }
    }

    private mutating func takePicture(of view: ClusterView, at time: UInt64) {
        picturedAt = max(picturedAt, time)
        pictureDueAt = picturedAt &+ ClusterTrack.interval(at: picturedAt - min(picturedAt, beganAt))
        let nodes = view.picture { directory.number(of: $0) }
        track.add(nodes, at: picturedAt)
        guard !view.partitions.isEmpty else { return }
        let names = directory.names
        track.add(view.totals(lane: names.firstIndex), at: picturedAt)
    }

    private mutating func look(at core: borrowing ClusterNode, _ instant: Instant, _ time: UInt64) {
        let later = core.view(at: instant, after: view)
        (view, lookedAt, isViewStale) = (later, time, false)
        noteMembers(in: later)
        noteDirectives(in: later, at: time)
        if core.planStamp != nil { notePlan(in: later, at: time) }
        noteHolds(core.planStamp == nil ? [] : later.coordination.holds, at: time)
    }

    private mutating func noteMembers(in view: ClusterView) {
        for member in view.members.sorted(by: { $0.member.name < $1.member.name }) {
            let number = directory.number(of: member.member.id, name: member.member.name)
            directory.place(number, in: member.attributes?.domain ?? [])
        }
    }

    /// Records the directives that are new in a view, through whichever agent they were given.
    private mutating func noteDirectives(in view: ClusterView, at time: UInt64) {
        let former = directives
        directives = [:]
        for shown in view.directives {
            let givenAt = time - min(time, shown.age)
            directives[shown.directive] = max(givenAt, directives[shown.directive] ?? 0)
            // The same order can be given again. Its age is known to about a second.
            if let known = former[shown.directive], givenAt < known &+ 2_000_000_000 { continue }
            let named = shown.directive.nodes.compactMap(directory.names.firstIndex)
            let words =
                shown.directive.words + (shown.age < 10_000_000_000 ? "" : ", given at \(WallClock.dated(givenAt))")
            events.append(Timeline.Event(time: time, kind: "ordered", text: words, others: named))
        }
    }

    /// Records changes of a coordinator's plan.
    private mutating func notePlan(in view: ClusterView, at time: UInt64) {
        let moves = (view.plan?.moves ?? []).filter { !$0.state.isOver }.map(\.move)
        if let plan = view.plan {
            for move in moves where !planned.contains(move) {
                events.append(
                    Timeline.Event(
                        time: time, kind: "planned", partition: "\(move.partition)", text: plan.words(for: move)))
            }
        }
        if moves.isEmpty, !planned.isEmpty { events.append(Timeline.Event(time: time, kind: "plan-finished")) }
        planned = Set(moves)
    }

    /// Records changes of a coordinator's holds. They end with its tenure.
    private mutating func noteHolds(_ present: [HoldView], at time: UInt64) {
        let reasons = present.map(\.words)
        guard reasons != holds else { return }
        holds = reasons
        let text = reasons.isEmpty ? "nothing" : reasons.joined(separator: ", ")
        events.append(Timeline.Event(time: time, kind: "held", text: text))
    }

    /// Records changes of groups that the node's broker reports.
    private mutating func follow(_ reports: [ReplicaReport], at time: UInt64) {
        for report in reports {
            let group = report.group
            guard groups.insert(GroupVersion(partition: report.partition, index: group.index)).inserted else {
                continue
            }
            var text = "voters \(names(group.voters))"
            if !group.learners.isEmpty { text += ", learners \(names(group.learners))" }
            if let leader = group.leader { text += ", leader \(names([leader]))" }
            text += "; index \(group.index), epoch \(group.epoch)"
            let learners = group.learners.map { directory.number(of: $0) }
            let members = group.voters.map { directory.number(of: $0) } + learners
            events.append(
                Timeline.Event(
                    time: time, kind: "reconfigured", partition: "\(report.partition)", text: text, others: members,
                    learners: learners))
        }
    }

    private func names(_ ids: [MemberID]) -> String { ids.map(directory.name).joined(separator: " ") }

    // MARK: - In words

    private func describe(_ input: RecordingPlayer.Input) -> String {
        switch input {
        case .datagram(let sender, let packet):
            return "\(Simulation.kind(of: packet.first)) of \(packet.count) bytes from \(directory.name(of: sender.id))"
        case .timer: return "a timer"
        case .other(let input): return input.words
        }
    }

    private func describe(_ effects: borrowing ClusterEffects) -> String {
        var words: [String] = []
        for datagram in effects.network.datagrams {
            words.append(
                "sends \(datagram.count) bytes to \(datagram.receiver.map(directory.name) ?? "\(datagram.endpoint)")")
        }
        for event in effects.network.events { words.append("says that \(event.member.name) \(event.kind.rawValue)") }
        if !effects.steps.isEmpty { words.append("has \(effects.steps.count) steps for its broker") }
        if words.count > 4 { words = words.prefix(4) + ["and \(words.count - 4) more things"] }
        return words.isEmpty ? "does nothing" : words.joined(separator: ", ")
    }
}
