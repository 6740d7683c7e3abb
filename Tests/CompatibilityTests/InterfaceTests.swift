import Cluster
import Foundation
import Hummingbird
import Logging
import Muster
import MusterAPI
import SWIM
import Testing

@testable import Sidecar

/// Programs still find every route and every field of an agent, and a later client understands an earlier agent.
@Suite struct InterfaceTests {
    /// Reads an answer and writes it again.
    private typealias Form = @Sendable (Data) throws -> Data

    private static func form<Answer: Codable & SendableMetatype>(_: Answer.Type) -> Form {
        { try JSONEncoder().encode(try JSONDecoder().decode(Answer.self, from: $0)) }
    }

    /// The type of the answer to each request. `*` stands for a name.
    private static let forms: [String: Form] = [
        "GET /livez": form([String: Bool].self), "GET /readyz": form(Readiness.self),
        "GET /v1/status": form(Status.self), "GET /v1/members": form([MemberRecord].self),
        "GET /v1/members/*": form(MemberRecord.self), "GET /v1/partitions": form([PartitionRecord].self),
        "GET /v1/partitions/*/*": form(PartitionRecord.self),
        "GET /v1/partitions/*/*/explanation": form(ExplanationRecord.self), "GET /v1/plan": form(PlanRecord.self),
        "GET /v1/directives": form([DirectiveRecord].self), "GET /v1/events": form(EventRecord.self),
        "GET /v1/changes": form(ChangeRecord.self), "GET /v1/broker": form(BrokerRecord.self),
        "POST /v1/directives": form(DirectiveRequest.self), "POST /v1/leave": form([String: Bool].self),
        "muster status": form(Status.self), "muster members": form([MemberRecord].self),
        "muster members *": form(MemberRecord.self), "muster partitions list": form([PartitionRecord].self),
        "muster partitions who */*": form(PartitionRecord.self),
        "muster partitions explain */*": form(ExplanationRecord.self), "muster plan show": form(PlanRecord.self),
        "muster plan wait": form(Status.self), "muster cordon *": form(DirectiveRecord.self),
    ]

    /// The same for the requests that later releases added.
    private static let laterForms: [String: Form] = [
        "GET /v1/examination": form([ExaminationRecord].self), "GET /v1/topics": form([TopicRecord].self),
        "GET /v1/scale": form(ScaleRecord.self), "GET /v1/keys": form(KeyExchangeRecord.self),
        "GET /v1/members/*/stop": form(StopRecord.self), "POST /v1/reload": form(ReloadRecord.self),
    ]

    /// A line of the file: the request, the status, and the answer.
    private struct Answer {
        var question: String
        var status: Int
        var body: Data

        init?(_ line: String) {
            let parts = line.split(separator: "\t").map(String.init)
            guard parts.count == 3, let status = Int(parts[1]) else { return nil }
            (question, self.status, body) = (parts[0], status, Data(parts[2].utf8))
        }

        /// Whether the request matches a pattern.
        func isOf(_ pattern: String) -> Bool {
            let separators = CharacterSet(charactersIn: "/ ")
            let words = question.prefix { $0 != "?" }.components(separatedBy: separators)
            let others = pattern.components(separatedBy: separators)
            return words.count == others.count && zip(words, others).allSatisfy { $0 == $1 || $1 == "*" }
        }
    }

