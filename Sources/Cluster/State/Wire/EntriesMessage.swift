import SWIM

/// Entries of the replicated state.
///
/// One after the other until the end: owner (16 bytes), kind (1), page (2), version (8), length (2), value.
enum EntriesMessage {
    /// The bytes that a packet has for entries.
    static let room = PacketWriter.limit - 1

    static func write(
        _ kind: ClusterMessageKind, _ entries: some Sequence<StateEntry>, to writer: inout PacketWriter
    ) {
        writer.write(kind.rawValue)
        for entry in entries {
            writer.write(entry.owner)
            writer.write(entry.key)
            writer.write(entry.version)
            writer.write(UInt16(entry.value.count))
            writer.write(bytes: entry.value)
        }
    }

    /// The fields before an entry's value.
    private struct Head {
        var reference: StateEntry.Reference
        var version: UInt64
        /// The bytes of the value.
        var count: Int

        init(from reader: inout PacketReader) throws(WireError) {
            reference = StateEntry.Reference(owner: try reader.readMemberID(), key: try reader.readStateKey())
            version = try reader.read()
            count = Int(try reader.read(UInt16.self))
            guard count <= StateEntry.largestValue else { throw .badValue }
        }
    }

    /// The entries that a packet names, up to the first unreadable one; none if it is another kind of packet.
    static func references(in packet: RawSpan) -> [StateEntry.Reference] {
        var reader = PacketReader(packet)
        var references: [StateEntry.Reference] = []
        switch (try? reader.read(UInt8.self)).flatMap({ ClusterMessageKind(rawValue: $0) }) {
        case .news?, .entries?: references.reserveCapacity(reader.remaining / StateEntry.overhead)
        default: return []
        }
        while reader.remaining > 0, let head = try? Head(from: &reader), (try? reader.skip(head.count)) != nil {
            references.append(head.reference)
        }
        return references
    }

    /// The content of a packet of entries.
    struct Content {
        /// The entries that are new and readable.
        var entries: [StateEntry] = []
        /// How many entries were skipped, because their value cannot be read or no owner makes such a version.
        var skipped = 0

        /// The index of an entry of this kind that was read from the same bytes. Most nodes of a large cluster publish
        /// the same attributes. So equal values in a packet are read and stored only once.
        fileprivate func index(
            of kind: StateKey.Kind, withValue range: Range<Int>, in reader: borrowing PacketReader
        ) -> Int? {
            for index in entries.indices
            where entries[index].key.kind == kind && reader.bytes(in: range, equal: entries[index].value) {
                return index
            }
            return nil
        }
    }

    /// Reads the entries that are new, with their values. Most gossip arrives several times.
    ///
    /// An entry with an unreadable value is skipped, so that one bad entry does not block the others. Only a packet
    /// that cannot be divided into entries is malformed as a whole.
    ///
    /// - Parameter isHeld: whether this node has this version of an entry, or a newer one.
    @_lifetime(reader: copy reader)
    static func read(
        from reader: inout PacketReader, isHeld: (StateEntry.Reference, UInt64) -> Bool
    ) throws(WireError) -> Content {
        var content = Content()
        while reader.remaining > 0 {
            let head = try Head(from: &reader)
            let (key, version) = (head.reference.key, head.version)
            let range = try reader.skip(head.count)
            guard !isHeld(head.reference, version) else { continue }
            let twin = content.index(of: key.kind, withValue: range, in: reader)
            let value = twin.map { content.entries[$0].value } ?? reader.bytes(in: range)
            guard version <= StateEntry.largestVersion,
                let payload = twin.map({ content.entries[$0].payload }) ?? (try? StatePayload(key.kind, from: value))
            else {
                content.skipped += 1
                continue
            }
            // Room for as many more as fit if they are like this one, which most are.
            if content.entries.isEmpty {
                content.entries.reserveCapacity(1 + reader.remaining / (StateEntry.overhead + value.count))
            }
            content.entries.append(
                StateEntry(owner: head.reference.owner, key: key, version: version, value: value, payload: payload))
        }
        return content
    }
}

extension PacketWriter {
    mutating func write(_ key: StateKey) {
        write(key.kind.rawValue)
        write(key.page)
    }
}

extension PacketReader {
    @_lifetime(self: copy self)
    mutating func readStateKey() throws(WireError) -> StateKey {
        guard let kind = StateKey.Kind(rawValue: try read()) else { throw .badValue }
        let page: UInt16 = try read()
        guard kind.isPaged ? page < UInt16.max : page == 0 else { throw .badValue }
        return StateKey(kind, page: page)
    }
}
