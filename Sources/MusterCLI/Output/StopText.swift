import MusterAPI

/// Whether a node can stop, in one line.
enum StopText {
    /// `n3 cannot stop yet: it leads orders/0 and 4 other partitions`
    static func line(_ record: StopRecord) -> String {
        "\(record.node) \(record.safe ? "can stop" : "cannot stop yet")" + (record.reason.map { ": \($0)" } ?? "")
            + (!record.safe && record.onlyStalls == true ? "; --accept-stalls allows that" : "")
    }

    /// The line for a node whose leaders nobody has asked to transfer, with the next step.
    static func lineWithNextStep(_ record: StopRecord) -> String {
        guard !record.safe, record.onlyStalls != true else { return line(record) }
        if record.hurts == true { return line(record) + "; stop fewer nodes, or wait until 'muster health' passes" }
        guard record.leaders > 0 else { return line(record) }
        return line(record) + "; on \(record.node), run: muster ok-to-stop --self --hand-over --wait"
    }
}