    /// Checks that today's types keep every field of a file's answers. Returns the patterns of the requests that succeeded.
    private func checkAnswers(in file: String) throws -> Set<String> {
        let forms = Self.forms.merging(Self.laterForms) { first, _ in first }
        var seen: Set<String> = []
        for line in try Recorded.lines(file) {
            let answer = try #require(Answer(line))
            let pattern = forms.keys.first { answer.isOf($0) } ?? ""
            let isProblem = answer.status >= 400 && pattern != "GET /readyz"
            if !isProblem { seen.insert(pattern) }
            let again = try (isProblem ? Self.form(Problem.self) : #require(forms[pattern]))(answer.body)
            let losses = try JSONValue(answer.body).losses(in: try JSONValue(again))
            #expect(losses == [], "\(answer.question)")
        }
        return seen
    }

    @Test func everyFieldIsKept() throws {
        #expect(try checkAnswers(in: "interface/answers.txt") == Set(Self.forms.keys))
    }

    @Test(arguments: Release.supported)
    func everyFieldOfALaterReleaseIsKept(release: Release) throws {
        #expect(try Set(Self.laterForms.keys).subtracting(checkAnswers(in: release.file("answers.txt"))) == [])
    }

    private typealias Vocabulary = @Sendable (String) -> Bool

    private static func words<Word: RawRepresentable<String> & SendableMetatype>(_: Word.Type) -> Vocabulary {
        { Word(rawValue: $0) != nil }
    }

    private static let vocabularies: [String: Vocabulary] = [
        "BrokerOperation": words(BrokerOperation.self), "BrokerRecord.State": words(BrokerRecord.State.self),
        "BrokerWord.Result": words(BrokerWord.Result.self), "DesiredRecord.Kind": words(DesiredRecord.Kind.self),
        "DirectiveRecord.State": words(DirectiveRecord.State.self),
        "DirectiveRequest.Action": words(DirectiveRequest.Action.self),
        "EventRecord.Kind": words(EventRecord.Kind.self), "EventRecord.Change": words(EventRecord.Change.self),
        "MemberRecordState": words(MemberRecordState.self), "PartitionRecord.Role": words(PartitionRecord.Role.self),
        "PartitionRecord.ReplicaState": words(PartitionRecord.ReplicaState.self),
        "PartitionRecord.Condition": words(PartitionRecord.Condition.self),
        "PlanRecord.MoveClass": words(PlanRecord.MoveClass.self),
        "PlanRecord.MoveState": words(PlanRecord.MoveState.self),
    ]

    /// Words that may occur in fields, because not all of them occur in the recorded answers.
    @Test func everyWordIsKnown() throws {
        for line in try Recorded.lines("interface/words.txt") {
            let parts = line.split(separator: ": ")
            let isKnown = try #require(Self.vocabularies[String(parts[0])])
            for word in parts[1].split(separator: " ") { #expect(isKnown(String(word)), "\(parts[0])") }
        }
    }

    @Test func everyRouteIsThere() throws {
        let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        let queries = AgentQueries(source: SilentSource(), cluster: "c", hasSeeds: false)
        let router = APIRouter(queries: queries, logger: logger, leave: {}).make()
        let routes = router.routes.map { route in
            let path = "\(route.path)".split(separator: "/").map { $0.contains("{") || $0.hasPrefix(":") ? "*" : $0 }
            return "\(route.method) /" + path.joined(separator: "/")
        }
        for route in try Recorded.lines("interface/routes.txt") { #expect(routes.contains(route)) }
    }

    /// The requests of released programs still have the same meaning: one action per line, with its parameters.
    @Test func everyRequestIsTaken() throws {
        let requests: [DirectiveRequest] = [
            .init(.drain, node: "n3", seconds: 3600), .init(.drain, node: "n3"), .init(.cordon, node: "n3"),
            .init(.uncordon, node: "n3"), .init(.maintenance, node: "n3", seconds: 1800.5),
            .init(.replace, node: "n3", successor: "n7"), .init(.pause), .init(.resume), .init(.cancel),
            .init(.cancel, partition: "orders/3"), .init(.rollback), .init(.confirm),
        ]
        let recorded = try Recorded.lines("interface/requests.txt").map {
            try APIRouter.directiveRequest(Data($0.utf8))
        }
        #expect(recorded == requests)
        for request in requests { #expect(throws: Never.self) { try Directive(request) } }
    }
}

/// A node without any state.
private struct SilentSource: AgentSource {
    var view: ClusterView { ClusterView() }
    var statistics: NodeStatistics { NodeStatistics() }
    var localMember: LocalMember {
        LocalMember(id: MemberID(high: 0, low: 1), name: "n1", endpoint: Endpoint(ipv4: 1, port: 1), bootEpoch: 1)
    }

    func updateRecords(including: ClusterUpdate.Subjects) -> any AsyncSequence<UpdateRecord, Never> & Sendable {
        AsyncStream { $0.finish() }
    }
    func changeRecords() -> any AsyncSequence<ChangeRecord, Never> & Sendable { AsyncStream { $0.finish() } }
    func direct(_ directive: Directive) async -> DirectiveObjection? { nil }
    func leave() async {}
}
