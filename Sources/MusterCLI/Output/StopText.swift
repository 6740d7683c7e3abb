import MusterAPI

/// Whether a node can stop, in one line.
enum StopText {
    /// `n3 cannot stop yet: it leads orders/0 and 4 other partitions`
    static func line(_ record: StopRecord) -> String {
        let verdict = record.safe ? "can stop" : record.isFinalNo ? "cannot stop" : "cannot stop yet"
        return "\(record.node) \(verdict)" + (record.reason.map { ": \($0)" } ?? "") + flags(record)
    }

    /// `; --accept-stalls allows that`
    static func flags(_ record: StopRecord) -> String {
        guard let flags = record.flags?.map({ "--" + $0 }).joined(separator: " ") else { return "" }
        return record.isFinalNo ? "; \(flags) allows that" : "; as it is now, the stop needs \(flags)"
    }

    /// The line before any leader has moved, with only what no waiting changes.
    static func outage(_ record: StopRecord) -> String {
        let harms = [
            record.unavailable.map { "\($0) would be unavailable" },
            record.loses.map { "\($0) would lose its messages" },
        ]
        return "\(record.node) cannot stop: \(harms.compactMap(\.self).joined(separator: "; ")); "
            + "\(record.outageFlags.map { "--" + $0 }.joined(separator: " ")) allows that"
    }

    /// The line for a node whose leaders nobody has asked to transfer, with the next step.
    static func lineWithNextStep(_ record: StopRecord, given: [String] = []) -> String {
        guard !record.safe, record.onlyStalls != true else { return line(record) }
        if record.hurts == true { return line(record) + "; stop fewer nodes, or wait until 'muster health' passes" }
        // The command for one node would accept what only the others' stop causes.
        if record.with?.isEmpty == false, record.flags != nil { return line(record) + "; stop fewer nodes" }
        guard record.leaders > 0 else { return line(record) }
        let flags = (given + (record.flags ?? [])).map { " --" + $0 }.joined()
        return line(record) + "; on \(record.node), run: muster ok-to-stop --self --hand-over --wait" + flags
    }
}
