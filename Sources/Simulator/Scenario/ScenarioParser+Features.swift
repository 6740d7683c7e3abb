import SWIM

extension ScenarioParser {
    /// The protocol features that a scenario can switch off, by their names in the file.
    private static let features: [(name: String, feature: ProtocolFeatures)] = [
        ("suspicion", .suspicion), ("piggyback", .piggyback), ("probe-awareness", .probeAwareness),
        ("suspicion-awareness", .suspicionAwareness), ("buddy-system", .buddySystem),
        ("adaptive-probing", .adaptiveProbing), ("burst-gossip", .burstGossip), ("anti-entropy", .antiEntropy),
        ("healing", .healing), ("storm-control", .stormControl),
    ]

    /// Reads `nodes.config.without`: the protocol features that are switched off.
    func readFeatures(_ node: ScenarioNode?) throws(ScenarioError) -> ProtocolFeatures {
        var result: ProtocolFeatures = []
        let names = ScenarioParser.features.map(\.name)
        for element in try words(node, name: "without") {
            guard case .scalar(let text) = element.content,
                let known = ScenarioParser.features.first(where: { $0.name == text })
            else {
                let text = ScenarioParser.text(of: element)
                throw error(
                    at: element,
                    "unknown protocol feature '\(text)'" + ScenarioError.suggestion(for: text, among: names))
            }
            result.formUnion(known.feature)
        }
        return result
    }
}
