import MusterAPI
import SWIM
import TestSupport
import Testing

@testable import Cluster
@testable import Muster

/// Events, tags and last words arrive in any order.
@Suite(.realTime) struct MemberFeedTests {
    /// A node's member list and views, and one subscriber.
    private struct Bench {
        var feed: MemberFeed
        var now = Instant(nanoseconds: 0)
        /// What the next view will show.
        var members: [String: MemberView] = [:]
        private var revision: UInt64 = 1
        private var edition = Edition(ClusterView(), number: 1, revision: 1)
        private var elements: [MembershipEvents.Element] = [.snapshot([], revision: 1)]

        /// Begins with the member n2, which is known with its tags.
        init(tellsTags: Bool = false) {
            feed = MemberFeed(tellsTags: tellsTags)
            happen(.joined, "n2")
            describe("n2", role: "broker")
            publish()
            _ = read()
        }

        mutating func happen(_ kind: MembershipEvent.Kind, _ name: String, boot: UInt64 = 1) {
            let states: [MembershipEvent.Kind: MemberState] = [.suspected: .suspect, .died: .dead, .left: .left]
            let former = members[name]
            let member = Member(
                id: MemberID(high: 0, low: UInt64(name.utf8.last ?? 0)), name: name,
                endpoint: Endpoint(ipv4: 1, port: 1),
                incarnation: Incarnation(bootEpoch: boot), state: kind == .forgotten ? .left : states[kind] ?? .alive)
            var view = former ?? MemberView(member: member, stateAge: 0, attributes: nil, replicas: 0, leaders: 0)
            if view.member.incarnation != member.incarnation {
                (view.areAttributesCurrent, view.isGoneForGood) = (false, false)
            }
            view.member = member
            members[name] = kind == .forgotten ? nil : view
            revision += 1
            elements.append(.change(MembershipEvent(kind: kind, member: member), revision: revision))
        }

        mutating func describe(_ name: String, role: String) {
            members[name]?.attributes = NodeAttributes(domain: ["r1"], tags: [.init(key: "role", value: role)])
            members[name]?.protocolVersion = 5
            members[name]?.areAttributesCurrent = true
        }

        mutating func publish() {
            var view = ClusterView()
            view.members = Array(members.values)
            edition = Edition(view, number: edition.number + 1, revision: revision)
        }

        mutating func read(isLast: Bool = false) -> [String] {
            defer { elements = [] }
            return (feed.take(elements, edition, at: now) + (isLast ? feed.finish(edition) : [])).map { line in
                let member = line.member
                let words = [
                    line.change?.rawValue ?? line.type.rawValue, member?.name, member?.domain?.first,
                    member?.tags?["role"], member?.departure?.rawValue,
                    member?.formerBrokerState.map { "\($0) to \(member?.brokerState ?? .unknown)" },
                ]
                return words.compactMap(\.self).joined(separator: " ")
            }
        }

        mutating func readNextView() -> [String] {
            publish()
            return read()
        }
    }

    @Test func aJoinWaitsForTheTagsAndADeathGoesAhead() {
        var bench = Bench(tellsTags: true)
        bench.happen(.joined, "n3")
        #expect(bench.readNextView() == [])
        bench.happen(.died, "n2")
        #expect(bench.read() == ["died n2 r1 broker"])
        bench.describe("n3", role: "gateway")
        #expect(bench.readNextView() == ["joined n3 r1 gateway"])
        #expect(bench.readNextView() == [] && bench.feed.deadline == nil)
    }

    @Test func everyChangeOfABrokerHasALineOfItsOwn() {
        var bench = Bench()
        bench.members["n2"]?.brokerFinding.state = .up
        #expect(bench.readNextView() == ["updated n2 r1 broker unknown to up"])
        bench.happen(.died, "n2")
        bench.members["n2"]?.brokerFinding.state = .down
        #expect(bench.readNextView() == ["died n2 r1 broker", "updated n2 r1 broker up to down"])
        #expect(bench.readNextView() == [])
    }

    @Test func aJoinDoesNotWaitForEver() throws {
        var bench = Bench(tellsTags: true)
        bench.happen(.joined, "n3")
        #expect(bench.readNextView() == [])
        bench.now = try #require(bench.feed.deadline)
        #expect(bench.read() == ["joined n3"])
        bench.describe("n3", role: "gateway")
        #expect(bench.readNextView() == ["tags n3 r1 gateway"])
    }

    @Test(arguments: ["n2", "n3"]) func lateTagsCorrectThePlainStream(name: String) throws {
        var bench = Bench()
        bench.happen(.joined, name, boot: 2)
        #expect(bench.readNextView() == [])
        bench.now = try #require(bench.feed.deadline)
        #expect(bench.read() == [name == "n2" ? "joined n2 r1 broker" : "joined n3"] && bench.feed.needsViews)
        bench.describe(name, role: "gateway")
        #expect(bench.readNextView() == ["updated \(name) r1 gateway"] && !bench.feed.needsViews)
    }

