/// The name of a stream or a consumer.
///
/// Names are compared by their bytes, as NATS does. Swift would take two spellings of "ä" for one.
struct GroupKey: Hashable, Comparable {
    let account: String
    let stream: String
    let consumer: String?
    /// The parts, with a zero between them.
    private let bytes: [UInt8]

    init(account: String, stream: String, consumer: String? = nil) {
        self.account = account
        self.stream = stream
        self.consumer = consumer
        bytes = Array((account + "\0" + stream + "\0" + (consumer ?? "")).utf8)
    }

    var parts: [String] { [account, stream] + (consumer.map { [$0] } ?? []) }

    static func == (left: GroupKey, right: GroupKey) -> Bool { left.bytes == right.bytes }

    static func < (left: GroupKey, right: GroupKey) -> Bool { left.bytes.lexicographicallyPrecedes(right.bytes) }

    func hash(into hasher: inout Hasher) { bytes.withUnsafeBytes { hasher.combine(bytes: $0) } }
}
