import MusterAPI

/// The disks of the nodes that have several, and the moves between them, in words.
enum DiskText {
    /// A row for each node, those with a problem first.
    static func rows(_ status: Status) -> [[Table.Cell]] {
        let all: [(name: String, disks: DisksRecord)] = nodes(of: status).filter { !$0.disks.list.isEmpty }
        let cells: [Table.Cell] = all.map { name, disks in
            let states: [String] = disks.list.map(\.state)
            let isClosed: Bool = states.contains("cordoned") || states.contains("draining")
            return Table.Cell(
                "\(name): " + disks.list.map(text).joined(separator: ", "),
                states.contains("failed") ? .red : isClosed ? .yellow : .plain)
        }
        return capped("disks", [Style.red, .yellow, .plain].flatMap { style in cells.filter { $0.style == style } })
    }

    /// A row for each node with proposed or open moves.
    static func moveRows(_ status: Status) -> [[Table.Cell]] {
        capped("disk moves", nodes(of: status).compactMap(moves).map { Table.Cell($0) })
    }

    /// The same, for output that is no terminal.
    static func lines(_ status: Status) -> [WatchedLine] {
        nodes(of: status).compactMap { node in
            moves(node).map { WatchedLine("disk moves: " + $0, counting: "disk moves \(node.name) \(node.disks.work)") }
        }
    }

    private static func nodes(of status: Status) -> [(name: String, disks: DisksRecord)] {
        (status.disks ?? [:]).map { ($0.key, $0.value) }.sorted { $0.name.isNaturallyBefore($1.name) }
    }

    private static func capped(_ title: Table.Cell, _ cells: [Table.Cell]) -> [[Table.Cell]] {
        let rest: Int = cells.count - Notes.most
        return cells.prefix(Notes.most).map { [title, $0] }
            + (rest > 0 ? [[title, "… and \(rest) more: 'muster status --json' has all"]] : [])
    }

    /// `/data2 40 % of 1.0 TiB (cordoned)`
    private static func text(_ disk: DisksRecord.Disk) -> String {
        guard disk.state != "failed" else { return "\(disk.path) failed" }
        let percent: String = Units.decimal(
            100 * Double(min(disk.used, disk.capacity)) / Double(max(1, disk.capacity)), 0)
        let drained = disk.empty ? "drained" : disk.onlyMetadata == true ? "metadata only" : disk.state
        let state = disk.state == "draining" ? drained : disk.state
        return "\(disk.path) \(percent) % of \(Units.bytes(disk.capacity))" + (state == "open" ? "" : " (\(state))")
    }

    /// `n3: 4 moves between its disks, 1.2 GiB, proposed`
    private static func moves(_ node: (name: String, disks: DisksRecord)) -> String? {
        guard node.disks.moves > 0 else { return nil }
        let states: [String: String] = [
            "urgent": "proposed, because a disk is about to fill", "waiting": "waiting for the throttle",
            "idle": "blocked",
        ]
        return
            "\(node.name): \(Units.count(node.disks.moves, "move")) between its disks, \(Units.bytes(node.disks.bytes)), "
            + (states[node.disks.work] ?? node.disks.work)
    }
}

extension Status {
    /// The moves between disks that wait for approval.
    var proposedDiskMoves: UInt64 {
        (disks ?? [:]).values.filter { $0.work == "proposed" || $0.work == "urgent" }.reduce(0) { $0 &+ $1.moves }
    }

    /// Whether replicas are moving between disks, or an approval still waits for such moves.
    var hasDiskWork: Bool {
        let isApproved: Bool = approval != nil && approval?.ending == nil
        return openDiskMoves > 0 || isApproved && (disks ?? [:]).values.contains { $0.work != "idle" }
    }
}
