import Cluster
import Placement
import SWIM

extension ScenarioParser {
    /// Reads `nodes`, and reserves nodes for those that the timeline adds.
    ///
    /// - Parameter values: how many values the whole file has.
    mutating func readNodes(_ node: ScenarioNode, timeline: [ScenarioNode], values: Int) throws(ScenarioError) {
        let reader = try MappingReader(
            node, name: "nodes",
            allowed: [
                "count", "racks", "zones", "config", "join", "own", "service", "inbox", "timer_lateness", "bandwidth",
                "list",
            ], file: file)
        let listed = try reader["list"].map { node throws(ScenarioError) in try listedNodes(node) } ?? []
        if listed.isEmpty { _ = try reader.required("count") }
        for key in ["count", "racks", "zones"] where !listed.isEmpty {
            if let node = reader[key] { throw error(at: node, "list and \(key) cannot be combined: remove one") }
        }
        let count = try reader.integer("count", in: 1...100_000) ?? listed.count
        let racks = try reader.integer("racks", in: 1...count) ?? 0
        var total = count
        for entry in timeline {
            guard case .mapping(let lines) = entry.content, let join = lines.first(where: { $0.key == "join" }) else {
                continue
            }
            guard case .scalar(let text) = join.value.content, let more = Quantity.count(text),
                (1...10_000).contains(more)
            else {
                throw error(at: join.value, "join must be a number of nodes from 1 to 10000")
            }
            total += Int(more)
        }
        nextSpare = total
        total += timeline.count { ScenarioParser.needsSpare($0) }
        try checkTotal(nodes: total, values: values - (reader["list"]?.valueCount ?? 0), at: node)
        scenario.nodes = (0..<total).map {
            Scenario.NodeDeclaration(
                name: "n\($0 + 1)", rack: racks > 0 ? "r\($0 % racks + 1)" : nil, isInitial: $0 < count)
        }
        scenario.hasListedNodes = !listed.isEmpty
        for index in scenario.nodes.indices {
            if !listed.isEmpty { scenario.nodes[index] = declaration(index, among: listed) }
            indices[scenario.nodes[index].name] = index
        }
        scenario.configuration.expectedMembers = count
        scenario.joinThrough = Array(0..<min(3, count))
        if let zones = reader["zones"] { try readZones(zones, count: count) }
        if let service = reader["service"] { try readService(service) }
        if let inbox = try reader.integer("inbox", in: 1...1_000_000) { scenario.inboxLimit = inbox }
        if let lateness = reader["timer_lateness"] { scenario.timerLateness = try latency(lateness) }
        if reader["bandwidth"] != nil { scenario.uplink = try bandwidth("bandwidth", in: reader) }
        if let config = reader["config"] { try readConfiguration(config) }
        if let join = reader["join"] { try readJoin(join) }
        if let own = reader["own"] { try readOwnSettings(own) }
    }

    /// A listed node, or one that comes later. Those are dealt to the places of the listed ones in turn.
    private func declaration(_ index: Int, among listed: [Scenario.NodeDeclaration]) -> Scenario.NodeDeclaration {
        var node = listed[index % listed.count]
        guard index >= listed.count else { return node }
        (node.isInitial, node.own.used, node.own.hasBroker) = (false, nil, nil)
        var number = index + 1
        while indices["n\(number)"] != nil { number += scenario.nodes.count }
        node.name = "n\(number)"
        return node
    }

    /// Whether a line of the timeline starts a process that needs a reserved node.
    private static func needsSpare(_ line: ScenarioNode) -> Bool {
        guard case .mapping(let keys) = line.content else { return false }
        return keys.contains { entry in
            if ["twin", "clone", "namesake", "stranger"].contains(entry.key) { return true }
            guard entry.key == "restart", case .mapping(let nodes) = entry.value.content else { return false }
            return nodes.contains { if case .scalar("new-id") = $0.value.content { true } else { false } }
        }
    }

