import Cluster
import Placement
import SWIM

/// The picture of a cluster over time: as it was, or as one node believed it to be.
///
/// It keeps only changes. Times are in nanoseconds, and nodes are the indices of their lanes.
package struct ClusterTrack: Hashable, Sendable, Encodable {
    /// One node at one moment. A ``Timeline`` stores it.
    package struct Node: Hashable, Sendable, Codable {
        package enum State: String, Sendable, Codable {
            /// It has not started, or the observer does not know it.
            case absent
            case up, suspect, down, left, paused, cutOff, brokerDown, agentDown
        }

        package var state: State = .absent
        /// Such as `coordinator` or `draining`.
        package var notes: [String] = []
        package var replicas: Int = 0
        package var leaders: Int = 0
        /// Nil if the observer's view is all that is known.
        package var bytes: UInt64?
        package var traffic: UInt64?
    }

    /// A node's new state. It is encoded as an array, because there are many.
    package struct Change: Hashable, Sendable, Encodable {
        package var time: UInt64
        package var lane: Int
        package var node: Node

        package func encode(to encoder: any Encoder) throws {
            var values: any UnkeyedEncodingContainer = encoder.unkeyedContainer()
            try values.encode(time)
            try values.encode(lane)
            try values.encode(node.state.rawValue)
            try values.encode(node.notes)
            try values.encode(contentsOf: [node.replicas, node.leaders])
            try values.encode(contentsOf: [node.bytes, node.traffic].compactMap(\.self))
        }
    }

    /// The running copies between the same nodes. A ``Timeline`` stores it.
    package struct Copies: Hashable, Sendable, Codable {
        /// The leader that sends the data, and the node whose replica is replaced.
        package var leader: Int?
        package var replaced: Int?
        package var target: Int
        package var count: Int = 1
    }

    /// The state of all partitions from a time on. A ``Timeline`` stores it.
    package struct Totals: Hashable, Sendable, Codable {
        package var time: UInt64 = 0
        package var underReplicated: Int = 0
        package var unwritable: Int = 0
        package var copies: [Copies] = []

        private static let mostCopies: Int = 100

        mutating func addCopy(to target: Int, from leader: Int?, replacing replaced: Int?) {
            if let place = copies.firstIndex(where: {
                ($0.leader, $0.replaced, $0.target) == (leader, replaced, target)
            }) {
                copies[place].count += 1
            } else if copies.count < Self.mostCopies {
                copies.append(Copies(leader: leader, replaced: replaced, target: target))
            }
        }
    }

    private enum CodingKeys: CodingKey {
        case observer, changes, totals
    }

    /// After so many changes, the figures of a node are renewed only with its state.
    private static let manyChanges: Int = 20_000

    /// The node whose belief it shows; nil: the truth.
    package let observer: Int?
    package private(set) var changes: [Change] = []
    /// Empty for the beliefs of simulated nodes.
    package private(set) var totals: [Totals] = []
    /// By lane.
    private(set) var latest: [Node] = []

    init(observer: Int?, changes: [Change] = [], totals: [Totals] = []) {
        self.observer = observer
        self.changes = changes
        self.totals = totals
    }

    /// The time between two pictures. It grows, so that a run of any length has a few thousand at most.
    static func interval(at time: UInt64) -> UInt64 { max(200_000_000, time / 500) }

    /// Adds a picture, which has a node for each lane. Lanes that it lacks are absent.
    mutating func add(_ nodes: [Node], at time: UInt64) {
        latest += repeatElement(Node(), count: max(0, nodes.count - latest.count))
        for lane in latest.indices {
            let node: Node = lane < nodes.count ? nodes[lane] : Node()
            let isNews: Bool = node.state != latest[lane].state || node.notes != latest[lane].notes
            guard isNews || node != latest[lane] && changes.count < Self.manyChanges else { continue }
            latest[lane] = node
            changes.append(Change(time: time, lane: lane, node: node))
        }
    }

    mutating func add(_ next: Totals, at time: UInt64) {
        var next: Totals = next
        next.time = totals.last?.time ?? time
        guard next != totals.last else { return }
        next.time = time
        totals.append(next)
    }

    /// Makes the times count from `start`.
    mutating func shift(by start: UInt64) {
        for index in changes.indices { changes[index].time -= min(start, changes[index].time) }
        for index in totals.indices { totals[index].time -= min(start, totals[index].time) }
    }
}

extension ClusterView {
    /// The members as this view has them, by lane.
    func picture(lane: (MemberID) -> Int?) -> [ClusterTrack.Node] {
        var nodes: [ClusterTrack.Node] = []
        for view in members {
            guard let place = lane(view.member.id) else { continue }
            nodes += repeatElement(ClusterTrack.Node(), count: max(0, place + 1 - nodes.count))
            nodes[place].state =
                switch view.member.state {
                case .alive: view.brokerState == .down || view.isBrokerAbsent ? .brokerDown : .up
                case .suspect: .suspect
                case .dead: .down
                case .left: .left
                }
            (nodes[place].replicas, nodes[place].leaders) = (view.replicas, view.leaders)
            if view.member.id == coordination.coordinator { nodes[place].notes.append("coordinator") }
            if view.scheduling != .up { nodes[place].notes.append(view.scheduling.word) }
        }
        return nodes
    }

    /// The partitions and the running copies as this view has them.
    func totals(lane: (String) -> Int?) -> ClusterTrack.Totals {
        var totals: ClusterTrack.Totals = ClusterTrack.Totals()
        for standing in partitions.lazy.map(\.standing) where !standing.voters.isEmpty {
            totals.underReplicated += standing.isUnderReplicated ? 1 : 0
            totals.unwritable += standing.takesWrites ? 0 : 1
        }
        for view in plan?.moves ?? [] where view.state == .catchingUp {
            for (place, name) in view.move.add.enumerated() {
                guard let target = lane(name) else { continue }
                totals.addCopy(
                    to: target, from: view.move.leaderBefore.flatMap(lane),
                    replacing: view.move.remove.dropFirst(place).first.flatMap(lane))
            }
        }
        return totals
    }
}
