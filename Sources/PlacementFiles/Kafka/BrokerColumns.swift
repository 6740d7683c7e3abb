import InputDiagnostics
import MusterText
import Placement

/// The meaning of the cells in a list of brokers: that of the heading, or an id, a rack, and then a state, a weight and
/// a capacity.
struct BrokerColumns {
    /// Nil: the list has no heading. A column without a meaning is ignored.
    private var titles: [ColumnTitle]?
    /// The character between the cells.
    private(set) var separator: Character?

    static let usual = BrokerColumns()

    private init() {}

    /// The titles for ids, the most telling first.
    private static let idTitles = ["brokerid", "nodeid", "id", "broker", "node"]

    /// Reads a heading; nil if the row is not a heading.
    ///
    /// - Parameters:
    ///   - least: how many columns must have a known title.
    ///   - isComment: whether the row may as well be a sentence.
    ///   - ids: the ids that the list may have.
    init?(heading row: BrokerRow, least: Int = 1, isComment: Bool = false, ids: BrokerIDs) {
        guard !row.cells.contains(where: { Int($0.text) != nil }), !ids.isKnown(row.cells.first?.text ?? "") else {
            return nil
        }
        var titles = row.cells.map { ColumnTitle($0.text) }
        // A `#` that fills a cell of a table is a title.
        if isComment, row.separator == nil || row.cells.first?.text != "#" {
            let weakest: ColumnTitle.Certainty = row.separator == nil ? .exact : .qualified
            for index in titles.indices where titles[index].certainty < weakest { titles[index].meaning = nil }
        }
        func rank(_ title: ColumnTitle) -> Int {
            if title.key == "#" { return ids.areNames ? 9 : 7 }
            return Self.idTitles.firstIndex(of: title.key) ?? (title.certainty == .guessed ? 8 : 6)
        }
        let candidates = titles.indices.filter { titles[$0].meaning == .id }
        // Between spaces, `Broker ID` would be two columns.
        guard let id = candidates.min(by: { rank(titles[$0]) < rank(titles[$1]) }),
            row.separator != nil || candidates.count(where: { titles[$0].certainty == .exact }) <= 1
        else { return nil }
        var taken = Set(titles.filter { $0.certainty == .exact }.compactMap(\.meaning))
        for index in titles.indices where index != id {
            guard let meaning = titles[index].meaning else { continue }
            if meaning == .id || titles[index].certainty != .exact && !taken.insert(meaning).inserted {
                titles[index].meaning = nil
            }
        }
        guard titles.count(where: { $0.meaning != nil }) >= least else { return nil }
        self.titles = titles
        separator = row.separator
    }

    /// What is wrong with a row.
    struct Problem: Error { var message: String }

    /// The indices of the cells of a row that have a value and are not read.
    func ignoredCells(of row: BrokerRow) -> [Int] {
        guard let titles else { return [] }
        return zip(row.cells, titles).enumerated().filter { !$1.0.text.isEmpty && $1.1.meaning == nil }.map(\.offset)
    }

    /// The warning that names ignored columns; nil if there are none.
    func warning(ignoring indices: Set<Int>, in file: String) -> Reason? {
        guard let titles, !indices.isEmpty else { return nil }
        let names = indices.sorted().map { index in
            let words = titles[index].text.prefix(60).split(whereSeparator: \.isWhitespace)
            return words.isEmpty ? "no. \(index + 1)" : "'\(words.joined(separator: " ").printable)'"
        }
        return Reason(
            rule: "ignored-column",
            text:
                "\(file.legible): ignored \(names.count == 1 ? "the column" : "the columns") \(names.listed(most: 50)); "
                + "the supported columns are id, rack, state, weight, capacity, region, datacenter, zone, room and row"
        )
    }

