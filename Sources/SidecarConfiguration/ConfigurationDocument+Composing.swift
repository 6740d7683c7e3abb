import InputDiagnostics
import Yams

extension ConfigurationDocument {
    /// The most values that aliases may stand for: enough for a hundred thousand topics that share their constraints.
    private static let aliasLimit = 2_000_000
    /// The most values that a file may have in its text.
    static let valueLimit: Int = 2_000_000

    /// Parses YAML into its nodes.
    ///
    /// - Parameter keys: the known outermost keys.
    static func compose(
        _ text: String, file: String, keys: [String], expected: String, mostValues: Int = valueLimit
    ) throws(ConfigurationError) -> Yams.Node {
        let beginning = ConfigurationOrigin.file(file, line: 1, column: 1)
        if let space = YAMLSpace(in: text) {
            throw ConfigurationError(
                .file(file, line: space.line, column: space.column),
                "this is \(space.name), which YAML reads as a letter",
                expected: "an ordinary space")
        }
        do {
            let root = try YAMLTree.root(
                of: text, resolver: .default, limit: aliasLimit, mostValues: mostValues, keys: keys)
            guard let node = root else {
                throw ConfigurationError(beginning, "the file is empty", expected: expected)
            }
            return node
        } catch let error as ConfigurationError {
            throw error
        } catch let fault as YAMLFault {
            throw ConfigurationError(.file(file, line: fault.line, column: fault.column), fault.problem)
        } catch let error as YamlError {
            switch error {
            case .scanner(let context, let problem, let mark, _), .parser(let context, let problem, let mark, _),
                .composer(let context, let problem, let mark, _):
                let context = context.map {
                    YAMLFault.Context($0.text, line: $0.mark.line, column: $0.mark.column)
                }
                let fault = YAMLFault(problem, line: mark.line, column: mark.column, reading: context, in: text)
                throw ConfigurationError(
                    .file(file, line: fault.line, column: fault.column), "this is not YAML: \(fault.problem)")
            case .duplicatedKeysInMapping(let duplicates, let context):
                throw ConfigurationError(
                    .file(file, line: context.mark.line, column: context.mark.column),
                    "the key \"\(duplicates.first ?? "")\" is given twice", expected: "each key once")
            case .reader(let problem, let offset, _, _):
                let fault = YAMLFault(problem, offset: offset, in: text)
                throw ConfigurationError(
                    .file(file, line: fault.line, column: fault.column), "this is not text: \(fault.problem)")
            default:
                throw ConfigurationError(beginning, "this is not YAML: \(error)")
            }
        } catch {
            throw ConfigurationError(beginning, "this is not YAML: \(error)")
        }
    }
}
