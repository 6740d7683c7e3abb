/// Tries every user, right and tag that a change will need, and changes nothing.
struct SetUpCheck {
    private static let mostProblems = 50
    private static let probePrefix = "muster-check-"

    let servers: Servers

    /// One sentence for each problem.
    func problems() -> [String] {
        var problems: [String] = []
        do throws(Failure) {
            let system = try servers.system()
            let census = try Census(.streams(), through: system, agents: [])
            problems += tagProblems(of: system.name, in: census)
            problems += optionProblems(of: servers.users.system)
            problems += rightProblems(of: servers.users.system, [Subject.move(probe), Subject.cancelMove(probe)])
            problems += accountProblems(in: census)
        } catch {
            problems.append(error.description)
        }
        let omitted = problems.count - Self.mostProblems
        return problems.prefix(Self.mostProblems).map(\.asOneLine) + (omitted > 0 ? ["and \(omitted) more"] : [])
    }

    /// One sentence for each account whose user may not list consumers. Repairs still work, but more of them wait.
    func warnings() -> [String] {
        let subjects = [Subject.consumerNames(probe), Subject.consumerList(probe)]
        let warnings = servers.users.accounts.sorted { $0.key < $1.key }.flatMap {
            rightProblems(of: $0.value, subjects)
        }
        return warnings.filter { $0.contains("may not publish") }.prefix(Self.mostProblems)
            .map { ($0 + ", or ephemeral consumers on a dead server block its repair").asOneLine }
    }

    /// A stream that does not exist. A request about it shows whether the user may send such requests.
    private var probe: GroupKey {
        let name = Self.probePrefix + servers.host.uniqueWord()
        return GroupKey(account: name, stream: name)
    }

    /// The other servers' agents check their tags.
    private func tagProblems(of name: String, in census: Census) -> [String] {
        guard let own = census.reports[name] else { return [] }
        let others = Set(census.reports.values.map(\.nodeTag)).subtracting([own.nodeTag])
        let missing =
            "\(name) lacks the tag \"\(own.nodeTag)\", so no replica can move there; add it to its server_tags"
        return (own.lacksNodeTag ? [missing] : [])
            + own.tags.filter(others.contains).map {
                "\(name) has the tag \"\($0)\" of another server; remove it from its server_tags"
            }
    }

    private func accountProblems(in census: Census) -> [String] {
        let (users, reports) = (servers.users, census.reports.values)
        var problems: [String] = []
        for account in Set(reports.flatMap { $0.streams.keys.map(\.account) }).sorted()
        where users.accounts[account] == nil {
            problems.append(
                "\(users.path) has no user for the account \(account), so its leaders cannot be moved, and a stream "
                    + "stops if the receiver of its repair fails; add a line with the account name and a user's URL")
        }
        for (account, entry) in users.accounts.sorted(by: { $0.key < $1.key }) {
            problems += optionProblems(of: entry)
            do throws(Failure) {
                if let real = self.account(of: try servers.connect(as: entry)), real != account {
                    problems.append(
                        "\(entry.place): its user belongs to the account \(real); begin the line with that name")
                }
                let consumer = GroupKey(account: account, stream: probe.stream, consumer: probe.stream)
                let subjects =
                    [Subject.streamNames] + [Subject.info, Subject.stepDown, Subject.removePeer].map { $0(probe) }
                let tiers = census.reports.values.contains { $0.accounts[account]?.hasTiers == true }
                problems += rightProblems(
                    of: entry, subjects + [Subject.stepDown(consumer)] + (tiers ? [Subject.accountInfo] : []))
            } catch {
                problems.append(error.description)
            }
        }
        return problems
    }

    /// The account of a connection; nil if the system account cannot learn it.
    private func account(of connection: Connection) -> String? {
        guard let client = connection.greeting.client else { return nil }
        defer { withExtendedLifetime(connection) {} }
        let question: JSONValue = ["cid": .number(client), "auth": true]
        let answer = try? servers.system().ask(Subject.server(connection.greeting.id, "CONNZ"), question)
        // NATS does not name its global account.
        return answer?["data"]["connections"].elements.first.map { $0["account"].text ?? "$G" }
    }

    private func optionProblems(of entry: UsersFile.Entry) -> [String] {
        guard entry.login?.hasUnknownOption == true else { return [] }
        let known = Login.Option.allCases.map { $0 == .handshakeFirst ? "handshake_first=true" : $0.rawValue }
        return ["\(entry.place) has an option that is ignored; the options are \(known.joined(separator: ", "))"]
    }

    private func rightProblems(of entry: UsersFile.Entry, _ subjects: [String]) -> [String] {
        var forbidden: [String] = []
        var connection: Connection?
        for subject in subjects {
            do throws(Failure) {
                if connection == nil { connection = try servers.connect(as: entry) }
                _ = try connection?.request(subject)
                try connection?.flush()
            } catch {
                guard error.isForbidden else { return ["\(entry.place): \(error)"] }
                let pattern = subject.split(separator: ".").map { $0.hasPrefix(Self.probePrefix) ? "*" : $0 }
                forbidden.append(pattern.joined(separator: "."))
                connection = nil
            }
        }
        guard !forbidden.isEmpty else { return [] }
        return [
            "\(entry.place): its user may not publish to \(forbidden.joined(separator: ", ")); grant that permission"
        ]
    }
}
