import MusterAPI

/// A line that is shown again only if its key changes.
struct WatchedLine: Hashable {
    /// Identifies the line's state. Leaves out values that always change, such as remaining times.
    var key: String
    /// The line.
    var text: String
    /// What it counts, if it shows progress: its key without the numbers.
    var counting: String?

    init(_ text: String, key: String? = nil, counting: String? = nil) {
        self.counting = counting
        self.text = text
        self.key = key ?? text
    }
}

extension HoldText {
    static func watched(_ hold: HoldRecord) -> WatchedLine {
        WatchedLine("held: " + line(hold), key: "held \(hold.rule) \(hold.subject ?? "")")
    }
}

extension RefusalText {
    static func watched(_ refusal: RefusalRecord) -> WatchedLine { WatchedLine("cannot place: " + line(refusal)) }
}
