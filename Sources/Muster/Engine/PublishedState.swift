import Cluster
import NIOCore
import PacketSecurity
package import SWIM
import Synchronization

/// The state that the node's thread publishes, for any thread to read at any time.
final class PublishedState: Sendable {
    /// Whether the members of a view can be taken for those of the cluster.
    struct Freshness: Equatable {
        /// Why the member list may be wrong, and why the batched changes may be; nil if they are current.
        var events: Staleness?
        var changes: Staleness?
        /// Whether the node has started so recently that answers should wait.
        var isWithheld = false
    }

    private struct State {
        var freshness = Freshness(isWithheld: true)
        var view = ClusterView()
        /// When the ages in `view` were right.
        var viewTime: Instant?
        /// Counts the views.
        var viewNumber: UInt64 = 0
        /// The revision of the member list that `view` shows.
        var revision: UInt64 = 0
        /// Nil until a subscriber asks for `view`.
        var edition: Edition?
        var statistics = NodeStatistics()
        /// When the ages in `statistics` were right.
        var statisticsTime = Instant(nanoseconds: 0)
        var local: LocalMember
        var keys: [Keyring.Entry]
    }

    private let state: Mutex<State>

    init(local: LocalMember, keys: [Keyring.Entry] = []) {
        state = Mutex(State(local: local, keys: keys))
    }

    /// The keys in use, without their secrets.
    var keys: [Keyring.Entry] {
        get { state.withLock { $0.keys } }
        set { state.withLock { $0.keys = newValue } }
    }

    var local: LocalMember {
        get { state.withLock { $0.local } }
        set { state.withLock { $0.local = newValue } }
    }

    var freshness: Freshness { state.withLock { $0.freshness } }

    /// The newest counters, with their ages as of now.
    func statistics(at now: Instant) -> NodeStatistics {
        var (statistics, time) = state.withLock { ($0.statistics, $0.statisticsTime) }
        if now > time { statistics.age(by: now - time) }
        return statistics
    }

    /// The newest view, with ages that are right to the second.
    ///
    /// - Complexity: O(1), and once a second O(members).
    func view(at now: Instant) -> ClusterView {
        state.withLock { state in
            if let time = state.viewTime, now - time >= .seconds(1) {
                state.view.age(by: now - time)
                state.viewTime = now
            }
            return state.view
        }
    }

    /// The newest view for subscribers. The first one that asks makes it, outside the lock.
    var edition: Edition {
        let (made, view, number, revision, staleness) = state.withLock {
            ($0.edition, $0.view, $0.viewNumber, $0.revision, $0.freshness.events)
        }
        if let made { return made }
        let edition = Edition(view, number: number, revision: revision, staleness: staleness)
        state.withLock { if $0.viewNumber == number { $0.edition = edition } }
        return edition
    }

    /// - Parameter revision: the revision of the member list that the view shows.
    func publish(_ view: ClusterView, revision: UInt64, freshness: Freshness = Freshness(), at now: Instant) {
        // The old view is released outside the lock: it may be the last reference to a large tree.
        let old = state.withLock { state in
            defer {
                (state.view, state.viewTime, state.edition) = (view, now, nil)
                state.viewNumber += 1
                (state.revision, state.freshness) = (revision, freshness)
            }
            return (state.view, state.edition)
        }
        withExtendedLifetime(old) {}
    }

    /// Changes the published counters, and leaves their ages as they are.
    func update(_ change: (inout NodeStatistics) -> Void) { state.withLock { change(&$0.statistics) } }

    func publish(_ statistics: NodeStatistics, at now: Instant) {
        state.withLock { state in
            state.statistics = statistics
            state.statisticsTime = now
        }
    }
}

extension ClusterView {
    /// The time until a missing member counts as gone, which changes the warnings and holds without any event.
    func lifetime(with settings: ClusterConfiguration) -> Nanoseconds? {
        func remaining(_ member: MemberView, of limit: Nanoseconds) -> Nanoseconds? {
            member.stateAge < limit ? limit - member.stateAge : nil
        }
        // A node that has just started does not miss the members that it has not heard of.
        let own = members.prefix(1).compactMap { remaining($0, of: settings.reportPatience) }
        let dead = members.filter { $0.member.state == .dead }.compactMap { remaining($0, of: settings.recoverAfter) }
        return (own + dead + topics.compactMap(\.newFor)).min()
    }

    /// Limits the ages of this node's own states to the age of the node.
    mutating func limitOwnAges(to age: Nanoseconds) {
        if !members.isEmpty { members[0].stateAge = min(members[0].stateAge, age) }
        coordination.quorumLost = coordination.quorumLost.map { min($0, age) }
        coordination.silence = coordination.silence.map { min($0, age) }
    }
}

extension Instant {
    /// The monotonic clock that nodes use. It stands still while the host is suspended, and ignores changes of the wall
    /// clock.
    package static func now() -> Instant {
        hostStart + NIODeadline.now().uptimeNanoseconds
    }
}
