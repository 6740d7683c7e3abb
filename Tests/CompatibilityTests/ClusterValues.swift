import Placement
import SWIM

@testable import Cluster

/// The contents of the recorded packets of the module Cluster. They never change: a later version gets its own packets.
enum ClusterValues {
    static func id(_ number: UInt64) -> MemberID { MemberID(high: 0x0A11_0000_0000_0000, low: number) }

    static let orders = PartitionID(topic: "orders", index: 7)
    private static let domain = ["eu", "eu-a", "r1"]
    private static let index = StatePayload.Inventory(pages: 1, floor: 4)

    /// One value of every kind, with every field set.
    static let payloads: [(name: String, key: StateKey, payload: StatePayload)] = [
        ("attributes", StateKey(.attributes), .attributes(attributes)),
        ("inventory", StateKey(.inventory), .inventory(index)),
        ("replicas", StateKey(.replicas, page: 3), .replicas(reports)),
        ("tenure", StateKey(.tenure), .tenure(tenure)),
        ("steps", StateKey(.steps), .steps(steps)),
        ("moves", StateKey(.moves), .moves(.init(epoch: 7, generation: 3, elements: [move]))),
        ("refusals", StateKey(.refusals), .refusals(.init(epoch: 7, generation: 3, elements: [refusal]))),
        ("directives", StateKey(.directives), .directives(index)),
        ("directivePages", StateKey(.directivePages), .directivePages(directives)),
        ("observations", StateKey(.observations), .observations(index)),
        ("observationPages", StateKey(.observationPages), .observationPages(observations)),
        ("holds", StateKey(.holds), .holds(holds)),
        ("existence", StateKey(.existence), .existence(index)),
        ("existencePages", StateKey(.existencePages), .existencePages(ranges)),
    ]

    private static let attributes: NodeAttributes = {
        var attributes = NodeAttributes(domain: domain, weight: 2_500)
        attributes.capacity = 1 << 40
        attributes.tags = [.init(key: "disk", value: "nvme"), .init(key: "größe", value: "")]
        return attributes
    }()

    private static let reports = [
        ReplicaReport(
            partition: orders,
            group: GroupConfiguration(
                index: 300, epoch: 6, voters: [id(1), id(2), id(3)], learners: [id(4)], leader: id(2)),
            bytes: 1 << 20, totalBytes: 1 << 30, isCaughtUp: false),
        ReplicaReport(
            partition: PartitionID(topic: "audit", index: 0),
            group: GroupConfiguration(index: 1, epoch: 1, voters: [id(1)]), bytes: 9, totalBytes: 9, isCaughtUp: true),
    ]

    private static let tenure: TenureAnnouncement = {
        var tenure = TenureAnnouncement(epoch: 7, isActive: true)
        (tenure.generation, tenure.lowerBound, tenure.floor) = (3, 11, 5)
        (tenure.stepPages, tenure.movePages, tenure.refusalPages, tenure.holdPages) = (1, 2, 3, 4)
        return tenure
    }()

    private static let steps: [ReplicaStep] = {
        let actions: [ReplicaStep.Action] = [
            .create(voters: [id(1), id(2), id(3)]), .addLearner(id(4)), .promote(id(4), demoting: nil),
            .promote(id(4), demoting: id(3)), .demote(id(3)), .removeLearner(id(3)), .transferLeader(to: id(2)),
        ]
        return actions.enumerated().map { number, action in
            ReplicaStep(
                partition: PartitionID(topic: "orders", index: number), epoch: 7, generation: UInt64(9 + number),
                action: action, expectedIndex: 4, expectedVoters: [id(1), id(2)], leader: id(1),
                bytesPerSecond: number == 1 ? 1 << 33 : nil)
        }
    }()

    private static let move: PlannedMove = {
        let move = Move(
            partition: orders, class: .recover, add: ["n4", "n5"], remove: ["n3"], leaderBefore: "n3",
            leaderAfter: "n1",
            bytes: 1 << 40, reasons: [Reason(rule: "replica-missing", text: "n3 has been dead for 16 m")])
        var planned = PlannedMove(ordinal: 2, move: move, state: .waiting)
        (planned.bytesPerSecond, planned.idle) = (1 << 21, 77)
        planned.wait = Reason(rule: "budget", text: "n4 in 2/2")
        return planned
    }()

    private static let refusal = Refusal(partition: orders, reason: Reason(rule: "no-rack", text: "none is left"))

