import MusterAPI

/// Directives in words.
enum DirectiveText {
    /// `drain n3: 4 replicas left, 12m04s to go (accepted by n1 3m05s ago)`.
    static func line(_ record: DirectiveRecord) -> String {
        var notes: [String] = []
        switch record.state {
        case .active:
            if record.left > 0 {
                switch record.request.action {
                case .confirm: notes.append(Units.count(record.left, "lost member"))
                case .maintenance: notes.append("\(Units.count(record.left, "leader")) left")
                default: notes.append("\(Units.count(record.left, "replica")) left")
                }
            }
        case .done: notes.append("done")
        case .void where record.reason?.rule == "done": notes.append("done")
        case .void: notes.append("no longer active" + (record.reason.map { ": \($0.text)" } ?? ""))
        }
        if record.state == .active, let seconds = record.remainingSeconds {
            notes.append(seconds > 0 ? "\(Units.duration(seconds)) left" : "overdue")
        }
        return record.request.text + (notes.isEmpty ? "" : ": " + notes.joined(separator: ", "))
            + " (accepted by \(record.author) \(Units.duration(record.ageSeconds)) ago)"
    }

    static func watched(_ record: DirectiveRecord) -> WatchedLine {
        WatchedLine(
            "directive: " + line(record),
            key: "directive \(record.request.text) \(record.state.rawValue) \(record.left)",
            counting: "directive \(record.request.text) \(record.state.rawValue)")
    }
}
