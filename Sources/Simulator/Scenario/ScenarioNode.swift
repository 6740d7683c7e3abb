import InputDiagnostics
import Yams

/// A value in a scenario file with its position, independent of the YAML library.
///
/// All scalars stay texts: `no`, `off` and `1e3` are not converted to booleans or numbers.
struct ScenarioNode {
    /// A position in the file, from 1.
    struct Position: Hashable {
        var line: Int
        var column: Int
    }

    /// A key of a mapping with its value.
    struct Entry {
        var key: String
        var position: Position
        var value: ScenarioNode
    }

    /// The value itself.
    enum Content {
        case scalar(String)
        case list([ScenarioNode])
        case mapping([Entry])
    }

    /// The largest number of values in a file.
    static let largestCount = 100_000

    var content: Content
    var position: Position

    /// What it is, for messages.
    var kind: String {
        switch content {
        case .scalar(""), .scalar("~"), .scalar("null"): "nothing"
        case .scalar(let text): "'\(text)'"
        case .list: "a list"
        case .mapping: "a mapping"
        }
    }

    init(content: Content, position: Position) {
        self.content = content
        self.position = position
    }

    /// Parses a file with a single YAML document.
    init(parsing text: String, file: String) throws(ScenarioError) {
        if let space = YAMLSpace(in: text) {
            throw ScenarioError(
                file: file, line: space.line, column: space.column,
                message: "found \(space.name), which YAML reads as a letter; write an ordinary space")
        }
        let root: Yams.Node?
        do {
            root = try YAMLTree.root(
                of: text, resolver: .basic, limit: ScenarioNode.largestCount, mostValues: ScenarioNode.largestCount,
                keys: ScenarioParser.topKeys)
        } catch let fault as YAMLFault {
            throw ScenarioError(file: file, line: fault.line, column: fault.column, message: fault.problem)
        } catch let error as YamlError {
            throw ScenarioNode.translate(error, in: text, file: file)
        } catch {
            throw ScenarioError(file: file, line: 1, column: 1, message: "not readable as YAML")
        }
        guard let root else { throw ScenarioError(file: file, line: 1, column: 1, message: "the file is empty") }
        var room = ScenarioNode.largestCount
        self = try ScenarioNode(root, file: file, room: &room)
    }

    /// - Parameter room: how many more values are allowed. Each alias copies what it names, so a few nested aliases
    ///   could fill the memory.
    private init(_ node: Yams.Node, file: String, room: inout Int) throws(ScenarioError) {
        position = Position(line: node.mark?.line ?? 1, column: node.mark?.column ?? 1)
        room -= 1
        guard room >= 0 else {
            throw ScenarioError(
                file: file, line: position.line, column: position.column,
                message: "more than \(ScenarioNode.largestCount) values, counting those behind aliases")
        }
        switch node {
        case .scalar(let scalar):
            content = .scalar(scalar.string)
        case .sequence(let sequence):
            var elements: [ScenarioNode] = []
            for element in sequence { elements.append(try ScenarioNode(element, file: file, room: &room)) }
            content = .list(elements)
        case .mapping(let mapping):
            var entries: [Entry] = []
            for (key, value) in mapping {
                let keyNode = try ScenarioNode(key, file: file, room: &room)
                guard case .scalar(let name) = keyNode.content else {
                    throw ScenarioError(
                        file: file, line: keyNode.position.line, column: keyNode.position.column,
                        message: "a key must be a single value")
                }
                entries.append(
                    Entry(
                        key: name, position: keyNode.position,
                        value: try ScenarioNode(value, file: file, room: &room)))
            }
            content = .mapping(entries)
        case .alias:
            throw ScenarioError(
                file: file, line: position.line, column: position.column, message: "this alias has no anchor")
        }
    }

    private static func translate(_ error: YamlError, in text: String, file: String) -> ScenarioError {
        switch error {
        case .scanner(let context, let problem, let mark, _), .parser(let context, let problem, let mark, _),
            .composer(let context, let problem, let mark, _):
            let context = context.map { YAMLFault.Context($0.text, line: $0.mark.line, column: $0.mark.column) }
            let fault = YAMLFault(problem, line: mark.line, column: mark.column, reading: context, in: text)
            return ScenarioError(
                file: file, line: fault.line, column: fault.column, message: "not YAML: \(fault.problem)")
        case .duplicatedKeysInMapping(let duplicates, let context):
            return ScenarioError(
                file: file, line: context.mark.line, column: context.mark.column,
                message: "the key '\(duplicates.sorted().first ?? "")' appears twice")
        case .reader(let problem, let offset, _, _):
            let fault = YAMLFault(problem, offset: offset, in: text)
            return ScenarioError(file: file, line: fault.line, column: fault.column, message: "not text: \(problem)")
        default:
            return ScenarioError(file: file, line: 1, column: 1, message: "not readable as YAML")
        }
    }
}
