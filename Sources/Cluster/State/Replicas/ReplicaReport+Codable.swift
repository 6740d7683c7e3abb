import Placement
import SWIM

extension ReplicaReport {
    /// The encoded form, which does not depend on how a report is laid out in memory.
    private struct Encoded: Codable {
        var partition: PartitionID
        var group: GroupConfiguration
        var bytes: UInt64
        var totalBytes: UInt64
        var isCaughtUp: Bool
        var wantedReplicas: Int?
        var voting: Voting
        var preferredLeader: MemberID?
        var upcomingVoters: [MemberID]
        var inSync: [MemberID]
        var hasNoneInSync: Bool?
        var refusal: String?
        var written: UInt64?
        var traffic: UInt64?
        var peers: Peers?
        var minInSync: Int?
        var copyStopsWrites: Bool?
        var surplusVoters: [MemberID]?
        var position: Position?
        var soleCopies: SoleCopies?
        var disk: UInt8?
        var nonVoters: [MemberID]?
    }

    /// Decodes a report.
    public init(from decoder: any Decoder) throws {
        let read: Encoded = try Encoded(from: decoder)
        self.init(
            partition: read.partition, group: read.group, bytes: read.bytes, totalBytes: read.totalBytes,
            isCaughtUp: read.isCaughtUp)
        (wantedReplicas, voting, preferredLeader) = (read.wantedReplicas, read.voting, read.preferredLeader)
        (upcomingVoters, inSync, hasNoneInSync) = (read.upcomingVoters, read.inSync, read.hasNoneInSync)
        (refusal, written, traffic, peers) = (read.refusal, read.written, read.traffic, read.peers)
        (minInSync, copyStopsWrites) = (read.minInSync, read.copyStopsWrites)
        (surplusVoters, position) = (read.surplusVoters, read.position)
        (soleCopies, disk, nonVoters) = (read.soleCopies, read.disk, read.nonVoters)
    }

    /// Encodes the report.
    public func encode(to encoder: any Encoder) throws {
        try Encoded(
            partition: partition, group: group, bytes: bytes, totalBytes: totalBytes, isCaughtUp: isCaughtUp,
            wantedReplicas: wantedReplicas, voting: voting, preferredLeader: preferredLeader,
            upcomingVoters: upcomingVoters, inSync: inSync, hasNoneInSync: hasNoneInSync, refusal: refusal,
            written: written, traffic: traffic, peers: peers, minInSync: minInSync, copyStopsWrites: copyStopsWrites,
            surplusVoters: surplusVoters, position: position, soleCopies: soleCopies, disk: disk,
            nonVoters: nonVoters
        ).encode(to: encoder)
    }
}
