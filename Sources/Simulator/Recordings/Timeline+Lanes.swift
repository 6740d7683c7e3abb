import MusterText
import Placement
import SWIM

/// A timeline's part of a ``RecordedRun``, in which each member has one lane. The timeline may be forged.
extension Timeline {
    private static let damage: CheckpointError = CheckpointError("the timeline is damaged, or has a later format")

    /// The lanes of one timeline's members.
    struct Lanes {
        fileprivate let numbers: [Int]

        var agent: Int { numbers[0] }

        func of(_ member: Int) throws -> Int {
            guard numbers.indices.contains(member) else { throw Timeline.damage }
            return numbers[member]
        }
    }

    /// Adds the first `count` members to a directory.
    func lanes(in directory: inout MemberDirectory, count: Int = .max) throws -> Lanes {
        guard format == 1, release.isPrintable, !members.isEmpty, from <= to, to < UInt64(Int64.max) else {
            throw Timeline.damage
        }
        let numbers = try members.prefix(count).map { member in
            guard let id = MemberID(member.id), member.name.map({ SWIM.Member.isValidName(Array($0.utf8)) }) ?? true
            else { throw Timeline.damage }
            let number = directory.number(of: id, name: member.name)
            directory.place(number, in: member.place)
            return number
        }
        return Lanes(numbers: numbers)
    }

    func moments(in lanes: Lanes) throws -> [RecordedRun.Moment] {
        try events.map { event in
            let transition = event.kind == "plan-finished" ? nil : try Timeline.transition(of: event, in: lanes)
            return RecordedRun.Moment(transition: transition, time: event.time, node: lanes.agent)
        }
    }

    func track(in lanes: Lanes) throws -> ClusterTrack {
        let changes = try pictures.map {
            ClusterTrack.Change(time: $0.time, lane: try lanes.of($0.member), node: $0.node)
        }
        var totals = totals
        for index in totals.indices {
            totals[index].copies = try totals[index].copies.map { copies in
                ClusterTrack.Copies(
                    leader: try copies.leader.map(lanes.of), replaced: try copies.replaced.map(lanes.of),
                    target: try lanes.of(copies.target), count: copies.count)
            }
        }
        return ClusterTrack(observer: lanes.agent, changes: changes, totals: totals)
    }

    private static func transition(of event: Event, in lanes: Lanes) throws -> Transition {
        var transition = Transition(time: event.time, node: lanes.agent, kind: try kind(of: event, in: lanes))
        transition.subject = try event.subject.map(lanes.of)
        transition.state = MemberState.allCases.first { "\($0)" == event.state }
        transition.incarnation = event.incarnation.map(Incarnation.init(rawValue:))
        transition.viewSize = event.viewSize
        transition.others = try (event.others ?? []).map(lanes.of)
        transition.learners = try (event.learners ?? []).map(lanes.of)
        if let sender = event.sender {
            // A recording does not say when a datagram was sent, so the time of its arrival stands for that.
            transition.messages = [
                MessageRecord(
                    from: try lanes.of(sender), to: lanes.agent,
                    kind: event.message.flatMap(MessageKind.init(rawValue:)),
                    sentAt: event.time, fate: .arrived(at: event.time))
            ]
        }
        return transition
    }

    private static func kind(of event: Event, in lanes: Lanes) throws -> Transition.Kind {
        if let kind = MembershipEvent.Kind(rawValue: event.kind) { return .event(kind) }
        let text = event.text ?? ""
        switch (event.kind, event.accuser, event.partition.flatMap { PartitionID($0) }) {
        case ("accused", let accuser?, _): return .accused(by: try lanes.of(accuser))
        case ("reconfigured", _, let partition?): return .reconfigured(partition, text)
        case ("planned", _, let partition?): return .planned(partition, text)
        case ("held", _, _): return .held(text)
        case ("ordered", _, _): return .ordered(text)
        default: throw damage
        }
    }
}
