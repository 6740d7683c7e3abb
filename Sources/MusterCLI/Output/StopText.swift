import MusterAPI

/// Whether a node can stop, in one line.
enum StopText {
    /// `n3 cannot stop yet: it leads orders/0 and 4 other partitions`
    static func line(_ record: StopRecord) -> String {
        "\(record.node) \(record.safe ? "can stop" : "cannot stop yet")" + (record.reason.map { ": \($0)" } ?? "")
            + (!record.safe && record.onlyStalls == true ? "; --accept-stalls allows that" : "")
    }
}
