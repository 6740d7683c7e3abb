/// NATS's own procedures for the faults that Muster does not repair. Operators run them.
struct Recovery {
    /// Keeps the procedures within the contract's limit.
    private static let mostServers = 32

    let census: Census
    let meta: WatchedGroup
    let greeting: Greeting
    /// ``Limits/isRemovalUnsafe``
    let isRemovalUnsafe: Bool

    /// Elements of `recovery`. Those that keep the data come first.
    var procedures: [JSONValue] {
        let (consumer, quorum) = (WatchedGroup.consumerKind, WatchedGroup.metaKind)
        var procedures = [rescue, restart(kind: quorum), restart(kind: consumer)]
        procedures += [quorum, nil, consumer].map(restartAll)
        // A rescue expires unless the lost servers are removed.
        if meta.needs.map({ $0 <= meta.group.members.count / 2 }) == true {
            procedures += removals(when: "member-lost", kind: quorum)
        }
        procedures += removals(when: "quorum-lost") + removals(when: "quorum-lost", kind: consumer)
        if !isRemovalUnsafe { procedures += removals(when: "member-lost", kind: consumer) }
        return procedures + [deletion]
    }

    /// The value of `forgetEach`.
    var forgetEach: JSONValue {
        let commands = absent.filter(isForgotten).map { ($0, JSONValue.text(removal(of: $0))) }
        return JSONValue.object(commands).only(if: !commands.isEmpty)
    }

    /// The members of the meta group that have not responded. No other server is ever offered for removal.
    private var absent: ArraySlice<String> {
        meta.group.members.keys.filter { !census.respondents.contains($0) }.sorted().prefix(Self.mostServers)
    }

    /// Whether the meta group's leader knows a server only by its ID.
    private func isForgotten(_ name: String) -> Bool {
        let id = ServerNames.id(of: name)
        return meta.group.leader.flatMap { census.reports[$0]?.meta }?.peers.contains { $0.id == id && $0.name != name }
            ?? false
    }

    private func removal(of name: String) -> String {
        Advice.remove(server: isForgotten(name) ? ServerNames.id(of: name) : "{node}")
    }

    private func removals(when damage: String, kind: String? = nil) -> [JSONValue] {
        let risk =
            "messages and consumer positions that the remaining servers lack are lost"
            + (isRemovalUnsafe ? "; an account that the new replicas take over its quota rejects all writes" : "")
        return absent.map { name in
            [
                "when": .text(damage), "kind": JSONValue(kind), "node": .text(name),
                "action": "remove {node} from NATS, which then replaces its replicas", "risk": .text(risk),
                "command": .text(removal(of: name)),
            ]
        }
    }

    private var rescue: JSONValue {
        let fault: [(String, JSONValue)] = [("when", "quorum-lost"), ("kind", .text(WatchedGroup.metaKind))]
        guard greeting.rescuesMetaGroup else { return .object(fault + refill) }
        guard census.reports.values.allSatisfy({ $0.meta?.leader == nil }) else {
            return .object(fault + [("action", "wait up to 30 s, until NATS has noticed that and allows a rescue")])
        }
        return .object(
            fault + [
                ("action", "lower its quorum for five minutes, and then remove the lost servers"),
                (
                    "risk",
                    "recently created streams and consumers can be lost, and the cluster splits if those servers still run"
                ),
                ("command", .text(Advice.rescueMetaGroup(quorum: max(1, census.reports.count)))),
            ])
    }

    /// The way back to a majority before 2.15, which has no rescue.
    private var refill: [(String, JSONValue)] {
        guard greeting.letsEmptyServersLead else {
            return [
                (
                    "action",
                    "start empty servers with the names of all lost ones, because NATS before 2.15 has no rescue"
                ),
                ("risk", "streams and consumers that only the lost servers knew are lost"),
            ]
        }
        return [
            (
                "action",
                """
                back up store_dir on the remaining servers, then start empty servers with the names of the lost ones, \
                one at a time, until a remaining server leads
                """
            ),
            (
                "risk",
                "before NATS 2.12 two empty servers can elect each other, and the cluster then forgets all streams"
            ),
        ]
    }

    private func restart(kind: String) -> JSONValue {
        ["when": "member-stopped", "kind": .text(kind), "action": .text(Advice.restart("{node}")), "on": "node"]
    }

    private func restartAll(kind: String?) -> JSONValue {
        [
            "when": "no-leader", "kind": JSONValue(kind),
            "action": "restart each of its servers that has logged a critical write error",
        ]
    }

    private var deletion: JSONValue {
        [
            "when": "all-lost", "kind": .text(OfflineStreams.kind),
            "action": "delete it as a user of the account {1}, and create it again",
            "risk": "all of its messages are lost", "command": .text(Advice.deleteStream),
        ]
    }
}
