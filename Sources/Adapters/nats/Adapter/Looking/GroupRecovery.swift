/// The procedures for single streams and consumers. None of them loses data, so they come before all others.
struct GroupRecovery {
    /// How many groups get each procedure. An agent shows no more at once.
    private static let mostGroups = 20
    /// The contract's limit for a command.
    private static let longestCommand = 4096

    let census: Census
    let streams: [GroupKey: StreamGroup]
    /// ``Quorums/strays``
    let strays: [GroupKey]
    let greeting: Greeting

    var procedures: [JSONValue] {
        let leaderless = streams.filter { $0.value.group.leader == nil }
        // Only the agents of a group's own servers see its stray voter, and before 2.10.26 none does.
        let suspects = leaderless.filter { $0.value.isInMemory && greeting.readmitsFormerMembers }.keys.sorted()
        let moving = leaderless.filter { $0.value.group.members.count > $0.value.wants }.keys.sorted()
        return strays.prefix(Self.mostGroups).map { update(of: $0, when: "too-few") }
            + suspects.prefix(Self.mostGroups).map { update(of: $0, when: "no-leader") }
            + moving.prefix(greeting.cancelsWithoutQuorum ? Self.mostGroups : 0).map(cancellation)
    }

    /// Any update makes each server take the group's voters from its assignment again. That needs no leader.
    private func update(of key: GroupKey, when damage: String) -> JSONValue {
        let configuration = census.ordered.lazy.compactMap { $0.configuration(of: key) }.first?.portableText
        let command = configuration.map { Advice.update(isConsumer: key.consumer != nil, to: $0) }
            .flatMap { $0.utf8.count <= Self.longestCommand ? $0 : nil }
        let (noun, kind) = key.consumer == nil ? ("stream", nil) : ("consumer", WatchedGroup.consumerKind)
        let action = command == nil ? "change its description with 'nats \(noun) edit'" : "resubmit its configuration"
        return [
            "when": .text(damage), "kind": JSONValue(kind), "name": .text(key.parts.joined(separator: "/")),
            "action": .text("\(action), which resets its voters and keeps its data"), "command": JSONValue(command),
        ]
    }

    /// The target of a move votes, so its loss can cost a quorum that the former members still have.
    private func cancellation(of key: GroupKey) -> JSONValue {
        [
            "when": "quorum-lost", "name": .text(key.parts.joined(separator: "/")),
            "action": "cancel its move, which restores its former members", "command": .text(Advice.cancelMove),
        ]
    }
}
