import SWIM

extension Effects {
    /// Sends one message to a member.
    mutating func send(
        _ kind: ClusterMessageKind, to member: Member, counting statistics: inout ClusterStatistics,
        _ write: (inout PacketWriter) -> Void
    ) {
        statistics.sent[kind.index] &+= 1
        var writer = makeWriter()
        write(&writer)
        send(writer, to: member.endpoint, receiver: member.id, incarnation: member.incarnation)
    }
}
