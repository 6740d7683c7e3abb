import InputDiagnostics

/// The title of a column in a table of brokers, and what it says that the column holds.
struct ColumnTitle {
    enum Meaning: Hashable {
        case id
        /// A failure domain. One with a lower number contains the others.
        case domain(Int)
        case state, weight, capacity
    }

    /// How sure the meaning is. Of several columns with the same meaning, the surest one is read.
    enum Certainty: Comparable {
        /// A word that only stands for an id if no other column does: `Host`.
        case guessed
        /// A known title with more words: `Rack Name`, `Capacity (GB)`.
        case qualified
        case exact
    }

    var text: String
    /// Nil: the title is not known.
    var meaning: Meaning?
    var certainty = Certainty.exact
    /// The unit of the numbers in a column of capacities.
    var unit: String?
    /// The title in small letters, without spaces and punctuation.
    let key: String

    private static let known: [String: Meaning] = [
        "id": .id, "broker": .id, "brokerid": .id, "node": .id, "nodeid": .id, "#": .id, "region": .domain(0),
        "datacenter": .domain(1), "datacentre": .domain(1), "dc": .domain(1), "site": .domain(1), "zone": .domain(2),
        "az": .domain(2), "availabilityzone": .domain(2), "room": .domain(3), "row": .domain(4), "rack": .domain(5),
        "rackid": .domain(5), "brokerrack": .domain(5), "domain": .domain(5), "location": .domain(5), "state": .state,
        "status": .state, "weight": .weight, "capacity": .capacity,
    ]

    /// Words for what a row describes.
    private static let subjects: Set = ["kafka", "broker", "node", "server", "host", "member"]
    /// Words that say how something is called.
    private static let labels: Set = ["name", "hostname", "id", "no", "nr", "number", "label"]
    /// Words that leave a capacity the most that a node can hold. `free` and `used` do not.
    private static let wholes: Set = ["disk", "storage", "total", "max", "maximum", "in"]

    init(_ text: String) {
        self.text = text
        key = text.lowercased().filter { $0.isLetter || $0.isNumber || $0 == "#" || $0 == "%" }
        meaning = Self.known[key]
        guard meaning == nil, !key.contains("%") else { return }
        let words = Self.words(of: text)
        let rest = words.filter { !Self.subjects.contains($0) && !Self.labels.contains($0) }
        certainty = .qualified
        if rest.isEmpty, !words.isEmpty {
            meaning = .id
            if !words.contains("id") { certainty = .guessed }
        } else if rest.contains("capacity") {
            // The words of `GiB` are `gi` and `b`.
            let name = rest.filter { $0 != "capacity" && !Self.wholes.contains($0) }.joined()
            unit = name == "bytes" ? "B" : WrittenQuantity.sizeUnits.first { $0.name.lowercased() == name }?.name
            if name.isEmpty || unit != nil { meaning = .capacity }
        } else if let found = Self.known[rest.filter { $0 != "failure" }.joined()] {
            meaning = found
            // `Domain Name` is a host's, and `Row No.` that of the table's line.
            if rest == ["domain"] || rest == ["row"] { meaning = nil }
        }
    }

    /// The words of `Rack name`, `rack_name` or `rackName`, in small letters.
    private static func words(of text: String) -> [String] {
        var spaced = ""
        for character in text {
            if character.isUppercase, spaced.last?.isLowercase == true { spaced.append(" ") }
            spaced.append(character)
        }
        return spaced.lowercased().split { !$0.isLetter && !$0.isNumber }.map(String.init)
    }
}