    @Test func theEventsOfOneMemberStayInOrder() {
        var bench = Bench()
        bench.happen(.joined, "n3")
        bench.happen(.suspected, "n3")
        bench.happen(.left, "n3")
        #expect(bench.read() == ["joined n3", "suspected n3"])
        #expect(bench.read(isLast: true) == ["left n3 forNow"])
    }

    @Test(arguments: [MembershipEvent.Kind.joined, .updated])
    func aRestartedMemberComesWithItsNewTags(kind: MembershipEvent.Kind) {
        var bench = Bench(tellsTags: true)
        bench.happen(kind, "n2", boot: 2)
        #expect(bench.readNextView() == [])
        bench.describe("n2", role: "gateway")
        #expect(bench.readNextView() == ["\(kind) n2 r1 gateway"])
    }

    @Test(arguments: [false, true]) func changedTagsAreALineOnlyOnRequest(isAsked: Bool) {
        var bench = Bench(tellsTags: isAsked)
        #expect(bench.feed.needsViews == isAsked)
        bench.describe("n2", role: "gateway")
        #expect(bench.readNextView() == (isAsked ? ["tags n2 r1 gateway"] : []))
        bench.members["n2"]?.attributes?.weight = 2000
        #expect(bench.readNextView() == [])
        bench.happen(.suspected, "n2")
        #expect(bench.read() == ["suspected n2 r1 gateway"])
    }

    /// A slow subscriber finds events from before the view and from after it.
    @Test func aViewTakesItsPlaceAmongTheEvents() {
        var bench = Bench(tellsTags: true)
        bench.happen(.suspected, "n2")
        bench.describe("n2", role: "gateway")
        bench.publish()
        bench.happen(.died, "n2")
        #expect(bench.read() == ["suspected n2 r1 gateway", "tags n2 r1 gateway", "died n2 r1 gateway"])
    }

    @Test func aLeaveWaitsForTheViewThatTellsWhetherItIsForGood() {
        var bench = Bench()
        bench.happen(.left, "n2")
        bench.members["n2"]?.isGoneForGood = true
        #expect(bench.read() == [] && bench.feed.needsViews)
        #expect(bench.readNextView() == ["left n2 r1 broker forGood"] && !bench.feed.needsViews)
        bench.happen(.forgotten, "n2")
        #expect(bench.readNextView() == ["forgotten n2 r1 broker forGood"])
    }

    @Test(arguments: [false, true]) func aLateWordOrARemovalRepeatsTheLeaveOnce(isRemoved: Bool) {
        var bench = Bench()
        bench.happen(.left, "n2")
        #expect(bench.readNextView() == ["left n2 r1 broker forNow"] && bench.feed.needsViews)
        #expect(bench.readNextView() == [])
        if isRemoved { bench.members["n2"] = nil } else { bench.members["n2"]?.isGoneForGood = true }
        #expect(bench.readNextView() == ["left n2 r1 broker forGood"])
        #expect(bench.readNextView() == [])
    }

    @Test(arguments: [MembershipEvent.Kind.died, .left])
    func aMissedDepartureWaitsForTheLabels(kind: MembershipEvent.Kind) {
        var bench = Bench()
        bench.happen(kind, "n3")
        bench.members["n3"]?.areAttributesAwaited = true
        #expect(bench.read() == [] && bench.readNextView() == [])
        bench.describe("n3", role: "web")
        bench.members["n3"]?.areAttributesAwaited = false
        #expect(bench.readNextView() == [kind == .died ? "died n3 r1 web" : "left n3 r1 web forNow"])
    }

    @Test func labelsThatComeAfterADeathFollowAsTags() {
        var bench = Bench(tellsTags: true)
        bench.happen(.died, "n3")
        #expect(bench.readNextView() == ["died n3"])
        bench.describe("n3", role: "web")
        #expect(bench.readNextView() == ["tags n3 r1 web"] && bench.readNextView() == [])
    }

    @Test func aRemovedMemberKeepsItsTags() {
        var bench = Bench()
        bench.happen(.left, "n2")
        bench.members["n2"] = nil
        #expect(bench.readNextView() == ["left n2 r1 broker forGood"])
    }

    @Test func aLaterLeaveDoesNotChangeAnEarlierRestart() {
        var bench = Bench()
        bench.happen(.left, "n2")
        bench.happen(.joined, "n2", boot: 2)
        bench.happen(.left, "n2", boot: 2)
        bench.members["n2"]?.isGoneForGood = true
        #expect(
            bench.readNextView() == ["left n2 r1 broker forNow", "joined n2 r1 broker", "left n2 r1 broker forGood"])
    }
}