    /// Reads a broker.
    func node(_ row: BrokerRow, ids: BrokerIDs) throws(Problem) -> Node {
        let cells = row.cells
        let meanings: [ColumnTitle.Meaning?] =
            titles?.map(\.meaning)
            ?? cells.indices.map { index in
                index == 0 ? .id : index == 1 && !Self.isRemark(cells[1]) ? .domain(0) : nil
            }
        guard cells.count <= meanings.count else { throw Problem(message: "has more cells than the heading") }
        var node = Node(id: "")
        var racks: [(level: Int, name: String)] = []
        for (index, cell) in cells.enumerated() where !cell.text.isEmpty {
            switch meanings[index] {
            case .id: node.id = try ids.id(in: cell.text)
            case .domain(let level): racks.append((level, cell.text))
            case .state: try Self.set("state", to: cell.text, of: &node)
            case .weight: try Self.set("weight", to: cell.text, of: &node)
            case .capacity: try Self.set("capacity", to: size(cell.text, unit: titles?[index].unit), of: &node)
            case nil: if titles == nil { try Self.apply(cell.text, to: &node) }
            }
        }
        guard !node.id.isEmpty else { throw Problem(message: "expected a broker id and its rack, found none") }
        // Columns of the same level keep their order.
        node.domain = racks.enumerated().sorted { ($0.element.level, $0.offset) < ($1.element.level, $1.offset) }
            .flatMap { $0.element.name.split(separator: "/").map(String.init) }
        return node
    }

    /// A capacity with the unit of its column, unless it has its own.
    private func size(_ cell: String, unit: String?) throws(Problem) -> String {
        guard let unit, cell.last?.isNumber == true else { return cell }
        // Spreadsheets that save with semicolons have a decimal comma, and may have a point before thousands.
        if separator == ";", NodeQuantity.mayHaveThousands(cell, after: ".") {
            throw Problem(message: NodeQuantity.ambiguity(of: cell, at: "."))
        }
        return "\(cell) \(unit)"
    }

    private static let fields = ["state", "weight", "capacity"]

    /// A state, or the command that puts a node into it.
    private static func state(_ word: String) -> Node.State? {
        switch word.lowercased() {
        case "drain": .draining
        case "cordon": .cordoned
        case let word: Node.State(rawValue: word)
        }
    }

    /// What inventories call these states. Only where a state must stand, because a rack may have such a name.
    private static let otherStates: [Node.State: Set<String>] = [
        .up: ["alive", "online", "running", "active", "healthy", "ok"], .dead: ["down", "offline", "failed", "fenced"],
    ]

    /// Whether a cell after the id is a state or a field such as `weight=2`, and not a rack.
    private static func isRemark(_ cell: BrokerRow.Cell) -> Bool {
        if cell.isQuoted { return false }
        if state(cell.text) != nil { return true }
        return cell.text.firstIndex(of: "=").map { fields.contains(cell.text[..<$0].lowercased()) } ?? false
    }

    private static func apply(_ remark: String, to node: inout Node) throws(Problem) {
        guard let equals = remark.firstIndex(of: "=") else {
            guard state(remark) != nil else {
                let near = EditDistance.nearest(to: remark, among: Node.State.allCases.map(\.rawValue))
                throw Problem(
                    message:
                        "'\(remark.prefix(60))' after the rack is not known; expected a state, weight=… or capacity=…"
                        + (near.map { " (did you mean '\($0)'?)" } ?? "") + "; put a rack's name with spaces in quotes")
            }
            return try set("state", to: remark, of: &node)
        }
        let name = remark[..<equals].lowercased()
        guard fields.contains(name) else {
            throw Problem(message: "'\(name)' is not known\(Fields.hint(name, fields))")
        }
        try set(name, to: String(remark[remark.index(after: equals)...]), of: &node)
    }

    private static func set(_ name: String, to value: String, of node: inout Node) throws(Problem) {
        switch name {
        case "state":
            guard let state = state(value) ?? otherStates.first(where: { $1.contains(value.lowercased()) })?.key else {
                throw Problem(
                    message: "'\(value)' is not a state\(Fields.hint(value, Node.State.allCases.map(\.rawValue)))")
            }
            node.state = state
        case "weight":
            guard let weight = NodeQuantity.weight(value) else {
                throw Problem(message: "'\(value)' is not a weight; expected 0, or 0.001 to 1000")
            }
            node.weight = weight
        default:
            guard let capacity = NodeQuantity.bytes(value) else {
                if NodeQuantity.mayHaveThousands(value, after: ",") {
                    throw Problem(message: NodeQuantity.ambiguity(of: value, at: ","))
                }
                throw Problem(message: "'\(value)' is not a number of bytes; expected, for example, 500GB or 2TiB")
            }
            node.capacity = capacity
        }
    }
}