    private static func record(
        _ directive: Directive, _ stamp: UInt64, age: Nanoseconds = 0, lost: MemberID? = nil, ending: Reason? = nil
    ) -> DirectiveEntry {
        var record = DirectiveEntry(
            lost.map { .loss(of: $0) } ?? .directive(directive), stamp: stamp, author: id(stamp), elapsed: age,
            asOf: nil)
        record.ending = ending
        return record
    }

    static let directives: [DirectiveEntry] = [
        record(.drain(node: "n1", within: .seconds(30)), 1 << 40, age: .seconds(4)),
        record(.drain(node: "n2", within: nil), 2), record(.cordon(node: "n3"), 3),
        record(.uncordon(node: "n4"), 4, ending: Reason(rule: "done", text: "at once")),
        record(.maintenance(node: "n5", duration: .seconds(1 << 20)), 5, age: .milliseconds(1)),
        record(.replace(node: "n6", successor: "n7"), 6), record(.pause, 7), record(.resume, 8),
        record(.rollback, 9), record(.cancel(partition: nil), 10), record(.cancel(partition: orders), 11),
        record(.confirm, 12, lost: id(7)),
    ]

    private static let observations = [
        Observation(id(3), absence: .seconds(1 << 20), probation: .milliseconds(7)),
        Observation(id(4), absence: 0, name: "n4", attributes: NodeAttributes(domain: domain, weight: 500)),
        Observation(id(5), probation: .seconds(2)),
    ]

    private static let holds: [Hold] = {
        let (missing, soon) = (NameList(["n1", "n2", "n3", "n4", "n5", "n6", "n7"]), Hold.publication + .seconds(2))
        return [
            .noQuorum(missing: missing, voters: 9), .uncoordinated(voters: 3),
            .waitingForMembers(present: 4, expected: 5, silent: missing, until: soon),
            .waitingForMembers(present: 4, expected: 5, silent: NameList([]), until: nil),
            .uncertain(partitions: 300, expected: 5), .invalidInput("n1 twice"), .paused, .rolledBack, .rollingBack,
            .stabilizing(until: soon), .recoverDelay(name: "n1", until: soon),
            .massFailure(missing: missing, known: 19, limit: 3), .minority(missing: missing, known: 9, percent: 50),
            .unconfirmed(name: "n1", deathVotes: 1, needed: 2), .maintenance(name: "n1", until: soon),
            .flapping(name: "n1", until: soon), .drainLate(name: "n1", left: 3),
            .successorMissing(name: "n1", successor: "n2"), .cancelled(orders), .cancelled(nil),
            .brokerSilent(name: "n1"), .unreported(name: "n1", replicas: 300, until: soon),
            .avoided(name: "n1", orders, until: soon),
        ]
    }()

    private static let ranges = [
        PartitionRange(topic: "audit", indices: 0...99_999), PartitionRange(topic: "orders", indices: 0...0),
        PartitionRange(topic: "orders", indices: 300...Int(Int32.max)),
    ]
}

extension ClusterValues {
    /// A value as its owner publishes it.
    static func entry(_ key: StateKey, _ payload: StatePayload) -> StateEntry {
        StateEntry(owner: id(9), key: key, version: 1_763_735_527 << 24 + 5, value: encoded(payload), payload: payload)
    }

    private static func encoded(_ payload: StatePayload) -> [UInt8] {
        switch payload {
        case .attributes(let attributes): attributes.encoded()
        case .tenure(let tenure): tenure.encoded()
        case .inventory(let index), .directives(let index), .observations(let index), .existence(let index),
            .agentless(let index):
            index.encoded()
        case .replicas(let reports): page(ReplicaPage(), of: reports).encoded()
        case .steps(let steps): page(StepPage(), of: steps).encoded()
        case .moves(let moves):
            page(MovePage(epoch: moves.epoch, generation: moves.generation), of: moves.elements).encoded()
        case .refusals(let refusals):
            // They begin like the moves of a plan.
            MovePage(epoch: refusals.epoch, generation: refusals.generation).encoded()
                + refusals.elements.flatMap { $0.encoded() }
        case .directivePages(let records): records.flatMap { $0.encoded(at: nil) }
        case .observationPages(let observations): observations.flatMap(\.bytes)
        case .holds(let holds): holds.flatMap { $0.encoded(at: Hold.publication) }
        case .existencePages(let ranges, _): ranges.flatMap(\.bytes)
        case .agentlessPages(let brokers): brokers.flatMap(\.bytes)
        }
    }

    private static func page<Page: StatePage>(_ page: Page, of elements: [Page.Element]) -> Page {
        var page = page
        for element in elements { page.append(element) }
        return page
    }
}
