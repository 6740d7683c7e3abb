import TestSupport
import Testing

@testable import Simulator

/// A scenario that is written to a file reads back as the same scenario.
@Suite struct ScenarioWritingTests {
    @Test(.long, arguments: ScenarioLibrary.names)
    func isReadAgain(name: String) throws {
        let document = try ScenarioNode(parsing: try ScenarioLibrary.text(of: name), file: name)
        let text = document.yaml()
        let again = try ScenarioNode(parsing: text, file: name)
        #expect(ScenarioParser.text(of: again) == ScenarioParser.text(of: document))
        let scenarios = try (ScenarioParser.parse(document, file: name), ScenarioParser.parse(again, file: name))
        #expect("\(scenarios.0)" == "\(scenarios.1)")
        #expect(text == again.yaml())
    }

    @Test func readsLikeAFileOfPeople() throws {
        let text = """
            format: 1
            about: 'Yes: no'
            run: {until: 20s}
            timeline:
            - {at: 1s, crash: n1}
            - {at: 2s, cut: n1 <-> *}
            expect:
              never:
              - {member: n1, is: dead}

            """
        #expect(try ScenarioNode(parsing: text, file: "x").yaml() == text)
    }

    @Test(arguments: [
        "no", "", "~", "a: b", "# x", "- y", "{", "'", "\"", "*x", "&x", "!x", "%", "1e3", " s ", "ä\n\tb", "|",
    ])
    func textsStayWhatTheyAre(text: String) throws {
        let entry = ScenarioNode.Entry(
            key: "key", position: .init(line: 1, column: 1),
            value: ScenarioNode(content: .list([ScenarioNode(text)]), position: .init(line: 1, column: 1)))
        let document = ScenarioNode(content: .mapping([entry]), position: entry.position)
        #expect(try ScenarioNode(parsing: document.yaml(), file: "x")["key"]?.elements.first?.text == text)
    }
}
