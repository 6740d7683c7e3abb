import SWIM

/// The datagrams in flight and the latest probes of each node. They show which messages caused a change.
struct MessageLog {
    /// A datagram in the pool, and its number among the probe messages of its sender.
    private struct Flight {
        var message: MessageRecord
        var number: Int
    }

    /// How many messages of each node are kept. That is enough for several probes.
    private static let keptPerNode = 32

    /// The kind of the datagrams that the engine is about to send.
    var kind: MessageKind?
    /// By slot of the pool.
    private var flights: [Flight?] = []
    /// By sender: its latest messages about probes; the one with number *n* is at *n* modulo their count.
    private var latest: [[MessageRecord]]
    private var sentCounts: [Int]

    init(nodeCount: Int) {
        latest = [[MessageRecord]](repeating: [], count: nodeCount)
        sentCounts = [Int](repeating: 0, count: nodeCount)
    }

    /// A datagram was handed to the network. It is in a slot of the pool unless it failed at once.
    mutating func sent(_ header: PacketPool.Header, at time: UInt64, handle: UInt32?, failure: DeliveryFailure? = nil) {
        var message = MessageRecord(from: Int(header.from), to: Int(header.to), kind: kind, sentAt: time)
        if let failure { message.fate = .failed(failure) }
        var number = -1
        switch kind {
        case .ping, .ack, .pingRequest, .nack:
            number = sentCounts[message.from]
            sentCounts[message.from] += 1
            if latest[message.from].count < MessageLog.keptPerNode {
                latest[message.from].append(message)
            } else {
                latest[message.from][number % MessageLog.keptPerNode] = message
            }
        default:
            break
        }
        guard let handle = handle.map(Int.init) else { return }
        while flights.count <= handle { flights.append(nil) }
        flights[handle] = Flight(message: message, number: number)
    }

    /// A datagram left its slot of the pool. Returns it, unless it was injected there.
    @discardableResult
    mutating func ended(_ handle: UInt32, _ fate: MessageRecord.Fate) -> MessageRecord? {
        guard Int(handle) < flights.count, var flight = flights[Int(handle)] else { return nil }
        flights[Int(handle)] = nil
        flight.message.fate = fate
        let from = flight.message.from
        if flight.number >= 0, sentCounts[from] - flight.number <= MessageLog.keptPerNode {
            latest[from][flight.number % MessageLog.keptPerNode] = flight.message
        }
        return flight.message
    }

    /// The messages of a node's latest probe of a member, in order: its pings, its requests to helpers, and what the
    /// helpers and the member sent.
    func probe(of subject: Int, by node: Int) -> [MessageRecord] {
        let own = latest[node].sorted { $0.sentAt < $1.sentAt }
        let pings = own.filter { $0.kind == .ping }
        guard let last = pings.lastIndex(where: { $0.to == subject }) else { return [] }
        // A node repeats its ping when it asks helpers. In between it may ping others, to check that it is heard.
        var first = last
        while let earlier = pings[..<first].lastIndex(where: { $0.to == subject }),
            earlier == first - 1 || own.contains(where: { $0.kind == .pingRequest && $0.sentAt == pings[first].sentAt })
        {
            first = earlier
        }
        let ping = pings[first]
        let nextPing = last + 1 < pings.count ? pings[last + 1].sentAt : .max
        let requests = own.filter { $0.kind == .pingRequest && (ping.sentAt..<nextPing).contains($0.sentAt) }
        var result = pings[first...last].filter { $0.to == subject } + requests
        for request in requests {
            result += latest[request.to].filter { answer in
                guard answer.sentAt >= request.sentAt, answer.sentAt < nextPing else { return false }
                return answer.kind == .ping ? answer.to == subject : answer.kind != .pingRequest && answer.to == node
            }
        }
        let helpers = requests.map(\.to) + [node]
        result += latest[subject].filter {
            $0.kind == .ack && (ping.sentAt..<nextPing).contains($0.sentAt) && helpers.contains($0.to)
        }
        return result.sorted { ($0.sentAt, $0.from, $0.to) < ($1.sentAt, $1.from, $1.to) }
    }
}
