import ArgumentParser

/// A command with `--wait`.
protocol WaitingCommand: ParsableCommand {
    static var waitSyntax: WaitSyntax { get }
}

/// How a command declares `--wait`. Users need not know: all take `--wait`, `--wait 5m` and `--wait --timeout 5m`.
///
/// The parser's own optional values would take the node in `drain --wait n3` for a time. So the words are translated to
/// the declared form.
enum WaitSyntax {
    /// A ``WaitFlag``.
    case flag
    /// An option with a time. Without it the command does not wait.
    case option
    /// An option with a time, in a command that always waits.
    case limit

    /// The ways to read a command line, the more likely one first.
    func readings(of words: [String]) -> [[String]] {
        let options = words.prefix { $0 != "--" }
        guard let wait = Occurrence(of: "--wait", in: options) else { return [words] }
        var translated = words
        if self == .flag {
            guard let time = wait.value, Span(argument: time) != nil else { return [words] }
            translated.replaceSubrange(wait.range, with: ["--wait", "--wait-limit", time])
            return [translated, words]
        }
        let place = wait.range.lowerBound
        // A time without its unit must not become a node and an endless wait.
        guard words[place] == "--wait", wait.value.flatMap({ Double($0) }) == nil else { return [words] }
        if let timeout = Occurrence(of: "--timeout", in: options)?.value, let limit = Span(argument: timeout) {
            translated[place] = "--wait=\(limit)"
        } else if self == .option {
            translated[place] = "--wait=\(Span.longest)"
        } else {
            translated.remove(at: place)
        }
        return wait.value?.first?.isNumber == true ? [words, translated] : [translated, words]
    }

    /// The words without a number that follows a ``flag``, and what to write instead of that number; nil if there is none.
    func omittingBareTime(from words: [String]) -> (words: [String], advice: String)? {
        guard self == .flag, let wait = Occurrence(of: "--wait", in: words.prefix { $0 != "--" }),
            let advice = wait.value.flatMap(PlainNumber.unitAdvice)
        else { return nil }
        var rest = words
        rest.replaceSubrange(wait.range, with: ["--wait"])
        return (rest, "--wait: \(advice); if that is a node, put it before --wait")
    }

    /// An option, and what may be its value.
    private struct Occurrence {
        var range: ClosedRange<Int>
        var value: String?

        init?(of name: String, in words: ArraySlice<String>) {
            guard let place = words.lastIndex(where: { $0 == name || $0.hasPrefix(name + "=") }) else { return nil }
            range = place...place
            if words[place] != name {
                value = String(words[place].dropFirst(name.count + 1))
            } else if place + 1 < words.endIndex {
                range = place...place + 1
                value = words[place + 1]
            }
        }
    }
}

extension ParsableCommand {
    /// The commands that the first words name, outermost first.
    static func subcommands(namedBy words: [String]) -> [any ParsableCommand.Type] {
        var path: [any ParsableCommand.Type] = []
        for word in words {
            let command: any ParsableCommand.Type = path.last ?? Self.self
            guard let next = command.configuration.subcommands.first(where: { $0._commandName == word }) else { break }
            path.append(next)
        }
        return path
    }

    /// Parses the words after this command's name.
    static func read(_ words: [String]) throws -> any ParsableCommand {
        let command: any ParsableCommand.Type = subcommands(namedBy: words).last ?? Self.self
        let syntax = (command as? any WaitingCommand.Type)?.waitSyntax
        // `drain 3 --wait 30` must not drain broker 30. In `drain --wait 3`, the number can only be the node.
        if let (rest, advice) = syntax?.omittingBareTime(from: words), (try? parseAsRoot(rest)) != nil {
            throw ValidationError(advice)
        }
        let start = words.first == "plan" ? 1 : 0
        if command == PlanCommand.self, PlanCommand.impliesShow(Array(words[start...])) {
            return try parseAsRoot(words[..<start] + ["show"] + words[start...])
        }
        let readings = syntax?.readings(of: words) ?? [words]
        do {
            return try parseAsRoot(readings[0])
        } catch {
            guard readings.count > 1, let other = try? parseAsRoot(readings[1]) else { throw error }
            return other
        }
    }
}
