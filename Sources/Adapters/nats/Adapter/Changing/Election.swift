/// Makes the leaders of a stream step down until a wanted one leads.
struct Election {
    let key: GroupKey
    private let wish: JSONValue
    private let isWanted: (_ leader: String) -> Bool
    /// The last leader that has stepped down.
    private var former: String?
    /// Nil while no wanted one leads.
    private var outcome: Outcome?
    /// The last response, if it said that NATS is unavailable.
    private var outage: Outcome?

    init(_ key: GroupKey, preferring heir: String, isWanted: @escaping (_ leader: String) -> Bool) {
        (self.key, self.isWanted) = (key, isWanted)
        wish = ["placement": ["preferred": .text(heir)]]
    }

    /// Holds elections of one account side by side. Returns the outcome of each; nil if NATS has elected no wanted
    /// leader in time, although it was available.
    static func hold(
        _ elections: [Election], through account: Connection, until deadline: Duration, on host: any Host
    ) throws(Failure) -> [Outcome?] {
        var elections = elections
        while host.now < deadline {
            let open = elections.indices.filter { elections[$0].outcome == nil }
            // Amid an election no server may answer.
            let infos = try account.ask(each: open.map { (Subject.info(elections[$0].key), [:]) }, within: .seconds(2))
            let unseated = zip(open, infos).filter { index, info in info.map { elections[index].note($0) } ?? false }
                .map(\.0)
            let requests = unseated.map { (Subject.stepDown(elections[$0].key), elections[$0].wish) }
            for (index, answer) in zip(unseated, try account.ask(each: requests, within: Connection.patience)) {
                let outcome =
                    answer.map { Outcome($0) } ?? .failed("no response to \(Subject.stepDown(elections[index].key))")
                elections[index].note(stepDown: outcome)
            }
            guard elections.contains(where: { $0.outcome == nil }) else { break }
            host.sleep(for: .milliseconds(200))
        }
        return elections.map { $0.outcome ?? $0.outage }
    }

    private mutating func note(stepDown answer: Outcome) {
        if answer.isUnavailable {
            // The same leader has to be asked again.
            (outage, former) = (answer, nil)
        } else if answer != .begun {
            outcome = answer
        }
    }

    /// Handles what the stream says of itself. Returns whether its leader has to step down.
    private mutating func note(_ info: JSON) -> Bool {
        guard !info["error"].exists else {
            let answer = Outcome(info)
            if answer.isUnavailable { outage = answer } else { outcome = answer }
            return false
        }
        outage = nil
        guard let leader = info["cluster"]["leader"].text else { return false }
        if isWanted(leader) { outcome = .begun }
        // A leader that has stepped down is still named for a moment.
        guard outcome == nil, leader != former else { return false }
        former = leader
        return true
    }
}
