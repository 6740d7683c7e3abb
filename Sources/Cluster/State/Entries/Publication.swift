/// A new version of one of this node's entries, before it has a version number.
typealias Publication = (key: StateKey, payload: StatePayload, value: [UInt8])

extension ReplicatedState {
    /// Makes new versions of several of this node's entries.
    mutating func publish(_ publications: [Publication]) -> [StateEntry] {
        publications.map { publish($0.key, $0.payload, value: $0.value) }
    }
}
