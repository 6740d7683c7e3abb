/// Finds lines that are new since the last update, for output that is no terminal. A plain value.
struct ChangedLines {
    private var known: Set<String> = []

    /// The new lines, in their order.
    mutating func update(_ lines: [WatchedLine]) -> [String] {
        let new = lines.filter { !known.contains($0.key) }
        known = Set(lines.map(\.key))
        return new.map(\.text)
    }

    /// The same for the progress of a command: a line that counts something is shown once in ten seconds.
    ///
    /// - Parameter time: since the command began.
    mutating func update(_ lines: [WatchedLine], after time: Duration) -> [String] {
        let period = time.components.seconds / 10
        return update(
            lines.map { line in line.counting.map { WatchedLine(line.text, key: "\($0) \(period)") } ?? line })
    }
}
