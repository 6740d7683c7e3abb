import SWIM

/// The rates of the nodes that send copies, or did so lately.
struct SendingRates: Codable {
    struct Sender: Codable {
        var id: MemberID
        var rate: SendingRate
    }

    /// In the order of their identities.
    var senders: [Sender] = []

    subscript(id: MemberID) -> SendingRate? {
        get { senders.element(id, sortedBy: \.id)?.rate }
        set {
            let place = senders.partitioningIndex { $0.id >= id }
            let isKnown = place < senders.count && senders[place].id == id
            senders.replaceSubrange(
                place..<place + (isKnown ? 1 : 0), with: newValue.map { [Sender(id: id, rate: $0)] } ?? [])
        }
    }
}
