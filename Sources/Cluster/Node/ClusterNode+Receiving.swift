import SWIM

extension ClusterNode {
    /// Handles a packet that does not belong to the membership protocol. The whole packet is read before anything
    /// changes.
    mutating func receiveOwn(
        _ packet: borrowing RawSpan, from sender: Sender, at now: Instant, into effects: inout ClusterEffects
    ) {
        guard !isSilent else { return }
        do {
            let message = try read(packet)
            guard let member = membership.member(sender.id), sender.id != local,
                member.state.isPresent || isLastWord(message, of: member)
            else {
                statistics.strangers &+= 1
                return
            }
            // A former process of a member does not speak for it any more: its promises and its state are void. It
            // learns that it was replaced from the answers to its probes.
            guard sender.incarnation.bootEpoch >= member.incarnation.bootEpoch else {
                statistics.formerProcesses &+= 1
                return
            }
            statistics.received[message.kind.index] &+= 1
            handle(message, from: member, at: now, into: &effects)
        } catch {
            statistics.malformed[Int(error.rawValue)] &+= 1
        }
    }

    private mutating func read(_ packet: borrowing RawSpan) throws(WireError) -> Message {
        // For a single entry, prefetching does not pay.
        if packet.byteCount > 100, membership.isLarge { fetch(EntriesMessage.references(in: copy packet)) }
        // Only the index is captured, because a copy of the whole state costs more than most packets.
        let (index, local) = (replication.state.index, local)
        return try Message(copy packet) { reference, version in
            // Claims about this node's own entries are always read: it may have to publish higher versions.
            reference.owner != local && index.version(of: reference).map { $0 >= version } ?? false
        }
    }

    /// Whether these are the last updates of a member that has just left. They were sent before its leave, but
    /// datagrams overtake each other. If the member has left for good, its last updates say so.
    private func isLastWord(_ message: Message, of member: Member) -> Bool {
        guard case .news = message, member.state == .left else { return false }
        return true
    }

    /// The content of a packet.
    enum Message {
        case promiseRequest(PromiseRequest)
        case promiseReply(PromiseReply)
        case news(EntriesMessage.Content)
        case digest(DigestMessage)
        case versions(VersionsMessage)
        case request(RequestMessage)
        case entries(EntriesMessage.Content)

        /// Reads a packet.
        ///
        /// - Parameter isHeld: whether this node has this version of an entry, or a newer one, so that it need not be
        ///   read.
        init(_ packet: RawSpan, isHeld: (StateEntry.Reference, UInt64) -> Bool) throws(WireError) {
            var reader = PacketReader(packet)
            guard let kind = ClusterMessageKind(rawValue: try reader.read()) else { throw .unknownKind }
            switch kind {
            case .promiseRequest: self = .promiseRequest(try PromiseRequest(from: &reader))
            case .promiseReply: self = .promiseReply(try PromiseReply(from: &reader))
            case .news: self = .news(try EntriesMessage.read(from: &reader, isHeld: isHeld))
            case .digest: self = .digest(try DigestMessage(from: &reader))
            case .versions: self = .versions(try VersionsMessage(from: &reader))
            case .request: self = .request(try RequestMessage(from: &reader))
            case .entries: self = .entries(try EntriesMessage.read(from: &reader, isHeld: isHeld))
            }
        }

        var kind: ClusterMessageKind {
            switch self {
            case .promiseRequest: .promiseRequest
            case .promiseReply: .promiseReply
            case .news: .news
            case .digest: .digest
            case .versions: .versions
            case .request: .request
            case .entries: .entries
            }
        }
    }

    private mutating func handle(
        _ message: Message, from member: Member, at now: Instant, into effects: inout ClusterEffects
    ) {
        switch message {
        case .promiseRequest(let request):
            receive(request, from: member, at: now, into: &effects)
        case .promiseReply(let reply):
            follow(election.receive(reply, from: member.id, membership, at: now), at: now, into: &effects)
        case .news(let content):
            receive(content, from: member, areUpdates: true, at: now)
        case .entries(let content):
            receive(content, from: member, areUpdates: false, at: now)
        case .digest(let digest):
            replication.receive(digest, from: member, into: &effects.network, counting: &statistics)
        case .versions(let versions):
            let ownVersion = replication.receive(
                versions, from: member, membership, at: now, into: &effects.network, counting: &statistics)
            if let ownVersion { outrank(ownVersion, at: now) }
        case .request(let request):
            replication.receive(request, from: member, into: &effects.network, counting: &statistics)
        }
    }

    /// Handles entries that a member has sent.
    private mutating func receive(
        _ content: EntriesMessage.Content, from member: Member, areUpdates: Bool, at now: Instant
    ) {
        let reception = replication.receive(
            content, from: member, areUpdates: areUpdates, membership, at: now, counting: &statistics)
        for entry in reception.accepted { noteAccepted(entry) }
        if let ownVersion = reception.ownVersion { outrank(ownVersion, at: now) }
    }

    /// Notes a member's settings, and counts tenures and epochs in an accepted entry that this node does not follow.
    /// Such an entry is kept, because its owner may still get a voter's name.
    mutating func noteAccepted(_ entry: StateEntry) {
        switch entry.payload {
        case .attributes(let attributes):
            election.note(attributes.shared, of: entry.owner)
            if let list = attributes.shared.statement?.list { listKeeper.hear(list, beside: election.list) }
        case .tenure(let tenure):
            if !mayCoordinate(entry.owner) {
                statistics.foreignTenures &+= 1
            } else if tenure.epoch > election.candidate.epochLimit {
                statistics.implausibleEpochs &+= 1
            }
        case .replicas(let reports):
            let excessive = reports.count { $0.group.epoch > election.candidate.epochLimit }
            statistics.implausibleEpochs &+= UInt64(excessive)
        case .inventory, .steps, .moves, .refusals, .directives, .directivePages, .observations,
            .observationPages, .holds, .existence, .existencePages, .agentless, .agentlessPages:
            break
        }
    }
}
