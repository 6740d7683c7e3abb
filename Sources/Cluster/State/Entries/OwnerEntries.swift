import SWIM

/// One member's entries, in the order of their keys.
///
/// The attributes are stored beside the identity, because most members of a large cluster have no other entry, and an
/// array for each member would cost more.
struct OwnerEntries: Codable {
    /// The entry with the lowest key, without the parts that are always the same.
    private struct Attributes: Codable {
        var version: UInt64
        var value: [UInt8]
        var payload: StatePayload
    }

    /// The member that owns the entries.
    let owner: MemberID
    private var attributes: Attributes?
    private var others: [StateEntry] = []

    init(of owner: MemberID) {
        self.owner = owner
    }

    /// The entry with a key; nil if there is none.
    @inline(__always)
    subscript(key: StateKey) -> StateEntry? {
        guard key.kind != .attributes else { return attributes.map(entry) }
        let position = position(of: key)
        return position < others.count && others[position].key == key ? others[position] : nil
    }

    var hasAttributes: Bool { attributes != nil }

    private func entry(_ attributes: Attributes) -> StateEntry {
        StateEntry(
            owner: owner, key: StateKey(.attributes), version: attributes.version, value: attributes.value,
            payload: attributes.payload)
    }

    /// The pages of a kind, in order.
    func pages(_ kind: StateKey.Kind) -> ArraySlice<StateEntry> {
        others[position(of: StateKey(kind))..<position(of: StateKey(kind, page: .max))]
    }

    /// Stores an entry. Returns the one that it replaces, if there was one.
    mutating func update(_ entry: StateEntry) -> StateEntry? {
        guard entry.key.kind != .attributes else {
            defer { attributes = Attributes(version: entry.version, value: entry.value, payload: entry.payload) }
            return attributes.map(self.entry)
        }
        let position = position(of: entry.key)
        guard position < others.count, others[position].key == entry.key else {
            others.insert(entry, at: position)
            return nil
        }
        defer { others[position] = entry }
        return others[position]
    }

    /// Removes the entry with a key, which must exist.
    mutating func remove(_ key: StateKey) -> StateEntry {
        guard key.kind != .attributes else {
            defer { attributes = nil }
            return entry(attributes!)
        }
        return others.remove(at: position(of: key))
    }

    /// The position of a key in ``others``, or where it would be.
    private func position(of key: StateKey) -> Int { others.partitioningIndex { $0.key >= key } }
}

extension OwnerEntries: RandomAccessCollection {
    // Position 0 belongs to the attributes, even if there are none.

    var startIndex: Int { attributes == nil ? 1 : 0 }
    var endIndex: Int { others.count + 1 }

    subscript(position: Int) -> StateEntry { position == 0 ? entry(attributes!) : others[position - 1] }
}
