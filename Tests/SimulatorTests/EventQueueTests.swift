import SWIM
import TestSupport
import Testing

@testable import Simulator

/// A simple reference for the queue: a list that is sorted on every access.
private struct SortedEvents {
    var events: [Event] = []
    var sequence: UInt64 = 0

    mutating func push(at time: UInt64, _ kind: Event.Kind, node: Int, payload: UInt32) {
        sequence += 1
        events.append(Event(time: time, kind: kind, sequence: sequence, node: UInt32(node), payload: payload))
    }

    mutating func cancelTimer(of node: Int) {
        events.removeAll { $0.kind == .timer && $0.node == UInt32(node) }
    }

    mutating func pop(through limit: UInt64) -> Event? {
        guard let first = events.indices.min(by: { Event.precedes(events[$0], events[$1]) }),
            events[first].time <= limit
        else { return nil }
        return events.remove(at: first)
    }
}

@Suite struct EventQueueTests {
    @Test(.long, arguments: 1...20)
    func ordersAsASortedListDoes(seed: UInt64) {
        var random = RandomGenerator(seed: seed)
        // These node counts give slots of three different lengths.
        var queue = EventQueue(nodes: [100, 3_000, 10_000][Int(seed % 3)])
        var model = SortedEvents()
        var now: UInt64 = 0
        // From events in the same nanosecond to events far beyond the wheel's two seconds.
        let spans: [UInt64] = [1, 1_000, 600_000, 5_000_000, 2_000_000_000, 60_000_000_000]
        for step in 0..<3_000 {
            if random.below(3) > 0 || model.events.isEmpty {
                let time = now + random.below(spans[random.index(below: spans.count)])
                let kind = Event.Kind(rawValue: UInt8(random.below(5)))!
                if kind == .timer {
                    model.cancelTimer(of: step % 7)
                    model.push(at: time, kind, node: step % 7, payload: 0)
                    queue.setTimer(of: step % 7, at: time)
                } else {
                    model.push(at: time, kind, node: step % 7, payload: UInt32(step))
                    queue.push(at: time, kind, node: step % 7, payload: UInt32(step))
                }
            } else if random.below(5) == 0 {
                model.cancelTimer(of: step % 7)
                queue.cancelTimer(of: step % 7)
            } else {
                let limit = random.below(4) == 0 ? now + random.below(10_000_000) : UInt64.max
                let (event, expected) = (queue.pop(through: limit), model.pop(through: limit))
                #expect(event == expected)
                if let event { now = event.time }
            }
        }
        while let expected = model.pop(through: .max) {
            let event = queue.pop(through: .max)
            #expect(event == expected)
        }
        let last = queue.pop(through: .max)
        #expect(last == nil)
    }

    @Test func deliversBeforeTimersFireAtEqualTimes() {
        var queue = EventQueue(nodes: 2)
        queue.setTimer(of: 1, at: 5)
        queue.push(at: 5, .check)
        queue.push(at: 5, .delivery, node: 1, payload: 1)
        queue.push(at: 5, .delivery, node: 1, payload: 2)
        queue.push(at: 5, .action)
        var kinds: [Event.Kind] = []
        while let event = queue.pop(through: 5) { kinds.append(event.kind) }
        #expect(kinds == [.action, .delivery, .delivery, .timer, .check])
    }

    @Test func keepsWhatIsLaterThanTheLimit() {
        var queue = EventQueue(nodes: 1)
        queue.setTimer(of: 0, at: 3_000_000_000)
        let early = queue.pop(through: 2_999_999_999)
        #expect(early == nil)
        // The wheel has moved on to the pending event. Earlier events must still come first.
        queue.push(at: 1_000, .delivery)
        let times = [queue.pop(through: .max), queue.pop(through: 3_000_000_000)].map { $0?.time }
        #expect(times == [1_000, 3_000_000_000])
    }
}
