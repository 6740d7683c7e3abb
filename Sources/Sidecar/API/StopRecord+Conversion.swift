import Cluster
import MusterAPI
import Placement
import SWIM

extension StopRecord {
    /// An answer in words.
    ///
    /// - Parameter hasAgents: whether scheduled shutdowns are known.
    init(
        _ answer: StopAnswer, of node: String, names: (MemberID) -> String, words: BrokerWords = BrokerWords(),
        hasAgents: Bool = true
    ) {
        self.init(
            node: node, safe: answer.isYes, leaders: answer.led.count, endangered: answer.endangered.count,
            unprotected: answer.unprotected.count)
        let text = StopWords(answer: answer, words: words)
        onlyCopies = text.list(answer.onlyCopies)
        unavailable = text.list(answer.unprotected + answer.stalled, answer.unprotectedWatched + answer.stalledWatched)
        loses = text.list(answer.lost)
        alsoStopping = answer.first.map(names)
        rollConflict = answer.conflict.map(text.conflict)
        if !answer.missingFlags.isEmpty { flags = answer.missingFlags.map(\.rawValue) }
        switch answer.outlook {
        case .mayStop: if !answer.isYes { onlyStalls = true }
        case .hurts: (hurts, handsOver) = (true, answer.isMovingLeaders ? true : nil)
        case .handsOver: handsOver = true
        case .unknown: break
        }
        let reasons =
            answer.outlook == .mayStop
            ? text.remarks(names: names) : text.objections(names: names, hasAgents: hasAgents)
        if !reasons.isEmpty { reason = reasons.joined(separator: "; ") }
    }
}

extension RollObstacle {
    func text(words: BrokerWords) -> String {
        switch self {
        case .agentMissing: "its agent is not responding"
        case .brokerDown: "it is not responding"
        case .weakens(let partitions, let watched):
            "\(StopWords(answer: StopAnswer(), words: words).list(partitions, watched) ?? "a partition") would lose another replica"
        case .lastVoter: "a Muster voter is down, and the voters would lose quorum without this one"
        case .uncoordinated: "there is no coordinator to transfer its leadership"
        case .unknown: "this agent cannot determine the state of its partitions"
        }
    }
}

private struct StopWords {
    let answer: StopAnswer
    let words: BrokerWords

    /// What will suffer from a stop that no waiting makes safer.
    func remarks(names: (MemberID) -> String) -> [String] {
        guard !answer.isShutdown else { return ["the whole cluster is being stopped"] + [losses].compactMap(\.self) }
        var remarks = outages(names: names) + blindSpots(names: names)
        if answer.isLeading {
            remarks.append(
                "it leads \(list(answer.led) ?? "partitions"), and Muster only monitors, so writes wait until "
                    + "the broker elects new leaders")
        }
        return remarks + (list([], answer.ledWatched).map { ["it still leads \($0)"] } ?? [])
    }

    private func blindSpots(names: (MemberID) -> String) -> [String] {
        var reasons: [String?] = []
        if answer.unreported > 0 {
            reasons.append(
                "Muster cannot check \(Units.count(answer.unreported, words.group)) on its broker ('muster status' there says why)"
            )
        }
        if answer.unshown > 0 {
            reasons.append("this agent's broker cannot see all partitions of that node (run this there)")
        }
        reasons += [answer.unseen, answer.unplaced].map { $0.map { "Muster cannot see \($0)" } }
        if !answer.slow.isEmpty {
            reasons.append(
                "the broker on \(answer.slow.map(names).joined(separator: ", ")) is slow or down, so its replicas are in doubt"
            )
        }
        if answer.isBlind || answer.needsLook {
            reasons.append("this agent cannot query its own broker about that node ('muster status' says why)")
        }
        return reasons.compactMap(\.self)
    }

    /// Why the node cannot stop yet.
    func objections(names: (MemberID) -> String, hasAgents: Bool) -> [String] {
        var reasons: [String?] = blindSpots(names: names)
        reasons.append(
            list(answer.led).map {
                "it leads \($0)" + (answer.isCoordinated ? "" : ", and there is no coordinator to transfer leadership")
            })
        let isOne = answer.earlier.count == 1
        let orScheduled = hasAgents ? " or \(isOne ? "has" : "have") a shutdown scheduled" : ""
        let lack = answer.isBelowMinimum ? "would fall below \(words.minimum)" : "would lose quorum"
        reasons.append(
            list(answer.endangered).map {
                "\($0) \(lack)"
                    + (Self.alsoStopping(answer.earlier.map(names)).map { ", because \($0)\(orScheduled)" } ?? "")
            })
        reasons.append(list([], answer.endangeredWatched).map { "\($0) would have too few members in sync" })
        if answer.isHandingOver { reasons.append(list([], answer.ledWatched).map { "it leads \($0)" }) }
        if reasons.allSatisfy({ $0 == nil }) { reasons.append("the other members must be notified first") }
        // Waiting does not end this, so the operator learns it before any leader has moved.
        return reasons.compactMap(\.self) + outages(names: names)
    }

    private func outages(names: (MemberID) -> String) -> [String] {
        let cause = Self.alsoStopping(answer.stalling.map(names)) ?? "the broker needs all replicas in sync"
        let stalls = list(answer.stalled, answer.stalledWatched).map {
            "\($0) will be unavailable for writes without it, because \(cause)"
        }
        let interruptions = list(answer.unprotected, answer.unprotectedWatched).map {
            "\($0) will be unavailable without it, because there are too few replicas"
        }
        return [stalls, interruptions, losses].compactMap(\.self)
    }

    private static func alsoStopping(_ names: [String]) -> String? {
        names.isEmpty ? nil : "\(names.joined(separator: ", ")) \(names.count == 1 ? "is" : "are") also stopping"
    }

    func conflict(_ conflict: RollConflict) -> String {
        switch conflict {
        case .partitions(let partitions): "\(list(partitions) ?? "a partition") would lose two replicas at once"
        case .watched(let groups): "\(list([], groups) ?? "a group") would have too few members in sync"
        case .voters: "Muster's voters would lose quorum"
        }
    }

    private var losses: String? {
        list(answer.lost).map { "the messages of \($0) will be lost, because they exist only in its memory" }
    }

    /// `orders/3 and 4 other partitions, consumer orders/billing`; nil if there are none.
    func list(_ partitions: [PartitionID], _ watched: [WatchedGroup.ID] = []) -> String? {
        var parts: [String] = []
        if let first = partitions.first {
            let others = partitions.count - 1
            parts.append(
                "\(first)" + (others == 0 ? "" : " and \(others) other \(words.group)\(others == 1 ? "" : "s")"))
        }
        if !watched.isEmpty {
            let named = watched.prefix(5).map(\.description)
            parts.append(
                named.joined(separator: ", ")
                    + (watched.count > named.count ? " and \(watched.count - named.count) more" : ""))
        }
        return parts.isEmpty ? nil : parts.joined(separator: ", ")
    }
}
