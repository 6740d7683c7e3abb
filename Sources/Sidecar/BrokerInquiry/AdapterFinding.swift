import Cluster
import SidecarConfiguration

/// One result of an ``AdapterTrial``.
package struct AdapterFinding: Hashable, Encodable, Sendable {
    package enum Verdict: String, Encodable, Sendable {
        case ok
        /// The adapter breaks the contract, or cannot do its work.
        case wrong
        /// The adapter keeps the contract, and leaves out a fact that a promise rests on.
        case missing
        case skipped
    }

    /// What operators rely on.
    package enum Promise: String, Encodable, Sendable {
        case nothingIsLost = "nothing is lost"
        case healthIsTrue = "\"healthy\" is true"
        case stopIsSafe = "\"can stop\" is true"
        case noHarm = "moves do no harm"
        case movesEnd = "repairs end"
    }

    package var result: Verdict
    /// What was tried, or the key that is missing.
    package var subject: String
    package var text: String
    /// The promises that Muster cannot fully keep without the missing key.
    package var promises: [Promise]

    init(_ result: Verdict, _ subject: String, _ text: String, promises: [Promise] = []) {
        self.result = result
        self.subject = subject
        self.text = text
        self.promises = promises
    }

    /// The facts that a look leaves out. Keys that a healthy broker has no use for, such as `alarms`, cannot be judged.
    static func gaps(in look: BrokerLook) -> [AdapterFinding] {
        var gaps: [AdapterFinding] = []
        func need(_ key: String, _ isThere: Bool, for promises: Promise..., otherwise text: String) {
            if !isThere { gaps.append(AdapterFinding(.missing, key, text, promises: promises)) }
        }
        need(
            "cluster", look.rules.cluster != nil, for: .nothingIsLost, .healthIsTrue,
            otherwise: "a node of another cluster is mistaken for a member")
        need(
            "relays", look.relays, for: .healthIsTrue, .movesEnd,
            otherwise: "a broker that leaders cannot reach is not replaced while its agent runs")
        need(
            "watched", look.watched.contains { $0.kind == WatchedGroup.quorum }, for: .healthIsTrue, .stopIsSafe,
            otherwise: "no group has the kind \"quorum\", so a stop may break the broker's metadata quorum")
        need(
            "needs", !look.groups.contains { $0.votes == BrokerLook.Group.Votes.none && $0.needs == nil },
            for: .stopIsSafe, otherwise: "a stop may leave a group with too few in-sync replicas for writes")
        need(
            "room", look.rules.room != nil || look.disks != nil, for: .noHarm,
            otherwise: "a copy may fill a disk, unless node.capacity is set")
        need(
            "bytes", look.groups.isEmpty || look.groups.contains { $0.bytes != nil }, for: .noHarm,
            otherwise: "Muster cannot tell whether a copy fits, nor how long it takes")
        need(
            "tags", look.rules.tags != nil || look.groups.allSatisfy(\.requires.isEmpty), for: .movesEnd,
            otherwise: "groups require tags, and Muster cannot tell whether this node has them")
        need("cancels", look.cancels, for: .noHarm, .movesEnd, otherwise: "a cancelled copy runs to completion")
        need(
            "nodes", !look.rules.nodes.isEmpty, for: .stopIsSafe,
            otherwise: "Muster cannot tell that the broker still lists a removed node")
        need(
            "forget", look.rules.nodes.isEmpty || look.rules.forget != nil, for: .movesEnd,
            otherwise: "'muster status' cannot show the command that removes a node from the broker's cluster")
        need(
            "checks", look.checks, for: .movesEnd,
            otherwise: "a missing permission shows only when the first move is refused")
        return gaps
    }
}