    /// Reads `zones`: shares that add up to 100%. The first nodes are in the first zone, and so on.
    private mutating func readZones(_ node: ScenarioNode, count: Int) throws(ScenarioError) {
        guard case .mapping(let lines) = node.content, !lines.isEmpty else {
            throw error(at: node, "zones must be a mapping of names to shares")
        }
        var (sum, ends) = (UInt64(0), [(name: String, end: UInt64)]())
        for line in lines {
            guard case .scalar(let text) = line.value.content, let share = Quantity.probability(text) else {
                throw error(at: line.value, "\(line.key) must be a share from 0% to 100%")
            }
            // Letters and digits may be of any script.
            let spelling = String(line.key.map { $0.isLetter || $0.isNumber ? "a" : $0 })
            guard ScenarioParser.name(spelling) != nil, DomainName.fitting(line.key) == line.key,
                indices[line.key] == nil
            else {
                throw error(
                    at: line.value,
                    "'\(line.key)' cannot be a zone's name: use letters, digits, '-', '_' and '.', and no node's name")
            }
            sum += share.rawValue
            ends.append((line.key, sum))
        }
        // Shares are rounded in binary, so the sum may be slightly too small.
        guard sum + 4_096 > 1 << 32, sum <= 1 << 32 else { throw error(at: node, "the zones must add up to 100%") }
        for index in scenario.nodes.indices {
            let place = (UInt64(index % count) << 32 + 1 << 31) / UInt64(count)
            scenario.nodes[index].zone = (ends.first { place < $0.end } ?? ends[ends.count - 1]).name
        }
    }

    private mutating func readService(_ node: ScenarioNode) throws(ScenarioError) {
        let reader = try MappingReader(node, name: "nodes.service", allowed: ["per_message", "per_timer"], file: file)
        var model = Scenario.ServiceModel()
        if let value = try reader.duration("per_message") { model.perMessage = value }
        if let value = try reader.duration("per_timer") { model.perTimer = value }
        guard max(model.perMessage, model.perTimer) <= 1_000_000_000 else {
            throw error(at: node, "per_message and per_timer must be at most 1s")
        }
        scenario.service = model
    }

    private mutating func readJoin(_ node: ScenarioNode) throws(ScenarioError) {
        let reader = try MappingReader(node, name: "nodes.join", allowed: ["via", "over"], file: file)
        if let via = reader["via"] {
            guard let nodes = try selector(via, name: "via", allowing: .fixed).fixedNodes, !nodes.isEmpty else {
                throw error(at: via, "via must name nodes")
            }
            scenario.joinThrough = nodes
        }
        if let over = try reader.duration("over") { scenario.joinOver = over }
    }

    /// The keys of `nodes.config` that are short for a setting in an agent's file.
    private static let agentNames: KeyValuePairs<String, String> = [
        "probe": "probe_interval", "timeout": "probe_timeout", "indirect": "indirect_probes",
        "suspicion": "suspicion_multiplier", "retransmit": "retransmit_multiplier", "leave": "leave_duration",
        "renew": "renew_interval", "gossip": "gossip_interval", "moves": "maximum_moves",
        "moves_in": "maximum_moves_in", "moves_out": "maximum_moves_out", "rack_moves_in": "maximum_rack_moves_in",
        "rack_moves_out": "maximum_rack_moves_out", "copy_rate": "maximum_bytes_per_second",
    ]

    private mutating func readConfiguration(_ node: ScenarioNode) throws(ScenarioError) {
        let reader = try MappingReader(
            node, name: "nodes.config",
            allowed: [
                "probe", "timeout", "indirect", "suspicion", "retransmit", "leave", "retention", "without",
                "suspicion_spread", "suspicion_confirmations", "local_health_limit",
            ] + ScenarioParser.coordinationKeys, synonyms: Self.agentNames, file: file)
        var configuration = scenario.configuration
        if let value = try reader.duration("probe") { configuration.membership.probeInterval = value }
        if let value = try reader.duration("timeout") { configuration.membership.probeTimeout = value }
        if let value = try reader.integer("indirect", in: 0...16) { configuration.membership.indirectProbes = value }
        if let value = try reader.integer("suspicion", in: 1...100) {
            configuration.membership.suspicionMultiplier = UInt64(value)
        }
        try readSuspicions(reader, into: &configuration.membership)
        if let value = try reader.integer("retransmit", in: 1...100) {
            configuration.membership.retransmitMultiplier = value
        }
        if let value = try reader.duration("leave") { configuration.membership.leaveDuration = value }
        if let value = try reader.duration("retention") { configuration.membership.retention = value }
        try readCoordination(reader, into: &configuration)
        configuration.membership.features.subtract(try readFeatures(reader["without"]))
        let membership = configuration.membership
        guard membership.probeTimeout > 0, membership.probeTimeout < membership.probeInterval else {
            throw reader.error(
                at: (reader["timeout"] ?? reader["probe"])?.position ?? reader.position,
                "timeout (\(Quantity.describe(duration: membership.probeTimeout))) must be shorter than probe "
                    + "(\(Quantity.describe(duration: membership.probeInterval)))")
        }
        scenario.configuration = configuration
    }

