import SWIM

extension ReplicatedState {
    /// The bucket hashes of the present owners' entries.
    func digestMessage(start: UInt64) -> DigestMessage {
        DigestMessage(start: start, hashes: index.hashes)
    }

    /// The versions that this node holds in the buckets that differ, in as many packets as a round may take.
    ///
    /// Entries of absent owners are listed too, so that the other node does not send what this node already has.
    ///
    /// - Complexity: O(entries listed)
    func answer(to digest: DigestMessage) -> [VersionsMessage] {
        var buckets: UInt64 = 0
        for bucket in 0..<DigestMessage.buckets where index.hashes[bucket] != digest.hashes[bucket] {
            buckets |= 1 << UInt64(bucket)
        }
        guard buckets != 0 else { return [VersionsMessage(buckets: 0, first: 0, last: .max, items: [])] }
        var messages: [VersionsMessage] = []
        list(from: digest.start, to: .max, buckets: buckets, into: &messages)
        if digest.start > 0 { list(from: 0, to: digest.start - 1, buckets: buckets, into: &messages) }
        return messages
    }

    private func list(from first: UInt64, to last: UInt64, buckets: UInt64, into messages: inout [VersionsMessage]) {
        var first = first
        while messages.count < Comparison.versionsPerRound {
            // One more than fits: it tells whether there are more.
            let items = index.items(in: first...last, buckets: buckets, limit: VersionsMessage.largestCount + 1)
            let isRest = items.count <= VersionsMessage.largestCount
            let part = items.prefix(VersionsMessage.largestCount)
            let end = isRest ? last : part[part.count - 1].place
            messages.append(
                VersionsMessage(
                    buckets: buckets, first: first, last: end,
                    items: part.map { VersionsMessage.Item(reference: $0.reference, version: $0.version) }))
            guard end < last else { return }
            first = end + 1
        }
    }

    /// Versions of this node's entries that another node holds and this process has not made.
    struct OwnVersion: Equatable {
        /// The highest version.
        var version: UInt64
        /// Whether any is of a tenure as coordinator.
        var isOfTenure: Bool
        /// Whether any is of an operator's directives, or of observations.
        var isOfDirectives: Bool

        init(_ key: StateKey, version: UInt64) {
            self.version = version
            isOfTenure = key.kind.isOfTenure
            isOfDirectives = key.kind.rawValue >= StateKey.Kind.directives.rawValue && key.kind != .proposal
        }

        func union(_ other: OwnVersion) -> OwnVersion {
            var union = self
            union.version = max(version, other.version)
            union.isOfTenure = isOfTenure || other.isOfTenure
            union.isOfDirectives = isOfDirectives || other.isOfDirectives
            return union
        }
    }

    /// Whether this node has to publish a higher version, because another node holds this version of one of its
    /// entries.
    func mustOutrank(_ key: StateKey, version: UInt64) -> Bool {
        guard let owner = owner(local) else { return true }
        // Void entries are dropped anyway, as soon as their holder learns that they are void.
        return owner.entry(key)?.version ?? 0 < version && !owner.voids(key, version: version)
    }

    /// Compares this node's entries with another node's list of versions. Returns the entries that the other node
    /// lacks, up to the length of an answer, and those to request from it.
    ///
    /// - Complexity: O(*n* log *n*) for the entries listed and those held in the same range.
    func compare(with message: VersionsMessage) -> (
        send: [StateEntry], request: [StateEntry.Reference], own: [OwnVersion]
    ) {
        // Both lists are in the order of the places, so that one pass is enough.
        var listed = message.items.map { (place: $0.reference.place, item: $0) }
        // The sender normally lists them in this order.
        if !zip(listed, listed.dropFirst()).allSatisfy({ $0.place <= $1.place }) { listed.sort { $0.place < $1.place } }
        let held = index.items(in: message.first...message.last, buckets: message.buckets)
        var request: [StateEntry.Reference] = []
        var own: [OwnVersion] = []
        var next = 0
        for (place, item) in listed {
            while next < held.count, held[next].place < place { next += 1 }
            let known = held[next...].prefix { $0.place == place }.first { $0.reference == item.reference }
            guard known?.version ?? 0 < item.version else { continue }
            if item.reference.owner == local, !adopts(item.reference.key, version: item.version) {
                guard mustOutrank(item.reference.key, version: item.version) else { continue }
                own.append(OwnVersion(item.reference.key, version: item.version))
            } else if let number = number(of: item.reference.owner),
                !owners[number].voids(item.reference.key, version: item.version)
            {
                // Only entries whose owner is in the member list are requested. Others would be refused.
                request.append(item.reference)
            }
        }
        return (entries(in: held, missingIn: listed), request, own)
    }

    private func entries(
        in held: [StateIndex.Item], missingIn listed: [(place: UInt64, item: VersionsMessage.Item)]
    ) -> [StateEntry] {
        var missing: [StateEntry] = []
        var room = Comparison.packetsPerAnswer * EntriesMessage.room
        var next = 0
        for item in held {
            while next < listed.count, listed[next].place < item.place { next += 1 }
            let known = listed[next...].prefix { $0.place == item.place }.first { $0.item.reference == item.reference }
            guard known?.item.version ?? 0 < item.version,
                let entry = owners[Int(item.owner)].entry(item.reference.key)
            else { continue }
            missing.append(entry)
            room -= StateEntry.overhead + entry.value.count
            guard room > 0 else { break }
        }
        return missing
    }

    /// Splits entries into packets, up to the number that may be sent at once.
    static func packets(of entries: [StateEntry]) -> [ArraySlice<StateEntry>] {
        var packets: [ArraySlice<StateEntry>] = []
        var (first, left) = (0, EntriesMessage.room)
        for (index, entry) in entries.enumerated() {
            let size = StateEntry.overhead + entry.value.count
            if size > left {
                packets.append(entries[first..<index])
                guard packets.count < Comparison.packetsPerAnswer else { return packets }
                (first, left) = (index, EntriesMessage.room)
            }
            left -= size
        }
        if first < entries.count { packets.append(entries[first...]) }
        return packets
    }
}
