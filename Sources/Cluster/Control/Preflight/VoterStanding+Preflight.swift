/// What an operation would do to Muster's own majority.
extension VoterStanding {
    /// The agents of drained nodes keep voting, so a drain is only warned of.
    func findings(ofDraining nodes: [String]) -> [Preflight.Finding] {
        guard needs(nodes), let remedy = remedy(Preflight.Risk.votersDrained.code, without: nodes) else { return [] }
        let text = "Muster will have no coordinator once the drained voters stop: first \(remedy.action.text)"
        return [.init(.votersDrained, text, remedy: remedy)]
    }

    func findings(ofRetiring nodes: [String], in view: ClusterView) -> [Preflight.Finding] {
        let names = NameList(nodes).text
        let risk: Preflight.Risk = needs(nodes) ? .voterNeeded : .voterRetired
        guard var remedy = remedy(risk.code, without: nodes) else { return [] }
        if case .setVoters(let next, let isForced) = remedy.action, !view.accepts(voters: next, isForced: isForced) {
            remedy = Remedy(remedy.rule, .manual("choose other voters, once they are alive and there is a coordinator"))
        }
        guard needs(nodes) else {
            return [.init(risk, "\(names) is a voter: to replace it, \(remedy.text)", remedy: remedy)]
        }
        let advice = remedy.condition == .none ? "first \(remedy.text)" : remedy.text
        let text = "without the voter \(names), Muster loses quorum and stops repairing: \(advice)"
        return [.init(risk, text, remedy: remedy)]
    }

    func findings(ofChangingTo names: [String]) -> [Preflight.Finding] {
        var findings: [Preflight.Finding] = []
        let tolerated = names.count - names.count.majority
        if tolerated < spare {
            findings.append(
                .init(.fewerVoters, "\(tolerated) of these voters may fail, instead of \(spare)"))
        }
        if let rack = crowdedRack(of: names) {
            let text =
                "most of these voters are in rack \(rack.joined(separator: "/")), so its loss would stop repairs"
            findings.append(.init(.votersShareARack, text))
        }
        return findings
    }

    /// A change of the voters. To take over from a lost majority is safe only if that never returns.
    func remedy(_ rule: String, without nodes: [String] = []) -> Remedy? {
        change(without: nodes).map { Remedy(rule, $0, if: spare < 0 ? .lost(absent) : .none) }
    }
}
