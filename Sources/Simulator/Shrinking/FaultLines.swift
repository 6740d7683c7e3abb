/// The lines of a timeline. Some of them (remedies) end what others did.
///
/// A remedy must not be removed alone: a network that never heals is another failure, not a smaller scenario.
struct FaultLines {
    private let lines: [ScenarioNode]

    init(_ lines: [ScenarioNode]) { self.lines = lines }

    /// The lines without some of them. A remedy stays as long as there is an earlier line that it ends.
    func without(_ places: Range<Int>) -> [ScenarioNode] {
        let ills = lines.indices.filter { !places.contains($0) && !isRemedy($0) }
        return lines.indices.filter { place in
            guard isRemedy(place) else { return !places.contains(place) }
            return ills.contains { lines[place].takesBack(lines[$0]) && !isTakenBack($0, before: place) }
        }.map { lines[$0] }
    }

    private func isRemedy(_ place: Int) -> Bool { lines[place].remedied != nil }

    /// Whether an equal remedy has ended a line before.
    private func isTakenBack(_ ill: Int, before place: Int) -> Bool {
        lines.indices.contains { other in
            other != place && lines[other].takesBack(lines[ill])
                && lines[other].time("at") ?? 0 < lines[place].time("at") ?? 0
                && lines[other].remedy == lines[place].remedy
        }
    }
}

extension ScenarioNode {
    /// The verbs or directives that this line ends, if it is a remedy.
    fileprivate var remedied: [String]? {
        if self["heal"] != nil { return ["cut", "split", "partial", "swizzle"] }
        if self["restart"] != nil {
            return ["crash", "leave", "agent-crash", "agent-stop", "agent-leave", "rolling-restart", "flap"]
        }
        if self["direct"]?["uncordon"] != nil { return ["drain", "cordon", "replace"] }
        if self["direct"]?["resume"] != nil || self["direct"]?.text == "resume" {
            return ["pause", "rollback", "cancel"]
        }
        return nil
    }

    /// The line without its time.
    fileprivate var remedy: String {
        var line = self
        line["at"] = nil
        return ScenarioParser.text(of: line)
    }

    /// Whether this line ends what an earlier one did.
    fileprivate func takesBack(_ ill: ScenarioNode) -> Bool {
        guard let remedied, ill.time("at") ?? 0 < time("at") ?? .max else { return false }
        guard let directive = self["direct"] else { return ill.entries.contains { remedied.contains($0.key) } }
        guard let order = ill["direct"] else { return false }
        if let word = order.text { return remedied.contains(word) }
        return order.entries.contains { entry in
            remedied.contains(entry.key)
                && (directive["uncordon"] == nil || entry.value.text == directive["uncordon"]?.text)
        }
    }
}
