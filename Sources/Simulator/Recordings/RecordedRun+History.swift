import SWIM

extension RecordedRun {
    /// The run as a history. Lanes of members without a recording show only what the others saw.
    package func history() -> History {
        let recorded = outcomes.map(\.node)
        var history = History(
            title: "What \(RecordedRun.list(recorded)) recorded",
            about: "A replay of agent recordings. Messages are shown at their time of arrival.",
            source: "begins at \(WallClock.dated(start)) UTC", end: 0,
            lanes: zip(directory.names, directory.members).map {
                History.Lane(name: $0, place: $1.place.joined(separator: " / "))
            })
        history.epoch = start / 1_000_000
        var recorder = HistoryRecorder(history, seesStarts: false)
        var end: UInt64 = 1
        for outcome in outcomes { end = max(end, outcome.to &- start) }
        for moment in moments {
            let time = min(end, moment.time &- start)
            if var transition = moment.transition {
                transition.time = time
                recorder.add(transition.moved(by: start))
            } else {
                recorder.endPlan(of: moment.node, at: time)
            }
        }
        history = recorder.finish(at: end)
        (history.spans, history.faults) = (gaps(until: end) + history.spans, orders(until: end))
        history.tracks = tracks
        for index in tracks.indices { history.tracks[index].shift(by: start) }
        // Only its own recording shows that a member was up.
        for (index, mark) in history.marks.enumerated() where mark.isFalse {
            history.marks[index].isFalse = isRecorded(mark.lane, at: start &+ mark.from)
        }
        history.breaches = zip(agents, outcomes).compactMap { lane, outcome in
            outcome.difference.map { difference in
                History.Breach(
                    name: outcome.node, detail: "the first difference is after \(difference)",
                    time: outcome.to &- start,
                    lanes: [lane], knowledge: [])
            }
        }
        return history
    }

    /// The operators' orders. One that several agents have heard of counts once.
    private func orders(until end: UInt64) -> [History.Fault] {
        var (orders, latest) = ([History.Fault](), [String: UInt64]())
        for transition in moments.compactMap(\.transition) {
            guard case .ordered(let text) = transition.kind else { continue }
            let time = min(end, transition.time &- start)
            if let same = latest[text], time &- same < 10_000_000_000 { continue }
            latest[text] = time
            orders.append(History.Fault(text: text, lanes: transition.others, from: time, to: time))
        }
        return orders
    }

    private static func list(_ names: [String]) -> String {
        names.count < 2 ? names.joined() : names.dropLast().joined(separator: ", ") + " and " + names[names.count - 1]
    }
}

extension Transition {
    /// The same with the times of its messages reduced by `start`.
    fileprivate func moved(by start: UInt64) -> Transition {
        var transition = self
        for index in messages.indices {
            transition.messages[index].sentAt &-= start
            if case .arrived(let time) = messages[index].fate {
                transition.messages[index].fate = .arrived(at: time &- start)
            }
        }
        return transition
    }
}