    private func readSuspicions(_ reader: MappingReader, into membership: inout MembershipConfiguration)
        throws(ScenarioError)
    {
        if let value = try reader.integer("suspicion_spread", in: 1...1_000) {
            membership.suspicionSpread = UInt64(value)
        }
        if let value = try reader.integer("suspicion_confirmations", in: 0...7) {
            membership.suspicionConfirmations = value
        }
        if let value = try reader.integer("local_health_limit", in: 0...64) { membership.localHealthLimit = value }
    }

    /// Reads `voters`: the nodes that elect the coordinator.
    mutating func readVoters(_ node: ScenarioNode?) throws(ScenarioError) {
        guard let node else { return }
        scenario.configuration.voters = try voters(node)
    }

    /// Makes the first three nodes the voters if only a coordinator can create the topics, and the file names none.
    mutating func chooseMissingVoters() {
        guard scenario.configuration.voters.isEmpty, scenario.nodes.allSatisfy({ $0.own.voters == nil }),
            !scenario.brokers.areForeign, !scenario.brokers.topicBytes.isEmpty
        else { return }
        let names: [String] = scenario.nodes.filter(\.isInitial).map(\.name)
        scenario.configuration.voters = Array(names.prefix(names.count < 3 ? 1 : 3))
    }

    /// The names of 1, 3 or 5 nodes.
    func voters(_ node: ScenarioNode) throws(ScenarioError) -> [String] {
        guard let voters = try selector(node, name: "voters", allowing: .fixed).fixedNodes,
            [1, 3, 5].contains(voters.count)
        else { throw error(at: node, "voters must be 1, 3 or 5 nodes") }
        return voters.map { scenario.nodes[$0].name }
    }

    /// Reads `brokers`.
    mutating func readBrokers(_ node: ScenarioNode?) throws(ScenarioError) {
        guard let node else { return }
        let reader = try MappingReader(
            node, name: "brokers",
            allowed: ["bandwidth", "report", "election", "contract", "foreign", "votes", "tell_stops"]
                + Self.foreignKeys, file: file)
        try readLikeness(reader)
        scenario.brokers.tellsStops = try reader.flag("tell_stops") ?? true
        if let value = try reader.value("bandwidth", "a rate, for example 100MB/s", Quantity.rate) {
            guard value > 0 else { throw error(at: reader["bandwidth"]!, "bandwidth must not be zero") }
            scenario.brokers.bandwidth = value
        }
        if try reader.text("election") == "never" {
            scenario.brokers.election = nil
        } else if let value = try reader.duration("election") {
            scenario.brokers.election = value
        }
        let contracts = Scenario.BrokerModel.Contract.allCases.map(\.rawValue).joined(separator: ", ")
        if let value = try reader.value(
            "contract", "one of \(contracts)", Scenario.BrokerModel.Contract.init(rawValue:))
        {
            scenario.brokers.contract = value
        }
        scenario.brokers.areForeign = try reader.flag("foreign") ?? scenario.brokers.areForeign
        try readAdapters(reader)
        if let votes = reader["votes"], !scenario.brokers.areForeign {
            throw error(at: votes, "votes needs 'foreign: true': it describes the groups of foreign brokers")
        }
        let votes: [String: ReplicaReport.Voting] = ["at-once": .atOnce, "none": .none]
        if let value = try reader.value("votes", "one of at-once, none", { votes[$0] }) {
            scenario.brokers.voting = value
        }
        if let value = try reader.duration("report") {
            guard value >= 100_000_000 else { throw error(at: reader["report"]!, "report must be at least 100ms") }
            scenario.brokers.reportInterval = value
        }
    }
}
