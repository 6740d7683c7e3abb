import SWIM

/// An operator's approval of a proposal.
struct Approval: Hashable, Codable {
    /// ``ProposalSummary/id``
    var proposal: UInt32
    /// ``ProposalSummary/circumstances``
    var circumstances: UInt64

    init(of summary: ProposalSummary) { (proposal, circumstances) = (summary.id, summary.circumstances) }

    init(from reader: inout PacketReader) throws(WireError) {
        proposal = UInt32(try reader.readNumber(upTo: Int(UInt32.max)))
        circumstances = try reader.readNumber()
    }

    /// proposal · circumstances
    func write(to writer: inout ValueWriter) {
        writer.write(number: UInt64(proposal))
        writer.write(number: circumstances)
    }
}
