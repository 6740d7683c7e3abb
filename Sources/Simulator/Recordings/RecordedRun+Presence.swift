import SWIM

/// What the recordings tell of whether each member ran.
extension RecordedRun {
    /// Whether a member has a recording of a moment, in nanoseconds since 1970.
    func isRecorded(_ member: Int, at time: UInt64) -> Bool {
        zip(agents, outcomes).contains { $0 == member && $1.from <= time && time <= $1.to }
    }

    /// The times of which a member has no recording. It is drawn as not running only while the recorded agents saw it as
    /// dead or left.
    ///
    /// - Parameter end: the end of the last recording, from ``start`` like the spans.
    func gaps(until end: UInt64) -> [History.Span] {
        // By member: when the others' belief changed. Nil stands for the bounds of its own recordings.
        var changes = directory.names.indices.map { member in
            zip(agents, outcomes).flatMap { $0 == member ? [$1.from, $1.to] : [] }.map {
                (time: $0, isGone: Bool?.none)
            }
        }
        for (member, time) in absences { changes[member].append((time, true)) }
        for transition in moments.compactMap(\.transition) {
            guard case .event(let kind) = transition.kind, let subject = transition.subject,
                [.died, .left, .joined].contains(kind)
            else { continue }
            changes[subject].append((transition.time, kind != .joined))
        }
        return changes.indices.flatMap { member in
            var (spans, from, isGone) = ([History.Span](), UInt64(0), false)
            for change in changes[member].sorted(by: { $0.time < $1.time }) + [(start &+ end, nil)] {
                let to = min(end, change.time - min(change.time, start))
                defer { (from, isGone) = (max(from, to), change.isGone ?? isGone) }
                guard from < to, !isRecorded(member, at: start &+ from &+ (to - from) / 2) else { continue }
                let kind: History.Span.Kind = isGone ? .down : .unrecorded
                if spans.last?.kind == kind, spans.last?.to == from {
                    spans[spans.count - 1].to = to
                } else {
                    let text = isGone ? "was down, according to the recorded agents" : "has no recording here"
                    spans.append(History.Span(kind: kind, lane: member, from: from, to: to, texts: [text]))
                }
            }
            return spans
        }
    }
}
