import Cluster
import Foundation
import SWIM
import SidecarConfiguration

/// The members of a cluster, from the hosts that its broker lists. The result is the same on each of these hosts.
struct InitPlan: Equatable {
    /// A host with its agent.
    struct Member: Equatable {
        /// The host's name, as the broker lists it.
        var host: String
        /// The agent's name.
        var name: String
    }

    /// All hosts, in the order of their names.
    private(set) var members: [Member]
    /// This host; nil if no listed host is known to be this one.
    private(set) var own: Member?
    /// By host. Never iterated.
    private let racks: [String: String]

    /// - Parameters:
    ///   - name: this agent's name, if an option gives it. If it is that of a listed host, that host is this one.
    ///   - isHere: whether a host's name or address leads to this host.
    init(hosts: [String], racks: [String: String] = [:], name: String? = nil, isHere: (String) -> Bool) {
        self.racks = racks
        let hosts = Set(hosts).sorted { $0.compare($1, options: .numeric) == .orderedAscending }
        let labels = hosts.map(Self.label)
        let areUnique = Set(labels).count == labels.count
        let texts = areUnique ? labels : hosts
        let namesakes = Dictionary(grouping: texts, by: SWIM.Member.plainName)
        members = zip(hosts, texts).map { host, text in
            Member(host: host, name: Self.name(text, isAmbiguous: namesakes[SWIM.Member.plainName(text)] != [text]))
        }
        own = members.first { $0.name == name } ?? members.first { isHere($0.host) }
    }

    /// An agent's name for a host's. It ends with a digest if hyphens alone would not tell the host from others.
    private static func name(_ text: String, isAmbiguous: Bool = false) -> String {
        let plain = SWIM.Member.plainName(text)
        let isEnough = plain == text || !isAmbiguous && text.allSatisfy(\.isASCII)
        return isEnough ? plain : DomainName.marked(plain.first == "-" ? "node" : plain, asMadeOf: text)
    }

    /// The first part of a host's name; the whole of an address.
    private static func label(_ host: String) -> String {
        let isAddress = host.contains(":") || host.allSatisfy { $0.isNumber || $0 == "." }
        return isAddress ? host : String(host.prefix { $0 != "." })
    }

    /// The other hosts.
    var others: [Member] { members.filter { $0 != own } }

    /// The voters: one, or three if there are three hosts or more. Three survive a death, and new hosts seldom change them.
    ///
    /// They are the first hosts by name, in as many racks as possible.
    var voters: [Member] {
        let candidates = members.map {
            VoterStanding.Candidate(name: $0.name, domain: racks[$0.host].map { [$0] } ?? [])
        }
        let names = VoterStanding.spread(members.count < 3 ? 1 : 3, among: candidates).map(\.name)
        return members.filter { names.contains($0.name) }
    }

    /// Whether this host makes the cluster's key, unless the command line says otherwise. Only the first host does, so that there is one
    /// key.
    var makesKey: Bool { own == members.first || members.count < 2 }
}

extension InitPlan {
    /// The options that give another host the same cluster as a draft that has been filled.
    ///
    /// - Parameter given: the settings on this host's command line.
    static func sharedOptions(of draft: ConfigurationDraft, given: ConfigurationDraft = ConfigurationDraft())
        -> [String]
    {
        ConfigurationKey.all.flatMap { key -> [String] in
            let value: String? =
                switch key.path {
                case "cluster.name": draft.value(key.path).flatMap { $0 == draft.value("driver.kind") ? nil : $0 }
                case "cluster.voters", "cluster.expected_members": draft.value(key.path)
                default: given.value(key.path).flatMap { isShared(key, $0) ? $0 : nil }
                }
            return value.map { [key.option, $0] } ?? []
        }
    }

    /// The given options that apply only to this host.
    static func ownOptions(in given: ConfigurationDraft) -> [String] {
        ConfigurationKey.all.filter { key in given.value(key.path).map { !isShared(key, $0) } ?? false }.map(\.option)
    }

    private static func isShared(_ key: ConfigurationKey, _ value: String) -> Bool {
        switch key.path {
        case "api.listen", "node.bind", "driver.kafka.bootstrap":
            ["0.0.0.0", "[::]", "::", "127.0.0.1", "[::1]", "localhost"].contains { "\(value):".hasPrefix("\($0):") }
        case "node.state_directory", "node.on_sigterm": true
        case "security.token_file", "security.operator_key": false
        default: if case .brokerName = key.kind { false } else { !key.path.hasPrefix("node.") }
        }
    }

    /// Proposes a value for every setting that an agent needs and that no option gives.
    ///
    /// - Parameters:
    ///   - broker: the broker's name for people.
    ///   - host: this host's own name.
    ///   - address: finds the address from which this host reaches others.
    func fill(
        _ draft: inout ConfigurationDraft, broker: String?, rack: String?, host: String,
        address: (_ others: [String], _ port: UInt16) throws -> String
    ) throws {
        guard members.isEmpty || own != nil || draft.has("node.name") else {
            let names = members.map(\.name).joined(separator: ", ")
            throw CommandFailure(
                "the broker's hosts are \(names); specify this one, for example with --node-name \(members[0].name)")
        }
        let isNamed = own.map { $0.host != "localhost" } ?? false
        let name = draft.value("node.name") ?? (isNamed ? own?.name : nil) ?? Self.name(Self.label(host))
        let given = draft.value("node.advertise") ?? draft.value("node.bind")
        let port =
            ["node.advertise", "node.bind"].lazy.compactMap { [draft] in draft.value($0).flatMap { Endpoint($0) } }
            .first?.port ?? WrittenAddress.gossipPort
        draft.heading = [
            "The agent for \(broker ?? "the broker") on this host, generated by 'muster init'. 'muster agent --settings' lists all settings,",
            "'muster agent --config FILE --check' checks them, and 'muster reload' applies changes.",
        ]

        draft.propose(
            "cluster.name", draft.value("driver.kind") ?? "brokers", "the same on every host, like the next two")
        let voters = voters.isEmpty ? [name] : voters.map { $0 == own ? name : $0.name }
        draft.propose(
            "cluster.voters", voters.joined(separator: ","),
            "the agents that elect the coordinator: 1, 3 or 5")
        let electorate = draft.value("cluster.voters")?.split(separator: ",").count ?? 1
        draft.propose(
            "cluster.expected_members", "\(max(electorate, members.count))",
            "the first plan waits for this many members")

        draft.propose("node.name", name, "this agent's name, unique in the cluster")
        if given == nil {
            do {
                let own = try address(others.map(\.host), port)
                draft.propose("node.advertise", own, "where the other agents reach this one, by UDP")
            } catch {
                throw CommandFailure("\(error), for example --node-advertise 192.0.2.11:\(port)")
            }
        }
        let seeds = others.map { ($0.host.contains(":") ? "[\($0.host)]" : $0.host) + ":\(port)" }
        draft.propose("node.seeds", seeds.joined(separator: ","), "the other hosts")
        if let rack {
            draft.propose("node.domain", list: [rack], "the rack; replicas are spread over racks")
        } else {
            draft.suggest(
                "node.domain", "rack-a", "this host's rack, if there are several; replicas are spread over racks"
            )
        }
        draft.propose("node.state_directory", "/var/lib/muster", "")
        draft.propose("security.keyring", "keyring.json", "the same on every host")
        draft.propose(
            "placement.act", "on-events", "repairs are automatic; rebalancing waits for 'muster plan approve'")
        draft.propose("placement.balance", "load", "balances disk usage and write throughput")
        draft.propose("placement.recover_after", "15m", "a broker that returns within this time keeps its replicas")
    }
}
