import SWIM

/// What a coordinator publishes about its tenure, with the numbers of pages of its plan and steps.
struct TenureAnnouncement: Hashable, Codable, Sendable {
    /// The promised epoch.
    var epoch: UInt64
    /// False: the owner no longer coordinates, and its pages are void.
    var isActive: Bool
    /// Counts the plans; 0 before the first one, and as long as the owner's last plan of an earlier tenure stays.
    var generation: UInt64 = 0
    /// The fewest replicas that any plan would have had to copy.
    var lowerBound = 0
    /// The number of pages of steps.
    var stepPages = 0
    /// The number of pages of moves.
    var movePages = 0
    /// The number of pages of refusals.
    var refusalPages = 0
    /// The number of pages of holds.
    var holdPages = 0
    /// Pages with versions below this are of an earlier tenure and void.
    var floor: UInt64 = 0
    /// What the coordinator proposes.
    var proposal: ProposalSummary?
    /// The number of pages of the proposal's moves.
    var proposalPages = 0

    /// Whether the moves stay valid that the owner published in an earlier tenure, or before it was restarted. Until
    /// there is a new plan, the old one is continued, and can be undone.
    private var keepsMoves: Bool { generation == 0 && movePages == 0 }

    /// Whether a page with this number and version is void.
    func voids(_ kind: StateKey.Kind, page: UInt16, version: UInt64, own: UInt64) -> Bool {
        if kind == .moves, keepsMoves { return false }
        let pages =
            switch kind {
            case .steps: stepPages
            case .moves: movePages
            case .refusals: refusalPages
            case .holds: holdPages
            case .proposal: proposalPages
            case .attributes, .inventory, .replicas, .tenure, .directives, .directivePages, .observations,
                .observationPages, .existence, .existencePages, .agentless, .agentlessPages:
                0
            }
        return version < floor || Int(page) >= pages && version < own
    }
}

extension TenureAnnouncement {
    init(from reader: inout PacketReader) throws(WireError) {
        epoch = try reader.readEpoch()
        isActive = try reader.readFlag()
        generation = try reader.readNumber()
        lowerBound = try reader.readNumber(upTo: Int(Int32.max))
        stepPages = try reader.readNumber(upTo: Int(UInt16.max))
        movePages = try reader.readNumber(upTo: Int(UInt16.max))
        refusalPages = try reader.readNumber(upTo: Int(UInt16.max))
        holdPages = try reader.readNumber(upTo: Int(UInt16.max))
        floor = try reader.readNumber()
        guard reader.remaining > 0 else { return }
        proposalPages = try reader.readNumber(upTo: Int(UInt16.max))
        proposal = try ProposalSummary(from: &reader)
    }

    func encoded() -> [UInt8] {
        var writer = ValueWriter()
        writer.write(number: epoch)
        writer.write(isActive ? 1 : 0 as UInt8)
        writer.write(number: generation)
        writer.write(number: lowerBound)
        writer.write(number: stepPages)
        writer.write(number: movePages)
        writer.write(number: refusalPages)
        writer.write(number: holdPages)
        writer.write(number: floor)
        if let proposal {
            writer.write(number: proposalPages)
            proposal.write(to: &writer)
        }
        return writer.bytes
    }
}
