import SWIM

/// A candidate's request for a voter's promise, or a coordinator's request to renew it.
struct PromiseRequest: Hashable {
    /// The requested epoch. The sender is in the sealed header.
    var epoch: UInt64
    /// Chosen by the candidate and repeated in the reply, so that a late reply does not count for a later round.
    var round: UInt32
}

extension PromiseRequest {
    init(from reader: inout PacketReader) throws(WireError) {
        round = try reader.read()
        epoch = try reader.readFixedEpoch()
        try reader.end()
    }

    func write(to writer: inout PacketWriter) {
        writer.write(ClusterMessageKind.promiseRequest.rawValue)
        writer.write(round)
        writer.write(epoch)
    }
}

/// A voter's answer.
struct PromiseReply: Hashable {
    /// The requested epoch.
    var epoch: UInt64
    /// The round of the request.
    var round: UInt32
    /// Whether the voter promises it.
    var isGranted: Bool
    /// The highest epoch that the voter has promised to any node.
    var promisedEpoch: UInt64
}

extension PromiseReply {
    init(from reader: inout PacketReader) throws(WireError) {
        round = try reader.read()
        epoch = try reader.readFixedEpoch()
        isGranted = try reader.readFlag()
        promisedEpoch = try reader.readFixedEpoch()
        try reader.end()
    }

    func write(to writer: inout PacketWriter) {
        writer.write(ClusterMessageKind.promiseReply.rawValue)
        writer.write(round)
        writer.write(epoch)
        writer.write(isGranted ? 1 : 0 as UInt8)
        writer.write(promisedEpoch)
    }
}

extension PacketReader {
    /// Reads an epoch of eight bytes.
    @_lifetime(self: copy self)
    fileprivate mutating func readFixedEpoch() throws(WireError) -> UInt64 {
        let epoch: UInt64 = try read()
        guard epoch <= EpochVoter.largestEpoch else { throw .badValue }
        return epoch
    }
}
