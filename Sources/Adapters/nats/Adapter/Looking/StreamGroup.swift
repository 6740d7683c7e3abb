/// A stream, as its leader sees it.
struct StreamGroup {
    var group: Group
    var wants: UInt64
    var bytes: UInt64
    /// The sequence number of the leader's last message.
    var end: UInt64
    /// The tags of its placement, and that of its cluster.
    var placement: [String]
    /// The members after the move that NATS is making, in order.
    var becomes: [String]?
    /// The followers that lack earlier messages for good. Agents replace them like replicas on a failed disk.
    var incomplete: [String] = []
    /// How many members must be in sync, if that is not their majority.
    var needs: UInt64?
    /// A counter of the bytes that were written to it, for a look.
    var written: UInt64?
    /// The bytes that are written to it per second, for an overview.
    var traffic: UInt64?
    /// The size of the replica on the server beside the agent, while that is behind.
    var stored: UInt64?
    /// The sequence number of its last message. Unlike its size, that rises while the stream shrinks.
    var position: UInt64?
    var isInMemory = false
    /// Its `max_bytes`, which each of its servers reserves.
    var reserves: UInt64?
    /// The names of the limits that its replicas count against.
    var limits: [String] = []
    /// While it moves: the servers that list it, in order.
    var holders: [String] = []

    /// All streams of which a server has answered.
    ///
    /// - Parameters:
    ///   - own: the server beside the agent.
    ///   - ends: the last message of each stream at the previous look. Later messages may be on their way.
    ///   - leaving: the servers that NATS was asked to move replicas away from.
    static func all(
        in census: Census, own: String, names: inout ServerNames, ends: [GroupKey: UInt64] = [:],
        leaving: [GroupKey: String] = [:]
    ) -> [GroupKey: StreamGroup] {
        var streams: [GroupKey: StreamGroup] = [:]
        for report in census.ordered {
            for (key, copy) in report.streams where copy.raft.leader == report.name || streams[key] == nil {
                let settled = min(copy.end, ends[key] ?? copy.end)
                // The leader says which servers it reaches. Each server says how much it holds.
                let group = Group(copy.raft, of: report.name, names: &names) { name, peer in
                    guard let other = census.reports[name] else { return nil }
                    let held = other.streams[key]?.end
                    if let held, held >= settled, peer.hasJoined, !peer.isOverdue { return 0 }
                    return max(1, copy.end - min(copy.end, held ?? 0))
                }
                guard group.outranks(streams[key]?.group) else { continue }
                var stream = StreamGroup(
                    group: group, wants: copy.wants, bytes: copy.bytes, end: copy.end,
                    placement: copy.placement + census.tags(ofCluster: copy.cluster ?? report.cluster))
                (stream.isInMemory, stream.reserves) = (copy.isInMemory, copy.reserves)
                if group.members[own] != nil, !group.isInSync(own), let server = census.reports[own] {
                    (stream.stored, stream.position) = (server.streams[key]?.bytes, server.streams[key]?.end ?? 0)
                }
                stream.noteReceivers(among: (copy.destination + copy.assigned).map { names.name(of: $0) }, in: census)
                stream.noteMove(to: copy.destination.map { names.name(of: $0) }, from: leaving[key])
                streams[key] = stream
            }
        }
        for report in census.ordered {
            for key in report.streams.keys where streams[key]?.isMoving == true {
                streams[key]?.holders.append(report.name)
            }
        }
        return streams.mapValues { stream in
            var stream = stream
            stream.group.depose(own, unlessItReaches: min(UInt64(stream.group.members.count), stream.wants) / 2 + 1)
            return stream
        }
    }

    /// Since 2.15 NATS says where a stream moves. Before that, only an adapter that has heard the request knows.
    private mutating func noteMove(to destination: [String], from leaver: String?) {
        if !destination.isEmpty {
            becomes = Set(destination).sorted()
        } else if let leaver, group.members[leaver] != nil, group.members.count - 1 == wants {
            becomes = group.members.keys.filter { $0 != leaver }.sorted()
        }
    }

    /// Adds the servers that NATS has chosen, and that the Raft group does not list yet.
    private mutating func noteReceivers(among chosen: [String], in census: Census) {
        for name in chosen where group.members[name] == nil {
            let isReached = group.leader != nil && census.reports[name] != nil
            group.members.updateValue(isReached ? max(1, end) : nil, forKey: name)
        }
    }

    /// Whether it has a leader, and as many replicas as it should, all in sync.
    var isWhole: Bool { group.members.count == wants && group.isSettled }

    var isMoving: Bool { becomes != nil || group.members.count > wants }

    /// Whether a move has nothing left to do but remove members that are not reached.
    var onlyHasToDropTheLost: Bool {
        guard let becomes, group.members.count > becomes.count else { return false }
        return group.members.keys.allSatisfy { becomes.contains($0) ? group.isInSync($0) : group.isLost($0) }
    }

    /// - Parameter isForAgent: false in an overview, which omits the keys that only an agent uses.
    func value(key: GroupKey, isForAgent: Bool) -> JSONValue {
        // The contract has no word for a tag that excludes. NATS refuses such a server, and the next plan avoids it.
        let requires = Set(placement.filter { !$0.hasPrefix("!") }).sorted()
        return .object(
            [("key", .texts(key.parts)), ("wants", .number(wants)), ("bytes", .number(bytes))] + group.fields + [
                ("becomes", becomes.map(JSONValue.texts) ?? .absent),
                ("needs", needs.map(JSONValue.number) ?? .absent),
                ("failed", .texts(incomplete).only(if: !incomplete.isEmpty)),
                ("requires", .texts(requires).only(if: !requires.isEmpty)),
                ("written", written.map(JSONValue.number)?.only(if: isForAgent) ?? .absent),
                ("volatile", JSONValue.flag(true).only(if: isForAgent && isInMemory)),
                ("limits", .texts(limits).only(if: !limits.isEmpty)),
                ("reserves", reserves.map(JSONValue.number)?.only(if: !limits.isEmpty) ?? .absent),
                ("stored", stored.map(JSONValue.number)?.only(if: isForAgent) ?? .absent),
                ("position", position.map(JSONValue.number)?.only(if: isForAgent) ?? .absent),
                ("traffic", traffic.map(JSONValue.number) ?? .absent),
            ])
    }
}
