import Cluster
import Hummingbird
import Logging
import MusterAPI
import Placement
import SidecarConfiguration

extension APIRouter {
    /// The largest document with topics. It has room for all topics that members can agree on.
    static let topicsLimit = 4 << 20

    /// The routes for topics that the members agree on.
    func addTopics(to router: Router<ConnectionContext>) {
        let (queries, logger) = (queries, logger)
        router.get(route(APIPath.topics)) { _, _ in
            try Self.answer(queries.source.view.topics.map(TopicRecord.init).sorted { $0.name < $1.name })
        }
        router.post(route(APIPath.topics)) { request, _ in
            let text = String(buffer: try await request.body.collect(upTo: Self.topicsLimit))
            let topics = try Self.topics(in: text)
            let preflight = try await check(.declare(topics), despite: Self.overrides(in: request))
            if let objection = await queries.source.declare(topics) { throw Self.problem(objection) }
            // A declaration alone deletes no replica that an operator has added.
            let shrunk = Set(preflight.reassignments.filter { $0.remove.count > $0.add.count }.map(\.partition.topic))
            for topic in topics where Self.overrides(in: request).contains(.yes) && shrunk.contains(topic.name) {
                let order = OperatorOrder.resize(Resize(lowering: topic))
                if let objection = await queries.source.accept(order) { throw Self.problem(objection) }
            }
            let names = topics.map(\.name)
            logger.notice("topics declared", metadata: ["event": "topics-declared", "topics": "\(names)"])
            return try Self.answer(["declared": names])
        }
        router.delete(route(APIPath.topics + "/:name")) { _, context in
            let name = Self.parameter("name", context)
            if let objection = await queries.source.withdraw(topic: name) { throw Self.problem(objection) }
            logger.notice("topic withdrawn", metadata: ["event": "topic-withdrawn", "topics": "\(name)"])
            return try Self.answer(["deleted": name])
        }
    }

    static func topics(in text: String) throws(Problem) -> [TopicDeclaration] {
        do throws(ConfigurationError) {
            return try AgentSettings.topics(parsing: text, file: "topics")
        } catch {
            throw Problem(type: "bad-topics", title: "invalid topics", status: 400, detail: "\(error)")
        }
    }

    private static func problem(_ objection: Reason) -> Problem {
        Problem(
            type: objection.rule, title: "refused", status: ObjectionCode(of: objection) == .unknownTopic ? 404 : 409,
            detail: objection.text)
    }
}

extension TopicRecord {
    init(_ view: TopicView) {
        let topic = view.declaration
        self.init(
            name: topic.name, partitions: topic.partitions, replicationFactor: topic.replicationFactor,
            agreed: view.isAgreed, constraints: topic.constraints.isEmpty ? nil : Constraints(topic.constraints))
    }
}

extension TopicRecord.Constraints {
    fileprivate init(_ demands: [PlacementRule.Demand]) {
        self.init()
        for demand in demands {
            switch demand {
            case .pin(let node): pin = (pin ?? []) + [node]
            case .exclude(let places): exclude = (exclude ?? []) + places.map(TopicRecord.Place.init)
            case .within(let places): within = (within ?? []) + places.map(TopicRecord.Place.init)
            case .excludeLeader(let places): excludeLeader = (excludeLeader ?? []) + places.map(TopicRecord.Place.init)
            case .keep: break
            }
        }
    }
}

extension TopicRecord.Place {
    fileprivate init(_ selector: PlacementRule.Selector) {
        switch selector {
        case .node(let name): self.init(node: name)
        case .domain(let path): self.init(domain: path)
        }
    }
}
