import Cluster
import Muster
import MusterAPI
import Placement
import SWIM

extension AgentQueries {
    /// Whether a member can stop.
    ///
    /// - Parameter name: the member; nil: the agent's own node, which is about to stop and hands its leaders over.
    func stop(_ name: String?) async throws(Problem) -> StopRecord {
        let member = try name.map { name throws(Problem) in try memberView(name).member }
        let askedAt = Instant.now()
        var answer = await source.stopAnswer(for: member?.id, askedAt: askedAt)
        if answer?.needsLook == true {
            await broker?.freshLooks.wait()
            answer = await source.stopAnswer(for: member?.id, askedAt: askedAt)
        }
        guard let answer else {
            throw Problem(type: "not-serving", title: "the node is not running", status: 503)
        }
        let view = source.view
        return StopRecord(
            answer, of: member?.name ?? source.localMember.name, names: AgentQueries.names(view),
            isCoordinated: coordination(view).coordinator != nil,
            seesOthers: !AgentQueries.isAlone(view) || broker?.freshLooks.isOpen == true)
    }
}

extension StopRecord {
    /// - Parameters:
    ///   - isCoordinated: whether there is a coordinator, which can move leaders.
    ///   - seesOthers: whether other agents or an adapter tell how the other brokers are.
    init(
        _ answer: StopAnswer, of node: String, names: (MemberID) -> String, isCoordinated: Bool, seesOthers: Bool = true
    ) {
        self.init(
            node: node, safe: answer.isYes, leaders: answer.led.count, endangered: answer.endangered.count,
            unprotected: answer.unprotected.count)
        var reasons: [String] = []
        let stalled =
            answer.stalled.prefix(1).map { StopRecord.some($0, of: answer.stalled.count) }
            + StopRecord.list(answer.stalledWatched)
        let stalls =
            stalled.joined(separator: ", ")
            + " will refuse writes without it, because the broker needs all members in sync"
        guard !answer.isYesIfStallsAreAccepted else {
            if !answer.isYes {
                onlyStalls = true
                if !stalled.isEmpty { reasons.append(stalls) }
                if answer.isLeading {
                    let led = answer.led.first.map { StopRecord.some($0, of: answer.led.count) } ?? "groups"
                    reasons.append(
                        "it leads \(led), and placement.act is never, so writes wait until the broker has chosen other leaders"
                    )
                }
            }
            let unprotected =
                answer.unprotected.prefix(1).map { StopRecord.some($0, of: answer.unprotected.count) }
                + StopRecord.list(answer.unprotectedWatched)
            if !unprotected.isEmpty {
                reasons.append(
                    unprotected.joined(separator: ", ") + " will be unavailable without it, because of too few replicas"
                )
            }
            reasons += StopRecord.list(answer.ledWatched).map { "it still leads \($0)" }
            if !reasons.isEmpty { reason = reasons.joined(separator: "; ") }
            return
        }
        if seesOthers, !answer.isBlind {
            if !answer.endangered.isEmpty || !answer.endangeredWatched.isEmpty { hurts = true }
            if isCoordinated && !answer.led.isEmpty || answer.isHandingOver { handsOver = true }
        }
        if answer.unreported > 0 {
            reasons.append(
                "Muster cannot judge \(Units.count(answer.unreported, "group")) of its broker ('muster status' there says why)"
            )
        }
        if let unseen = answer.unseen { reasons.append("Muster cannot see \(unseen)") }
        if answer.isBlind || answer.needsLook {
            reasons.append("this agent cannot ask its own broker about that node ('muster status' says why)")
        }
        if let first = answer.led.first {
            let obstacle = isCoordinated ? "" : ", and no coordinator can move leaders"
            reasons.append("it leads \(StopRecord.some(first, of: answer.led.count))\(obstacle)")
        }
        if let first = answer.endangered.first {
            let others = answer.earlier.map(names).joined(separator: ", ")
            let first = StopRecord.some(first, of: answer.endangered.count)
            reasons.append(
                "\(first) would have no majority in sync" + (others.isEmpty ? "" : ", because \(others) stops, too"))
        }
        reasons += StopRecord.list(answer.endangeredWatched).map { "\($0) would have too few members in sync" }
        if answer.isHandingOver { reasons += StopRecord.list(answer.ledWatched).map { "it leads \($0)" } }
        if reasons.isEmpty { reasons.append("the other members must be informed first") }
        // Waiting does not end this, so the operator learns it before any leader has moved.
        if !stalled.isEmpty { reasons.append(stalls) }
        reason = reasons.joined(separator: "; ")
    }

    /// `consumer orders/billing, quorum meta group and 4 more`; nothing if there are none.
    private static func list(_ groups: [WatchedGroup.ID]) -> [String] {
        guard !groups.isEmpty else { return [] }
        let named = groups.prefix(5).map(\.description)
        return [
            named.joined(separator: ", ")
                + (groups.count > named.count ? " and \(groups.count - named.count) more" : "")
        ]
    }

    /// `orders/3 and 4 other partitions`
    private static func some(_ first: PartitionID, of count: Int) -> String {
        count == 1 ? "\(first)" : "\(first) and \(count - 1) other partition\(count == 2 ? "" : "s")"
    }
}
