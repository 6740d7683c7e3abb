import SWIM

/// Follows a voter list from when a node hears of it until that node has saved and published it.
struct ListKeeper: Codable {
    /// Whether this node can save a list.
    enum Disk: Equatable, Codable {
        case working
        case failing
        /// It fails, and this coordinator has offered to resign, once for the request with this stamp.
        case resigned(request: UInt64?)
    }

    /// The voters in this node's file, sorted. They count until a coordinator has written a list.
    let filed: [String]
    /// The latest list that other members have told of, until this node has adopted it.
    private var heard: VoterList?
    /// What this node has published.
    var told: VoterStatement?
    /// What it publishes once the disk has written.
    var saving: VoterStatement?
    /// Until when it is no fault that the new voters have not elected a coordinator yet.
    var handsOverUntil: Instant?
    var disk = Disk.working
    /// Why the disk fails; nil while it works.
    var diskFailure: String?

    init(filed: [String]) { self.filed = VoterList(filed).voters }

    /// The list with which a node starts. A node whose file names no voters never has any.
    func list(restoring saved: VoterList?) -> VoterList {
        guard let saved, !filed.isEmpty else { return VoterList(filed) }
        return saved
    }

    /// A member has a written list.
    mutating func hear(_ list: VoterList, beside own: VoterList) {
        if !filed.isEmpty, list.stamp > max(own.stamp, heard?.stamp ?? own.stamp) { heard = list }
    }

    mutating func takeHeard() -> VoterList? { heard.take() }
}
