/// Changes to a node's tags, which apply together or not at all.
package struct TagRequest: Hashable, Codable, Sendable {
    package var set: [String: String]
    package var delete: [String]
    /// The keys that follow the configuration again.
    package var reset: [String]

    private enum CodingKeys: CodingKey, CaseIterable {
        case set, delete, reset
    }

    package init(set: [String: String] = [:], delete: [String] = [], reset: [String] = []) {
        self.set = set
        self.delete = delete
        self.reset = reset
    }

    package init(from decoder: any Decoder) throws {
        try decoder.refuseUnknownKeys(besides: CodingKeys.self)
        let fields = try decoder.container(keyedBy: CodingKeys.self)
        self.init()
        if fields.contains(.set) { self.set = try fields.decode([String: String].self, forKey: .set) }
        if fields.contains(.delete) { delete = try fields.decode([String].self, forKey: .delete) }
        if fields.contains(.reset) { reset = try fields.decode([String].self, forKey: .reset) }
    }
}
